//! Ordinary services, whose errors are gRPC's standard statuses. The manual and the runtime call
//! them standard services.

use std::time::Duration;

use crate::rpc::{Events, TypeName, Validation};
use crate::{Docs, Name, Origin};

/// A service. It becomes a module with a trait, a client, and an error type for each method.
#[derive(Debug, Clone, PartialEq)]
pub struct Service {
    /// Its full name, and that of its module: `etcdserverpb.KV`, `kv`.
    pub name: Name,
    /// The trait in the module `version` that accepts the versions for its handlers.
    pub version_trait: String,
    pub docs: Docs,
    pub origin: Origin,
    pub methods: Vec<Method>,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Method {
    /// The method, and its handler: `LeaseGrant`, `lease_grant`.
    pub name: Name,
    /// The function of the client. It differs from the handler if every client has a function of
    /// that name.
    pub client_function: String,
    /// `LeaseGrantError`
    pub error_type: String,
    /// Indices into [`Contract::errors`](super::Contract::errors), ascending. `None` allows every
    /// status.
    pub errors: Option<Vec<usize>>,
    /// The deadline of a call, unless the caller sets another one.
    pub timeout: Option<Duration>,
    pub idempotency: Idempotency,
    pub validation: Validation,
    pub input: Input,
    /// Never [`Output::Events`].
    pub output: Output,
    /// The ways to call it as REST.
    pub bindings: Vec<HttpBinding>,
    /// The method or its service is deprecated.
    pub deprecated: bool,
    pub docs: Docs,
    pub origin: Origin,
}

impl Method {
    /// Returns true if the contract says that the method changes nothing.
    pub fn is_read(&self) -> bool {
        let has_only_gets = !self.bindings.is_empty()
            && self.bindings.iter().all(|binding| binding.http_method == "GET");
        has_only_gets || self.idempotency == Idempotency::NoSideEffects
    }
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

/// A method's `idempotency_level`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Idempotency {
    Unknown,
    /// It has side effects, but is safe to run twice.
    Idempotent,
    NoSideEffects,
}

/// A valid rule of `google.api.http`, or the default of a method without one. The runtime
/// interprets the texts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HttpBinding {
    pub http_method: String,
    pub template: String,
    /// A field of the request, `*` for all of it, or empty.
    pub body: String,
    /// A field of the response, or empty for all of it.
    pub response_body: String,
}

/// An error that the declarations next to the proto define: a status, and what else identifies it
/// on the wire.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeclaredError {
    /// The name of its struct, and of its variant in error enums.
    pub name: String,
    pub status: StatusCode,
    /// The `reason` of a `google.rpc.ErrorInfo` among the details.
    pub reason: Option<String>,
    /// The `domain` of that `ErrorInfo`.
    pub domain: Option<String>,
    /// A message among the details.
    pub detail: Option<TypeName>,
    /// The exact message of the status.
    pub message: Option<String>,
    pub docs: Docs,
}

/// A status code other than `OK`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StatusCode {
    /// `NOT_FOUND`
    pub wire: &'static str,
    /// The variant of `tonic::Code`: `NotFound`.
    pub rust: &'static str,
}

impl StatusCode {
    /// All codes, in the order of their numbers.
    pub const ALL: [Self; 16] = [
        Self { wire: "CANCELLED", rust: "Cancelled" },
        Self { wire: "UNKNOWN", rust: "Unknown" },
        Self { wire: "INVALID_ARGUMENT", rust: "InvalidArgument" },
        Self { wire: "DEADLINE_EXCEEDED", rust: "DeadlineExceeded" },
        Self { wire: "NOT_FOUND", rust: "NotFound" },
        Self { wire: "ALREADY_EXISTS", rust: "AlreadyExists" },
        Self { wire: "PERMISSION_DENIED", rust: "PermissionDenied" },
        Self { wire: "RESOURCE_EXHAUSTED", rust: "ResourceExhausted" },
        Self { wire: "FAILED_PRECONDITION", rust: "FailedPrecondition" },
        Self { wire: "ABORTED", rust: "Aborted" },
        Self { wire: "OUT_OF_RANGE", rust: "OutOfRange" },
        Self { wire: "UNIMPLEMENTED", rust: "Unimplemented" },
        Self { wire: "INTERNAL", rust: "Internal" },
        Self { wire: "UNAVAILABLE", rust: "Unavailable" },
        Self { wire: "DATA_LOSS", rust: "DataLoss" },
        Self { wire: "UNAUTHENTICATED", rust: "Unauthenticated" },
    ];
}
