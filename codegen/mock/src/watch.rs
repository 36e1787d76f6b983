//! Notices changes of the files of a document.
//!
//! The paths are polled. Unlike notifications, that also works for editors that replace a file, for
//! files that do not exist yet, and for folders that are mounted into a container.

use std::cell::RefCell;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::{Duration, SystemTime};

use counterpart_document::load::{Disk, Files};

use crate::DocumentInput;
use crate::Mock;

const INTERVAL: Duration = Duration::from_millis(150);

/// The state of some files. `None` for a missing one.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Stamps(Vec<(PathBuf, Option<Stamp>)>);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Stamp {
    length: u64,
    modified: Option<SystemTime>,
    /// Differs if the file was replaced by one with the same time of modification.
    created: Option<SystemTime>,
}

impl Stamp {
    fn of(path: &Path) -> Option<Self> {
        let metadata = path.metadata().ok()?;
        Some(Self {
            length: metadata.len(),
            modified: metadata.modified().ok(),
            created: metadata.created().ok(),
        })
    }
}

impl Stamps {
    fn current(&self) -> Self {
        Self(self.0.iter().map(|(path, _)| (path.clone(), Stamp::of(path))).collect())
    }
}

/// The disk. It records the state of each file before reading it, so that no later change is
/// missed.
#[derive(Default)]
pub(crate) struct Watched(RefCell<Stamps>);

impl Watched {
    pub(crate) fn into_stamps(self) -> Stamps {
        self.0.into_inner()
    }
}

impl Files for Watched {
    fn read(&self, path: &Path, limit: u64) -> io::Result<Vec<u8>> {
        self.0.borrow_mut().0.push((path.to_owned(), Stamp::of(path)));
        Disk.read(path, limit)
    }
}

/// Reads the document again after each change, until the sender of `stop` is dropped.
pub(crate) fn watch(
    input: &DocumentInput,
    mut loaded: Stamps,
    stop: &Receiver<()>,
    on_change: impl Fn(Result<Mock, String>),
) {
    let mut previous = loaded.clone();
    while stop.recv_timeout(INTERVAL) == Err(RecvTimeoutError::Timeout) {
        let current = loaded.current();
        // Files that still change are being written.
        if current != loaded && current == previous {
            let (mock, stamps) = Mock::read_watched(input);
            on_change(mock);
            loaded = stamps;
        }
        previous = current;
    }
}
