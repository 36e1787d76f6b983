//! The official clients of three vendors call tolerant servers that are generated from the vendors'
//! documents. The programs are in `tests/toolkit/vendors`.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use counterpart_build::{Build, Layout, Membership, Package, Runtime, Sides, write};
use counterpart_test_support::cargo::shared_target;
use counterpart_test_support::components::soak_component;
use counterpart_test_support::dependencies::{manifest_table, reusing_cargo};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::programs::Program;
use counterpart_test_support::root;

const MANIFEST: &str = r#"[package]
name = "vendors"
version = "0.0.0"
edition = "2024"

[workspace]

[dependencies]
docker = { package = "vendors-docker", path = "docker", features = ["serve"] }
iceberg = { package = "vendors-iceberg", path = "iceberg" }
openai = { package = "vendors-openai", path = "openai" }
tokio = { version = "1", features = ["macros", "net", "rt"] }
"#;

#[test]
fn official_clients_call_tolerant_servers() {
    let Some(corpus) = soak_component("COUNTERPART_CORPUS") else { return };
    let Some(documents) = soak_component("COUNTERPART_VENDOR_DOCUMENTS") else { return };
    let Some(python) = soak_component("COUNTERPART_VENDOR_PYTHON") else { return };
    let Some(docker) = soak_component("COUNTERPART_DOCKER") else { return };
    build_servers(&corpus, &documents);

    for vendor in ["iceberg", "openai"] {
        let (_server, address) = start(vendor);
        let script = source().join(format!("{vendor}_client.py"));
        output(Command::new(&python).arg(script).arg(format!("http://{address}")));
    }

    let (_server, address) = start("docker");
    let run = |arguments: &str| {
        let mut command = Command::new(&docker);
        command.arg("--host").arg(format!("tcp://{address}")).arg("--config").arg(home());
        output(command.args(arguments.split(' ')))
    };
    assert_eq!(run("create --pull never --name web nginx"), "web\n");
    assert_eq!(run("ps -a --format {{.Names}}"), "web\n");
    assert_eq!(run("rm -f web"), "web\n");
    assert_eq!(run("ps -a --format {{.Names}}"), "");
}

fn source() -> PathBuf {
    root().join("tests/toolkit/vendors")
}

fn workspace() -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).join("vendors")
}

/// An empty folder for the settings of the clients.
fn home() -> PathBuf {
    workspace().join("home")
}

fn build_servers(corpus: &Path, documents: &Path) {
    let docker = Build::new(documents.join("swagger.yaml"));
    generate(
        "docker",
        docker.overlay(source().join("docker-overlay.yaml")),
        &["SystemPingHead", "ContainerList", "ContainerCreate", "ContainerDelete"],
    );
    generate(
        "iceberg",
        Build::new(documents.join("rest-catalog-open-api.yaml")),
        &["getConfig", "createTable", "listTables", "dropTable"],
    );
    generate("openai", Build::new(corpus.join("openai31.json")), &["createChatCompletion"]);

    let workspace = workspace();
    for file in ["main.rs", "docker.rs", "iceberg.rs", "openai.rs"] {
        let text = std::fs::read_to_string(source().join(file)).unwrap();
        write_if_changed(&workspace.join("src").join(file), &text);
    }
    write_if_changed(&workspace.join("Cargo.toml"), &format!("{MANIFEST}{}", manifest_table()));
    std::fs::copy(root().join("Cargo.lock"), workspace.join("Cargo.lock")).unwrap();
    std::fs::create_dir_all(home()).unwrap();

    let built = reusing_cargo(&workspace).args(["build", "--quiet"]).output().unwrap();
    assert!(built.status.success(), "{}", String::from_utf8_lossy(&built.stderr));
}

fn generate(vendor: &str, build: Build, operations: &[&str]) {
    let package = Package {
        name: format!("vendors-{vendor}"),
        runtime: Runtime::Path(root().join("codegen/runtime").display().to_string()),
        membership: Membership::Plain,
    };
    let build = operations.iter().copied().fold(build, Build::operation);
    let build = build.name(vendor).sides(Sides::Server);
    let product =
        build.layout(Layout::Crate(package)).generate(&mut |_| ()).unwrap().into_product();
    assert!(!product.has_errors(), "{:?}", product.diagnostics);
    write::write(&workspace().join(vendor), &product.files).unwrap();
}

/// Returns the server and its address.
fn start(vendor: &str) -> (Program, String) {
    let mut command = Command::new(shared_target().join("debug/vendors"));
    let mut server = Program::start(command.arg(vendor).stdout(Stdio::piped()));
    let address = server.read_address().unwrap();
    (server, address)
}

/// Runs a client without the user's settings, which could name another server or a proxy.
fn output(client: &mut Command) -> String {
    let output = client.env_clear().env("HOME", home()).current_dir(home()).output().unwrap();
    assert!(output.status.success(), "{client:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}
