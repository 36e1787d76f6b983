//! The published crates of this repository, as a registry would deliver them.

#![allow(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::cargo::{cargo, members};
use crate::root;

/// Packages the crates and unpacks them below `cache`. Returns the folder of each by its name.
pub(crate) fn unpack_all(cache: &Path) -> BTreeMap<&'static str, PathBuf> {
    let published = members().iter().filter(|package| package["publish"].is_null());
    let versions: BTreeMap<&str, &str> = published
        .map(|package| (package["name"].as_str().unwrap(), package["version"].as_str().unwrap()))
        .collect();
    let mut package = cargo();
    package.args([
        "package",
        "--no-verify",
        "--allow-dirty",
        "--exclude-lockfile",
        "--offline",
        "--quiet",
    ]);
    package.args(versions.keys().flat_map(|name| ["--package", name]));
    assert!(package.env("CARGO_TARGET_DIR", cache).current_dir(root()).status().unwrap().success());

    let mut folders = BTreeMap::new();
    for (name, version) in versions {
        let archive = cache.join(format!("package/{name}-{version}.crate"));
        // All files of an archive have the same fixed time, so cargo only notices changed content
        // at another path.
        let folder = cache.join(format!("{name}-{:x}", source_hash(&archive)));
        if !folder.exists() {
            unpack(&archive, &folder);
        }
        folders.insert(name, folder);
    }
    folders
}

fn unpack(archive: &Path, folder: &Path) {
    // An interrupted run must not leave half a crate under the final name.
    let partial = folder.with_extension("partial");
    std::fs::create_dir_all(&partial).unwrap();
    let mut tar = Command::new("tar");
    tar.args(["--strip-components=1", "-xzf"]).arg(archive).arg("-C").arg(&partial);
    assert!(tar.status().unwrap().success());
    std::fs::rename(partial, folder).unwrap();
}

/// Hashes the files of a packaged crate, except the one that changes with unrelated commits.
fn source_hash(archive: &Path) -> u64 {
    let mut print = Command::new("tar");
    print.args(["--exclude=.cargo_vcs_info.json", "-xzOf"]).arg(archive);
    hash(print.output().unwrap().stdout)
}

pub(crate) fn hash(value: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}
