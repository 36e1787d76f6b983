//! The commits and versions of what a module calls, which all resources of a type share.
//!
//! Each resource has its own downloads. Without this file, it would keep what a branch had on the
//! day of its first plan.

use std::fs;
use std::io::{ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use counterpart_files::write_durably;
use counterpart_provisioner_starter::Failure;
use counterpart_tofu::Pins;

pub(super) struct PinFile {
    path: PathBuf,
    /// Plans of several resources end at the same time.
    writing: Mutex<()>,
}

impl PinFile {
    pub(super) fn new(states: &Path) -> Self {
        Self { path: states.join("pins.json"), writing: Mutex::default() }
    }

    /// Makes the first plan decide, unless the file exists.
    pub(super) fn create(&self) -> Result<(), Failure> {
        if self.read()?.is_some() { Ok(()) } else { self.write(&Pins::default()) }
    }

    /// `None` for a type whose resources still keep their own downloads.
    pub(super) fn read(&self) -> Result<Option<Pins>, Failure> {
        match fs::read(&self.path) {
            Ok(bytes) => {
                serde_json::from_slice(&bytes).map_err(|error| Failure::in_file(&self.path, &error))
            }
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            Err(error) => Err(Failure::in_file(&self.path, &error)),
        }
    }

    /// Stores what a plan has used, which differs from `given` after an edit of the module. It does
    /// not undo a renewal that was made during the plan.
    pub(super) fn follow(&self, given: Option<&Pins>, used: &Pins) -> Result<(), Failure> {
        let _writing = self.writing.lock().unwrap_or_else(PoisonError::into_inner);
        if given.is_none_or(|given| given == used) || self.read()?.as_ref() != given {
            return Ok(());
        }
        self.write(used)
    }

    pub(super) fn write(&self, pins: &Pins) -> Result<(), Failure> {
        let bytes = serde_json::to_vec_pretty(pins)?;
        write_durably(&self.path, 0o644, |file| file.write_all(&bytes))
            .map_err(|error| Failure::in_file(&self.path, &error))
    }
}
