//! The error of this crate.

use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use counterpart_hub_protocol::error_text;
use hub_crds::counterpart_kube::{PatchError, Violations};
use std::fmt;

/// The reason why a provider cannot start, or cannot reach the objects of a tenant.
///
/// Handlers of a backend can return it. The user learns why an object is invalid, or why the control
/// plane rejected a request; other causes are only logged.
#[derive(Debug)]
pub enum Error {
    /// A file or a setting is missing or invalid. The text names it.
    Configuration(String),
    /// No workspace has enabled the provider.
    NotEnabled,
    /// An object doesn't match its schema. `?` converts the error of a generated kind's `validate`
    /// to this variant, and the caller receives 422.
    Invalid(Violations),
    /// A request to the control plane failed.
    ControlPlane(Box<kube::Error>),
}

impl Error {
    pub(crate) fn invalid(subject: impl fmt::Display, reason: impl fmt::Display) -> Self {
        Self::Configuration(format!("{subject}: {reason}"))
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Configuration(text) => f.write_str(text),
            Self::NotEnabled => f.write_str("the provider is not enabled in this workspace"),
            Self::Invalid(violations) => violations.fmt(f),
            Self::ControlPlane(error) => match &**error {
                kube::Error::Api(status) => f.write_str(&status.message),
                other => write!(f, "a request to the control plane failed: {}", error_text(other)),
            },
        }
    }
}

impl std::error::Error for Error {}

impl From<kube::Error> for Error {
    fn from(error: kube::Error) -> Self {
        Self::ControlPlane(Box::new(error))
    }
}

impl From<Violations> for Error {
    fn from(violations: Violations) -> Self {
        Self::Invalid(violations)
    }
}

impl From<PatchError> for Error {
    fn from(error: PatchError) -> Self {
        Self::Configuration(error.to_string())
    }
}

impl IntoResponse for Error {
    fn into_response(self) -> Response {
        let status = match &self {
            Self::NotEnabled => Some(StatusCode::FORBIDDEN),
            Self::Invalid(_) => Some(StatusCode::UNPROCESSABLE_ENTITY),
            Self::Configuration(_) => None,
            Self::ControlPlane(error) => match &**error {
                kube::Error::Api(status) if matches!(status.code, 403 | 404 | 409 | 422) => {
                    status.code.try_into().ok()
                }
                _ => None,
            },
        };
        let Some(status) = status else {
            tracing::error!(error = %self, "a request failed");
            return (
                StatusCode::INTERNAL_SERVER_ERROR,
                "the provider failed; the reason is in its log",
            )
                .into_response();
        };
        (status, self.to_string()).into_response()
    }
}
