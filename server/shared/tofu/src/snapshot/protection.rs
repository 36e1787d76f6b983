//! Detects a `prevent_destroy` that was added to a module after its snapshot was taken.
//!
//! Removals use the snapshot, which would ignore it. Comparing lines only decides whether the
//! edited module is planned too. That plan decides whether anything is protected.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use super::listing::{Links, Listing, code_lines};
use crate::workspace::Workspace;

/// A line that may protect a resource. Whitespace is removed, so reformatting isn't an edit.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Protection {
    /// The module's directory, relative to the root module.
    module: PathBuf,
    /// The first line of the `resource` block.
    resource: String,
    line: String,
}

impl Workspace {
    /// Returns true if the module in `edited`, or a local module that it calls, has a
    /// `prevent_destroy` line that this workspace's module doesn't.
    ///
    /// Before a removal, plan it with `edited` as well, and refuse if that fails. A missing module
    /// has no such line.
    pub fn lacks_protection_in(&self, edited: &Path) -> bool {
        let wanted = protections(edited);
        !wanted.is_empty() && !wanted.is_subset(&protections(&self.module))
    }
}

fn protections(root: &Path) -> BTreeSet<Protection> {
    let mut found = BTreeSet::new();
    let listing = Listing::new(root, Links::FollowUsable).and_then(Listing::with_called_modules);
    let Ok(listing) = listing else { return found };

    for module in &listing.modules {
        for (_, text) in listing.configuration(module) {
            let mut resource = String::new();
            for line in code_lines(&text) {
                let line: String = line.split_whitespace().collect();
                if line.starts_with("resource") && line.contains('{') {
                    resource.clone_from(&line);
                }
                if may_protect(&line) {
                    let resource = resource.clone();
                    found.insert(Protection { module: module.clone(), resource, line });
                }
            }
        }
    }
    found
}

fn may_protect(line: &str) -> bool {
    let mut values = line.split("prevent_destroy").skip(1);
    values.any(|value| !value.starts_with("=false") && !value.starts_with("\":false"))
}
