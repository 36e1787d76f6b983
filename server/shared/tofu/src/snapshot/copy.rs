//! Keeps a copy of a module, in which OpenTofu and the module may write.
//!
//! The copy lies a few folders deep. Those folders have links to what surrounds the original, so
//! that a source such as `../modules/network` is found.
//!
//! The `path.module` of a *neighbour*, such as `../network`, would name one of these links itself,
//! which `find` and `cp -r` do not follow. So with [`Layout::Checkout`], neighbours are copied too.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::os::unix::fs::{MetadataExt, symlink};
use std::path::{Component, Path, PathBuf};

use sha2::{Digest, Sha256};

use super::listing::{Entry, Links, Listing, is_configuration, normalize};
use super::place;
use crate::error::{AtPath, Error};
use crate::folder::{read_if_present, read_json, remove_folder, write_json};
use crate::layout::Layout;

/// The copy, from the folder of the instance. It never moves, because states can contain its path.
pub(crate) const COPY: &str = "copy/_/_/_/_/_/_";
const LEVELS: usize = 6;
const MANIFEST: &str = "copied.json";
/// The modes of the originals, in the order of the manifest.
const MODES: &str = "copied.modes";

/// The digests of files and the targets of links, by their paths from the root module.
pub(crate) type Manifest = BTreeMap<PathBuf, String>;

/// Updates the copy. If it differs from the module, the files `derived` are deleted from the
/// instance's folder first.
pub(crate) fn update(
    module: &Path,
    folder: &Path,
    layout: Layout,
    derived: &[&str],
) -> Result<(), Error> {
    let listing = Listing::new(module, Links::Keep)?;
    if listing.configuration(Path::new("")).is_empty() {
        return Err(Error::Module(format!(
            "{} is not a module: it has no .tf or .tofu files",
            module.display()
        )));
    }

    let mut files = Manifest::new();
    for (name, entry) in &listing.entries {
        files.insert(name.clone(), describe(&module.join(name), *entry)?);
    }
    let mut modes = Vec::new();
    let mut detour = 0;
    if layout == Layout::Checkout {
        let listing = listing.with_called_modules()?;
        detour = longest_detour(module, &listing);
        files.extend(files_of_neighbours(module, &listing));
        let originals = files.keys().filter_map(|name| module.join(name).metadata().ok());
        modes.extend(originals.flat_map(|original| original.mode().to_le_bytes()));
    }

    let copy = folder.join(COPY);
    let in_copy = |name: &Path| normalize(&copy.join(name));
    let copied = whole_manifest(folder)?;
    let neighbours: BTreeSet<&Path> = files.keys().filter_map(|name| neighbour(name)).collect();
    let former: BTreeSet<&Path> = copied.keys().filter_map(|name| neighbour(name)).collect();
    for name in neighbours.union(&former) {
        // Through a link, the following steps would delete the user's own files.
        if in_copy(name).is_symlink() || !neighbours.contains(name) {
            remove_folder(&in_copy(name))?;
        }
    }

    let modes_file = folder.join(MODES);
    let is_current = copied == files
        && read_if_present(&modes_file)?.unwrap_or_default() == modes
        && copy.exists()
        && neighbours.iter().all(|name| in_copy(name).exists());
    if !is_current {
        // Files that the module has written itself are in neither list, and stay.
        let outdated = copied.keys().chain(files.keys()).map(|name| in_copy(name));
        for path in derived.iter().map(|name| folder.join(name)).chain(outdated) {
            if path.is_symlink() || path.is_file() {
                fs::remove_file(&path).at(&path)?;
            }
        }
        // An interrupted copy matches no module, and all its files are listed.
        write_manifest(folder, &files.keys().map(|path| (path.clone(), String::new())).collect())?;
        for name in files.keys() {
            copy_entry(&module.join(name), &in_copy(name))?;
        }
        fs::write(&modes_file, modes).at(&modes_file)?;
        write_manifest(folder, &files)?;
    }

    let leads_out = |(name, description): (&PathBuf, &String)| {
        let names_parent = |text: Vec<u8>| text.windows(2).any(|two| two == b"..");
        is_link(description)
            || is_configuration(name) && fs::read(in_copy(name)).is_ok_and(names_parent)
    };
    // A module outside of the copy can call one that is further up.
    let levels = if files.iter().any(leads_out) { LEVELS } else { 0 };
    let mut surroundings = module.ancestors().zip(copy.ancestors()).skip(1).take(levels);
    surroundings.try_for_each(|(original, links)| link_entries(original, links))?;

    // The way back into the root module must end in the copy.
    for (original, used) in module.ancestors().zip(copy.ancestors()).take(detour.min(levels)) {
        let link = used.with_file_name(original.file_name().unwrap_or_default());
        if link.is_symlink() {
            fs::remove_file(&link).and_then(|()| symlink(used, &link)).at(&link)?;
        }
    }
    Ok(())
}

