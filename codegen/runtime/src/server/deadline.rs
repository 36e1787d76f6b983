//! Limits the application's code to a request's deadline.

use super::refusals::rejection::Rejection;
use super::refusals::response_text;
use super::surface::Fault;
use std::time::Instant;

/// Drops `work` at the deadline, if there is one.
pub(super) async fn until<F: Future>(
    deadline: Option<Instant>,
    work: F,
) -> Result<F::Output, Rejection> {
    let Some(deadline) = deadline else { return Ok(work.await) };
    tokio::time::timeout_at(deadline.into(), work).await.map_err(|_| timed_out())
}

pub(super) fn timed_out() -> Rejection {
    Rejection::fault(Fault::Timeout, response_text::HANDLER_TIMEOUT)
}
