//! Compiles the unchanged sources of the example with a client from the document that Gitea serves.

use std::fs;
use std::path::{Path, PathBuf};

use counterpart_build::Severity;
use counterpart_test_support::cargo::shared_target;
use counterpart_test_support::dependencies::{manifest_table, reusing_cargo};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::random::sample_or_all;
use counterpart_test_support::root;

#[path = "../../../../../examples/portal/build.rs"]
#[expect(dead_code, reason = "the test takes the place of its `main`")]
mod build_script;

const PROGRAM: &str = "portal-with-served-document";

/// Returns the path of the program.
pub(crate) fn compile_portal(document: &str) -> PathBuf {
    let example = root().join("examples/portal");
    let project = Path::new(env!("CARGO_TARGET_TMPDIR")).join(PROGRAM);
    for file in [
        "contracts/portal.yaml",
        "contracts/billing.yaml",
        "src/handlers.rs",
        "src/lib.rs",
        "src/main.rs",
    ] {
        write_if_changed(&project.join(file), &fs::read_to_string(example.join(file)).unwrap());
    }
    write_if_changed(&project.join("contracts/gitea.yaml"), document);
    generate(&project);
    write_if_changed(&project.join("Cargo.toml"), &manifest(&example));
    fs::copy(root().join("Cargo.lock"), project.join("Cargo.lock")).unwrap();

    let output = reusing_cargo(&project).args(["build", "--quiet", "--offline"]).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    shared_target().join("debug").join(PROGRAM)
}

/// Does the work of the example's build script, for which cargo would compile the generator again.
fn generate(project: &Path) {
    let [portal, billing, whole] = build_script::builds(&project.join("contracts"));
    let product = whole.generate(&mut |_| ()).unwrap().into_product();
    assert!(!product.has_errors() && product.count(Severity::Skipped) == 0);

    let selected =
        whole.clone().operation("userCurrentListRepos").operation("createCurrentUserRepo");
    let folder = project.join("generated");
    for build in [portal, billing, sample_or_all(selected, whole)] {
        build.compile_into(&folder).unwrap();
    }
    let instruction = format!("cargo::rustc-env=OUT_DIR={}", folder.display());
    write_if_changed(
        &project.join("build.rs"),
        &format!("fn main() {{ println!(\"{{}}\", {instruction:?}); }}\n"),
    );
}

/// The manifest of the example without the generator, and with another name for its program.
fn manifest(example: &Path) -> String {
    let text = fs::read_to_string(example.join("Cargo.toml")).unwrap();
    let (text, _) = text.split_once("[build-dependencies]").unwrap();
    let text = text.replace("team-portal", PROGRAM).replace("../..", root().to_str().unwrap());
    format!("{text}[workspace]\n[lib]\nname = \"team_portal\"\n{}", manifest_table())
}
