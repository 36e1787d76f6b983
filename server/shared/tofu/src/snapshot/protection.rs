//! Detects a `prevent_destroy` that was added to a module after its snapshot was taken.
//!
//! Removals use the snapshot, which would ignore it. Comparing lines only decides whether the
//! edited module is planned too. That plan decides whether anything is protected.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use super::listing::{Links, Listing};
use crate::fingerprint::outline::{Assignment, assignments};
use crate::workspace::Workspace;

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

/// Returns each `prevent_destroy` that isn't `false`, with its module's directory relative to `root`.
fn protections(root: &Path) -> BTreeSet<(PathBuf, Assignment)> {
    let mut found = BTreeSet::new();
    let listing = Listing::new(root, Links::FollowUsable).and_then(Listing::with_called_modules);
    let Ok(listing) = listing else { return found };

    for module in &listing.modules {
        for (name, text) in listing.configuration(module) {
            let lines = assignments(&name.to_string_lossy(), &text, "prevent_destroy");
            let enabled = lines.into_iter().filter(|line| !line.value.starts_with("false"));
            found.extend(enabled.map(|line| (module.clone(), line)));
        }
    }
    found
}
