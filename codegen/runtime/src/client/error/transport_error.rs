//! The error that a transport reports.

#[cfg(any(feature = "plain-http", feature = "reqwest-no-tls"))]
use crate::client::misconfiguration::misconfiguration;
use crate::message::body::BodyError;
use crate::message::body::length::WrongLength;
use std::error::Error;
use std::fmt;
use std::time::Duration;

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
            Self::Token(cause) => crate::client::login_refusal::retry_after(&**cause),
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
