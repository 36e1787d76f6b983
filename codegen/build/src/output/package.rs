//! The table `[package]` of a generated crate, and the changes that `cargo package` needs.

use std::collections::BTreeSet;

use counterpart_emit::File;
use toml::Value;

use super::manifest_text::ManifestText;
use super::publishing_notes::publishing_notes;
use crate::build::Build;
use crate::language::Language;
use crate::product::Generation;
use crate::runtime_pin::RUNTIMES;

/// Files of the crate's owner that its users need. Cargo adds the README and the `license-file` by
/// itself.
const OWN_FILES: [&str; 3] = ["CHANGELOG.md", "LICENSE*", "examples"];

/// The `rust-version` of the runtime `counterpart`, and so of crates from OpenAPI.
const OLDEST_RUST: &str = "1.88";

impl Generation {
    /// Returns notes on what to do or know before publishing the crate. The list is empty unless
    /// the build allows publishing, and either is an [SDK](Build::sdk) or sets [`[package]`
    /// keys](Build::package_key).
    pub fn publishing_notes(&self) -> &[String] {
        &self.publishing_notes
    }
}

/// States the oldest Rust in the manifest of a crate from OpenAPI, unless it inherits a version.
pub(crate) fn set_rust_version(build: &Build, generation: &mut Generation) {
    let is_wanted = generation.language == Language::OpenApi && !build.is_for_progenitor();
    let manifest = generation.product.files.iter_mut().find(|file| file.path == "Cargo.toml");
    let Some(file) = manifest.filter(|_| is_wanted) else { return };

    let mut manifest = ManifestText::new(&file.text);
    if manifest.parsed().get("package").is_some_and(|keys| keys.get("rust-version").is_none()) {
        manifest.set("package", "rust-version", OLDEST_RUST);
        file.text = manifest.text();
    }
}

/// Completes the manifest of an SDK, or of a crate with keys of `[package]`. Other manifests stay
/// as they are.
pub(crate) fn complete_manifest(build: &Build, generation: &mut Generation) {
    if !build.is_sdk && build.package.is_empty() {
        return;
    }
    let product = &mut generation.product;
    let include = packaged_paths(&product.files);
    let Some(file) = product.files.iter_mut().find(|file| file.path == "Cargo.toml") else {
        return;
    };
    let mut manifest = ManifestText::new(&file.text);
    if let Some(contract) = product.contract.as_ref().filter(|_| build.is_sdk) {
        crate::options::sdk::set_defaults(build, contract, &mut manifest);
    }
    for (key, value) in &build.package {
        manifest.set_toml("package", key, value);
    }
    if can_be_published(&manifest.parsed()) {
        if !build.package.contains_key("include") {
            manifest.set("package", "include", include);
        }
        add_runtime_version(&mut manifest);
        generation.publishing_notes = publishing_notes(&manifest.parsed());
    }
    file.text = manifest.text();
}

fn can_be_published(manifest: &toml::Table) -> bool {
    match manifest.get("package").and_then(|package| package.get("publish")) {
        Some(Value::Boolean(is_allowed)) => *is_allowed,
        Some(Value::Array(registries)) => !registries.is_empty(),
        _ => true,
    }
}

/// The value of `include`. Without it, the package would have the whole folder: the options with
/// their local paths, overlays, and the document, which may be large or confidential.
fn packaged_paths(generated: &[File]) -> Vec<String> {
    let outermost = generated.iter().filter_map(|file| file.path.split('/').next());
    let needed = outermost.filter(|name| !matches!(*name, "Cargo.toml" | "openapi.json"));
    let mut names: BTreeSet<&str> = needed.collect();
    names.extend(OWN_FILES);
    names.into_iter().map(|name| format!("/{name}")).collect()
}

/// A package takes its dependencies from the registry, so cargo refuses one that has only a folder
/// or a git repository.
fn add_runtime_version(manifest: &mut ManifestText) {
    // Cargo also checks the version against the directory or repository.
    let version = env!("CARGO_PKG_VERSION");
    for line in manifest.lines_mut("dependencies") {
        let Some((name, source)) = line.split_once(" = { ") else { continue };
        if RUNTIMES.iter().any(|(runtime, _)| *runtime == name)
            && (source.starts_with("path = ") || source.starts_with("git = "))
        {
            *line = format!("{name} = {{ version = \"{version}\", {source}");
        }
    }
}
