//! Errors that generated code finds by itself, and the responses to them.

use crate::{Literal, ProblemId};

/// A reason for which generated code responds with an error, before or instead of the handler.
///
/// A contract maps each fault to a response: `faults: { too-large: payload_too_large }`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Fault {
    /// The request has no valid credentials.
    Unauthenticated,
    /// The server has disabled this part of the API.
    NotProvisioned,
    /// A parameter is invalid.
    Parameter,
    /// The operation did not create this cursor.
    CursorInvalid,
    /// The cursor was created for another caller.
    CursorForeign,
    /// The authorization check denied access.
    Denied,
    /// The authorization check failed to give a result.
    GateUnavailable,
    /// No media type of the response matches the `Accept` header.
    NotAcceptable,
    /// The operation does not accept the media type of the request body.
    MediaType,
    /// The request body exceeds the size limit.
    TooLarge,
    /// The request body is malformed, such as JSON with a missing brace.
    Unreadable,
    /// The request body has a value of a wrong JSON type, an unknown property or an unexpected
    /// null.
    Shape,
    /// The request body breaks any other rule of its schema.
    Constraint,
    /// The handler took too long.
    Timeout,
    /// The handler panicked.
    Panic,
    /// The handler returned a response that the contract does not allow.
    Answer,
}

/// The response of an operation to a fault.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FaultAnswer {
    pub fault: Fault,
    /// For [`Fault::Parameter`], the name of the parameter. `None` covers all others.
    pub parameter: Option<String>,
    pub answer: PreparedId,
}

/// An index into [`Contract::answers`](crate::Contract::answers).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PreparedId(pub u32);

/// An error response that generated code can send by itself, since everything except a sentence is
/// known in advance.
#[derive(Debug, Clone, PartialEq)]
pub struct PreparedAnswer {
    /// The error code that the response has. When access is denied, the implementation of the
    /// authorization check creates the problem, and `members` only holds what is known in advance.
    pub problem: Option<ProblemId>,
    pub status: u16,
    pub code: Option<String>,
    /// `None` means that there is no response body.
    pub media_type: Option<String>,
    /// The properties of the response body, in order. A single one without a name is the whole
    /// body, such as a string.
    pub members: Vec<(String, FaultSource)>,
    /// Header fields with a fixed value.
    pub headers: Vec<(String, String)>,
}

/// The source of a property's value in a [`PreparedAnswer`].
#[derive(Debug, Clone, PartialEq)]
pub enum FaultSource {
    /// The contract fixes the value, or it follows from the status.
    Literal(Literal),
    /// A sentence about this occurrence.
    Detail,
    /// That sentence, cut after this many characters.
    DetailUpTo(u64),
    /// The path of the request.
    Instance,
    /// A list of everything that is wrong with the request.
    Violations(ViolationForm),
    /// The id of the request.
    RequestId,
    /// An object with these properties, in order.
    Object(Vec<(String, FaultSource)>),
    /// The JSON Pointer of a violation: `/user/email`.
    Pointer,
    /// The place of a violation as an array of strings: `["body", "user", "email"]`.
    Place,
}

/// The form of the list of violations. If there are none, the sentence takes their place.
#[derive(Debug, Clone, PartialEq)]
pub enum ViolationForm {
    /// One string, with `; ` between violations.
    Joined,
    /// An array of strings.
    Sentences,
    /// An array of objects with these properties. [`FaultSource::Detail`] is the sentence about the
    /// violation.
    Objects(Vec<(String, FaultSource)>),
    /// An object with an array of strings for each invalid property:
    /// `{ "user.email": ["is required"] }`.
    ByProperty,
}
