//! The description of a contract that drives its server. Generated code provides it as constants.

use super::access::security::Scheme;
use super::phase_groups::Phase;
use super::policies::policy::{AuditRule, CursorRule, EventRule, GateRule, RowsRule};
use crate::message::{Read, Reader, Request, RequestSpec, Response, ResponseSpec};

/// A failure that the runtime detects before, during or after a handler call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    /// The request has no valid credentials.
    Unauthenticated,
    /// The operation is disabled on this server.
    NotProvisioned,
    /// A parameter violates its schema.
    Parameter,
    /// The cursor wasn't issued by this operation.
    CursorInvalid,
    /// The cursor was issued to a different caller.
    CursorForeign,
    /// The caller does not have the required permission.
    Denied,
    /// The authorization backend cannot be reached.
    GateUnavailable,
    /// The caller doesn't accept any of the response's media types.
    NotAcceptable,
    /// The operation doesn't support the request body's media type.
    MediaType,
    /// The body exceeds the size limit.
    TooLarge,
    /// The body cannot be parsed.
    Unreadable,
    /// The body has a wrong JSON type, an undeclared property, or an unexpected null.
    Shape,
    /// The body violates some other schema constraint.
    Constraint,
    /// The handler took too long.
    Timeout,
    /// The handler panicked.
    Panic,
    /// The handler's response violates the contract.
    Answer,
}

impl Fault {
    /// The status for operations that document no response for the fault.
    pub(super) fn status(self) -> u16 {
        match self {
            Self::Unauthenticated => 401,
            Self::NotProvisioned => 501,
            Self::Parameter
            | Self::CursorInvalid
            | Self::Unreadable
            | Self::Shape
            | Self::Constraint => 400,
            Self::CursorForeign | Self::Denied => 403,
            Self::NotAcceptable => 406,
            Self::TooLarge => 413,
            Self::MediaType => 415,
            Self::Panic | Self::Answer => 500,
            Self::GateUnavailable | Self::Timeout => 503,
        }
    }
}

/// An error that occurs outside any operation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ServiceError {
    /// No operation matches the path (404).
    PathNotFound,
    /// The path exists, but doesn't support this method (405).
    MethodNotAllowed,
    /// The request didn't arrive in time (408).
    RequestTimeout,
    /// The request target is too long (414).
    UriTooLong,
    /// The request headers are too large (431).
    HeadersTooLarge,
    /// The server can't handle any more requests (503).
    Overloaded,
}

impl ServiceError {
    pub(super) fn status(self) -> u16 {
        match self {
            Self::PathNotFound => 404,
            Self::MethodNotAllowed => 405,
            Self::RequestTimeout => 408,
            Self::UriTooLong => 414,
            Self::HeadersTooLarge => 431,
            Self::Overloaded => 503,
        }
    }
}

/// The form in which a response lists violations.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Form {
    /// A single string.
    Joined,
    /// An array of strings.
    Sentences,
    /// An array of objects with these properties. [`Source::Detail`] is the sentence about the
    /// violation.
    Objects(Members),
    /// An object with an array of strings for each invalid property.
    ByProperty,
}

/// The source of a property of a prepared response.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Source {
    /// A constant, as JSON text.
    Literal(&'static str),
    /// The explanation.
    Detail,
    /// The path of the request.
    Instance,
    /// The violations, or the explanation if there are none.
    Violations(Form),
    /// The id of the request.
    RequestId,
    /// An object.
    Object(Members),
    /// The JSON Pointer of a violation.
    Pointer,
    /// The place of a violation: `["body", "user", "email"]`.
    Place,
    /// The explanation, cut after this many characters.
    DetailUpTo(u64),
}

/// The properties of an object in a prepared response, in order.
pub type Members = &'static [(&'static str, Source)];

/// An error response that is sent without the handler.
#[derive(Debug, Clone, Copy)]
pub struct PreparedResponse {
    /// The status code.
    pub status: u16,
    /// The code, if it is a coded problem.
    pub code: Option<&'static str>,
    /// The media type of the body; `None` if there is no body.
    pub media_type: Option<&'static str>,
    /// The properties of the body, in order. A single one without a name is the whole body.
    pub members: Members,
    /// Additional header fields.
    pub headers: &'static [(&'static str, &'static str)],
}

/// A rule for bodies that the contract rejects with a response of its own.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reject {
    /// The body has this property, whatever its value is.
    Member(&'static str),
    /// The body is an object without properties.
    Empty,
}

