//! A new HTTP service, started with its image's variables, loses no request when it's restarted
//! behind a load balancer.

use std::fs;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use counterpart_test_support::cargo::shared_target;
use counterpart_test_support::components::soak_component;
use counterpart_test_support::dependencies::{
    manifest_table, reusing_cargo, without_profile_overrides,
};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::programs::{Program, program};
use counterpart_test_support::root;
use counterpart_test_support::traefik::errors_during_restarts;

const DOCUMENT: &str = "openapi: 3.1.0
info: { title: Orders, version: 1.0.0 }
paths:
  /orders:
    post:
      responses:
        '200': { description: Placed., content: { text/plain: { schema: { type: string } } } }
";

const REQUEST: &str = "POST /orders HTTP/1.1\r\nHost: shop\r\nContent-Length: 0\r\n\r\n";

#[test]
fn a_new_service_loses_no_request_behind_traefik() {
    let Some(traefik) = soak_component("COUNTERPART_TRAEFIK") else { return };
    let project = std::env::temp_dir().join(format!("restarts-{}/restarted", std::process::id()));
    write_if_changed(&project.join("openapi.yaml"), DOCUMENT);
    let handler = ("src/handlers.rs", "todo!()", r#"Ok("placed".to_owned())"#);
    let service = build_service(&project, &["openapi.yaml"], &[handler]);

    let start = |_, address| start_like_the_image(&project, &service, address);
    let errors = errors_during_restarts(&traefik, &project, start, |_| REQUEST.to_owned());

    assert!(errors.is_empty(), "{} requests were lost: {:?}", errors.len(), errors.first());
    fs::remove_dir_all(project.parent().unwrap()).unwrap();
}

/// Scaffolds a service, edits it, and returns its program. An edit has a file, a text in it, and
/// the replacement.
pub(crate) fn build_service(
    project: &Path,
    contract: &[&str],
    edits: &[(&str, &str, &str)],
) -> PathBuf {
    let name = project.file_name().unwrap().to_str().unwrap();
    let mut init = Command::new(program("counterpart"));
    init.arg("init").args(contract).args(["--name", &format!("{name}-api"), "--runtime"]);
    let output = init.arg(root().join("codegen/runtime")).current_dir(project).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));

    let edit = |file: &str, change: &dyn Fn(&str) -> String| {
        let path = project.join(file);
        write_if_changed(&path, &change(&fs::read_to_string(&path).unwrap()));
    };
    for (file, old, new) in edits {
        edit(file, &|text| text.replace(old, new));
    }
    edit("Cargo.toml", &|text| without_profile_overrides(text) + &manifest_table());
    fs::copy(root().join("Cargo.lock"), project.join("Cargo.lock")).unwrap();
    assert!(reusing_cargo(project).args(["build", "--quiet"]).status().unwrap().success());
    shared_target().join("debug").join(name)
}

/// Starts a project's program with the variables in its Dockerfile, and waits until it listens.
pub(crate) fn start_like_the_image(project: &Path, program: &Path, address: SocketAddr) -> Program {
    let dockerfile = fs::read_to_string(project.join("Dockerfile")).unwrap();
    let variables =
        dockerfile.lines().filter_map(|line| line.strip_prefix("ENV ")?.split_once('='));

    let mut command = Command::new(program);
    command.envs(variables).env("ADDRESS", address.ip().to_string());
    command.env("PORT", address.port().to_string());
    // Unlike containers, the copies share their ports.
    command.env("METRICS_PORT", "0");
    let mut server = Program::start(command.stdout(Stdio::piped()));
    assert_eq!(server.read_address(), Ok(address.to_string()));

    // The request log would fill the pipe.
    let mut log = server.stdout.take().unwrap();
    std::thread::spawn(move || std::io::copy(&mut log, &mut std::io::sink()));
    server
}
