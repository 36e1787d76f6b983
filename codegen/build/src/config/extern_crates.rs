//! Finds the crates that `[extern-schemas]` names, to read their options.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use super::git::parse_our_side;
use super::search::root_around;
use super::{Config, Contract, Inputs, Owner, Side};
use crate::settings::Settings;

/// Returns the directory of each crate that's a path dependency, by its Rust path.
pub(super) fn directories(saved: &Config, folder: &Path) -> BTreeMap<String, PathBuf> {
    let directory = |module: &String| {
        let name = module.strip_prefix("::")?;
        let (key, entry) =
            saved.dependencies.iter().find(|(key, _)| key.replace('-', "_") == name)?;
        let path = match entry.get("path") {
            Some(path) => folder.join(path.as_str()?),
            None => entry.get("workspace").and_then(|_| inherited_path(folder, key))?,
        };
        Some((module.clone(), path))
    };
    saved.extern_schemas.values().filter_map(directory).collect()
}

/// The `path` of an entry in `[workspace.dependencies]`.
fn inherited_path(folder: &Path, key: &str) -> Option<PathBuf> {
    let root = root_around(folder)?;
    let manifest = parse_our_side(&fs::read_to_string(root.join("Cargo.toml")).ok()?).ok()?;
    let entry = manifest.get("workspace")?.get("dependencies")?.get(key)?;
    Some(root.join(entry.get("path")?.as_str()?))
}

/// Returns settings that generate the same types as the crate in `folder`. Returns `None` for a
/// types-only crate, and for a directory that doesn't name a contract.
pub(crate) fn settings_in(folder: &Path) -> Result<Option<Settings>, String> {
    let saved = Config::read(folder)?.filter(|saved| saved.only != Some(Side::Types));
    // `--only types` can override the saved options.
    if folder.join("src/fingerprints.rs").exists() {
        return Ok(None);
    }

    let Some(saved) = saved else { return Ok(None) };
    let Some(contract) = Contract::new(Inputs::default(), &saved, folder) else { return Ok(None) };

    let build =
        Owner { folder: folder.to_owned(), options: saved }.for_generation(contract.build())?;
    Ok(Some(build.settings))
}
