//! Include folders, whose files can be imported behind a prefix, as with `protoc`:
//! `-I example.com/mall=.`.

use std::path::{Path, PathBuf};

use super::naming::{is_relative_name, name_below};

/// A directory to search for imports.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Include {
    /// The names of its files begin with this path, which is usually empty.
    prefix: String,
    folder: PathBuf,
}

impl Include {
    /// Parses `FOLDER` or `PREFIX=FOLDER`.
    pub fn new(argument: &Path) -> Self {
        Self::in_folder(Path::new(""), argument)
    }

    /// Like [`new`](Self::new), but resolves the directory relative to `base`.
    pub fn in_folder(base: &Path, argument: &Path) -> Self {
        let whole = base.join(argument);
        // The name of a folder can contain an equals sign too.
        let parts = argument.to_str().and_then(|text| text.split_once('='));
        match parts.filter(|(prefix, _)| is_relative_name(prefix) && !whole.is_dir()) {
            Some((prefix, folder)) => {
                Self { prefix: prefix.trim_end_matches('/').to_owned(), folder: base.join(folder) }
            }
            None => Self { prefix: String::new(), folder: whole },
        }
    }

    pub fn folder(&self) -> &Path {
        &self.folder
    }

    /// Builds an argument with the same prefix, but the given directory.
    pub fn argument_for(&self, folder: &Path) -> PathBuf {
        if self.prefix.is_empty() {
            return folder.to_owned();
        }
        let mut argument = std::ffi::OsString::from(format!("{}=", self.prefix));
        argument.push(folder);
        argument.into()
    }

    /// Returns the path that an import would resolve to, or `None` if it doesn't start with the
    /// prefix.
    pub fn locate(&self, name: &Path) -> Option<PathBuf> {
        Some(self.folder.join(name.strip_prefix(&self.prefix).ok()?))
    }

    /// The name of a file, if it is in the folder.
    pub(super) fn name_of(&self, path: &Path) -> Option<String> {
        let name = name_below(&self.folder, path)?;
        Some(if self.prefix.is_empty() { name } else { format!("{}/{name}", self.prefix) })
    }
}
