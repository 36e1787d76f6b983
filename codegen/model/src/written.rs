//! A document's values as its author wrote them, for finding changes that the model doesn't show.
//!
//! References are followed, so the values form a graph. Documentation, extensions and explicit
//! defaults are left out.

use counterpart_diagnostic::Span;

/// All values of one version of a document.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WrittenDocument {
    /// The root comes first.
    pub values: Vec<WrittenValue>,
    /// A key for the OpenAPI version and the layout. Documents that differ in it spell the same
    /// things differently.
    pub notation: String,
}

/// An object, an array, or a value that's only compared as a whole.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WrittenValue {
    pub span: Span,
    /// The content of a value that's compared as a whole. IDs depend on it.
    pub hash: Option<u64>,
    /// For a reference to a file that doesn't belong to the contract, the content of that file. A
    /// published version has no such file, so it only counts if both versions have one.
    pub file_hash: Option<u64>,
    pub entries: Vec<WrittenEntry>,
    pub is_array: bool,
}

/// A property of an object, or an item of an array.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WrittenEntry {
    /// What identifies the entry in another version. For a property, this is its name.
    pub key: String,
    pub span: Span,
    /// An index into [`WrittenDocument::values`].
    pub value: usize,
    pub treatment: Treatment,
    /// False for an item, and for an entry whose key is a name that the author chose.
    pub is_keyword: bool,
    /// True for an operation, path or component, whose addition breaks nobody.
    pub is_optional: bool,
}

/// What lowering does with an entry and its contents.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Treatment {
    /// It reads the entry, at least in some contexts.
    Read,
    /// It ignores the entry, which is a keyword.
    Ignored,
    /// It never gets there, because it ignores a reference or skips an operation.
    Unreached,
    /// The entry is a component or a part of one, and is compared where it's used.
    UsedElsewhere,
}
