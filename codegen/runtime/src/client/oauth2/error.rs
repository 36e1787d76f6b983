//! The error of a request for a token.

use crate::client::TransportError;
use ::oauth2::basic::BasicErrorResponse;
use http::StatusCode;
use std::error::Error;
use std::fmt;
use std::sync::Arc;

/// Anything longer is a sentence, which can quote the request.
const LONGEST_CODE: usize = 64;

/// The reason why [`OAuth2`](super::OAuth2) has no token. Neither `Display` nor `Debug` shows
/// secrets or tokens.
///
/// ```
/// use counterpart::client::{CallError, OAuth2Error, TransportError};
///
/// fn must_sign_in_again<E>(error: &CallError<E>) -> bool {
///     let CallError::Transport(TransportError::Token(cause)) = error else { return false };
///     cause.downcast_ref::<OAuth2Error>().and_then(OAuth2Error::code) == Some("invalid_grant")
/// }
/// ```
#[derive(Clone)]
pub struct OAuth2Error(Cause);

#[derive(Clone)]
pub(super) enum Cause {
    Settings(&'static str),
    NoResponse(Arc<TransportError>),
    Refused {
        status: StatusCode,
        code: Option<String>,
        description: Option<String>,
    },
    NotStored(Arc<dyn Error + Send + Sync>),
    /// The runtime has shut down, or a function of the program has panicked.
    Interrupted,
}

impl OAuth2Error {
    /// The status code, if the server has responded without a token.
    pub fn status(&self) -> Option<StatusCode> {
        if let Cause::Refused { status, .. } = &self.0 { Some(*status) } else { None }
    }

    /// The property `error` of the response, such as `invalid_client`.
    pub fn code(&self) -> Option<&str> {
        if let Cause::Refused { code, .. } = &self.0 { code.as_deref() } else { None }
    }

    /// The property `error_description` of the response. Some servers quote the secret or the token
    /// in it.
    pub fn description(&self) -> Option<&str> {
        if let Cause::Refused { description, .. } = &self.0 { description.as_deref() } else { None }
    }

    /// Returns true if the settings or the credentials are wrong, so that another request would
    /// fail too.
    pub(in crate::client) fn is_lasting(&self) -> bool {
        match &self.0 {
            Cause::Settings(_) => true,
            Cause::Refused { status, .. } => {
                !status.is_server_error() && !matches!(status.as_u16(), 408 | 429)
            }
            Cause::NoResponse(_) | Cause::NotStored(_) | Cause::Interrupted => false,
        }
    }

    pub(super) fn refused<'s>(
        status: StatusCode,
        response: Option<&BasicErrorResponse>,
        mut secrets: impl Iterator<Item = &'s str>,
    ) -> Self {
        let code = response.map(|response| response.error().to_string()).filter(|code| {
            let is_word =
                code.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-.".contains(&byte));
            is_word
                && code.len() <= LONGEST_CODE
                && !secrets.any(|secret| !secret.is_empty() && code.contains(secret))
        });
        let description = response.and_then(BasicErrorResponse::error_description).cloned();
        Self(Cause::Refused { status, code, description })
    }
}

impl From<Cause> for OAuth2Error {
    fn from(cause: Cause) -> Self {
        Self(cause)
    }
}

impl fmt::Display for OAuth2Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            Cause::Settings(sentence) => f.write_str(sentence),
            Cause::NoResponse(_) => f.write_str("the request to the token endpoint failed"),
            Cause::Refused { status, code: Some(code), .. } => {
                write!(f, "the token endpoint responded with {status} and the error `{code}`")
            }
            Cause::Refused { status, .. } => {
                write!(f, "the token endpoint responded with {status} and no token")
            }
            Cause::NotStored(_) => f.write_str("the new refresh token could not be stored"),
            Cause::Interrupted => f.write_str("the request for a token was interrupted"),
        }
    }
}

impl fmt::Debug for OAuth2Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("OAuth2Error")
            .field("message", &self.to_string())
            .field("source", &self.source())
            .finish()
    }
}

impl Error for OAuth2Error {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        match &self.0 {
            Cause::NoResponse(error) => Some(&**error),
            Cause::NotStored(error) => Some(&**error),
            Cause::Settings(_) | Cause::Refused { .. } | Cause::Interrupted => None,
        }
    }
}
