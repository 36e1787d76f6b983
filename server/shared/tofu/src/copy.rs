//! Keeps a copy of the user's module, in which OpenTofu and the module may write.
//!
//! The copy lies a few folders deep. Those folders have links to what surrounds the original, so
//! that a source such as `../network` is found.

use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use sha2::{Digest, Sha256};

use crate::error::{AtPath, Error};
use crate::folder::{LOCK, read_if_present};

/// The copy, from the folder of the instance. It never moves, because states can contain its path.
pub(crate) const COPY: &str = "copy/_/_/_/_/_/_";
pub(crate) const LOCK_FILE: &str = ".terraform.lock.hcl";
const LEVELS: usize = 6;
const MANIFEST: &str = "copied.json";
const SKIPPED: &[&str] = &[".git", ".terraform", ".counterpart"];

/// The digests of the module's files, by their relative paths.
type Manifest = BTreeMap<PathBuf, String>;

/// Updates the copy. If it differs from the module, the files `derived` are deleted from the
/// instance's folder first.
pub(crate) fn update(module: &Path, folder: &Path, derived: &[&str]) -> Result<(), Error> {
    let mut scan = Scan { module, folder, files: Manifest::new(), levels: 0 };
    scan.visit(Path::new(""))?;
    if !scan.files.keys().any(|path| path.components().count() == 1 && is_configuration(path)) {
        return Err(Error::Module(format!(
            "{} is not a module: it has no .tf or .tofu files",
            module.display()
        )));
    }
    let copy = folder.join(COPY);
    let copied = manifest(folder)?;
    if copied != scan.files || !copy.exists() {
        // Files that the module has written itself are in neither list, and stay.
        let outdated = copied.keys().chain(scan.files.keys()).map(|path| copy.join(path));
        for path in derived.iter().map(|name| folder.join(name)).chain(outdated) {
            if path.is_symlink() || path.is_file() {
                fs::remove_file(&path).at(&path)?;
            }
        }
        // An interrupted copy matches no module, and all its files are listed.
        write_manifest(
            folder,
            &scan.files.keys().map(|path| (path.clone(), String::new())).collect(),
        )?;
        for path in scan.files.keys() {
            copy_entry(&module.join(path), &copy.join(path))?;
        }
        write_manifest(folder, &scan.files)?;
    }
    // A module outside of the copy can call one that is further up.
    let levels = if scan.levels == 0 { 0 } else { LEVELS };
    let mut surroundings = module.ancestors().zip(copy.ancestors()).skip(1).take(levels);
    surroundings.try_for_each(|(original, links)| link_entries(original, links))
}

/// The files that were copied into the folder of an instance.
fn manifest(folder: &Path) -> Result<Manifest, Error> {
    let bytes = read_if_present(&folder.join(MANIFEST))?.unwrap_or_default();
    Ok(serde_json::from_slice(&bytes).unwrap_or_default())
}

/// Whether a file or folder with this name is no part of a module, such as `.git` or a state.
pub fn is_skipped(name: &str) -> bool {
    SKIPPED.contains(&name) || name.contains(".tfstate")
}

/// Whether OpenTofu reads values of variables from a file of the module.
pub(crate) fn has_values(module: &Path) -> bool {
    fs::read_dir(module).into_iter().flatten().flatten().any(|entry| {
        let name = entry.file_name();
        let name = name.to_string_lossy();
        let name = name.trim_end_matches(".json");
        name == "terraform.tfvars" || name.ends_with(".auto.tfvars")
    })
}

struct Scan<'a> {
    module: &'a Path,
    folder: &'a Path,
    files: Manifest,
    /// The most `../` in a row in any configuration file.
    levels: usize,
}

impl Scan<'_> {
    fn visit(&mut self, relative: &Path) -> Result<(), Error> {
        let parent = self.module.join(relative);
        for entry in fs::read_dir(&parent).at(&parent)? {
            let entry = entry.at(&parent)?;
            let path = entry.path();
            let name = entry.file_name();
            // The folders of instances can be inside the module.
            let is_instance = path == self.folder || path.join(LOCK).exists();
            if is_instance || name.to_str().is_none_or(is_skipped) {
                continue;
            }
            if path.is_file() {
                let content = fs::read(&path).at(&path)?;
                if is_configuration(&path) {
                    let text = String::from_utf8_lossy(&content);
                    let levels = (1..=LEVELS)
                        .take_while(|count| text.contains(&vec![".."; *count].join("/")))
                        .count();
                    self.levels = self.levels.max(levels);
                }
                self.files.insert(relative.join(name), digest(&content));
            } else if path.is_dir() && path.is_symlink() {
                self.files.insert(
                    relative.join(name),
                    path.canonicalize().at(&path)?.display().to_string(),
                );
            } else if path.is_dir() {
                self.visit(&relative.join(name))?;
            }
        }
        Ok(())
    }
}

/// SHA-256 in hexadecimal.
pub(crate) fn digest(content: &[u8]) -> String {
    let mut text = String::new();
    for byte in Sha256::digest(content).as_slice() {
        text += &format!("{byte:02x}");
    }
    text
}

/// Whether a file is a `.tf` or `.tofu` file, or the JSON form of one.
pub fn is_configuration(path: &Path) -> bool {
    let name = path.to_string_lossy();
    matches!(
        Path::new(name.trim_end_matches(".json")).extension().and_then(OsStr::to_str),
        Some("tf" | "tofu")
    )
}

fn write_manifest(folder: &Path, manifest: &Manifest) -> Result<(), Error> {
    let path = folder.join(MANIFEST);
    let bytes = serde_json::to_vec(manifest).expect("only paths in UTF-8 are listed");
    fs::write(&path, bytes).at(&path)
}

fn copy_entry(from: &Path, to: &Path) -> Result<(), Error> {
    if let Some(parent) = to.parent() {
        fs::create_dir_all(parent).at(parent)?;
    }
    if from.is_dir() { symlink(from, to).at(to) } else { fs::copy(from, to).map(drop).at(to) }
}

fn link_entries(original: &Path, links: &Path) -> Result<(), Error> {
    // OpenTofu would fail to read the link to a deleted `.tf` file.
    for link in fs::read_dir(links).into_iter().flatten().flatten().map(|entry| entry.path()) {
        if link.is_symlink() && !link.exists() {
            fs::remove_file(&link).at(&link)?;
        }
    }
    // A folder that cannot be listed gets no links; OpenTofu reports it if the module needs one.
    for entry in fs::read_dir(original).into_iter().flatten().flatten() {
        let link = links.join(entry.file_name());
        if fs::read_link(&link).is_ok_and(|target| target != entry.path()) {
            fs::remove_file(&link).at(&link)?;
        }
        if link.symlink_metadata().is_err() {
            symlink(entry.path(), &link).at(&link)?;
        }
    }
    Ok(())
}
