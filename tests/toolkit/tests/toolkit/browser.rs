//! A generated client in Chromium calls a generated server. The two programs are in
//! `tests/toolkit/browser`.

use std::io::Read;
use std::path::Path;
use std::process::{Command, Stdio};

use counterpart_build::{Build, Layout, Membership, Package, Runtime, write};
use counterpart_test_support::chromium::browser;
use counterpart_test_support::components::{component, soak_component};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::programs::Program;
use counterpart_test_support::root;

const TARGET: &str = "wasm32-unknown-unknown";

#[test]
fn a_client_in_chromium_calls_a_server() {
    let Some(toolchain) = soak_component("COUNTERPART_WASM_RUST") else {
        return;
    };
    let Some(chromium) = component("COUNTERPART_CHROMIUM") else { return };
    let workspace = Path::new(env!("CARGO_TARGET_TMPDIR")).join("browser");
    write_workspace(&workspace);
    build(&toolchain, &workspace, &["--package", "page", "--target", TARGET]);
    build(&toolchain, &workspace, &["--package", "server"]);

    let page = workspace.join("target").join(TARGET).join("debug/page.wasm");
    let mut server = Program::start(
        Command::new(workspace.join("target/debug/server")).arg(page).stdout(Stdio::piped()),
    );
    let address = server.read_address().unwrap();
    let profile = workspace.join("profile");
    let mut command = browser(&chromium, &profile);
    command.arg(format!("http://{address}/"));
    let _browser = Program::start(command.stdout(Stdio::null()).stderr(Stdio::null()));

    let mut report = String::new();
    server.stdout.as_mut().unwrap().read_to_string(&mut report).unwrap();
    assert_eq!(report, "passed\n");
}

fn write_workspace(workspace: &Path) {
    let source = root().join("tests/toolkit/browser");
    for (from, to) in [
        ("page.toml", "page/Cargo.toml"),
        ("page.rs", "page/src/main.rs"),
        ("server.toml", "server/Cargo.toml"),
        ("server.rs", "server/src/main.rs"),
        ("index.html", "server/src/index.html"),
    ] {
        write_if_changed(&workspace.join(to), &std::fs::read_to_string(source.join(from)).unwrap());
    }
    let runtime = root().join("codegen/runtime").display().to_string();
    let manifest = format!(
        "[workspace]\nresolver = \"3\"\nmembers = [\"page\", \"server\"]\n\
         [workspace.dependencies]\ncounterpart.path = {runtime:?}\n"
    );
    write_if_changed(&workspace.join("Cargo.toml"), &manifest);
    std::fs::copy(root().join("Cargo.lock"), workspace.join("Cargo.lock")).unwrap();

    let package = Package {
        name: "api".to_owned(),
        runtime: Runtime::Path(runtime),
        membership: Membership::Plain,
    };
    let api = Build::new(source.join("openapi.yaml")).name("api");
    let product = api.layout(Layout::Crate(package)).generate(&mut |_| ()).unwrap().into_product();
    write::write(&workspace.join("api"), &product.files).unwrap();
}

/// Another compiler shares nothing with this repository's, so it has a target folder of its own.
fn build(toolchain: &Path, workspace: &Path, arguments: &[&str]) {
    let programs = toolchain.join("bin");
    let mut cargo = Command::new(programs.join("cargo"));
    // The toolchain can bring its own linker.
    cargo.env("PATH", format!("{}:{}", programs.display(), std::env::var("PATH").unwrap()));
    cargo.env("CARGO_TARGET_DIR", workspace.join("target")).env("CARGO_PROFILE_DEV_DEBUG", "0");
    cargo.env_remove("CARGO_BUILD_BUILD_DIR").env_remove("RUSTC");
    let output =
        cargo.args(["build", "--quiet"]).args(arguments).current_dir(workspace).output().unwrap();
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() && !errors.contains("warning: "), "{errors}");
}
