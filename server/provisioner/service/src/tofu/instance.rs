//! Where the resources of a module have their states.
//!
//! Each resource with a state also has an empty file in a register, which is in another place.
//! Without it, a lost state would look like a resource that never existed: an apply would make it
//! anew, and a removal would leave it behind.

use std::fmt;
use std::fs::File;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use counterpart_files::{create_ignored_directory, if_found, write_durably};
use counterpart_provisioner_starter::api::types::Action;
use counterpart_provisioner_starter::{Failure, Target};
use counterpart_tofu::{ImportedObject, Layout, Owner, State};
use ring::rand::{SecureRandom, SystemRandom};
use tokio::fs;

use super::pins::PinFile;
use super::record::Record;
use super::{LOCK_LIMIT, import_lock};
use crate::file_errors::InFile;

/// The folder for the plans of new resources. The name of a resource ends with a digest.
const SCRATCH: &str = "plans";
/// The folder of the workspace in that of a resource.
const WORKSPACE: &str = "tofu";

/// The file with the key of fingerprints. No resource has a dot in its name.
const KEY: &str = "fingerprint.key";

/// The lock that serializes imports, next to the types' directories. No type has a dot in its name.
const IMPORT_LOCK: &str = "imports.lock";

pub(crate) struct Instances {
    states: PathBuf,
    register: PathBuf,
    key: [u8; 32],
    pub(super) pins: PinFile,
}

/// The files of one resource.
pub(super) struct Instance {
    pub(super) folder: PathBuf,
    /// Its file in the register.
    entry: PathBuf,
    /// As it was before the resource was locked.
    pub(super) state: Option<State>,
    /// The value of `name_variable`.
    pub(super) name: String,
    /// Whether its state was imported, and no apply has succeeded since.
    pub(super) is_imported: bool,
    /// That of its first apply.
    pub(super) layout: Layout,
}

impl Instances {
    /// Creates both folders if they are missing.
    pub(crate) fn open(states: PathBuf, register: PathBuf) -> Result<Self, Failure> {
        for folder in [&states, &register] {
            create_ignored_directory(folder).in_file(folder)?;
        }
        let path = states.join(KEY);
        let key = read_or_create_key(&path).in_file(&path)?;

        let instances = Self { pins: PinFile::new(&states), states, register, key };
        // Resources of an earlier release can have different downloads. To choose one of them could
        // take the others back to an older commit, so that is left to `upgrade-modules`.
        if resource_folders(&instances.states)?.is_empty() {
            instances.pins.create()?;
        }
        Ok(instances)
    }

    /// Random bytes that keep the readers of a fingerprint from testing guesses of a secret.
    pub(super) fn key(&self) -> &[u8] {
        &self.key
    }

    /// Without the folder, for example because a disk is not mounted, it is unknown which resources
    /// exist.
    pub(super) async fn check_folder(&self) -> Result<(), Failure> {
        fs::metadata(&self.states).await.map(drop).in_file(&self.states)
    }

    /// The workspace for plans of new resources, so that those that are never applied leave nothing
    /// behind.
    pub(super) fn scratch(&self) -> PathBuf {
        self.states.join(SCRATCH)
    }

    /// Fails if the state of the resource is lost.
    pub(super) async fn find(&self, target: &Target) -> Result<Instance, Failure> {
        self.check_folder().await?;
        let name = target.safe_name();
        let mut instance = Instance {
            folder: self.states.join(&name),
            entry: self.register.join(&name),
            state: None,
            name,
            is_imported: false,
            layout: Layout::Checkout,
        };
        // In this order, a first apply that ends in between does not look like a loss.
        let is_registered = exists(&instance.entry).await?;
        instance.state = State::read(&instance.workspace())?;
        if is_registered && instance.state.is_none() {
            let folder = instance.folder.display();
            let entry = instance.entry.display();
            return Err(Failure::new(format!(
                "its OpenTofu state is missing; restore `{folder}`, or delete `{entry}` to give \
                 up what it has created"
            )));
        }

        let record = Record::read(&instance).await?;
        instance.name = record.name.unwrap_or(instance.name);
        instance.is_imported = record.is_imported;
        if !instance.is_empty() {
            instance.layout = record.layout;
        }
        Ok(instance)
    }

