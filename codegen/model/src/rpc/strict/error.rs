//! Error codes of strict services, and the message that carries them.

use crate::rpc::{Field, TypeName};
use crate::{Docs, Name, Origin};

/// The errors of a service.
#[derive(Debug, Clone, PartialEq)]
pub struct Problems {
    pub code_enum: TypeName,
    pub domain: String,
    pub detail: Detail,
    /// In the order of the enumeration.
    pub codes: Vec<Code>,
}

/// An error code: a value of the code enumeration with its options.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Code {
    /// The value without its prefix, and its type: `NOT_FOUND`, `NotFound`.
    pub name: Name,
    pub upper: String,
    pub number: i32,
    /// The gRPC status that the error is sent with.
    pub status: u32,
    pub retry: RetryRule,
    pub docs: Docs,
    pub origin: Origin,
}

/// Advice to clients about sending the same request again.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RetryRule {
    Never,
    Always,
    /// If the error has `retryable` set.
    PerError,
    /// If the error has `retryable` set and nothing was changed.
    IfUnchanged,
    /// If the method only reads.
    Reads,
}

impl RetryRule {
    /// The rule in words, for documentation and messages.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Never => "never",
            Self::Always => "always",
            Self::PerError => "if the error is marked as retryable",
            Self::IfUnchanged => "if the error is marked as retryable and nothing has changed",
            Self::Reads => "if the method has no side effects",
        }
    }

    /// Whether the answer depends on the error's own fields.
    pub const fn asks_the_error(self) -> bool {
        matches!(self, Self::PerError | Self::IfUnchanged)
    }
}

/// The message that carries an error. Its well-known fields may have other names in a contract.
#[derive(Debug, Clone, PartialEq)]
pub struct Detail {
    pub message: TypeName,
    pub code: Name,
    pub text: Name,
    pub retryable: Name,
    pub retry_after: Name,
    pub outcome: Name,
    pub outcomes: OutcomeNumbers,
    /// All other fields.
    pub others: Vec<Field>,
}

/// The values of the enumeration `outcome`, which tells how much a failed call has changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OutcomeNumbers {
    pub nothing_changed: i32,
    pub partly_changed: i32,
    pub unknown: i32,
}
