//! Passes requests from a generated server to a generated client, and results back.

use axum::http::HeaderValue;
use axum::http::header::ACCEPT;
use counterpart::client::{Error, ReqwestTransport};
use counterpart::message::Response;
use counterpart::server::{Call, Caller, Failure, Token};

/// The credentials of a caller, by scheme.
#[derive(Clone)]
struct Presented(Vec<(&'static str, String)>);

/// A transport to the mock server.
pub fn transport(base: &str) -> ReqwestTransport {
    ReqwestTransport::new(base)
}

/// The caller's `Accept` header, which decides if a response has several media types.
pub fn accept(call: &Call) -> Option<HeaderValue> {
    call.headers().get(ACCEPT).filter(|accept| *accept != "*/*").cloned()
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
pub fn hand_on<R, E: Response + 'static>(outcome: Result<R, Error<E>>) -> Result<R, Failure<E>> {
    outcome.map_err(|error| match error.into_problem() {
        Ok(problem) => Failure::Problem(problem),
        Err(other) => {
            let body = other.body().map_or_default(|body| line(body));
            eprintln!("  client: {other}: {body}");
            other.into()
        }
    })
}

/// The beginning of a body on one line, for the log.
pub(crate) fn line(body: &[u8]) -> String {
    String::from_utf8_lossy(body)
        .chars()
        .take(600)
        .map(|c| if c.is_control() { ' ' } else { c })
        .collect()
}
