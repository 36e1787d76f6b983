//! The files of a module that are read only during the apply, such as the script of a
//! `provisioner` block. No value of the plan shows their content.
//!
//! To compare every file would be simpler. But a module can be the folder in which a job writes
//! its reports, and then no plan would hold. So a plan covers the files and folders that its
//! changes name, and all files if it runs a program, which can read any. The usual
//! [byproducts](super::byproducts) of a job are skipped even then, unless a change names them.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::byproducts::{is_byproduct, is_report_name};
use super::flow::{Flow, block_of};
use super::mentions::Mentions;
use super::sources::Module;
use super::values;
use crate::error::Error;
use crate::snapshot::copy::{self, COPY, digest};
use crate::snapshot::{normalize, reachable_files, relative_path};
use crate::state::{items, properties, text};
use crate::workspace::Workspace;

/// Digests of files, by names that are the same on every machine.
#[derive(Default)]
pub(super) struct Digests {
    /// Files of the root module. OpenTofu works in a copy, so no apply changes them.
    pub(super) copied: BTreeMap<String, String>,
    /// Files in folders that OpenTofu uses in place, where an apply can write.
    pub(super) in_place: BTreeMap<String, String>,
    /// Files of either kind that are known to contain secrets.
    pub(super) secret: BTreeMap<String, String>,
}

/// The files of the root module and of the modules that it calls, except downloads, and the
/// scripts elsewhere that they name.
pub(super) struct Files<'w> {
    workspace: &'w Workspace,
    /// Like the keys of `by_path`, they are the user's paths and not those in the copy.
    folders: Vec<PathBuf>,
    by_path: BTreeMap<PathBuf, File>,
    /// Folders as OpenTofu names them, each with its original. The first that fits applies.
    originals: Vec<(PathBuf, PathBuf)>,
    mentions: Mentions,
}

struct File {
    name: String,
    /// The digest at the time of the copy. An earlier apply may have changed the file there.
    copied: Option<String>,
}

/// The files that an apply can read.
struct Reach {
    /// Every file counts, except for byproducts and reports.
    is_all: bool,
    /// The files and folders that changes name. Such a file counts even if it looks like a
    /// byproduct.
    named: BTreeSet<PathBuf>,
}

impl<'w> Files<'w> {
    pub(super) fn list(workspace: &'w Workspace, modules: &[Module]) -> Result<Self, Error> {
        let root = &workspace.module;
        let mut listed = Self {
            workspace,
            folders: vec![root.clone()],
            by_path: BTreeMap::new(),
            originals: originals(workspace, modules),
            mentions: Mentions::default(),
        };
        for (name, description) in copy::manifest(&workspace.folder.root)? {
            let path = root.join(&name);
            let name = name.display().to_string();
            if copy::is_link(&description) {
                listed.add_in_place(&format!("{name}/"), &path)?;
            } else {
                listed.by_path.insert(path, File { name, copied: Some(description) });
            }
        }

        for module in modules {
            let folder = listed.locate(&module.folder);
            for text in module.files.values() {
                listed.mentions.add(root, &folder, text);
            }
            if !folder.starts_with(root) {
                listed.add_in_place(&format!("<{}>", module.address), &folder)?;
                listed.folders.push(folder);
            }
        }

        // Around a snapshot are only the files that applies on this machine have written.
        if workspace.unpacked.is_empty() {
            listed.add_outside_scripts();
        }

        for own in workspace.tofu.own_files_among(&listed.folders) {
            listed.by_path.retain(|path, _| !path.starts_with(&own));
        }
        Ok(listed)
    }

    /// The digests of the files that the apply of this plan can read.
    pub(super) fn read_by(&self, plan: &Value, flow: &Flow) -> Digests {
        let secret = flow.files_of(&values::secret_arguments(plan, flow));
        let secret = secret.iter().map(|path| self.locate(path)).collect();
        self.digests(&self.reach(plan, flow), &secret)
    }

    /// Returns the digests of all files. Without a plan, the apply could read any of them.
    pub(super) fn all(&self) -> Digests {
        self.digests(&Reach { is_all: true, named: BTreeSet::new() }, &BTreeSet::new())
    }

    fn add_in_place(&mut self, prefix: &str, folder: &Path) -> Result<(), Error> {
        // Next to the files of a snapshot are those that applies on this machine have written.
        let unpacked = self.workspace.unpacked.iter();
        let mut names: Vec<PathBuf> =
            unpacked.filter_map(|path| Some(path.strip_prefix(folder).ok()?.into())).collect();
        if names.is_empty() {
            names = reachable_files(folder)?;
        }

        for name in names {
            let file = File { name: format!("{prefix}{}", name.display()), copied: None };
            self.by_path.entry(folder.join(name)).or_insert(file);
        }
        Ok(())
    }

