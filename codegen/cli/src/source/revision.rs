//! The generated crates of a git revision, for `diff --workspace`.

use std::path::{Path, PathBuf};

use counterpart_build::config::{Config, Inputs, Owner};

use super::git::Export;
use super::owners::Owners;
use super::{Command, Location, Source, new_folder, with_prefix};
use crate::arguments::Format;

/// A crate's folder in the working tree, and its options at a revision or why they're unreadable.
type StoredCrate = (PathBuf, Result<Config, String>);

pub(crate) struct Revision {
    pub(crate) name: String,
    export: Export,
}

impl Revision {
    pub(crate) fn open(name: &str) -> Result<Self, String> {
        Ok(Self { name: name.to_owned(), export: Export::new(name, new_folder()?)? })
    }

    /// Returns every crate in the repository.
    pub(crate) fn crates(&self) -> Result<Vec<StoredCrate>, String> {
        let prefix = format!("{}:", self.name);
        let read = |(folder, copy): (PathBuf, PathBuf)| {
            let options = Config::read(&copy).map_err(|error| {
                with_prefix(&String::from(error), self.export.folder.path(), &prefix)
            });
            Some((folder, options.transpose()?))
        };
        Ok(self.export.crates(None)?.into_iter().filter_map(read).collect())
    }

    /// The content of a file, by its path in the working tree.
    pub(crate) fn file(&self, path: &Path) -> Option<Vec<u8>> {
        self.export.content(path)
    }

    /// The contract of one of the [`crates`](Self::crates).
    pub(crate) fn contract(&self, owner: &Owner) -> Result<Source, String> {
        let location = location_of(owner);
        let source = Source::new(location, Owners::given(location))?;
        source.copied_from(Export::new(&self.name, new_folder()?)?, &self.name)
    }
}

impl Source {
    /// The contract of a crate in the working tree, as `diff` reads it in the crate's directory.
    pub(crate) fn of_crate(owner: &Owner) -> Result<Self, String> {
        Self::in_working_tree(location_of(owner))
    }
}

fn location_of(owner: &Owner) -> Location<'_> {
    Location { owner: Some(owner), ..Location::new(Command::Diff, Inputs::default(), Format::Text) }
}
