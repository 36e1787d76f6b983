//! The contract's error codes and methods as static data.

use std::time::Duration;

/// An error code defined in the contract.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Code {
    /// The name, such as `NOT_FOUND`.
    pub name: &'static str,
    /// The numeric enum value.
    pub number: i32,
    /// The gRPC status code that the error is sent with.
    pub status: i32,
    /// When the request may be retried.
    pub retry: RetryRule,
}

/// Determines when a failed request may be retried.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RetryRule {
    /// Never retry.
    Never,
    /// Retrying is always allowed.
    Always,
    /// Retry only if the error is marked as retryable.
    PerError,
    /// Retry only if the error is marked as retryable and nothing changed.
    IfUnchanged,
    /// Retry only if the method is read-only.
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

/// Whether a method has side effects.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Effect {
    /// The method is read-only.
    Read,
    /// The method makes changes.
    Mutate,
    /// The method is read-only, and may be called before a version has been negotiated.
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

/// Whether a failed call changed anything.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    /// The call had no effect.
    NothingChanged,
    /// Some of the work was done.
    PartlyChanged,
    /// The outcome is unknown, so check the actual state before continuing.
    Unknown,
}

/// The contract's description of a method.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Method {
    /// The fully qualified service name, such as `provider.v1.Provider`.
    pub service: &'static str,
    /// The method name, such as `Apply`.
    pub name: &'static str,
    /// The operation name, such as `apply`. It stays the same if the method is renamed.
    pub operation: &'static str,
    /// The operation's major and minor version.
    pub version: (u32, u32),
    /// Whether the method has side effects.
    pub effect: Effect,
    /// The default timeout, used when the caller doesn't set one.
    pub timeout: Duration,
    /// Every error code that the method can return.
    pub codes: &'static [&'static Code],
    /// All of the service's error codes.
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