    fn add_outside_scripts(&mut self) {
        for path in &self.mentions.scripts {
            if !self.is_in_module(path) {
                let name = relative_path(&self.workspace.module, path).display().to_string();
                self.by_path.insert(path.clone(), File { name, copied: None });
            }
        }
    }

    fn is_in_module(&self, path: &Path) -> bool {
        self.folders.iter().any(|folder| path.starts_with(folder))
    }

    /// Converts a path that OpenTofu would use in its working folder to that of the original.
    fn locate(&self, path: &Path) -> PathBuf {
        let path = normalize(&self.workspace.folder.path(COPY).join(path));
        let mut originals = self.originals.iter();
        let original = originals
            .find_map(|(used, original)| Some(original.join(path.strip_prefix(used).ok()?)));
        original.unwrap_or(path)
    }

    fn reach(&self, plan: &Value, flow: &Flow) -> Reach {
        let mut texts = Vec::new();
        let mut runs_program = false;
        for entry in items(&plan["resource_changes"]) {
            if entry["change"]["actions"][0] == "no-op" {
                continue;
            }
            runs_program |=
                entry["type"] == "external" || flow.has_command(&block_of(text(&entry["address"])));
            add_texts(&entry["change"]["after"], &mut texts);
        }

        let unknown = values::unknown_arguments(plan);
        let is_all = runs_program
            || flow.has_computed_path(&unknown)
            || texts.iter().any(|text| self.is_command(text));

        let paths = texts.into_iter().filter(|text| !text.is_empty()).map(PathBuf::from);
        let paths = paths.chain(flow.files_of(&unknown)).map(|path| self.locate(&path));
        let is_listed = |path: &PathBuf| self.is_in_module(path) || self.by_path.contains_key(path);
        Reach { is_all, named: paths.filter(is_listed).collect() }
    }

    /// Returns true for a text like `sh migrate.sh`, which some providers run as a command.
    fn is_command(&self, text: &str) -> bool {
        let words = text.split(|it: char| it.is_whitespace() || "\"';&|<>()=".contains(it));
        let mut words = words.filter(|word| !word.is_empty() && *word != text);
        words.any(|word| self.by_path.contains_key(&self.locate(Path::new(word))))
    }

    fn digests(&self, reach: &Reach, secret: &BTreeSet<PathBuf>) -> Digests {
        let mut digests = Digests::default();
        for (path, File { name, copied }) in &self.by_path {
            if !self.counts(path, reach) {
                continue;
            }
            let group = if secret.contains(path) || path.ends_with(".env") {
                &mut digests.secret
            } else if copied.is_some() {
                &mut digests.copied
            } else {
                &mut digests.in_place
            };
            // What cannot be read here cannot be read by the apply either.
            let read = || fs::read(path).map_or_default(|content| digest(&content));
            group.insert(name.clone(), copied.clone().unwrap_or_else(read));
        }
        digests
    }

    fn counts(&self, file: &Path, reach: &Reach) -> bool {
        if reach.named.contains(file) {
            return true;
        }

        let is_reached = reach.is_all || file.ancestors().any(|it| reach.named.contains(it));
        is_reached && !self.is_report(file) && !is_byproduct(file)
    }

    /// Returns true for a job's redirected output, such as `plan.txt`. Files in subfolders are
    /// never reports, because a subfolder is often read as a whole.
    fn is_report(&self, file: &Path) -> bool {
        let name = file.file_name().and_then(OsStr::to_str).unwrap_or_default();
        is_report_name(name)
            && self.folders.iter().any(|folder| file.parent() == Some(folder))
            && !self.mentions.includes(name)
    }
}

fn originals(workspace: &Workspace, modules: &[Module]) -> Vec<(PathBuf, PathBuf)> {
    let copy = workspace.folder.path(COPY);
    let mut originals = Vec::new();

    // For a source with an absolute path, OpenTofu makes a link among its downloads.
    for module in modules.iter().filter(|module| module.folder.starts_with(".terraform")) {
        let used = normalize(&copy.join(&module.folder));
        if let Some(original) = used.canonicalize().ok().filter(|it| !it.starts_with(&copy)) {
            originals.push((used, original));
        }
    }

    // The folders around the copy have links to what surrounds the root module.
    let levels = copy.ancestors().zip(workspace.module.ancestors());
    let levels = levels.take(Path::new(COPY).components().count());
    originals.extend(levels.map(|(used, original)| (used.to_owned(), original.to_owned())));
    originals
}

fn add_texts<'v>(value: &'v Value, texts: &mut Vec<&'v str>) {
    texts.extend(value.as_str());
    for part in items(value).iter().chain(properties(value).map(|(_, part)| part)) {
        add_texts(part, texts);
    }
}