    /// Also fails for an update without a state, in case the register was lost with it.
    pub(super) async fn find_for(
        &self,
        target: &Target,
        action: Action,
    ) -> Result<Instance, Failure> {
        let instance = self.find(target).await?;
        if action == Action::Updated && instance.state.is_none() {
            let folder = instance.folder.display();
            return Err(Failure::new(format!(
                "it has no OpenTofu state in `{folder}`, so an update would make it anew"
            )));
        }
        Ok(instance)
    }

    /// The folder of a resource that manages what a state of the same origin describes.
    pub(super) fn find_lineage(&self, state: &State) -> Result<Option<PathBuf>, Failure> {
        Ok(resource_folders(&self.states)?.into_iter().find(|folder| {
            let other = State::read(&folder.join(WORKSPACE)).ok().flatten();
            other.is_some_and(|it| it.lineage() == state.lineage() && !it.resources().is_empty())
        }))
    }

    /// Finds another resource, of any type, whose state records an object with the same type and
    /// ID.
    pub(super) fn find_owner(
        &self,
        object: &ImportedObject,
        importer: &Instance,
    ) -> Result<Option<Owner>, Failure> {
        let mut others = Vec::new();
        for states in subdirectories(self.root())? {
            if !states.ends_with("lost+found") {
                others.extend(resource_folders(&states)?);
            }
        }
        others.retain(|folder| *folder != importer.folder);
        Ok(object.find_owner(others.iter().map(|folder| folder.join(WORKSPACE)))?)
    }

    /// Keeps other resources from importing anything until the file is dropped. Otherwise, two of
    /// them could both find that an object has no owner.
    pub(super) async fn lock_imports(&self, report: impl Fn(&str)) -> Result<File, Failure> {
        import_lock::acquire(&self.root().join(IMPORT_LOCK), LOCK_LIMIT, report).await
    }

    /// The directory passed to `--module-states`.
    fn root(&self) -> &Path {
        self.states.parent().expect("the path ends with the type's name")
    }
}

impl fmt::Debug for Instances {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Instances").field("states", &self.states).finish_non_exhaustive()
    }
}

impl Instance {
    pub(super) fn workspace(&self) -> PathBuf {
        self.folder.join(WORKSPACE)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.state
            .as_ref()
            .is_none_or(|state| state.resources().is_empty() && state.outputs().is_empty())
    }

    pub(super) async fn has_folder(&self) -> Result<bool, Failure> {
        exists(&self.folder).await
    }

    /// Enters the resource in the register, if it has a state by now.
    pub(super) async fn register(&self) -> Result<(), Failure> {
        if State::read(&self.workspace())?.is_none() {
            return Ok(());
        }
        fs::write(&self.entry, "").await.in_file(&self.entry)
    }

    /// The entry goes first, so that a kill in between does not look like a loss.
    pub(super) async fn delete(&self) -> Result<(), Failure> {
        if_found(fs::remove_file(&self.entry).await).in_file(&self.entry)?;
        fs::remove_dir_all(&self.folder).await.in_file(&self.folder)
    }
}

/// The directories of all resources of one type.
fn resource_folders(states: &Path) -> Result<Vec<PathBuf>, Failure> {
    let mut folders = subdirectories(states)?;
    folders.retain(|path| !path.ends_with(SCRATCH));
    Ok(folders)
}

fn subdirectories(directory: &Path) -> Result<Vec<PathBuf>, Failure> {
    let entries = std::fs::read_dir(directory).in_file(directory)?;
    Ok(entries.flatten().map(|entry| entry.path()).filter(|path| path.is_dir()).collect())
}

/// A key that is lost or cut off is replaced, which only makes saved plans stale.
fn read_or_create_key(path: &Path) -> io::Result<[u8; 32]> {
    if let Some(key) = std::fs::read(path).ok().and_then(|bytes| bytes.try_into().ok()) {
        return Ok(key);
    }

    let mut key = [0; 32];
    SystemRandom::new().fill(&mut key).map_err(|_| io::Error::other("no random numbers"))?;
    write_durably(path, 0o600, |file| file.write_all(&key))?;
    Ok(key)
}

async fn exists(path: &Path) -> Result<bool, Failure> {
    fs::try_exists(path).await.in_file(path)
}
