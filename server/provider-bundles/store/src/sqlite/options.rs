//! Options for opening a database.

use crate::queries::Clock;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// Options for opening a database. A path converts into them with defaults for the rest.
#[derive(Debug, Clone)]
pub struct Options {
    /// The file. Its directory must exist.
    pub path: PathBuf,
    /// Maximum number of concurrent reads.
    pub max_readers: u32,
    /// Maximum time that a read or a change waits for a connection.
    pub timeout: Duration,
    /// Maximum size of the file, in pages of 4 KiB. `None` means no limit.
    pub max_pages: Option<u32>,
    pub clock: Clock,
}

impl Options {
    pub fn new(path: impl Into<PathBuf>) -> Self {
        Self {
            path: path.into(),
            max_readers: 4,
            timeout: Duration::from_secs(10),
            max_pages: None,
            clock: Clock::default(),
        }
    }
}

impl From<&Path> for Options {
    fn from(path: &Path) -> Self {
        Self::new(path)
    }
}

impl From<&PathBuf> for Options {
    fn from(path: &PathBuf) -> Self {
        Self::new(path)
    }
}

impl From<PathBuf> for Options {
    fn from(path: PathBuf) -> Self {
        Self::new(path)
    }
}

impl From<&str> for Options {
    fn from(path: &str) -> Self {
        Self::new(path)
    }
}
