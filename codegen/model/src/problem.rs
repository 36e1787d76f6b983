//! Problems: errors with a code. Each becomes one Rust type, which all operations with this error
//! share.

use crate::{Docs, FaultSource, HeaderField, Literal, Member, Origin};

/// An index into [`Contract::problems`](crate::Contract::problems).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ProblemId(pub u32);

/// An error with a code.
///
/// ```json
/// { "code": "stale", "title": "Stale read", "detail": "Bundle 7 has changed.", "version": 12 }
/// ```
///
/// Here `code` is the discriminator and `stale` the code. `title` is pinned, `detail` takes a
/// sentence, and `version` is a field of the struct.
#[derive(Debug, Clone, PartialEq)]
pub struct Problem {
    /// The type in the module `problem`: `ProviderBundleStale`.
    pub rust: String,
    /// The value of the discriminator: `stale`.
    pub code: String,
    /// The name of the property that holds the code: `code`, or `type`.
    pub discriminator: String,
    pub status: u16,
    /// A short sentence that is the same for all occurrences.
    pub title: Option<String>,
    pub docs: Docs,
    pub origin: Origin,
    pub media_type: String,
    /// The name of the property that takes a sentence about one occurrence: `detail`, `message`.
    pub detail: Option<String>,
    /// All properties of the response body, in the order of the schema.
    pub members: Vec<ProblemMember>,
    /// Set if clients reject properties that are not listed.
    pub closed: bool,
    /// Header fields. Those with a fixed value are not in the struct.
    pub headers: Vec<HeaderField>,
    /// Advice to clients about another attempt.
    pub retry: Option<Retry>,
    pub effect: Option<Effect>,
    /// The properties that a server knows if it sends the problem by itself, such as `title`.
    pub refusal_values: Vec<(String, FaultSource)>,
}

/// A property of a problem's response body.
#[derive(Debug, Clone, PartialEq)]
pub struct ProblemMember {
    pub wire: String,
    pub source: MemberSource,
}

/// The source of a property's value.
#[derive(Debug, Clone, PartialEq)]
pub enum MemberSource {
    /// The contract fixes the value.
    Pinned(Literal),
    /// The path of the request.
    Instance,
    /// The code that reports the problem sets a field of the struct.
    Field(Box<Member>),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RetryWhen {
    /// The same request may succeed later.
    SameRequest,
    /// The client has to read the current state first.
    FreshRead,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Retry {
    pub when: RetryWhen,
    /// The time to wait first, in milliseconds.
    pub after_ms: Option<u64>,
    pub at_most: Option<u32>,
}

/// The changes that a failed request may have caused.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Effect {
    None,
    /// Some changes were made, but not all.
    Partial,
    Unknown,
}
