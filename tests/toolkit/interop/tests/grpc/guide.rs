//! The guide's pages on gRPC, which share one project: its command generates a crate, its build
//! script runs, and its tests pass without warnings.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;

use counterpart_test_support::cargo::shared_target;
use counterpart_test_support::components::{skip, slow_tests};
use counterpart_test_support::dependencies::{manifest_table, reusing_cargo};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::markdown::blocks;
use counterpart_test_support::namespace::Namespace;
use counterpart_test_support::programs::program;
use counterpart_test_support::random::is_soak_run;
use counterpart_test_support::root;

use crate::projects::folder;

#[test]
fn the_code_of_the_pages_works() {
    if !slow_tests() {
        return;
    }

    let project = folder("guide");
    let codegen = root().join("codegen");
    let guide = root().join("docs/guide");
    let text_of = |name: &str| std::fs::read_to_string(guide.join(name)).unwrap();
    let pages = ["grpc.md", "grpc-calls.md", "grpc-deployment.md"].map(text_of).concat();

    // Blocks with the same file name are parts of one file.
    let mut files = BTreeMap::<String, String>::new();
    for block in blocks(&pages) {
        match block.head.split_once(' ') {
            Some((_, file)) => files.entry(file.to_owned()).or_default().push_str(&block.text),
            None => assert_eq!(block.head, "sh", "this block is not tested: {}", block.text),
        }
    }
    // The build script compiles the whole generator again, and only one test uses its code.
    let runs_build_script = is_soak_run();
    if !runs_build_script {
        files.get_mut("tests/switched.rs").unwrap().clear();
    }
    // The project outlives a run, and Cargo would still build a test that has left the pages.
    for entry in std::fs::read_dir(project.join("tests")).into_iter().flatten().flatten() {
        if !files.contains_key(&format!("tests/{}", entry.file_name().display())) {
            std::fs::remove_file(entry.path()).unwrap();
        }
    }
    for (file, text) in &files {
        write_if_changed(&project.join(file), text);
    }
    let balancing = include_str!("../../../grpc/programs/balancing/main.rs");
    write_if_changed(&project.join("examples/balancing.rs"), balancing);
    let rules = include_str!("../../../protos/buf/validate/validate.proto");
    write_if_changed(&project.join("imports/buf/validate/validate.proto"), rules);

    let arguments = pages.lines().find_map(|line| line.strip_prefix("counterpart init ")).unwrap();
    let mut generate = Command::new(program("counterpart"));
    // Other tests have packages named `api` in the same build folder.
    // The test writes the manifest itself, so it only needs the crate that `init` generates.
    generate.args(["generate", "--output", "api"]);
    generate.args(arguments.split(' ')).args(["--name", "grpc-guide-api", "--runtime"]);
    let output = generate.arg(codegen.join("runtime")).current_dir(&project).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));

    let manifest = format!(
        "[package]\nname = \"grpc-guide\"\nedition = \"2024\"\nbuild = {runs_build_script}\n\
         [workspace]\n[lib]\nname = \"my_service\"\n\
         [build-dependencies]\ncounterpart-build.path = '{0}/build'\n\
         [dependencies]\napi = {{ package = \"grpc-guide-api\", path = \"api\", \
         features = [\"metrics\", \"rest\", \"tls\"] }}\n\
         prost = \"0.14\"\ntower-http = {{ version = \"0.7\", features = [\"cors\"] }}\n\
         counterpart-grpc = {{ path = '{0}/runtime-grpc', features = [\"client\", \"server\"] }}\n\
         counterpart-oidc = {{ path = '{0}/runtime-oidc', features = [\"grpc\"] }}\n\
         reqwest = {{ version = \"0.13\", default-features = false }}\ntonic-web = \"0.14\"\n\
         tokio = {{ version = \"1\", features = [\"macros\", \"rt-multi-thread\", \"sync\", \"time\"] }}\n",
        codegen.display()
    );
    write_if_changed(&project.join("Cargo.toml"), &(manifest + &manifest_table()));
    std::fs::copy(root().join("Cargo.lock"), project.join("Cargo.lock")).unwrap();
    let output = reusing_cargo(&project).args(["test", "--quiet", "--tests"]).output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(output.status.success() && !text.contains("warning: "), "{text}");
    let tests: usize = files.values().map(|code| code.matches("#[tokio::test]").count()).sum();
    assert_eq!(text.matches("1 passed").count(), tests, "{text}");

    check_balancing(&project);
}

/// Runs the `balancing` example with a hosts file that only it can see.
fn check_balancing(project: &Path) {
    let build = ["build", "--quiet", "--example", "balancing"];
    let output = reusing_cargo(project).args(build).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));

    let directory = tempfile::tempdir().unwrap();
    let Some(mut namespace) = Namespace::with_disk(directory.path(), 4) else {
        return skip("`unshare` from util-linux, and user namespaces");
    };
    let hosts = "127.0.0.1 shop.test\n127.0.0.2 shop.test\n127.0.0.3 shop.test\n";
    std::fs::write(directory.path().join("hosts"), hosts).unwrap();
    assert!(namespace.run("mount --bind hosts /etc/hosts"));

    let example = Command::new(shared_target().join("debug/examples/balancing"));
    let output = namespace.within(&example).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}
