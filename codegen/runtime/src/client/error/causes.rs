//! The causes of a failed call that are no problem of the contract.

use super::report::LONGEST_VIOLATIONS;
use crate::client::closest::Mismatch;
#[cfg(any(feature = "plain-http", feature = "reqwest-no-tls"))]
use crate::client::misconfiguration::misconfiguration;
use crate::client::server_message::one_line;
use crate::json::{DecodeError, Tape, Value};
use crate::message::body::BodyError;
use crate::message::body::length::WrongLength;
use crate::message::media::essence;
use crate::message::plain_text;
use crate::message::show::{HeaderNames, Length};
use bytes::Bytes;
use http::header::CONTENT_TYPE;
use http::{HeaderMap, StatusCode};
use std::error::Error;
use std::fmt;
use std::time::Duration;

/// A response that the contract does not document. `Debug` output omits the values of its header
/// fields, and its body.
#[doc(hidden)]
#[derive(Clone)]
pub struct UndocumentedResponse {
    /// The status code.
    pub status: StatusCode,
    /// The header fields.
    pub headers: HeaderMap,
    /// The body.
    pub body: Bytes,
}

/// A response whose content violates the contract. `Debug` output omits the values of its header
/// fields, and its body.
#[doc(hidden)]
pub struct DecodeFailure {
    /// The status code.
    pub status: StatusCode,
    /// The header fields.
    pub headers: HeaderMap,
    /// The violations, one sentence each. If a tolerant client accepts the response, a last
    /// sentence says so.
    pub sentences: Vec<String>,
    /// The error that decoding the body returned.
    pub error: Option<DecodeError>,
    /// The body, unless it is a stream.
    pub body: Bytes,
}

/// The error returned when no complete response was received.
#[derive(Debug)]
pub enum TransportError {
    /// The response did not arrive in time.
    TimedOut,
    /// The response body is incomplete.
    Body(BodyError),
    /// Fetching a renewable token failed.
    Token(Box<dyn Error + Send + Sync>),
    /// Any other transport error.
    Failed(Box<dyn Error + Send + Sync>),
}

impl TransportError {
    /// Wraps an error from the transport.
    pub fn new(error: impl Into<Box<dyn Error + Send + Sync>>) -> Self {
        Self::Failed(error.into())
    }

    /// Wraps an error that occurred before any part of the request left this process.
    pub fn not_sent(error: impl Into<Box<dyn Error + Send + Sync>>) -> Self {
        Self::new(NotSent(error.into()))
    }

    /// Returns `true` if the request definitely didn't reach the server, so it's safe to retry. If
    /// this returns `false`, the outcome is unknown.
    pub fn is_not_sent(&self) -> bool {
        match self {
            Self::Token(_) => true,
            Self::Failed(error) => error.is::<NotSent>() || is_connect(&**error),
            Self::TimedOut | Self::Body(_) => false,
        }
    }

    /// The delay that an authorization server has asked for.
    pub(crate) fn retry_after(&self) -> Option<Duration> {
        match self {
            #[cfg(feature = "oauth2")]
            Self::Token(cause) => cause.downcast_ref::<crate::client::OAuth2Error>()?.retry_after(),
            _ => None,
        }
    }

    /// Explains a fault in the transport's settings or in an upload's stated length, which every
    /// further attempt would have too.
    pub(crate) fn misconfiguration(&self) -> Option<&str> {
        std::iter::successors(self.source(), |&cause| cause.source()).find_map(|cause| {
            if let (Self::Failed(_), Some(WrongLength(message))) = (self, cause.downcast_ref()) {
                return Some(message.as_str());
            }
            match cause.downcast_ref::<NotSent>() {
                Some(NotSent(inner)) => misconfiguration(&**inner),
                None => misconfiguration(cause),
            }
        })
    }
}

/// Marks the error of a request that was not sent.
#[derive(Debug)]
struct NotSent(Box<dyn Error + Send + Sync>);

impl fmt::Display for NotSent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl Error for NotSent {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        self.0.source()
    }
}

