//! The files of an old version that git can't supply.

use std::fmt;
use std::path::PathBuf;

/// The reason why a file is missing from the copy of a revision.
#[derive(Debug, Clone)]
pub(crate) enum Gap {
    /// The revision has the file, but this clone doesn't. The text says how to fetch it.
    Unfetched(String),
    /// The revision only has a pointer to the file.
    Lfs(PathBuf),
    /// The file is in a submodule that has since been removed, so nothing checks it out.
    RemovedSubmodule(PathBuf),
    /// The file is generated, ignored or outside the repository.
    Uncommitted(PathBuf),
}

impl Gap {
    /// Returns true if every clone has this gap.
    pub(crate) fn is_permanent(&self) -> bool {
        !matches!(self, Self::Unfetched(_))
    }
}

impl std::error::Error for Gap {}

impl fmt::Display for Gap {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unfetched(reason) => f.write_str(reason),
            Self::Lfs(path) => write!(
                f,
                "the old `{}` is stored in Git LFS; commit it as an ordinary file",
                path.display()
            ),
            Self::RemovedSubmodule(path) => {
                write!(f, "the old revision needs the removed submodule `{}`", path.display())
            }
            Self::Uncommitted(path) => write!(
                f,
                "the old revision doesn't contain `{}`; commit it to this repository",
                path.display()
            ),
        }
    }
}
