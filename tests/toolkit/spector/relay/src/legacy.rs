//! Passes requests on to a client with the interface `v1`.

use std::fmt::{Debug, Display};

use axum::http::HeaderValue;
use axum::http::header::ACCEPT;
use counterpart::client::{CallError, ClientOptions};
use counterpart::server::Failure;

/// Client options with the caller's `Accept` header.
pub fn options(accept: HeaderValue) -> ClientOptions {
    let mut options = ClientOptions::default();
    options.headers.insert(ACCEPT, accept);
    options
}

/// Like [`crate::hand_on`].
pub fn hand_on<R, E>(outcome: Result<R, CallError<E>>) -> Result<R, Failure<E>>
where
    E: Display + Debug + Send + Sync + 'static,
{
    outcome.map_err(|error| match error {
        CallError::Problem(problem) => Failure::Problem(problem),
        other => {
            eprintln!("  client: {other}");
            other.into()
        }
    })
}
