//! The snapshot of the latest apply, in the folder of its instance.
//!
//! Two folders take turns, and a record names the valid one, so an interruption leaves the earlier
//! snapshot whole.

use std::collections::BTreeMap;
use std::os::unix::fs::MetadataExt;
use std::path::{Component, Path, PathBuf};

use serde::{Deserialize, Serialize};

use super::copy::{self, COPY, Manifest};
use super::listing::{Links, Listing, is_configuration, normalize};
use super::removal::decides_removal;
use super::{ROOT, place};
use crate::error::{AtPath, Error};
use crate::folder::{Folder, remove_folder, write_json};
use crate::pins::Pins;
use crate::plan::Plan;
use crate::program::Tofu;
use crate::workspace::{Workspace, in_background};

const RECORD: &str = "applied.json";
const PLACES: [&str; 2] = ["applied-a", "applied-b"];

#[derive(Serialize, Deserialize)]
struct Record {
    /// One of [`PLACES`].
    place: String,
    files: Manifest,
    /// Records of earlier releases lack them.
    #[serde(default)]
    modes: BTreeMap<PathBuf, u32>,
    /// The folders between the modules, such as `..`, whose other entries are not in the snapshot.
    surroundings: Vec<PathBuf>,
    pins: Pins,
}

/// The difference between the user's module and the applied one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Edit {
    None,
    /// In files that can only matter through a plan, which then has changes.
    Minor,
    /// In files that decide what a removal does.
    OfRemoval,
}

impl Tofu {
    /// Like [`open`](Self::open), with the module of the latest [`Workspace::keep_snapshot`], if
    /// there was one. Other files are read from around `module`, which need not exist any more.
    pub async fn open_applied(&self, module: &Path, folder: &Path) -> Result<Workspace, Error> {
        let locked = Folder::lock(folder, self.lock_wait).await?;
        let Some(record) = Record::read(&locked.root)? else {
            let module = Workspace::find_module(module, folder)?;
            return Workspace::open_locked(self.clone(), module, locked).await;
        };

        let original = module.canonicalize().or_else(|_| std::path::absolute(module)).at(module)?;
        let pins = record.pins.clone();
        let own_files = self.own_files_among(std::slice::from_ref(&original));
        let (locked, (module, edit)) = in_background(locked, move |folder| {
            // The original is preferred, since its path can be in the `path.module` of a called
            // module.
            Ok(match record.compare(&original, &own_files) {
                Edit::None => (original, Edit::None),
                edit => (record.restore(&original, &folder.root)?, edit),
            })
        })
        .await?;

        let mut workspace = Workspace::open_locked(self.clone(), module, locked).await?;
        workspace.edit = edit;
        workspace.pin(pins);
        Ok(workspace)
    }
}

impl Workspace {
    /// Keeps the module of the latest plan for [`Tofu::open_applied`]. Call it before that plan is
    /// applied, since a failed apply can change resources too.
    pub async fn keep_snapshot(&mut self, plan: &Plan) -> Result<(), Error> {
        let pins = self.pins(plan)?;
        let module = self.module.clone();
        let keep = move |folder: &Folder| keep(&module, folder, pins);
        in_background(self.folder.try_clone()?, keep).await.map(drop)
    }

    /// Whether [`Tofu::open_applied`] has found that any file of the user's module differs from the
    /// applied one.
    pub fn is_edited(&self) -> bool {
        self.edit != Edit::None
    }

    /// Returns true if that edit can matter even if its plan has no changes, as `prevent_destroy`
    /// does. It is in a configuration file, or in a file that a command of the removal can read.
    pub fn is_removal_edited(&self) -> bool {
        self.edit == Edit::OfRemoval
    }
}

impl Record {
    fn read(folder: &Path) -> Result<Option<Self>, Error> {
        let path = folder.join(RECORD);
        let Some(bytes) = crate::folder::read_if_present(&path)? else { return Ok(None) };
        let record = serde_json::from_slice(&bytes).ok();
        let record = record.filter(|record: &Self| PLACES.contains(&record.place.as_str()));
        record.map(Some).ok_or_else(|| Error::State(format!("{} is damaged", path.display())))
    }

