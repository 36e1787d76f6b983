//! Services of gRPC and their methods.

use std::time::Duration;

use crate::rpc::{Code, Problems, TypeName};
use crate::{Docs, Name, Origin};

/// A service. It becomes one trait.
#[derive(Debug, Clone, PartialEq)]
pub struct Service {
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
    pub methods: Vec<Method>,
}

impl Service {
    /// The error codes of a method, in the order in which it lists them.
    pub fn codes<'a>(&'a self, method: &'a Method) -> impl Iterator<Item = &'a Code> {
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
pub struct Method {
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

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Input {
    One(TypeName),
    Stream(TypeName),
}

impl Input {
    pub const fn message(&self) -> &TypeName {
        match self {
            Self::One(message) | Self::Stream(message) => message,
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Output {
    One(TypeName),
    /// A stream whose messages follow no further rules.
    Stream(TypeName),
    /// A stream of numbered events. The first is `started`, and the last is `done`, which occurs
    /// once.
    Events(Box<Events>),
}

impl Output {
    pub const fn message(&self) -> &TypeName {
        match self {
            Self::One(message) | Self::Stream(message) => message,
            Self::Events(events) => &events.message,
        }
    }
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
