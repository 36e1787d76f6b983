//! The versions of providers in OpenTofu's lock file.

use std::collections::BTreeMap;
use std::path::Path;

use serde_json::Value;

use crate::error::Error;
use crate::folder::{read_if_present, replace_file};
use crate::state::properties;

pub(super) const NAME: &str = ".terraform.lock.hcl";

/// Versions, by the addresses of the providers.
type Versions = BTreeMap<String, String>;

/// The versions of the providers that `configuration`, a part of a plan, lists. `copy` is the
/// working folder.
pub(crate) fn used_versions(copy: &Path, configuration: &Value) -> Result<Versions, Error> {
    let mut versions = read(copy)?;
    versions.retain(|address, _| {
        properties(&configuration["provider_config"]).any(|(_, it)| it["full_name"] == *address)
    });
    Ok(versions)
}

/// Reads `provider "ADDRESS" {` and the following `version = "VERSION"`, as `init` writes them.
pub(super) fn read(copy: &Path) -> Result<Versions, Error> {
    let content = read_if_present(&copy.join(NAME))?.unwrap_or_default();
    let content = String::from_utf8_lossy(&content);

    let mut versions = Versions::new();
    let mut address = "";
    for line in content.lines().map(str::trim_start) {
        let quoted = line.split('"').nth(1).unwrap_or_default();
        if line.starts_with("provider") {
            address = quoted;
        } else if line.starts_with("version") {
            versions.insert(address.to_owned(), quoted.to_owned());
        }
    }
    Ok(versions)
}

/// Writes no checksums, since those of one machine may lack the platform of another.
pub(super) fn write(copy: &Path, versions: &Versions) -> Result<(), Error> {
    let blocks: Vec<String> = versions
        .iter()
        .map(|(address, version)| format!("provider {address:?} {{\n  version = {version:?}\n}}\n"))
        .collect();
    replace_file(&copy.join(NAME), blocks.concat().as_bytes())
}
