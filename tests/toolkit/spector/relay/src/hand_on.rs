//! Passes requests from a generated server to a generated client, and results back.

use std::fmt::{Debug, Display};

use axum::http::header::ACCEPT;
use counterpart::client::{CallError, ClientOptions, ReqwestTransport};
use counterpart::server::{Call, Caller, Failure, Token};

/// The credentials of a caller, by scheme.
#[derive(Clone)]
struct Presented(Vec<(&'static str, String)>);

/// A transport to the mock server.
pub fn transport(base: &str) -> ReqwestTransport {
    ReqwestTransport::new(base)
}

/// Client options with the caller's `Accept` header, which decides if a response has several media
/// types.
pub fn options(call: &Call) -> ClientOptions {
    let mut options = ClientOptions::default();
    if let Some(accept) = call.headers().get(ACCEPT).filter(|accept| *accept != "*/*") {
        options.headers.insert(ACCEPT, accept.clone());
    }
    options
}

/// A caller with these credentials, which are not checked.
pub fn caller(presented: impl IntoIterator<Item = (&'static str, Option<Token>)>) -> Caller {
    let revealed = |(scheme, token): (_, Option<Token>)| Some((scheme, token?.reveal().to_owned()));
    Caller::new("relayed", "whoever")
        .with(Presented(presented.into_iter().filter_map(revealed).collect()))
}

/// The credential that the caller presented for a scheme.
pub fn credential(call: &Call, scheme: &str) -> Option<String> {
    let Presented(all) = call.caller().get::<Presented>()?;
    all.iter().find(|(own, _)| *own == scheme).map(|(_, token)| token.clone())
}

/// Returns responses and documented problems as they are. Any other error becomes a failure, and
/// its reason is logged.
pub fn hand_on<R, E>(outcome: Result<R, CallError<E>>) -> Result<R, Failure<E>>
where
    E: Display + Debug + Send + Sync + 'static,
{
    match outcome {
        Ok(response) => Ok(response),
        Err(CallError::Problem(problem)) => Err(Failure::Problem(problem)),
        Err(other) => {
            eprintln!("  client: {other}{}", content(&other));
            Err(other.into())
        }
    }
}

/// The beginning of a body on one line, for the log.
pub(crate) fn line(body: &[u8]) -> String {
    String::from_utf8_lossy(body)
        .chars()
        .take(600)
        .map(|c| if c.is_control() { ' ' } else { c })
        .collect()
}

/// The body of a response that the client could not decode.
fn content<E>(error: &CallError<E>) -> String {
    let body = match error {
        CallError::Undocumented(answer) => &answer.body,
        CallError::Decode(failure) => &failure.body,
        _ => return String::new(),
    };
    format!(": {}", line(body))
}
