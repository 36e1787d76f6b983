//! Names of the private modules that group operations by tag.
//!
//! A tag can be any string, but a module's name is also its file name, which rustc requires to be
//! ASCII. A non-ASCII tag's module is therefore named after its paths: the operations below
//! `/api/system/users` with the tag `用户` are in `system_users.rs`.

use std::collections::BTreeSet;

use counterpart_model::{Contract, Operation};

use super::features::path_subjects;
use crate::print::free_name::first_free;
use crate::print::identifier::identifier;

/// The maximum length of a name, without its number. File systems allow 255 bytes.
const MAX_LENGTH: usize = 100;

/// Names that can't be a module, or that would shadow something its parent uses. `diagnostic` is
/// the namespace of attributes such as `#[diagnostic::do_not_recommend]`.
const RESERVED: &[&str] = &[
    "counterpart",
    "crate",
    "diagnostic",
    "gate",
    "mod",
    "operations",
    "problem",
    "self",
    "std",
    "super",
    "types",
    "version",
];

/// The modules that share a directory.
#[derive(Debug, Default)]
pub(crate) struct ModuleNames {
    taken: BTreeSet<String>,
}

impl ModuleNames {
    /// Returns an identifier whose [`file_stem`] is ASCII and unique in this directory. That's
    /// `wanted` itself, if possible.
    pub(crate) fn claim(&mut self, wanted: &str) -> String {
        let ascii = file_stem(wanted).chars().filter(char::is_ascii).take(MAX_LENGTH);
        let mut stem = ascii.collect::<String>().replace('-', "_");
        if !stem.starts_with(char::is_alphabetic) {
            stem.insert_str(0, "tag");
        }
        if RESERVED.contains(&stem.as_str()) {
            stem.push('_');
        }
        if self.taken.contains(&stem) {
            // rustc warns about `types__2`.
            let base = stem.trim_end_matches('_');
            stem = first_free(base, |name| name == base || self.taken.contains(name));
        }

        self.taken.insert(stem.clone());
        identifier(&stem)
    }

    /// Claims a module for each of the contract's services, and returns them in the same order.
    pub(crate) fn claim_services(&mut self, contract: &Contract) -> Vec<String> {
        // ASCII tags go first, so that a name from a path never displaces one of them.
        let fields = contract.services.iter().map(|service| &service.field);
        let claimed: Vec<_> =
            fields.map(|field| field.is_ascii().then(|| self.claim(field))).collect();

        let or_path = |(index, module): (usize, Option<String>)| {
            let operations = crate::server::service_operations(contract, index);
            module.unwrap_or_else(|| self.claim(&shared_path(operations)))
        };
        claimed.into_iter().enumerate().map(or_path).collect()
    }
}

/// A module's file name, without the extension.
pub(crate) fn file_stem(module: &str) -> &str {
    module.trim_start_matches("r#")
}

/// The leading path segments that all operations share, or else the first one's first segment.
fn shared_path<'c>(operations: impl Iterator<Item = &'c Operation>) -> String {
    let mut paths = operations.map(|operation| path_subjects(&operation.path));
    let mut shared: Vec<String> = paths.next().into_iter().flatten().collect();
    for path in paths {
        let length = path.zip(&shared).take_while(|(one, other)| one == *other).count();
        shared.truncate(length.max(1));
    }
    shared.join("_")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_valid_and_unique() {
        let mut names = ModuleNames::default();
        let wanted = ["users", "users_2", "users", "r#mod", "mod", "type", "r#type", "2fa", ""];
        assert_eq!(
            wanted.map(|name| names.claim(name)),
            ["users", "users_2", "users_3", "mod_", "mod_2", "r#type", "type_2", "tag2fa", "tag"]
        );
        assert_eq!(names.claim(&"a".repeat(300)).len(), MAX_LENGTH);
    }
}