/// Errors of reqwest are not marked, so that programs can downcast them.
#[cfg(feature = "reqwest-no-tls")]
fn is_connect(error: &(dyn Error + 'static)) -> bool {
    error.downcast_ref::<reqwest::Error>().is_some_and(crate::client::reqwest::is_not_sent)
}

#[cfg(not(feature = "reqwest-no-tls"))]
fn is_connect(_: &(dyn Error + 'static)) -> bool {
    false
}

#[cfg(not(any(feature = "plain-http", feature = "reqwest-no-tls")))]
fn misconfiguration<'e>(_: &'e (dyn Error + 'static)) -> Option<&'e str> {
    None
}

impl fmt::Display for TransportError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::TimedOut => "the response did not arrive in time",
            Self::Body(_) => "the response is incomplete",
            Self::Token(_) => "no token for the request could be obtained",
            Self::Failed(error) if error.is::<NotSent>() => "the request was not sent",
            Self::Failed(error) if is_connect(&**error) => {
                "the server cannot be reached, so the request was not sent"
            }
            Self::Failed(_) => "no response arrived, but the server may have received the request",
        })
    }
}

impl Error for TransportError {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        match self {
            Self::TimedOut => None,
            Self::Body(error) => Some(error),
            Self::Token(error) | Self::Failed(error) => Some(&**error),
        }
    }
}

impl fmt::Debug for UndocumentedResponse {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("UndocumentedResponse")
            .field("status", &self.status)
            .field("headers", &HeaderNames(&self.headers))
            .field("body", &Length(&self.body))
            .finish()
    }
}

impl fmt::Display for UndocumentedResponse {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // The status itself can be documented, with another code or media type.
        self.write(&Mismatch::Label, f)
    }
}

impl UndocumentedResponse {
    pub(super) fn write(&self, mismatch: &Mismatch, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let media_type = match mismatch {
            Mismatch::Status => None,
            Mismatch::Label => self.headers.get(CONTENT_TYPE).and_then(|value| value.to_str().ok()),
            Mismatch::Content(violations) => {
                let violations = one_line(&violations.join("; "), LONGEST_VIOLATIONS);
                return write!(
                    f,
                    "the response {} violates the contract: {violations}",
                    self.status
                );
            }
        };

        write!(f, "the contract does not document the response {}", self.status)?;
        match (problem_code(&self.body, self.status), media_type) {
            (Some(code), _) if !self.status.is_success() => {
                write!(f, " with the code `{}`", printable(&code))
            }
            (_, Some(media_type)) if essence(media_type) != "application/problem+json" => {
                write!(f, " with the media type `{}`", printable(media_type))
            }
            _ => Ok(()),
        }
    }
}

impl Error for UndocumentedResponse {}

/// The code in a body, under one of the names that contracts give it.
fn problem_code(body: &[u8], status: StatusCode) -> Option<String> {
    let tape = Tape::new(body).ok()?;
    let root = Value::root(&tape);
    let names = ["code", "errorCode", "error_code", "type", "error", "kind", "reason"];
    // Many frameworks copy the reason phrase to `error`. A code such as `conflict` stays, since the
    // contract may document the status with other codes.
    let is_filler = |name: &str, code: &str| {
        code == "about:blank"
            || code == status.as_str()
            || name == "error" && status.canonical_reason() == Some(code)
    };
    names.into_iter().find_map(|name| plain_text(root.get(name)?).filter(|it| !is_filler(name, it)))
}

/// The start of a server's text, without control characters.
fn printable(text: &str) -> String {
    text.chars().take(100).flat_map(char::escape_debug).collect()
}

impl fmt::Debug for DecodeFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("DecodeFailure")
            .field("status", &self.status)
            .field("headers", &HeaderNames(&self.headers))
            .field("sentences", &self.sentences)
            .field("error", &self.error)
            .field("body", &Length(&self.body))
            .finish()
    }
}

impl fmt::Display for DecodeFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "the response {} violates the contract: {}",
            self.status,
            self.sentences.join("; ")
        )
    }
}

impl Error for DecodeFailure {}
