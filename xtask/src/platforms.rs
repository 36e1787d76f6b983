//! `cargo xtask check-platforms`: compiles for Windows, for macOS and with the oldest supported
//! Rust, on Linux.
//!
//! Nothing is linked or run. The sources come from a checkout as git makes it on Windows, without
//! symbolic links and with `core.autocrlf`.

use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use crate::demo::{self, Project};
use crate::workspace::{self, Outcome, git, target};

/// The variable with the folder of a Rust that has the standard libraries of [`TARGETS`].
const CROSS_RUST: &str = "COUNTERPART_RUST_CROSS";
/// The variable with the folder of the Rust that the manifest of the runtime names.
const OLDEST_RUST: &str = "COUNTERPART_RUST_OLDEST";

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
    let has_cross = arguments.all || std::env::var_os(CROSS_RUST).is_some();
    let cross = has_cross.then(|| toolchain(CROSS_RUST)).transpose()?;
    let oldest = toolchain(OLDEST_RUST)?;
    let folder = target().join("platforms");
    let checkout = checkout_as_on_windows(&folder)?;
    let program = readme_program(&folder, &checkout)?;
    // Cargo reads this package only if it finds the library, which is in another folder.
    workspace::packages_in(&checkout.join("codegen/runtime-kube/any-version"))?;

    println!("the README's program, with the oldest Rust");
    downgrade_for(&oldest, &program)?;
    let host = format!("{}-unknown-linux-gnu", std::env::consts::ARCH);
    workspace::run(cargo(&oldest, "check", &program).args(without_c_libraries(&host)?))?;

    let Some(cross) = cross else {
        println!("Windows and macOS are skipped, since {CROSS_RUST} is not set");
        return Ok(());
    };
    for platform in TARGETS {
        println!("the README's program, for {platform}");
        let mut readme = cargo(&cross, "check", &program);
        workspace::run(readme.args(["--target", platform]).args(without_c_libraries(platform)?))?;

        if arguments.all {
            println!("the toolkit, for {platform}");
            let mut toolkit = cargo(&cross, "check", &checkout);
            toolkit.args(["--locked", "--target", platform]).args(without_c_libraries(platform)?);
            workspace::run(toolkit.args(PACKAGES.iter().flat_map(|name| ["--package", name])))?;
        }
    }
    if arguments.all {
        println!("the default members' tests, for {WINDOWS}");
        let mut tests = cargo(&cross, "check", &checkout);
        workspace::run(tests.args(["--locked", "--all-targets", "--target", WINDOWS]))?;
    }
    Ok(())
}

pub(crate) fn require_toolchains() -> Outcome {
    toolchain(CROSS_RUST)?;
    toolchain(OLDEST_RUST).map(drop)
}

fn toolchain(variable: &str) -> Outcome<PathBuf> {
    let folder = std::env::var_os(variable).and_then(|path| std::path::absolute(path).ok());
    folder.filter(|folder| folder.join("bin/cargo").exists()).ok_or_else(|| {
        format!("set {variable} to the folder of a Rust; docs/reference/platforms.md says which")
    })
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
        "counterpart = {{ path = {}, features = {} }}\ncounterpart-oidc.path = {}\n",
        serde_json::json!(runtime),
        serde_json::json!(features),
        serde_json::json!(checkout.join("codegen/runtime-oidc"))
    );
    project.write("Cargo.toml", &format!("{}{dependency}", demo::MANIFEST))?;
    Ok(project.folder)
}

/// Resolves the dependencies again that need a newer Rust. The others keep their locked version, so
/// that their next release cannot fail the check.
fn downgrade_for(toolchain: &Path, project: &Path) -> Outcome {
    let minor = |package: &Value| -> Option<u32> {
        package["rust_version"].as_str()?.split('.').nth(1)?.parse().ok()
    };
    let packages = workspace::listed_packages(&mut cargo(toolchain, "metadata", project))?;
    let oldest = packages.iter().find(|package| package["name"] == "counterpart").and_then(minor);

    let too_new = packages.iter().filter(|package| minor(package) > oldest);
    let ids: Vec<&str> = too_new.filter_map(|package| package["id"].as_str()).collect();
    if ids.is_empty() {
        return Ok(());
    }
    workspace::run(cargo(toolchain, "update", project).args(ids))
}

fn cargo(toolchain: &Path, subcommand: &str, project: &Path) -> Command {
    let mut command = Command::new(toolchain.join("bin/cargo"));
    command.args([subcommand, "--quiet", "--manifest-path"]).arg(project.join("Cargo.toml"));
    command.env("RUSTC", toolchain.join("bin/rustc"));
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
