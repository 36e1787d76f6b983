//! Reads the files that replace parts of the manifest. Each is checked here, so that an error can
//! name it.

use crate::entry::Entry;
use crate::{Error, schemas};
use std::path::{Path, PathBuf};

pub(crate) fn read_entry(path: &Path) -> Result<String, Error> {
    let text = read_text(path)?;
    Entry::parse(&text).map_err(|reason| Error::invalid(path.display(), reason))?;
    Ok(text)
}

/// The texts of the YAML files in a folder, sorted by their names.
pub(crate) fn read_schemas(folder: &Path) -> Result<Vec<String>, Error> {
    let paths = std::fs::read_dir(folder)
        .and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
    let mut paths: Vec<PathBuf> = paths.map_err(|error| Error::invalid(folder.display(), error))?;
    paths.retain(|path| is_yaml(path));
    paths.sort();
    let mut parsed = Vec::new();
    let read = |path: &PathBuf| {
        let text = read_text(path)?;
        schemas::parse_into(&mut parsed, &text)
            .map_err(|reason| Error::invalid(path.display(), reason))?;
        Ok(text)
    };
    paths.iter().map(read).collect()
}

/// Editors and archives leave hidden files such as `._greetings.yaml`, which are no YAML.
fn is_yaml(path: &Path) -> bool {
    let is_hidden = path.file_name().is_some_and(|name| name.as_encoded_bytes().starts_with(b"."));
    let extension = path.extension().unwrap_or_default();
    !is_hidden && (extension.eq_ignore_ascii_case("yaml") || extension.eq_ignore_ascii_case("yml"))
}

fn read_text(path: &Path) -> Result<String, Error> {
    counterpart_files::read_text(path).map_err(|error| Error::invalid(path.display(), error))
}
