//! Cuts calls off, and notices that they were: tonic reports that like a response of the server.

use tonic::{CancellationHandle, Request, Status};

/// Stops a request stream. The connection would otherwise keep sending it after the caller has lost
/// interest.
#[derive(Debug)]
pub(crate) struct CancelOnDrop(Option<CancellationHandle>);

impl CancelOnDrop {
    pub(crate) fn new<Q>(request: &mut Request<Q>) -> Self {
        Self(Some(request.cancellation_handle()))
    }
}

impl Drop for CancelOnDrop {
    fn drop(&mut self) {
        if let Some(handle) = self.0.take() {
            handle.cancel();
        }
    }
}

/// Whether tonic created the status on this side because the connection failed. tonic offers no
/// better way to tell.
pub(crate) fn is_local(status: &Status) -> bool {
    if !status.details().is_empty() {
        return false;
    }
    let interrupted = status.message().starts_with("protocol error: missing grpc-status trailer")
        || status.message() == "Unexpected EOF decoding stream.";
    std::error::Error::source(status).is_some() || interrupted
}
