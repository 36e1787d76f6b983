//! The commits and versions of what a module calls, which all resources of a type share.
//!
//! Each resource has its own downloads. Without this file, it would keep what a branch had on the
//! day of its first plan.

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

use counterpart_files::{if_found, write_durably};
use counterpart_provisioner_starter::Failure;
use counterpart_tofu::Pins;
use parking_lot::Mutex;

use crate::file_errors::InFile;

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
        let Some(bytes) = if_found(fs::read(&self.path)).in_file(&self.path)? else {
            return Ok(None);
        };
        serde_json::from_slice(&bytes).in_file(&self.path)
    }

    /// Stores what a plan has used, which differs from `given` after an edit of the module. It does
    /// not undo a renewal that was made during the plan.
    pub(super) fn follow(&self, given: Option<&Pins>, used: &Pins) -> Result<(), Failure> {
        let _writing = self.writing.lock();
        if given.is_none_or(|given| given == used) || self.read()?.as_ref() != given {
            return Ok(());
        }
        self.write(used)
    }

    pub(super) fn write(&self, pins: &Pins) -> Result<(), Failure> {
        let bytes = serde_json::to_vec_pretty(pins)?;
        write_durably(&self.path, 0o644, |file| file.write_all(&bytes)).in_file(&self.path)
    }
}
