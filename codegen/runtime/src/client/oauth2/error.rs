//! The error of a request for a token.

use super::OAuth2;
use crate::client::TransportError;
use ::oauth2::basic::BasicErrorResponse;
use http::StatusCode;
use std::error::Error;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

/// Anything longer is a sentence, which can quote the request.
const LONGEST_CODE: usize = 64;

/// The error returned when [`OAuth2`] fails to obtain a token. Neither `Display` nor
/// `Debug` reveals secrets or tokens.
///
/// ```
/// use std::error::Error;
///
/// use counterpart::client::{self, OAuth2Error};
///
/// fn must_sign_in_again(error: &client::Error) -> bool {
///     let cause = error.source().and_then(|cause| cause.downcast_ref::<OAuth2Error>());
///     cause.and_then(OAuth2Error::code) == Some("invalid_grant")
/// }
/// ```
#[derive(Clone)]
pub struct OAuth2Error(Cause);

#[derive(Clone)]
pub(super) enum Cause {
    Settings(&'static str),
    NoResponse(Arc<TransportError>),
    Refused(Box<Refusal>),
    /// The token has the type `mac`, which needs a signature in each request.
    MacToken,
    NotStored(Arc<dyn Error + Send + Sync>),
    /// The runtime has shut down, or a function of the program has panicked.
    Interrupted,
}

/// A response without a token.
#[derive(Clone)]
pub(super) struct Refusal {
    status: StatusCode,
    retry_after: Option<Duration>,
    code: Option<String>,
    description: Option<String>,
    /// The scopes of the request, separated by spaces.
    scopes: String,
    /// True if URL-encoding changed the client's ID or secret in the `Authorization` header.
    has_encoded_credentials: bool,
}

/// What the errors of the crate `oauth2` lack.
#[derive(Clone, Copy)]
pub(super) struct Head {
    pub(super) status: StatusCode,
    pub(super) retry_after: Option<Duration>,
}

/// What a refused request contained.
pub(super) struct TokenRequest<'r> {
    pub(super) settings: &'r OAuth2,
    pub(super) refresh_token: Option<&'r str>,
    /// Separated by spaces.
    pub(super) scopes: String,
}

impl OAuth2Error {
    /// Returns the status code, if the server responded but didn't issue a token.
    pub fn status(&self) -> Option<StatusCode> {
        Some(self.refusal()?.status)
    }

    /// Returns the response's `error` property, such as `invalid_client`.
    pub fn code(&self) -> Option<&str> {
        self.refusal()?.code.as_deref()
    }

    /// Returns the response's `error_description` property. Note that some servers include the
    /// secret or token in it.
    pub fn description(&self) -> Option<&str> {
        self.refusal()?.description.as_deref()
    }

    pub(in crate::client) fn retry_after(&self) -> Option<Duration> {
        self.refusal()?.retry_after
    }

    fn refusal(&self) -> Option<&Refusal> {
        if let Cause::Refused(refusal) = &self.0 { Some(refusal) } else { None }
    }

    /// Returns true if the settings or the credentials are wrong, so that another request would
    /// fail too.
    pub(in crate::client) fn is_lasting(&self) -> bool {
        match &self.0 {
            Cause::Settings(_) | Cause::MacToken => true,
            Cause::Refused(refusal) => {
                !refusal.status.is_server_error() && !matches!(refusal.status.as_u16(), 408 | 429)
            }
            Cause::NoResponse(_) | Cause::NotStored(_) | Cause::Interrupted => false,
        }
    }

    pub(super) fn refused(
        Head { status, retry_after }: Head,
        response: Option<&BasicErrorResponse>,
        TokenRequest { settings, refresh_token, scopes }: TokenRequest<'_>,
    ) -> Self {
        let mut secrets = [settings.client_secret.as_deref(), refresh_token].into_iter().flatten();
        let code = response.map(|response| response.error().to_string()).filter(|code| {
            let is_word =
                code.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-.".contains(&byte));
            is_word
                && code.len() <= LONGEST_CODE
                && !secrets.any(|secret| !secret.is_empty() && code.contains(secret))
        });
        let description = response.and_then(BasicErrorResponse::error_description).cloned();
        let has_encoded_credentials = settings.has_encoded_credentials();
        Self(Cause::Refused(Box::new(Refusal {
            status,
            retry_after,
            code,
            description,
            scopes,
            has_encoded_credentials,
        })))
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
            Cause::Refused(refusal) => refusal.fmt(f),
            Cause::MacToken => f.write_str("the token has the type `mac`, which is not supported"),
            Cause::NotStored(_) => f.write_str("the new refresh token could not be stored"),
            Cause::Interrupted => f.write_str("the request for a token was interrupted"),
        }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the token endpoint responded with {} and ", self.status)?;
        let Some(code) = &self.code else { return f.write_str("no token") };
        write!(f, "the error `{code}`")?;
        match (code.as_str(), self.scopes.as_str()) {
            ("invalid_scope", "") => f.write_str("; `OAuth2::with_scopes` names scopes"),
            ("invalid_scope", scopes) => {
                write!(f, " for the scopes `{scopes}`, which `OAuth2::with_scopes` replaces")
            }
            ("invalid_client", _) if self.has_encoded_credentials => f.write_str(
                "; the client ID and secret were URL-encoded, which some servers don't undo, so \
                 try `OAuth2::with_secret_in_body`",
            ),
            _ => Ok(()),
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
            Cause::Settings(_) | Cause::Refused(_) | Cause::MacToken | Cause::Interrupted => None,
        }
    }
}