/// Decodes a message in order to find its violations.
pub type Precheck = fn(&mut Reader<'_>);

/// Metadata about an operation.
// The indexes in its hidden fields refer to `responses` and `schemes` of the `Surface`.
#[derive(Debug, Clone, Copy)]
pub struct Operation {
    /// The operation ID. Compare it with a constant from the generated `operation_ids` module.
    pub id: &'static str,
    /// The first tag. Compare it with a constant from the generated `operation_tags` module.
    pub service: &'static str,
    /// The request.
    #[doc(hidden)]
    pub request: &'static RequestSpec,
    /// The successful responses.
    #[doc(hidden)]
    pub responses: &'static [ResponseSpec],
    /// Decodes a request without keeping it.
    #[doc(hidden)]
    pub precheck: Precheck,
    /// The response for each fault.
    #[doc(hidden)]
    pub faults: &'static [(Fault, usize)],
    /// The response for each invalid parameter; `*` stands for all others.
    #[doc(hidden)]
    pub parameters: &'static [(&'static str, usize)],
    /// The alternatives of `security`, each with its schemes and their scopes.
    #[doc(hidden)]
    pub security: &'static [&'static [(usize, &'static [&'static str])]],
    /// The maximum body size, in bytes.
    pub body_limit: Option<u64>,
    /// The permission that the caller needs.
    #[doc(hidden)]
    pub gate: Option<GateRule>,
    /// The permission that decides which rows the caller sees.
    #[doc(hidden)]
    pub rows: Option<RowsRule>,
    /// The cursor of a paged operation.
    #[doc(hidden)]
    pub cursor: Option<CursorRule>,
    /// The audit entry that the operation requires.
    #[doc(hidden)]
    pub audit: Option<AuditRule>,
    /// The event that the operation produces.
    #[doc(hidden)]
    pub event: Option<EventRule>,
    /// The response for each rule that rejects bodies.
    #[doc(hidden)]
    pub reject: &'static [(Reject, usize)],
    /// The status and code of each coded problem.
    #[doc(hidden)]
    pub problems: &'static [(u16, &'static str)],
}

impl Operation {
    /// An operation without policies.
    #[doc(hidden)]
    pub const fn of<Q: Request + Read, R: Response>() -> Self {
        Self {
            id: "",
            service: "",
            request: Q::SPEC,
            responses: R::SPECS,
            precheck: decode::<Q>,
            faults: &[],
            parameters: &[],
            security: &[],
            body_limit: None,
            gate: None,
            rows: None,
            cursor: None,
            audit: None,
            event: None,
            reject: &[],
            problems: &[],
        }
    }

    /// Returns `true` if the handler receives the original request and can return any response.
    pub fn is_pass_through(&self) -> bool {
        self.request.rest().is_some()
    }

    /// The index of the response for a fault.
    pub(super) fn response_for(&self, fault: Fault) -> Option<usize> {
        self.faults.iter().find(|(own, _)| *own == fault).map(|(_, response)| *response)
    }

    /// The index of the response for an invalid parameter.
    pub(super) fn response_for_parameter(&self, name: &str) -> Option<usize> {
        let find = |name: &str| {
            self.parameters.iter().find(|(own, _)| *own == name).map(|(_, response)| *response)
        };
        find(name).or_else(|| find("*")).or_else(|| self.response_for(Fault::Parameter))
    }
}

/// Joins the operations of several modules into one table.
///
/// # Panics
///
/// At compile time, if `COUNT` is not the number of operations.
pub const fn joined<const COUNT: usize>(parts: &[&[Operation]]) -> [Operation; COUNT] {
    let mut all = [parts[0][0]; COUNT];
    let mut part = 0;
    let mut at = 0;
    while part < parts.len() {
        let mut own = 0;
        while own < parts[part].len() {
            all[at] = parts[part][own];
            (own, at) = (own + 1, at + 1);
        }
        part += 1;
    }
    assert!(at == COUNT, "the parts contain as many operations as the table");
    all
}

/// Decodes a message only to find its violations.
pub(super) fn decode<M: Read>(r: &mut Reader<'_>) {
    drop(M::read(r));
}

/// Metadata about a contract.
#[derive(Debug, Clone, Copy)]
pub struct Surface {
    /// The name of the contract.
    pub contract: &'static str,
    /// The version of the contract.
    pub version: &'static str,
    /// The order in which every request is checked.
    #[doc(hidden)]
    pub phases: &'static [Phase],
    /// The security schemes.
    #[doc(hidden)]
    pub schemes: &'static [Scheme],
    /// The error responses that are sent without a handler.
    #[doc(hidden)]
    pub responses: &'static [PreparedResponse],
    /// The response for each error outside any operation, as an index of `responses`.
    #[doc(hidden)]
    pub service_errors: &'static [(ServiceError, usize)],
    /// The contract's operations.
    pub operations: &'static [Operation],
}

impl Surface {
    pub(super) fn response(&self, index: usize) -> Option<&'static PreparedResponse> {
        self.responses.get(index)
    }

    pub(super) fn response_for(&self, error: ServiceError) -> Option<usize> {
        self.service_errors.iter().find(|(own, _)| *own == error).map(|(_, response)| *response)
    }
}