    fn compare(&self, original: &Path, own_files: &[PathBuf]) -> Edit {
        let Ok((listing, files)) = list(original) else { return Edit::OfRemoval };
        let modes = modes(original, &files);
        let has_other_mode = |name: &PathBuf| {
            self.modes.get(name).is_some_and(|applied| modes.get(name) != Some(applied))
        };
        if files == self.files && !files.keys().any(has_other_mode) {
            return Edit::None;
        }

        let decides_removal = decides_removal(&listing, original, own_files);
        let names = files.keys().chain(self.files.keys());
        let mut edited =
            names.filter(|name| files.get(*name) != self.files.get(*name) || has_other_mode(name));
        if edited.any(decides_removal) { Edit::OfRemoval } else { Edit::Minor }
    }

    /// Returns the root module of the snapshot.
    fn restore(&self, original: &Path, folder: &Path) -> Result<PathBuf, Error> {
        let snapshot = folder.join(&self.place);
        for name in &self.surroundings {
            copy::link_entries(&normalize(&original.join(name)), &snapshot.join(place(name)?))?;
        }
        Ok(snapshot.join(ROOT))
    }
}

fn keep(module: &Path, folder: &Folder, pins: Pins) -> Result<(), Error> {
    // The user may have edited the root module since it was copied and planned.
    let copied = copy::manifest(&folder.root)?;
    let (listing, mut files) = list(module)?;
    let is_behind_link = |name: &Path| name.ancestors().skip(1).any(|it| copied.contains_key(it));
    files.retain(|name, _| name.starts_with(Component::ParentDir) || is_behind_link(name));
    for (name, description) in &copied {
        if !listing.modules.iter().any(|called| called.starts_with(name)) {
            files.insert(name.clone(), description.clone());
        }
    }

    let earlier = Record::read(&folder.root).ok().flatten();
    let [first, second] = PLACES;
    let modes = modes(module, &files);
    let mut record = Record {
        place: first.to_owned(),
        files,
        modes,
        surroundings: surroundings(&listing),
        pins,
    };
    match earlier {
        Some(earlier) if earlier.files == record.files && earlier.modes == record.modes => {
            record.place = earlier.place;
        }
        earlier => {
            if earlier.is_some_and(|earlier| earlier.place == first) {
                second.clone_into(&mut record.place);
            }
            let snapshot = folder.path(&record.place);
            remove_folder(&snapshot)?;
            for name in record.files.keys() {
                let in_copy = folder.path(COPY).join(name);
                let is_copied = copied.contains_key(name) && in_copy.exists();
                let from = if is_copied { in_copy } else { module.join(name) };
                copy::copy_entry(&from, &snapshot.join(place(name)?))?;
            }
        }
    }

    write_json(&folder.path(RECORD), &record)?;
    remove_folder(&folder.path(if record.place == first { second } else { first }))
}

/// Skips the files that cannot be read. OpenTofu reports those that it needs.
fn list(module: &Path) -> Result<(Listing<'_>, Manifest), Error> {
    let listing = Listing::new(module, Links::Keep)?.with_called_modules()?;
    let described = listing.entries.iter().filter_map(|(name, entry)| {
        Some((name.clone(), copy::describe(&module.join(name), *entry).ok()?))
    });
    let files = described.collect();
    Ok((listing, files))
}

/// Skips configuration files, which no command runs.
fn modes(module: &Path, files: &Manifest) -> BTreeMap<PathBuf, u32> {
    let names = files.keys().filter(|name| !is_configuration(name));
    names
        .filter_map(|name| Some((name.clone(), module.join(name).metadata().ok()?.mode())))
        .collect()
}

fn surroundings(listing: &Listing<'_>) -> Vec<PathBuf> {
    let levels = Path::new(ROOT).components().count();
    let parents = (1..=levels).map(|count| PathBuf::from(vec![".."; count].join("/")));
    let between = listing.modules.iter().flat_map(|module| module.ancestors().map(Path::to_owned));

    let mut folders: Vec<PathBuf> = parents.chain(between).collect();
    folders.retain(|folder| !listing.covers(folder));
    folders.sort();
    folders.dedup();
    folders
}
