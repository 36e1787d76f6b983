//! Parts of an OpenAPI document that matter to callers, but from which no code is generated.
//!
//! Only the comparison of versions needs them, so they are not in the
//! [`Contract`](crate::Contract).

use std::collections::{BTreeMap, BTreeSet, HashMap};

use counterpart_diagnostic::Span;

use crate::WrittenDocument;

/// The parts of a document that its contract lacks.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Remainder {
    /// Operations and webhooks that are not supported.
    pub skipped: Vec<SkippedOperation>,
    /// The URLs of `servers`, with the listed values of their variables.
    pub servers: BTreeSet<String>,
    /// The position of `servers`.
    pub servers_span: Option<Span>,
    /// For each security scheme, its type and the URLs of its flows, by the words that name them.
    pub schemes: BTreeMap<String, BTreeMap<String, String>>,
    /// By the span of the [`Origin`](crate::Origin) of an operation, parameter, body, response or
    /// property.
    pub details: HashMap<Span, Details>,
    /// Parts that are in neither the contract nor the other fields, each with the message of its
    /// diagnostic.
    pub gaps: Vec<(Span, String)>,
    /// Everything that the document says, if changes that nothing else shows are to be found.
    pub written: Option<WrittenDocument>,
    /// The same before a conversion from Swagger 2.0, which drops some values.
    pub swagger: Option<WrittenDocument>,
}

/// An operation or webhook that is not generated.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SkippedOperation {
    /// `operationId`, or else method and path.
    pub name: String,
    /// In upper case.
    pub method: String,
    /// The key in `paths`, or the name of a webhook after a slash.
    pub path: String,
    pub is_webhook: bool,
    pub content: Fingerprint,
}

/// Additions to one part of the contract. Each kind of part uses only some of the fields.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Details {
    /// `readOnly: true`, which the contract only has for required properties.
    pub is_read_only: bool,
    /// Keywords of the schema that are not enforced, with their values: `format: phone`.
    pub unenforced: BTreeSet<String>,
    /// For each of those whose value is shown as a hash, the text that IDs use instead.
    pub id_texts: Vec<(String, String)>,
    /// The JSON texts in `x-extensible-enum`.
    pub known_values: BTreeSet<String>,
    /// The servers of an operation or its path, like [`Remainder::servers`].
    pub servers: BTreeSet<String>,
    /// The name and URL of each callback of an operation.
    pub callbacks: Vec<(String, String)>,
    pub unread: Vec<(UnreadPart, Fingerprint)>,
    /// `x-sunset` of an operation or its path, as it is written. Skipped operations have it too.
    pub sunset: Option<String>,
}

/// A part that lowering skipped, or whose schema it ignored.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum UnreadPart {
    Media(String),
    Header(String),
    Body,
    Callback(String),
}

/// A hash of a part of the document and of everything that it refers to, without descriptions and
/// examples.
///
/// Only hashes from one process can be compared.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Fingerprint {
    pub hash: u64,
    pub span: Span,
}
