//! A module as it was at one time: its files, the local modules that it calls, and its [`Pins`].
//!
//! What exists must be inspected and removed with the module that has made it. With the user's
//! present folder, each resource that was added there would count as lost, and a new variable would
//! break the removal.
//!
//! [`listing`] decides which files a snapshot has. It is kept either as a [`Snapshot`], a value
//! that can go to other machines, or at any size in the instance's folder ([`applied`]). Both are
//! laid out like the user's folders, and OpenTofu works in a [`copy`] of one or the other.

mod applied;
pub(crate) mod copy;
mod listing;
mod outside;
mod portable;
mod protection;
mod removal;

use std::path::{Component, Path, PathBuf};

pub(crate) use self::applied::Edit;
pub use self::listing::{check_unambiguous, is_configuration, is_skipped};
pub(crate) use self::listing::{normalize, reachable_files, relative_path};
pub use self::portable::Snapshot;
#[cfg(doc)]
use crate::Pins;
use crate::error::Error;

/// The place of the root module in the folder of a snapshot. It leaves room for sources that begin
/// with `../`.
const ROOT: &str = "_/_/_/_/_/_";

/// Converts a path from the root module to one from the folder of a snapshot.
fn place(name: &Path) -> Result<PathBuf, Error> {
    let path = normalize(&Path::new(ROOT).join(name));
    if path.components().all(|part| matches!(part, Component::Normal(_))) {
        return Ok(path);
    }
    Err(Error::Module(format!("`{}` is more than six folders above the module", name.display())))
}
