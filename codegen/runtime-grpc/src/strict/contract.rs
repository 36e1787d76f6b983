//! The contract's error codes and methods as static data.

use std::time::Duration;

/// An error code of the contract.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Code {
    /// The name, such as `NOT_FOUND`.
    pub name: &'static str,
    /// The number of the enum value.
    pub number: i32,
    /// The gRPC status code under which the error is sent.
    pub status: i32,
    /// When the same request may be sent again.
    pub retry: RetryRule,
}

/// When the same request may be sent again after an error.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RetryRule {
    /// Never.
    Never,
    /// Always.
    Always,
    /// If the error is marked as retryable.
    PerError,
    /// If the error is marked as retryable and nothing has changed.
    IfUnchanged,
    /// If the method only reads.
    Reads,
}

impl RetryRule {
    /// Whether the rule allows a retry; `marked` tells whether the error is marked as retryable.
    pub(crate) fn allows(self, effect: Effect, marked: bool, outcome: Outcome) -> bool {
        match self {
            Self::Never => false,
            Self::Always => true,
            Self::PerError => marked,
            Self::IfUnchanged => marked && outcome == Outcome::NothingChanged,
            Self::Reads => effect != Effect::Mutate,
        }
    }
}

/// Whether a method changes anything.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Effect {
    /// It only reads.
    Read,
    /// It makes changes.
    Mutate,
    /// It only reads, and may be called before both sides have agreed on a version.
    Negotiate,
}

impl Effect {
    /// The outcome of a call that ended before its handler did.
    pub(crate) const fn interrupted_outcome(self) -> Outcome {
        match self {
            Self::Read | Self::Negotiate => Outcome::NothingChanged,
            Self::Mutate => Outcome::Unknown,
        }
    }
}

/// Whether a failed call has changed anything.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    /// The call had no effect.
    NothingChanged,
    /// Some of the work was done.
    PartlyChanged,
    /// Unknown: check the actual state before continuing.
    Unknown,
}

/// A method as the contract specifies it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Method {
    /// The full name of the service, such as `provider.v1.Provider`.
    pub service: &'static str,
    /// The name of the method, such as `Apply`.
    pub name: &'static str,
    /// The name of the operation, such as `apply`. It stays the same if the method is renamed.
    pub operation: &'static str,
    /// Major and minor version of the operation.
    pub version: (u32, u32),
    /// Whether the method changes anything.
    pub effect: Effect,
    /// The timeout of calls for which the caller sets none.
    pub timeout: Duration,
    /// Every error code that the method can return.
    pub codes: &'static [&'static Code],
    /// Every error code of the service.
    pub service_codes: &'static [&'static Code],
    /// The `domain` of `google.rpc.ErrorInfo`.
    pub domain: &'static str,
}

impl Method {
    /// Finds one of the method's error codes by name.
    pub fn code(&self, name: &str) -> Option<&'static Code> {
        self.codes.iter().find(|code| code.name == name).copied()
    }
}
