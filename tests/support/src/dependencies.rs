//! Lets a project outside the workspace use the third-party crates that the workspace has compiled.
//!
//! Cargo compiles a crate again for each set of features, and with it everything that depends on
//! it. A project that needs a few features of tokio and serde would therefore share almost nothing
//! with the workspace. It gets one more dependency here: an empty crate that requests every
//! third-party crate exactly as the members of the workspace do.
//!
//! For the same reason that crate usually requests all features of the [`Runtimes`], so that
//! projects share one build of them.
//!
//! This hides a feature that a project forgets to enable. The tests of generated manifests do not
//! use it, and neither does `cargo xtask release-check`.

#![allow(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;

use serde_json::Value;

use crate::cargo::{members, nested_cargo, shared_target, workspace_target};
use crate::drift::write_if_changed;
use crate::random::sample_or_all;

const RUNTIMES: [&str; 2] = ["counterpart", "counterpart-grpc"];

/// Silences Cargo's warning about dependencies that no code names. It can't exempt a single one.
pub const ALLOW_UNUSED: &str = "[lints.cargo]\nunused_dependencies = \"allow\"\n";

/// Selects the build of the runtime crates for a project.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Runtimes {
    /// The shared one, for a project that names them by their paths in this repository.
    Checkout,
    /// The shared one, for a project that names them by their versions.
    Packaged,
    /// One with only the features that the project enables.
    Own,
}

/// Tables to append to the manifest of a package, which must not inherit its lints. Its workspace
/// also needs a copy of the repository's `Cargo.lock`.
#[must_use]
pub fn manifest_table() -> String {
    manifest_table_with(Runtimes::Checkout)
}

/// Like [`manifest_table`], with another build of the runtimes. Under `cargo xtask soak`, every
/// project has its [own](Runtimes::Own).
#[must_use]
pub fn manifest_table_with(runtimes: Runtimes) -> String {
    table("dependencies", runtimes)
}

/// Like [`manifest_table`], but only the tests of the package get the dependency.
#[must_use]
pub fn dev_manifest_table() -> String {
    table("dev-dependencies", Runtimes::Checkout)
}

/// Removes the `[profile.dev.package]` table from a new service's manifest.
///
/// A package override also resets the `strip` setting that CI uses, so Cargo would compile every
/// third-party crate again.
#[must_use]
pub fn without_profile_overrides(manifest: &str) -> String {
    let Some((before, rest)) = manifest.split_once("[profile.dev.package]\n") else {
        return manifest.to_owned();
    };
    let (_, after) = rest.split_once("\n\n").unwrap_or_default();
    format!("{before}{after}")
}

fn table(section: &str, runtimes: Runtimes) -> String {
    static WRITTEN: Mutex<BTreeMap<Runtimes, PathBuf>> = Mutex::new(BTreeMap::new());

    let runtimes = sample_or_all(runtimes, Runtimes::Own);
    let mut written = WRITTEN.lock().unwrap();
    let folder = written.entry(runtimes).or_insert_with(|| write_crate(runtimes));
    let path = folder.display().to_string();
    format!("\n{ALLOW_UNUSED}[{section}.workspace-dependencies]\npath = {path:?}\n")
}

/// The folder of the workspace's intermediate build results, for `CARGO_BUILD_BUILD_DIR`.
///
/// Finished programs go to another folder, so they never replace those of the workspace.
#[must_use]
pub fn build_folder() -> PathBuf {
    std::env::var_os("CARGO_BUILD_BUILD_DIR").map_or_else(workspace_target, PathBuf::from)
}

/// Cargo for packages with the [`manifest_table`]. Use `build` or `test`: `check` shares nothing
/// with them.
#[must_use]
pub fn reusing_cargo(workspace: &Path) -> Command {
    let mut command = nested_cargo(workspace);
    command.env("CARGO_BUILD_BUILD_DIR", build_folder());
    command
}

fn write_crate(runtimes: Runtimes) -> PathBuf {
    let mut normal = Requests::default();
    let mut build = Requests::default();
    for member in selected_members() {
        for dependency in dependencies_of(member) {
            let requests = if dependency["kind"] == "build" { &mut build } else { &mut normal };
            requests.add(member, dependency);
        }
    }
    let manifest = format!(
        "[package]\nname = \"workspace-dependencies\"\nedition = \"2024\"\n[workspace]\n\
         {ALLOW_UNUSED}[dependencies]\n{}{}[build-dependencies]\n{}",
        normal.to_lines(),
        runtimes.to_lines(),
        build.to_lines()
    );

    let folder = shared_target().with_file_name("workspace-dependencies");
    let folder = folder.join(format!("{runtimes:?}"));
    std::fs::create_dir_all(&folder).unwrap();
    // Several test programs arrive here at once.
    let lock = File::create(folder.join("lock")).unwrap();
    lock.lock().unwrap();
    write_if_changed(&folder.join("Cargo.toml"), &manifest);
    write_if_changed(&folder.join("src/lib.rs"), "");
    folder
}

