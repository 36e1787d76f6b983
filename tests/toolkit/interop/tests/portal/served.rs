//! Compiles the example with a client from the document that Gitea serves.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use counterpart_test_support::cargo::shared_target;
use counterpart_test_support::dependencies::{manifest_table, reusing_cargo};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::programs::program;
use counterpart_test_support::random::is_soak_run;
use counterpart_test_support::root;

const PROGRAM: &str = "portal-with-served-document";

const FILES: [&str; 7] = [
    "api/counterpart.toml",
    "billing/counterpart.toml",
    "contracts/billing.yaml",
    "contracts/portal.yaml",
    "gitea/counterpart.toml",
    "src/handlers.rs",
    "src/main.rs",
];

/// Returns the path of the program.
pub(crate) fn compile_portal(document: &str) -> PathBuf {
    let read = |file: &str| fs::read_to_string(root().join("examples/portal").join(file)).unwrap();
    let project = Path::new(env!("CARGO_TARGET_TMPDIR")).join(PROGRAM);
    let runtime = root().join("codegen/runtime").display().to_string();
    for file in FILES {
        let text = read(file).replace("../../../codegen/runtime", &runtime);
        write_if_changed(&project.join(file), &text);
    }
    write_if_changed(&project.join("contracts/gitea.yaml"), document);

    // The served document declares more errors than the example's exhaustive `match` covers.
    let last_arm = "Some(Refusal::new(message).into())\n        }";
    let upstreams = read("src/upstreams.rs").replace(last_arm, &format!("{last_arm} _ => None,"));
    write_if_changed(&project.join("src/upstreams.rs"), &upstreams);

    let manifest = read("Cargo.toml").replace("team-portal", PROGRAM);
    let manifest = format!("{manifest}[workspace]\n{}", manifest_table());
    write_if_changed(&project.join("Cargo.toml"), &manifest);
    fs::copy(root().join("Cargo.lock"), project.join("Cargo.lock")).unwrap();

    let selection = ["--operation=userCurrentListRepos", "--operation=createCurrentUserRepo"];
    let whole = generate(&project, &["--output=gitea"]);
    assert!(!whole.contains("skipped"), "{whole}");
    if !is_soak_run() {
        generate(&project, &[&["--output=gitea"], &selection[..]].concat());
    }
    generate(&project, &["--output=api"]);
    generate(&project, &["--output=billing"]);

    let output = reusing_cargo(&project).args(["build", "--quiet", "--offline"]).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    shared_target().join("debug").join(PROGRAM)
}

/// Returns the diagnostics.
fn generate(project: &Path, arguments: &[&str]) -> String {
    let mut command = Command::new(program("counterpart"));
    let output = command.arg("generate").args(arguments).current_dir(project).output().unwrap();
    let diagnostics = String::from_utf8(output.stderr).unwrap();
    assert!(output.status.success(), "{diagnostics}");
    diagnostics
}
