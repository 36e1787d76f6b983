//! The description of a request or response as data, which generated code provides as constants.

use super::draft::Draft;
use super::reader::Reader;
use super::{Media, Parameter, Place};

/// The status codes that a response covers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Statuses {
    /// A single status code.
    Exact(u16),
    /// All status codes with this first digit.
    Range(u8),
    /// Every status code that no other response covers.
    Default,
}

impl Statuses {
    /// Parses the forms that generated code uses: `404`, `"4XX"`, `"default"`, optionally after a
    /// name.
    pub const fn of(text: &str) -> Self {
        match text.as_bytes() {
            [.., b'"', hundreds, b'X', b'X', b'"'] => Self::Range(*hundreds - b'0'),
            [.., hundreds @ b'0'..=b'9', tens, ones] => Self::Exact(
                (*hundreds - b'0') as u16 * 100
                    + (*tens - b'0') as u16 * 10
                    + (*ones - b'0') as u16,
            ),
            _ => Self::Default,
        }
    }

    /// Ranks how specifically this matches a status code; 0 if it does not match.
    pub(crate) fn fit(self, status: u16) -> u8 {
        match self {
            Self::Exact(own) if own == status => 3,
            Self::Range(digit) if u16::from(digit) == status / 100 => 2,
            Self::Default => 1,
            _ => 0,
        }
    }

    /// The status code to send if the response does not specify one.
    pub const fn typical(self) -> u16 {
        match self {
            Self::Exact(status) => status,
            Self::Range(digit) => digit as u16 * 100,
            Self::Default => 500,
        }
    }
}

/// The description of a request.
#[derive(Debug, Clone, Copy)]
pub struct RequestSpec {
    /// The name of the request type, by which a client identifies the operation.
    pub name: &'static str,
    /// The HTTP method.
    pub method: &'static str,
    /// The path, with its parameters in braces.
    pub path: &'static str,
    /// Paths of other operations that take precedence if the parameters have certain values:
    /// `/pets/mine` takes precedence over `/pets/{id}`.
    pub rivals: &'static [&'static str],
    /// The alternatives of `security`, each a list of scheme names.
    pub security: &'static [&'static [&'static str]],
    /// The parameters and the body, in the order of the fields of the Rust type.
    pub fields: &'static [Parameter],
}

impl RequestSpec {
    /// The body, if there is one.
    pub(crate) fn body(&self) -> Option<&'static Parameter> {
        body(self.fields)
    }

    /// The pattern for the segments of a path parameter, if it has several.
    pub(crate) fn segments_of(&self, name: &str) -> Option<&'static str> {
        self.fields.iter().filter(|field| field.name == name).find_map(|field| field.segments)
    }

    /// The parameter with the rest of the path, if this is the request of a pass-through operation.
    #[cfg(feature = "server")]
    pub(crate) fn rest(&self) -> Option<&'static Parameter> {
        self.fields.iter().find(|field| field.is_passed)
    }
}

fn body(fields: &'static [Parameter]) -> Option<&'static Parameter> {
    fields.iter().find(|field| field.place == Place::Body)
}

/// The description of a response.
#[derive(Debug, Clone, Copy)]
pub struct ResponseSpec {
    /// The status codes that it covers.
    pub statuses: Statuses,
    /// The code, for coded problems.
    pub code: Option<&'static str>,
    /// The property that contains the code.
    pub discriminator: &'static str,
    /// The header fields and the body, in the order of the fields of the Rust type.
    pub fields: &'static [Parameter],
    /// Whether a client may try again.
    pub retry: Option<Retry>,
    /// The effect of the failed request, if the contract states it.
    pub effect: Option<Effect>,
}

impl ResponseSpec {
    /// A response without a code.
    pub const fn plain(statuses: &str, fields: &'static [Parameter]) -> Self {
        Self {
            statuses: Statuses::of(statuses),
            code: None,
            discriminator: "",
            fields,
            retry: None,
            effect: None,
        }
    }

    /// The media types; empty if there is no body.
    pub(crate) fn media(&self) -> &'static [Media] {
        body(self.fields).map_or(&[], |body| body.media)
    }
}

/// How a client may retry a failed call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RetryWhen {
    /// Resend the same request.
    SameRequest,
    /// Read the current state, then build a new request.
    FreshRead,
}

/// A problem's retry policy.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Retry {
    /// How the client may retry.
    pub when: RetryWhen,
    /// The delay before the next attempt, in milliseconds.
    pub after_ms: Option<u64>,
    /// The maximum number of attempts.
    pub at_most: Option<u32>,
}

impl Retry {
    /// Creates a policy that allows resending the same request.
    pub const fn same_request() -> Self {
        Self { when: RetryWhen::SameRequest, after_ms: None, at_most: None }
    }

    /// Creates a policy that allows a new request after reading the current state.
    pub const fn fresh_read() -> Self {
        Self { when: RetryWhen::FreshRead, after_ms: None, at_most: None }
    }

    /// Sets the delay before the next attempt.
    #[must_use]
    pub const fn after(self, milliseconds: u64) -> Self {
        Self { after_ms: Some(milliseconds), ..self }
    }

    /// Sets the maximum number of attempts.
    #[must_use]
    pub const fn at_most(self, times: u32) -> Self {
        Self { at_most: Some(times), ..self }
    }
}

/// Whether a failed call changed anything.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Effect {
    /// Nothing was changed.
    None,
    /// Part of the change was made.
    Partial,
    /// The change may or may not have been made.
    Unknown,
}

/// A request type.
pub trait Request {
    /// The description of the request.
    const SPEC: &'static RequestSpec;
    /// The URL of the operation's own server, if it has one.
    const SERVER: Option<&'static str> = None;

    /// Decodes a request only to record its violations.
    fn check(_: &mut Reader<'_>) {}
}

/// A response or error type.
pub trait Response {
    /// The descriptions of the responses, in the order of the variants.
    const SPECS: &'static [ResponseSpec];
    /// For each successful response, the Rust types of its [fields](ResponseSpec::fields), as they
    /// are written.
    const FIELD_TYPES: &'static [&'static [&'static str]] = &[];

    /// The [`CodedProblem`] inside an error enum, if its variant has a code.
    fn coded_problem(_error: &Self) -> Option<&dyn std::any::Any> {
        None
    }
}

/// The error enum of an operation.
pub trait ProblemStatus {
    /// The status code of the response.
    fn status_code(&self) -> u16;
}

/// A coded problem.
pub trait CodedProblem {
    /// The description of the problem.
    const SPEC: ResponseSpec;
}

/// Decodes a type from a message.
pub trait Read: Sized {
    /// Reads the type; `None` if a fault was recorded.
    fn read(r: &mut Reader<'_>) -> Option<Self>;
}

/// Encodes a type as a message.
pub trait Write {
    /// Writes the fields and the content.
    fn write(&self, w: &mut Draft);
}

/// Encodes a type as multipart fields.
pub trait WriteParts {
    /// Writes the parts.
    fn write_parts(&self, w: &mut super::PartsDraft);
}

/// Content with several media types.
pub trait Choice {
    /// The media types, in the order of the variants.
    const MEDIA: &'static [Media];
    /// The JSON variant that forms are decoded into, if `MEDIA` ends with an additional form.
    const FORM_VARIANT: Option<u8> = None;
}

impl<T: Choice> Choice for Option<T> {
    const MEDIA: &'static [Media] = T::MEDIA;
    const FORM_VARIANT: Option<u8> = T::FORM_VARIANT;
}
