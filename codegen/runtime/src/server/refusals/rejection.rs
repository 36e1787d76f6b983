//! The reason why a request is rejected. `error_response.rs` turns it into a response.

use crate::json::violation::step;
use crate::json::{Invalid, ViolationKind, error_text};
use crate::message::fields::FieldFault;
use crate::message::{InternalCause, Parameter, Place};
use crate::server::responses::response::HandlerResponse;
use crate::server::surface::{Fault, Operation, PreparedResponse, ServiceError, Surface};
use counterpart_core::formats::json_pointer;
use http::HeaderName;
use http::header::{ALLOW, WWW_AUTHENTICATE};
use std::fmt;
use std::ops::Deref;

/// The reason why the handler is not called, or its response is not sent.
// Every step of a request returns a result with this error. The box saves about 500 instructions of
// moving those.
#[derive(Debug)]
pub struct Rejection(Box<Grounds>);

/// The content of a [`Rejection`].
#[derive(Debug)]
pub struct Grounds {
    pub(crate) kind: RejectionKind,
    /// The text to send if there are no violations.
    detail: String,
    pub(crate) violations: Vec<RequestViolation>,
    /// The number of violations that are not listed.
    pub(crate) more: usize,
    /// A header field that tells the caller what would be accepted, such as `Allow`.
    pub(crate) advice: Option<Advice>,
    /// The `error` parameter of a 401's bearer challenge.
    pub(crate) bearer_error: Option<&'static str>,
    pub(crate) stage: Stage,
    pub(crate) cause: Option<InternalCause>,
}

#[derive(Debug)]
pub(crate) struct Advice {
    pub(crate) name: HeaderName,
    pub(crate) value: String,
}

/// The progress of a request before it was rejected.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Stage {
    /// The handler was not called.
    Checks,
    /// The handler was called, but its response cannot be sent.
    Call,
}

/// Determines which response is sent.
#[derive(Debug)]
pub(crate) enum RejectionKind {
    /// A prepared response of the contract, by index, for this fault.
    Prepared(usize, Fault),
    /// The response that the operation documents for a fault.
    Fault(Fault),
    /// A response outside any operation.
    Service(ServiceError),
    /// The response of an authorization check.
    Denied(Box<HandlerResponse>),
}

impl Deref for Rejection {
    type Target = Grounds;

    fn deref(&self) -> &Grounds {
        &self.0
    }
}

impl Rejection {
    pub(crate) fn new(kind: RejectionKind, detail: impl Into<String>) -> Self {
        let detail = detail.into();
        let stage = Stage::Checks;
        Self(Box::new(Grounds {
            kind,
            detail,
            violations: Vec::new(),
            more: 0,
            advice: None,
            bearer_error: None,
            stage,
            cause: None,
        }))
    }

    pub(crate) fn fault(fault: Fault, detail: impl Into<String>) -> Self {
        Self::new(RejectionKind::Fault(fault), detail)
    }

    /// A failure whose cause is in the log.
    pub(crate) fn internal() -> Self {
        Self::fault(Fault::Panic, super::response_text::INTERNAL)
    }

    /// Repeats what the log says about an internal error, for a client in the same process.
    pub(crate) fn caused_by(mut self, cause: InternalCause) -> Self {
        self.0.cause = Some(cause);
        self
    }

    pub(crate) fn service(error: ServiceError, detail: impl Into<String>) -> Self {
        Self::new(RejectionKind::Service(error), detail)
    }

    pub(crate) fn method_not_allowed(allow: &[&str]) -> Self {
        let detail = super::response_text::method_not_allowed(allow);
        Self::service(ServiceError::MethodNotAllowed, detail).advising(ALLOW, allow.join(", "))
    }

    /// Missing or invalid credentials.
    pub(crate) fn unauthenticated(bearer_error: Option<&'static str>) -> Self {
        let detail = super::response_text::UNAUTHENTICATED;
        let mut rejection = Self::fault(Fault::Unauthenticated, detail);
        rejection.0.bearer_error = bearer_error;
        rejection
    }

    /// Valid credentials without all of these scopes (RFC 6750, 3.1).
    pub(crate) fn insufficient_scope(required: &[&str]) -> Self {
        let scopes = crate::server::access::challenge::quoted(&required.join(" "));
        let challenge = format!("Bearer error=\"insufficient_scope\", scope={scopes}");
        Self::fault(Fault::Denied, super::response_text::scopes(required))
            .advising(WWW_AUTHENTICATE, challenge)
    }

    pub(crate) fn advising(mut self, name: HeaderName, value: impl Into<String>) -> Self {
        self.0.advice = Some(Advice { name, value: value.into() });
        self
    }

