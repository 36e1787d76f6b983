//! Strict services, which have the `counterpart.v1.service` option. Their errors have a message of
//! the contract, and their methods have versions.

mod error;

use std::time::Duration;

pub use self::error::{Code, Detail, OutcomeNumbers, Problems, RetryRule};
use crate::rpc::{Input, Output, TypeName};
use crate::{Docs, Name, Origin};

/// A strict service. It becomes one trait.
#[derive(Debug, Clone, PartialEq)]
pub struct StrictService {
    /// Its full name, and the trait: `provider.v1.Provider`, `Provider`.
    pub name: Name,
    pub package: String,
    /// The name without the package.
    pub short: String,
    /// Begins the names of the types that tonic generates.
    pub transport: String,
    /// Its module, and the function that serves it: `provider`.
    pub snake: String,
    /// Major and minor version of the protocol.
    pub protocol: (u32, u32),
    pub docs: Docs,
    pub origin: Origin,
    pub problems: Problems,
    pub methods: Vec<StrictMethod>,
}

impl StrictService {
    /// The error codes of a method, in the order in which it lists them.
    pub fn codes<'a>(&'a self, method: &'a StrictMethod) -> impl Iterator<Item = &'a Code> {
        method.errors.iter().filter_map(|at| self.problems.codes.get(*at))
    }
}

/// The changes that a call may cause.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Effect {
    Read,
    Mutate,
    /// Nothing. The call is allowed before client and server have agreed on a version.
    Negotiate,
}

impl Effect {
    /// The effect in words, for documentation and messages.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Mutate => "mutate",
            Self::Negotiate => "negotiate",
        }
    }
}

#[derive(Debug, Clone, PartialEq)]
pub struct StrictMethod {
    pub name: Name,
    /// Begins the names of the method's types: `ValidateConfig`.
    pub pascal: String,
    /// The name of its constant: `VALIDATE_CONFIG`.
    pub upper: String,
    /// The name under which client and server negotiate the method. It survives a renaming:
    /// `validate-config`.
    pub operation: String,
    /// Major and minor version of the operation.
    pub version: (u32, u32),
    pub effect: Effect,
    /// The error codes that the method can return: indices into [`Problems::codes`].
    pub errors: Vec<usize>,
    /// The deadline of a call, unless the caller sets another one.
    pub timeout: Duration,
    pub validation: super::Validation,
    pub input: Input,
    pub output: Output,
    pub docs: Docs,
    pub origin: Origin,
}

/// The message of an event stream.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Events {
    pub message: TypeName,
    /// The generated type that handlers send events with: `ApplyEventSender`.
    pub sender: String,
    pub head: Head,
    /// The `oneof` with the content of the event.
    pub member: Name,
    /// The Rust enum of that `oneof`: `apply_event::Event`.
    pub kind: String,
    /// Events before the last one, beginning with `started`.
    pub variants: Vec<EventVariant>,
    /// The last event.
    pub done: EventVariant,
}

/// The field with number and time of an event.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Head {
    pub member: Name,
    pub message: TypeName,
    /// The field with the number.
    pub sequence: Name,
    /// The field with the time.
    pub at: Name,
}

/// A kind of event.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EventVariant {
    /// The field, and the method that sends it.
    pub name: Name,
    pub variant: String,
    pub kind: super::FieldKind,
    pub docs: Docs,
}
