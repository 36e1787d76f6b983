//! Finds the files around a module that it names by a relative path.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use super::listing::{Listing, code_lines, normalize};

/// The existing files and folders that quoted paths name, and that the listing does not have.
pub(super) fn unlisted(root: &Path, listing: &Listing<'_>) -> Vec<PathBuf> {
    let mut found = BTreeSet::new();
    for module in &listing.modules {
        for (_, text) in listing.configuration(module) {
            for path in code_lines(&text).flat_map(paths_to_parents) {
                // It is relative to the working folder, or joined with `path.module` somewhere.
                let candidates = [normalize(&module.join(path)), normalize(Path::new(path))];
                let existing = candidates.into_iter().find(|path| root.join(path).exists());
                found.extend(existing.filter(|path| !listing.covers(path)));
            }
        }
    }
    found.into_iter().collect()
}

/// The fixed start of each path that begins with `..`, after a quote or an interpolation.
fn paths_to_parents(line: &str) -> impl Iterator<Item = &str> {
    let starts = ["\"", "\"./", "}/"].into_iter().flat_map(move |before| {
        line.match_indices(before).map(move |(at, _)| &line[at + before.len()..])
    });
    starts.filter_map(|rest| {
        let path = &rest[..rest.find(['"', '$', '%', '*', '{', '?'])?];
        let is_complete = rest[path.len()..].starts_with('"');
        // After a space, the rest of a shell command follows, and not the rest of a name.
        let directory = path.rsplit_once('/').filter(|(_, name)| !name.contains(' '));
        let path = if is_complete { path } else { directory?.0 };
        (path.split('/').next() == Some("..")).then_some(path)
    })
}