impl Runtimes {
    fn to_lines(self) -> String {
        let line = |runtime: &Value| {
            let source = match self {
                Self::Checkout => {
                    let manifest = Path::new(runtime["manifest_path"].as_str().unwrap());
                    format!("path = {:?}", manifest.parent().unwrap().display().to_string())
                }
                Self::Packaged => format!("version = {}", runtime["version"]),
                Self::Own => return None,
            };
            let features: Vec<_> = runtime["features"].as_object().unwrap().keys().collect();
            Some(format!("{} = {{ {source}, features = {features:?} }}\n", runtime["name"]))
        };
        let is_runtime = |member: &&Value| RUNTIMES.iter().any(|name| member["name"] == *name);
        members().iter().filter(is_runtime).filter_map(line).collect()
    }
}

/// The members whose tests were built: `cargo xtask test toolkit` excludes those of the systems.
fn selected_members() -> impl Iterator<Item = &'static Value> {
    let excluded = std::env::var("COUNTERPART_EXCLUDED").unwrap_or_default();
    members().iter().filter(move |member| excluded.split(' ').all(|name| member["name"] != name))
}

/// Requests for third-party crates, by a name that is different for incompatible versions.
#[derive(Default)]
struct Requests(BTreeMap<String, Request>);

#[derive(Default)]
struct Request {
    package: &'static str,
    version: &'static str,
    default_features: bool,
    features: BTreeSet<&'static str>,
}

impl Requests {
    /// Adds a third-party crate, or those that another member of the workspace needs.
    fn add(&mut self, member: &'static Value, dependency: &'static Value) {
        let package = dependency["name"].as_str().unwrap();
        if let Some(other) = members().iter().find(|other| other["name"] == package) {
            dependencies_of(other)
                .filter(|next| next["kind"].is_null())
                .for_each(|next| self.add(other, next));
            return;
        }
        let version = dependency["req"].as_str().unwrap();
        let key = format!("{package}-{}", compatible_part(version));
        let request =
            self.0.entry(key).or_insert_with(|| Request { package, version, ..Request::default() });
        request.default_features |= dependency["uses_default_features"] == true;
        request.features.extend(texts(&dependency["features"]));

        // The workspace is tested with all features, which enable others as `name/feature` or
        // `name?/feature`.
        let name = dependency["rename"].as_str().unwrap_or(package);
        let enabled = member["features"].as_object().unwrap().values().flat_map(texts);
        let forwarded = enabled.filter_map(|entry| {
            entry.strip_prefix(name)?.trim_start_matches('?').strip_prefix('/')
        });
        request.features.extend(forwarded);
    }

    fn to_lines(&self) -> String {
        let mut lines = String::new();
        for (key, Request { package, version, default_features, features }) in &self.0 {
            let features = Vec::from_iter(features);
            lines += &format!(
                "{key} = {{ package = {package:?}, version = {version:?}, default-features = {default_features}, \
                 features = {features:?} }}\n"
            );
        }
        lines
    }
}

/// `^1.13` → `1`, `^0.8.9` → `0-8`
fn compatible_part(requirement: &str) -> String {
    let numbers = requirement.trim_start_matches(['^', '=', '~']);
    let significant = if numbers.starts_with("0.") { 2 } else { 1 };
    numbers.split('.').take(significant).collect::<Vec<_>>().join("-")
}

/// Those for browsers are skipped, because the workspace does not compile them.
fn dependencies_of(member: &Value) -> impl Iterator<Item = &Value> {
    let is_for_browsers = |dependency: &Value| {
        dependency["target"].as_str().is_some_and(|cfg| cfg.contains("wasm32"))
    };
    member["dependencies"]
        .as_array()
        .unwrap()
        .iter()
        .filter(move |dependency| !is_for_browsers(dependency))
}

fn texts(list: &Value) -> impl Iterator<Item = &str> {
    list.as_array().unwrap().iter().filter_map(Value::as_str)
}
