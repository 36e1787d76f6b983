//! Names for inline schemas, made from the place of the schema.

use crate::lower::names;
use counterpart_document::resolve::{Resolved, Resolver};

/// The name that an inline schema gets if it needs a type of its own: `CreatePetBodyOwner`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Hint {
    name: String,
    /// The same with the kind of its first part spelled out, in case that another type has the
    /// name: `CreatePetOperationBodyOwner`.
    full: String,
    /// The number of parts after the first one.
    depth: usize,
}

/// Longer names are not extended. A schema a hundred levels deep does not need all of them in its
/// name.
const MAX_LENGTH: usize = 160;

impl Hint {
    /// The name of something that can hold schemas, and what kind of thing it is (`Event`,
    /// `Problem`).
    pub(crate) fn new(name: &str, kind: &str) -> Self {
        Self::identifier(&names::pascal(name), kind)
    }

    /// The same for something that has its identifier already, such as an operation.
    pub(crate) fn identifier(name: &str, kind: &str) -> Self {
        Self { full: joined(name, kind), name: name.to_owned(), depth: 0 }
    }

    /// The name of a schema that has one, and a longer one in case that another schema has the name
    /// too.
    pub(super) fn schema(name: &str, full: &str) -> Self {
        Self { name: names::pascal(name), full: names::pascal(full), depth: 0 }
    }

    /// The name of an object that a reference leads to, such as a response under `components`.
    ///
    /// The object is named after itself, not after the operation that refers to it. `None` if there
    /// is no reference, or if it leads to an object without a name of its own, such as the response
    /// of another operation.
    pub(crate) fn referenced(
        resolver: &Resolver<'_>,
        reference: &Resolved<'_>,
        kind: &str,
    ) -> Option<Self> {
        let node = reference.node;
        if !reference.is_reference() {
            return None;
        }
        let Some(holder) = node.parent() else {
            let file = resolver.workspace().path(node.source())?.file_stem()?;
            return Some(Self::new(file.to_str()?, kind));
        };
        let is_component =
            holder.parent().is_some_and(|components| components.key() == Some("components"));
        let is_in_list =
            holder.parent().is_none() && node.source() != resolver.workspace().root().source();
        let name = node.key().filter(|_| is_component || is_in_list)?;
        // A response `404` is `Response404`, not `N404`.
        let is_number = name.starts_with(|first: char| first.is_ascii_digit());
        Some(if is_number {
            Self::new(&format!("{kind} {name}"), "")
        } else {
            Self::new(name, kind)
        })
    }

    /// The name of a part: a property, an item, a variant.
    pub(crate) fn then(&self, part: &str) -> Self {
        let part = names::pascal(part);
        let part = part.strip_suffix('_').unwrap_or(&part);
        if self.full.len() + part.len() > MAX_LENGTH {
            return self.clone();
        }
        Self {
            name: joined(&self.name, part),
            full: joined(&self.full, part),
            depth: self.depth + 1,
        }
    }

    /// Returns whether it is the name of a thing, not of a part of it.
    pub(super) fn is_whole(&self) -> bool {
        self.depth == 0
    }

    /// The identifier that is used if it is free.
    pub(crate) fn as_str(&self) -> &str {
        &self.name
    }

    /// The identifier that is used if the first one is taken.
    pub(super) fn full(&self) -> &str {
        &self.full
    }

    /// Sorts the names of one type: the one closest to a name of the contract comes first.
    pub(super) fn rank(&self) -> (usize, usize, &str) {
        (self.depth, self.name.len(), &self.name)
    }
}

/// Both parts as one identifier, with an underscore between two digits.
fn joined(name: &str, part: &str) -> String {
    let digits = name.ends_with(|last: char| last.is_ascii_digit())
        && part.starts_with(|first: char| first.is_ascii_digit());
    format!("{name}{}{part}", if digits { "_" } else { "" })
}