    /// An invalid request, with its violations and the number of those that are not listed.
    pub(crate) fn invalid(
        kind: RejectionKind,
        (violations, more): (Vec<RequestViolation>, usize),
    ) -> Self {
        let mut rejection = Self::new(kind, super::response_text::INVALID_REQUEST);
        (rejection.0.violations, rejection.0.more) = (violations, more);
        rejection
    }

    /// A body that cannot be parsed.
    pub(crate) fn unreadable(reason: &str) -> Self {
        Self::invalid(
            RejectionKind::Fault(Fault::Unreadable),
            (vec![RequestViolation::in_body("", reason)], 0),
        )
    }

    /// Marks a rejection by the handler.
    pub(crate) fn after_call(mut self) -> Self {
        self.0.stage = Stage::Call;
        self
    }

    /// The response of an authorization check, if that has rejected the request.
    pub(crate) fn into_denial(self) -> Result<Box<HandlerResponse>, Self> {
        if let RejectionKind::Denied(response) = self.0.kind { Ok(response) } else { Err(self) }
    }

    /// The response that the contract documents, if any, and the status.
    pub(crate) fn response(
        &self,
        surface: &Surface,
        operation: Option<&Operation>,
    ) -> (Option<&'static PreparedResponse>, u16) {
        let (index, status) = match &self.kind {
            RejectionKind::Denied(response) => (None, response.status()),
            RejectionKind::Prepared(index, _) => (Some(*index), 400),
            RejectionKind::Service(error) => (surface.response_for(*error), error.status()),
            RejectionKind::Fault(fault) => {
                (operation.and_then(|own| own.response_for(*fault)), fault.status())
            }
        };
        let prepared = index.and_then(|index| surface.response(index));
        (prepared, prepared.map_or(status, |prepared| prepared.status))
    }

    /// One sentence for each violation.
    pub(crate) fn sentences(&self) -> Vec<String> {
        if self.violations.is_empty() {
            return vec![self.detail.clone()];
        }
        let more = (self.more > 0).then(|| error_text::more(self.more));
        self.violations.iter().map(ToString::to_string).chain(more).collect()
    }

    /// All sentences.
    pub(crate) fn detail(&self) -> String {
        self.sentences().join("; ")
    }
}

/// A validation error in a request. `Display` formats it as a sentence.
#[derive(Debug, Clone)]
pub struct RequestViolation {
    /// The location, as it is written in a sentence.
    place: String,
    /// A JSON pointer to the invalid value, such as `/user/email` for a body property or
    /// `/query/limit` for a parameter.
    pub pointer: String,
    /// The first step to the value, if `pointer` does not contain it.
    root: Option<&'static str>,
    /// The error message, worded to follow the value's name, such as "must be a string".
    pub message: String,
}

impl RequestViolation {
    pub(crate) fn in_parameter(parameters: &[Parameter], fault: &FieldFault) -> Self {
        let parameter = parameters.get(fault.index);
        let (place, name) =
            parameter.map_or((Place::Query, ""), |parameter| (parameter.place, parameter.name));
        let within =
            if fault.pointer.is_empty() { String::new() } else { format!(" at {}", fault.pointer) };
        Self {
            place: format!("{} `{name}`{within}", place.noun()),
            pointer: format!("/{}{}{}", place.step(), step(name), fault.pointer),
            root: None,
            message: fault.message.clone(),
        }
    }

    pub(crate) fn in_body(pointer: &str, message: &str) -> Self {
        let place = if pointer.is_empty() { "the request body" } else { pointer };
        let place = place.to_owned();
        let pointer = pointer.to_owned();
        let message = message.to_owned();
        Self { place, pointer, root: Some("body"), message }
    }

    /// All violations of a kind in a body, and the number of those that are not listed.
    pub(crate) fn all(invalid: &Invalid, kind: Option<ViolationKind>) -> (Vec<Self>, usize) {
        let of_kind = invalid
            .violations()
            .iter()
            .filter(|violation| kind.is_none_or(|kind| kind == violation.kind));
        let more = match kind {
            None => invalid.more(),
            Some(kind) => invalid.of(kind).map_or(0, |invalid| invalid.more()),
        };
        (
            of_kind
                .map(|violation| Self::in_body(&violation.pointer, &violation.message))
                .collect(),
            more,
        )
    }

    /// Returns the path to the value, starting with its location in the request:
    /// `["body", "user", "email"]` or `["query", "limit"]`.
    #[doc(alias = "segments")]
    pub fn steps(&self) -> Vec<String> {
        let steps = self.pointer.split('/').skip(1).map(json_pointer::unescape);
        self.root.map(str::to_owned).into_iter().chain(steps).collect()
    }

    /// Returns the name of the invalid property or parameter, such as `user.email` or `limit`.
    pub fn property(&self) -> String {
        let steps = self.steps();
        match &steps[..] {
            [_, names @ ..] if !names.is_empty() => names.join("."),
            _ => steps.concat(),
        }
    }
}

impl fmt::Display for RequestViolation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.place, self.message)
    }
}