/// The texts of the module's files from which OpenTofu reads values of variables.
pub(crate) fn read_values_files(module: &Path) -> Vec<String> {
    let files = fs::read_dir(module).into_iter().flatten().flatten().filter(|entry| {
        let name = entry.file_name();
        let name = name.to_string_lossy();
        let name = name.trim_end_matches(".json");
        name == "terraform.tfvars" || name.ends_with(".auto.tfvars")
    });
    files.map(|file| fs::read_to_string(file.path()).unwrap_or_default()).collect()
}

/// Returns true if the copy was last updated with [`Layout::Checkout`].
pub(crate) fn has_modes(folder: &Path) -> bool {
    folder.join(MODES).metadata().is_ok_and(|file| file.len() > 0)
}

/// SHA-256 in hexadecimal.
pub(crate) fn digest(content: &[u8]) -> String {
    hex::encode(Sha256::digest(content))
}

/// The files of the root module that were copied into the folder of an instance.
pub(crate) fn manifest(folder: &Path) -> Result<Manifest, Error> {
    let mut files = whole_manifest(folder)?;
    files.retain(|name, _| !name.starts_with(Component::ParentDir));
    Ok(files)
}

/// What a [`Manifest`] has for an entry.
pub(super) fn describe(path: &Path, entry: Entry) -> Result<String, Error> {
    match entry {
        Entry::File => Ok(digest(&fs::read(path).at(path)?)),
        Entry::Link => Ok(path.canonicalize().at(path)?.display().to_string()),
    }
}

/// Returns true if an entry of a [`Manifest`] describes a symbolic link.
pub(crate) fn is_link(description: &str) -> bool {
    Path::new(description).is_absolute()
}

/// Copies a file, or a link to a folder.
pub(super) fn copy_entry(from: &Path, to: &Path) -> Result<(), Error> {
    if let Some(parent) = to.parent() {
        fs::create_dir_all(parent).at(parent)?;
    }
    // The module had a folder of this name before.
    if to.is_dir() {
        fs::remove_dir_all(to).at(to)?;
    }
    if from.is_dir() {
        symlink(from.canonicalize().at(from)?, to).at(to)
    } else {
        fs::copy(from, to).map(drop).at(to)
    }
}

/// Gives `links` a link to each entry of `original` that it does not have itself.
pub(super) fn link_entries(original: &Path, links: &Path) -> Result<(), Error> {
    // OpenTofu would fail to read the link to a deleted `.tf` file.
    for link in fs::read_dir(links).into_iter().flatten().flatten().map(|entry| entry.path()) {
        let is_outdated = |target: PathBuf| target.parent() != Some(original) || !target.exists();
        if fs::read_link(&link).is_ok_and(is_outdated) {
            fs::remove_file(&link).at(&link)?;
        }
    }
    // A folder that cannot be listed gets no links; OpenTofu reports it if the module needs one.
    for entry in fs::read_dir(original).into_iter().flatten().flatten() {
        let link = links.join(entry.file_name());
        if link.symlink_metadata().is_err() {
            symlink(entry.path(), &link).at(&link)?;
        }
    }
    Ok(())
}

/// Counts how many folders a source goes up before it comes back, as `../app/sub` does from `app`.
fn longest_detour(module: &Path, listing: &Listing<'_>) -> usize {
    let inner = listing.modules.iter().filter(|it| normalize(&module.join(it)).starts_with(module));
    let ups = inner.map(|it| it.components().filter(|part| *part == Component::ParentDir).count());
    ups.max().unwrap_or(0)
}

/// Skips the files that cannot be read. OpenTofu reports those that it needs.
fn files_of_neighbours(module: &Path, listing: &Listing<'_>) -> Manifest {
    // OpenTofu resolves a link, and the folders above the copy are named `_`.
    let is_copied = |folder: &Path| {
        listing.modules.contains(folder)
            && !module.join(folder).is_symlink()
            && !folder.ends_with("_")
            && place(folder).is_ok()
    };
    let entries = listing.entries.iter().filter(|(name, _)| neighbour(name).is_some_and(is_copied));
    let described = entries.filter_map(|(name, entry)| {
        Some((name.clone(), describe(&module.join(name), *entry).ok()?))
    });
    described.collect()
}

/// Returns `../network` for `../network/files/a.txt`, and nothing for a file of the root module.
fn neighbour(name: &Path) -> Option<&Path> {
    name.ancestors().find(|it| it.parent().is_some_and(|up| up.ends_with(Component::ParentDir)))
}

fn whole_manifest(folder: &Path) -> Result<Manifest, Error> {
    read_json(&folder.join(MANIFEST))
}

fn write_manifest(folder: &Path, manifest: &Manifest) -> Result<(), Error> {
    write_json(&folder.join(MANIFEST), manifest)
}
