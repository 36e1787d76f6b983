//! Compares the public API of the published crates with that of the last release.
//!
//! By itself, cargo-semver-checks would build the dependencies of each crate separately. Here
//! rustdoc describes all crates of a revision in one run, and the tool only compares the
//! descriptions.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde_json::Value;

use super::source::{LAST_RELEASE, export_release};
use crate::workspace::{self, Outcome, cargo, root, target};

/// The model passes between the stages of the generator, and may gain fields and variants.
const MODEL: &str = "counterpart_model";
const GROWTH: [&str; 4] = [
    "enum_struct_variant_field_added",
    "constructible_struct_adds_field",
    "enum_variant_added",
    "enum_no_repr_variant_discriminant_changed",
];

/// Libraries that may change in any release, because their dependents pin them with `=`.
const INTERNAL: [&str; 2] = ["counterpart_provisioner_protocol", "provisioner_extensions"];

const RUSTDOC_FLAGS: &str = "-Z unstable-options --output-format=json --document-private-items \
                             --document-hidden-items --cap-lints=allow";

pub(super) fn compare_with_release() -> Outcome {
    let folder = target().join("release-check");
    let source = export_release(LAST_RELEASE, &folder)?;
    let released = describe(&source, &folder, "released")?;
    let current = describe(&root(), &folder, "current")?;

    let libraries: Vec<String> =
        workspace::packages_in(&source)?.iter().filter_map(published_library).collect();
    let mut broken = Vec::new();
    for library in &libraries {
        println!("{library}");
        let file = format!("{library}.json");
        let mut compare = cargo();
        // The tool reads the versions, so it only allows removals in a release such as 0.2.0.
        compare.arg("semver-checks");
        compare
            .arg("--baseline-rustdoc")
            .arg(released.join(&file))
            .arg("--current-rustdoc")
            .arg(current.join(&file));
        if !is_compatible(library, &mut compare)? {
            broken.push(library.as_str());
        }
    }
    if !broken.is_empty() {
        return Err(format!("not compatible with {LAST_RELEASE}: {}", broken.join(", ")));
    }
    println!("{} libraries are compatible with {LAST_RELEASE}", libraries.len());
    Ok(())
}

fn is_compatible(library: &str, compare: &mut Command) -> Outcome<bool> {
    let output =
        compare.stderr(Stdio::inherit()).output().map_err(|error| format!("cargo: {error}"))?;
    let report = String::from_utf8_lossy(&output.stdout);
    print!("{report}");
    // `--- failure enum_variant_added: enum variant added on exhaustive enum ---`
    let lints: Vec<&str> = report
        .lines()
        .filter_map(|line| line.strip_prefix("--- failure ")?.split(':').next())
        .collect();
    let is_allowed = |lint: &&str| library == MODEL && GROWTH.contains(lint);
    Ok(output.status.success() || !lints.is_empty() && lints.iter().all(is_allowed))
}

/// Returns a folder with one description for each published library of a workspace.
fn describe(source: &Path, folder: &Path, name: &str) -> Outcome<PathBuf> {
    let build = folder.join("target");
    let cargo_in_source = |subcommand: &str| {
        let mut command = cargo();
        command
            .args([subcommand, "--manifest-path"])
            .arg(source.join("Cargo.toml"))
            .env("CARGO_TARGET_DIR", &build);
        // JSON output is unstable; the tool enables it in the same way.
        command.env("RUSTC_BOOTSTRAP", "1").env("RUSTDOCFLAGS", RUSTDOC_FLAGS);
        command
    };
    // Both revisions share third-party crates. Their own crates have the same identities, and must
    // not be mixed up.
    workspace::run(cargo_in_source("clean").arg("--workspace"))?;
    let mut document = cargo_in_source("doc");
    for package in workspace::packages_in(source)?
        .iter()
        .filter(|package| published_library(package).is_some())
    {
        document.arg("--package").args(package["name"].as_str());
    }
    workspace::run(document.args(["--lib", "--no-deps", "--all-features", "--locked"]))?;

    let descriptions = folder.join(name);
    let _ = std::fs::remove_dir_all(&descriptions);
    std::fs::rename(build.join("doc"), &descriptions)
        .map_err(|error| format!("{}: {error}", descriptions.display()))?;
    Ok(descriptions)
}

fn published_library(package: &Value) -> Option<String> {
    let library =
        package["targets"].as_array()?.iter().find(|target| target["kind"][0] == "lib")?;
    let name = library["name"].as_str()?;
    (package["publish"].is_null() && !INTERNAL.contains(&name)).then(|| name.to_owned())
}
