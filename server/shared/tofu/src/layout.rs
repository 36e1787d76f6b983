//! The paths and modes of the folder in which a module runs.
//!
//! `path.module` and the modes of files get into values, such as the digest of an archive. To
//! change them could replace resources, so an instance keeps the layout of its first apply.

use std::path::Path;

use serde::{Deserialize, Serialize};

use crate::snapshot::copy::has_modes;
use crate::state::State;

/// The way in which an instance presents its files to the module. Store it with the state.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Layout {
    /// That of the instances of releases up to 0.1.4. A called module outside of the root module
    /// has an absolute `path.module`, and the files of a [`Snapshot`](crate::Snapshot) are private.
    #[default]
    Legacy,
    /// As under plain OpenTofu: `path.module` is relative, and files have their modes.
    Checkout,
}

impl Layout {
    /// The layout for the folder of an instance of which the caller has stored nothing. The folder
    /// can still have resources, if the caller has lost its own state.
    pub fn for_folder(folder: &Path) -> Self {
        let state = State::read(folder).ok().flatten();
        let has_resources = state.is_some_and(|state| !state.resources().is_empty());
        if has_resources && !has_modes(folder) { Self::Legacy } else { Self::Checkout }
    }
}
