//! Finds the files around a module that it names by a relative path.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use super::listing::{Listing, code_lines, normalize};

/// The existing files and folders that quoted paths name, and that the listing does not have.
pub(super) fn unlisted(root: &Path, listing: &Listing<'_>) -> Vec<PathBuf> {
    let mut found = BTreeSet::new();
    for module in &listing.modules {
        for (_, text) in listing.configuration(module) {
            // It is relative to the working folder, or joined with `path.module` somewhere.
            let places = |path: &str| [normalize(&module.join(path)), normalize(Path::new(path))];
            for rest in code_lines(&text).flat_map(paths_to_parents) {
                // A shell command may create a directory, but its script has to exist.
                let mut scripts = rest
                    .split_once([' ', '\\', '\''])
                    .into_iter()
                    .flat_map(|(word, _)| places(word));
                let mut paths = fixed_start(rest).into_iter().flat_map(places);
                let existing = paths
                    .find(|path| root.join(path).exists())
                    .or_else(|| scripts.find(|path| root.join(path).is_file()));
                found.extend(existing.filter(|path| !listing.covers(path)));
            }
        }
    }
    found.into_iter().collect()
}

/// The rest of the line from each path that begins with `..`, after a quote or an interpolation.
fn paths_to_parents(line: &str) -> impl Iterator<Item = &str> {
    let starts = ["\"", "\"./", "}/"].into_iter().flat_map(move |before| {
        line.match_indices(before).map(move |(at, _)| &line[at + before.len()..])
    });
    starts.filter(|rest| rest.split(['/', '"']).next() == Some(".."))
}

/// The whole path, or its directories before the first interpolation or wildcard.
fn fixed_start(rest: &str) -> Option<&str> {
    let path = &rest[..rest.find(['"', '$', '%', '*', '{', '?'])?];
    if rest[path.len()..].starts_with('"') {
        return Some(path);
    }
    // After a space, the rest of a shell command follows, and not the rest of a name.
    let (directory, name) = path.rsplit_once('/')?;
    (!name.contains(' ')).then_some(directory)
}
