//! Completes a generated `Cargo.toml`: the user's dependencies, the `[package]` table, and the
//! changes that `cargo package` needs.
//!
//! The stage that writes a crate's code (`emit`, `proto`, `crd` or `progenitor`) supplies its
//! dependencies and defaults, such as `description`. This module overrides the defaults with an
//! SDK's values (`settings/sdk.rs`), and then with the user's keys (`settings/package.rs`).

mod dependencies;
mod publishing_notes;
pub(crate) mod text;

use std::collections::BTreeSet;

use counterpart_emit::File;
use counterpart_proto::stored;
use toml::Value;

use self::publishing_notes::publishing_notes;
use self::text::ManifestText;
use super::Output;
use crate::product::Generation;
use crate::read::Reading;
use crate::settings::{Settings, UsageError, sdk};

/// Files of the crate's owner that its users need. Cargo adds the README and the `license-file` by
/// itself.
const OWN_FILES: [&str; 3] = ["CHANGELOG.md", "LICENSE*", "examples"];

impl Generation {
    /// Returns notes on what to do or know before publishing the crate. The list is empty unless
    /// the build allows publishing, and either is an [SDK](crate::Build::sdk) or sets [`[package]`
    /// keys](crate::Build::package_key).
    pub fn publishing_notes(&self) -> &[String] {
        &self.details.publishing_notes
    }
}

/// Completes the manifest among the output's files, if there is one.
pub(super) fn complete(
    settings: &Settings,
    reading: &Reading,
    output: &mut Output,
) -> Result<(), UsageError> {
    let include = packaged_paths(&output.files);
    let Some(file) = output.files.iter_mut().find(|file| file.path == "Cargo.toml") else {
        return Ok(());
    };
    dependencies::add(settings, file)?;
    if !settings.is_sdk && settings.package.is_empty() {
        return Ok(());
    }

    let mut manifest = ManifestText::new(&file.text);
    if let Some(contract) = reading.http_contract().filter(|_| settings.is_sdk) {
        sdk::set_defaults(settings, contract, &mut manifest);
    }
    for (key, value) in &settings.package {
        manifest.set_toml("package", key, value);
    }
    if can_be_published(&manifest.parsed()) {
        if !settings.package.contains_key("include") {
            manifest.set("package", "include", include);
        }
        output.details.publishing_notes = publishing_notes(&manifest.parsed());
    }
    file.text = manifest.text();
    Ok(())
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
    let needed =
        outermost.filter(|name| !matches!(*name, "Cargo.toml" | "openapi.json" | stored::FILE));
    let mut names: BTreeSet<&str> = needed.collect();
    names.extend(OWN_FILES);
    names.into_iter().map(|name| format!("/{name}")).collect()
}
