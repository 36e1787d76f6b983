//! The errors of all operations.

use std::path::{Path, PathBuf};
use std::{fmt, io};

/// Why an operation has failed. The text is complete, and contains no sensitive value.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum Error {
    /// The program of this name was not found.
    #[error(
        "`{0}` was not found; install OpenTofu 1.11 or later \
         (https://opentofu.org/docs/intro/install/), and put it in PATH or its path in \
         COUNTERPART_TOFU"
    )]
    NotInstalled(String),
    /// The module is missing or cannot be used.
    #[error("{0}")]
    Module(String),
    /// The settings do not fit the module's variables. Nothing has changed.
    #[error("{}", .0.iter().map(Problem::to_string).collect::<Vec<_>>().join("; "))]
    Settings(Vec<Problem>),
    /// Another operation on this instance, or its `tofu`, is still running.
    #[error("OpenTofu is still working on this instance; try again when it has finished")]
    Busy,
    /// The operation was cancelled, and OpenTofu has stopped.
    #[error("the operation was cancelled")]
    Cancelled,
    /// OpenTofu has reported these errors.
    #[error("OpenTofu failed: {0}")]
    Failed(String),
    /// The state is damaged or incomplete.
    #[error("{0}")]
    State(String),
    /// The state to import and the stored one both have resources, and no common origin.
    #[error(
        "`{0}` has another state with resources (its lineage differs); move that folder away if \
         those resources are gone or managed elsewhere"
    )]
    OtherLineage(PathBuf),
    /// One of the user's commands has failed.
    #[error("{0}")]
    Command(String),
    /// A file or process could not be used.
    #[error("{0}")]
    Io(String),
}

/// What is wrong with the value of one variable.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Problem {
    /// The name of the variable, which the module need not declare.
    pub variable: String,
    /// The reason, without that name.
    pub message: String,
}

impl Error {
    /// Returns true if `prevent_destroy` has refused a plan.
    pub fn is_prevented_destroy(&self) -> bool {
        matches!(self, Self::Failed(text)
            if text.contains("cannot be destroyed") && text.contains("prevent_destroy"))
    }

    /// Explains a failure to plan a removal with a module that has [a new
    /// `prevent_destroy`](crate::Workspace::lacks_protection_in).
    #[must_use]
    pub fn for_new_protection(self) -> Self {
        match self {
            Self::Module(_) | Self::Settings(_) | Self::Failed(_) => Self::Module(format!(
                "the module has a new `prevent_destroy`, and the removal can't be planned with it; \
                 to go ahead, undo that edit: {self}"
            )),
            other => other,
        }
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "variable `{}`: {}", self.variable, self.message)
    }
}

/// Adds the path to an error of the operating system.
pub(crate) trait AtPath<T> {
    fn at(self, path: &Path) -> Result<T, Error>;
}

impl<T> AtPath<T> for io::Result<T> {
    fn at(self, path: &Path) -> Result<T, Error> {
        self.map_err(|error| {
            let is_full = error.kind() == io::ErrorKind::StorageFull;
            let headline = if is_full { "the disk is full: " } else { "" };
            Error::Io(format!("{headline}{}: {error}", path.display()))
        })
    }
}
