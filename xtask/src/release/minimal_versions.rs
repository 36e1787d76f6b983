//! Compiles the runtimes with the lowest dependency versions that a user's lock file can have.
//!
//! Cargo's `-Z minimal-versions` finds those versions for a project that uses a runtime. The
//! project then pins the runtime's direct dependencies and resolves the rest normally, since
//! third-party crates' own lower bounds are often wrong. `-Z direct-minimal-versions` would instead
//! force every bound up to what the most demanding optional dependency needs.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;

use serde::Deserialize;
use serde_json::{Value, json};

use crate::workspace::{self, Outcome, nested_cargo, target};

/// The runtimes and features to check. Optional dependencies raise the versions of shared ones
/// such as tokio, so the smaller selections find faults that `All` hides.
const SELECTIONS: [(&str, Features); 9] = [
    ("counterpart", Features::Only(&["client", "serde"])),
    ("counterpart", Features::Only(&["plain-http", "serve"])),
    ("counterpart", Features::All),
    ("counterpart-grpc", Features::Only(&[])),
    ("counterpart-grpc", Features::All),
    ("counterpart-kube", Features::All),
    ("counterpart-oidc", Features::All),
    ("counterpart-opentelemetry", Features::All),
    ("counterpart-traces", Features::All),
];

#[derive(Clone, Copy)]
enum Features {
    All,
    Only(&'static [&'static str]),
}

#[derive(Deserialize)]
struct LockFile {
    package: Vec<LockedPackage>,
}

#[derive(Deserialize)]
struct LockedPackage {
    name: String,
    version: String,
    /// The registry, or `None` for this repository's crates.
    source: Option<String>,
    /// Package names, each followed by its version if several are locked.
    #[serde(default)]
    dependencies: Vec<String>,
}

pub(super) fn check() -> Outcome {
    let packages = workspace::packages()?;
    let project = target().join("minimal-versions");

    for (name, features) in SELECTIONS {
        let runtime = packages.iter().find(|package| package["name"] == name);
        let runtime = runtime.ok_or_else(|| format!("`{name}` isn't in the workspace"))?;
        let dependency = dependency_line(runtime, features);
        println!("{dependency}");

        write_project(&project, &dependency)?;
        let pins = lowest_direct_dependencies(&project)?;
        // This target matches no platform, so the pins constrain versions and enable nothing.
        let pinned = format!("{dependency}\n[target.'cfg(any())'.dependencies]\n{pins}");
        write_project(&project, &pinned)?;
        workspace::run(&mut cargo("generate-lockfile", &project))?;
        workspace::run(&mut cargo("check", &project))
            .map_err(|error| format!("{error}; raise a bound above one of these:\n{pins}"))?;
    }
    Ok(())
}

fn dependency_line(runtime: &Value, features: Features) -> String {
    let features: Vec<&str> = match features {
        Features::Only(names) => names.to_vec(),
        Features::All => {
            let declared = runtime["features"].as_object().into_iter().flatten();
            declared.map(|(name, _)| name.as_str()).collect()
        }
    };
    let directory = Path::new(runtime["manifest_path"].as_str().unwrap_or_default()).parent();
    format!(
        "{} = {{ path = {}, features = {} }}",
        runtime["name"],
        json!(directory),
        json!(features)
    )
}

fn write_project(project: &Path, dependencies: &str) -> Outcome {
    let manifest = format!(
        "[package]\nname = \"minimal-versions\"\nedition = \"2024\"\n[workspace]\n\
         [dependencies]\n{dependencies}\n"
    );
    std::fs::create_dir_all(project.join("src"))
        .and_then(|()| std::fs::write(project.join("src/lib.rs"), ""))
        .and_then(|()| std::fs::write(project.join("Cargo.toml"), manifest))
        .map_err(|error| format!("failed to write `{}`: {error}", project.display()))
}

/// Returns manifest lines that pin our crates' direct dependencies to their lowest versions.
fn lowest_direct_dependencies(project: &Path) -> Outcome<String> {
    // The variable unlocks the unstable flag on a stable toolchain.
    let mut resolve = cargo("generate-lockfile", project);
    workspace::run(resolve.arg("-Zminimal-versions").env("RUSTC_BOOTSTRAP", "1"))?;
    let text = std::fs::read_to_string(project.join("Cargo.lock"))
        .map_err(|error| format!("failed to read the lock file: {error}"))?;
    let lock: LockFile =
        toml::from_str(&text).map_err(|error| format!("invalid lock file: {error}"))?;

    let (ours, third_party): (Vec<_>, Vec<_>) =
        lock.package.iter().partition(|package| package.source.is_none());
    let direct: BTreeSet<&String> = ours.iter().flat_map(|package| &package.dependencies).collect();

    let mut pins = String::new();
    for LockedPackage { name, version, .. } in third_party {
        if direct.contains(name) || direct.contains(&format!("{name} {version}")) {
            pins += &format!("{name} = {{ version = \"={version}\", default-features = false }}\n");
        }
    }
    Ok(pins)
}

fn cargo(subcommand: &str, project: &Path) -> Command {
    let mut command = nested_cargo();
    command.args([subcommand, "--quiet", "--manifest-path"]).arg(project.join("Cargo.toml"));
    command
}
