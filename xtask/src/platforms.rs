//! `cargo xtask check-platforms`: compiles for Linux, Windows and macOS, on Linux.
//!
//! Nothing is linked or run. The sources come from a checkout as git makes it on Windows, without
//! symbolic links and with `core.autocrlf`.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::demo::{self, Project};
use crate::workspace::{self, Outcome, git, target};

const WINDOWS: &str = "x86_64-pc-windows-msvc";
const TARGETS: [&str; 2] = [WINDOWS, "aarch64-apple-darwin"];

/// The features of the runtime that are not checked with the others. `reqwest` only adds a C
/// library to `reqwest-no-tls`.
const UNCHECKED_FEATURES: [&str; 2] = ["default", "reqwest"];

/// The packages that users of the toolkit compile, apart from the runtime.
const PACKAGES: [&str; 7] = [
    "counterpart-cli",
    "counterpart-grpc",
    "counterpart-kube",
    "counterpart-oidc",
    "counterpart-opentelemetry",
    "counterpart-traces",
    "xtask",
];

#[derive(Debug, clap::Args)]
pub(crate) struct Arguments {
    /// Also check the command, the other runtimes, `cargo xtask` and, for Windows, the tests that
    /// plain `cargo test` runs.
    #[arg(long)]
    pub(crate) all: bool,
}

/// `cargo xtask check-platforms`
pub(crate) fn run(arguments: &Arguments) -> Outcome {
    if arguments.all {
        require_targets()?;
    }
    let folder = target().join("platforms");
    let checkout = checkout_as_on_windows(&folder)?;
    let program = readme_program(&folder, &checkout)?;

    let host = format!("{}-unknown-linux-gnu", std::env::consts::ARCH);
    println!("the README's program, for {host}");
    workspace::run(check(&program).args(without_c_libraries(&host)?))?;

    if let Err(reason) = require_targets() {
        println!("Windows and macOS are skipped: {reason}");
        return Ok(());
    }
    for platform in TARGETS {
        println!("the README's program, for {platform}");
        let mut readme = check(&program);
        workspace::run(readme.args(["--target", platform]).args(without_c_libraries(platform)?))?;

        if arguments.all {
            println!("the toolkit, for {platform}");
            let mut toolkit = check(&checkout);
            toolkit.args(["--locked", "--target", platform]).args(without_c_libraries(platform)?);
            workspace::run(toolkit.args(PACKAGES.iter().flat_map(|name| ["--package", name])))?;
        }
    }
    if arguments.all {
        println!("the default members' tests, for {WINDOWS}");
        let mut tests = check(&checkout);
        workspace::run(tests.args(["--locked", "--all-targets", "--target", WINDOWS]))?;
    }
    Ok(())
}

/// Fails unless the toolchain has the standard libraries of [`TARGETS`].
pub(crate) fn require_targets() -> Outcome {
    for platform in TARGETS {
        let arguments = ["--print", "target-libdir", "--target", platform];
        let libraries = workspace::output(Command::new("rustc").args(arguments))?;
        if !Path::new(libraries.trim_end()).exists() {
            let all = TARGETS.join(" ");
            return Err(format!("`{platform}` isn't installed; run `rustup target add {all}`"));
        }
    }
    Ok(())
}

/// Writes the files of git's index, so a change counts once it is staged.
fn checkout_as_on_windows(folder: &Path) -> Outcome<PathBuf> {
    let checkout = folder.join("checkout");
    // Files of an earlier run may have been removed since.
    let _ = std::fs::remove_dir_all(&checkout);

    let mut write = git();
    write.args([
        "-c",
        "core.symlinks=false",
        "-c",
        "core.autocrlf=true",
        "checkout-index",
        "--all",
    ]);
    workspace::run(write.arg(format!("--prefix={}/", checkout.display())))?;
    Ok(checkout)
}

/// The project of the demo, with CRLF, with `counterpart-oidc`, and with the features of the
/// runtime that need no C compiler.
fn readme_program(folder: &Path, checkout: &Path) -> Outcome<PathBuf> {
    let runtime = checkout.join("codegen/runtime");
    let project = Project::create(folder.join("guestbook"), runtime.clone())?;
    project.generate(&demo::DOCUMENT.replace('\n', "\r\n"))?;

    let packages = workspace::packages()?;
    let package = packages.iter().find(|package| package["name"] == "counterpart");
    let features = package.and_then(|package| package["features"].as_object());
    let mut features: Vec<&String> = features.into_iter().flat_map(serde_json::Map::keys).collect();
    features.retain(|feature| !UNCHECKED_FEATURES.contains(&feature.as_str()));

    let dependency = format!(
        "counterpart = {{ path = {}, features = {} }}\ncounterpart-oidc.path = {}\n\
         \n[lints.cargo]\nunused_dependencies = \"allow\"\n",
        serde_json::json!(runtime),
        serde_json::json!(features),
        serde_json::json!(checkout.join("codegen/runtime-oidc"))
    );
    project.write("Cargo.toml", &format!("{}{dependency}", demo::MANIFEST))?;
    Ok(project.folder)
}

fn check(project: &Path) -> Command {
    let mut command = workspace::cargo();
    command.args(["check", "--quiet", "--manifest-path"]).arg(project.join("Cargo.toml"));
    command.env("CARGO_TARGET_DIR", target().join("platforms/target"));
    command.env("CARGO_INCREMENTAL", "0").env("CARGO_PROFILE_DEV_DEBUG", "0");
    command
}

/// Arguments that skip the build scripts of C libraries. They take long, and there is no compiler
/// here for other platforms.
fn without_c_libraries(platform: &str) -> Outcome<Vec<String>> {
    let packages = workspace::listed_packages(workspace::cargo().arg("metadata"))?;
    let links = packages.iter().filter_map(|package| package["links"].as_str());

    let mut arguments = Vec::new();
    for name in links {
        let cfg = if name.starts_with("aws_lc_") {
            // What its build script reports on Linux, which selects the bindings.
            r#"["universal", "aws_lc_has_native_private_seed"]"#
        } else if name.starts_with("ring_core") || name.contains("mimalloc") {
            "[]"
        } else {
            continue;
        };
        arguments.push(format!("--config=target.{platform}.{name}.rustc-cfg={cfg}"));
    }
    Ok(arguments)
}
