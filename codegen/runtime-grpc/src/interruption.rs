//! Notices that a call was cut off, which tonic reports like a response of the server or like the end of a request.

use http_body_util::BodyExt;
use http_body_util::combinators::MapErr;
use tonic::Status;
use tonic::codegen::{Body, http};

/// Whether tonic created the status on this side because the connection failed. tonic offers no better way to tell.
pub(crate) fn is_local(status: &Status) -> bool {
    if !status.details().is_empty() {
        return false;
    }
    let interrupted = status.message().starts_with("protocol error: missing grpc-status trailer")
        || status.message() == "Unexpected EOF decoding stream.";
    std::error::Error::source(status).is_some() || interrupted
}

type NoticingBody<B> = MapErr<B, fn(<B as Body>::Error) -> Status>;

/// tonic reports a cancelled request stream as complete, so a handler would store half of an upload. Other errors of the
/// body reach the handler.
#[doc(hidden)]
pub fn noticing_cancellation<B: Body>(request: http::Request<B>) -> http::Request<NoticingBody<B>> {
    let cut_off: fn(B::Error) -> Status = |_| Status::aborted("the request stream was cut off");
    request.map(|body| body.map_err(cut_off))
}
