//! Sends a request until the call succeeds or can't be retried.
//!
//! There are two kinds of retry, as in gRPC's retry design (gRFC A6). A *transparent* retry resends
//! a request that no handler can have seen, so it's safe for every method and needs no policy. All
//! other retries follow the client's [`Retries`](super::Retries).

use std::sync::Arc;
use std::time::Duration;

use tokio::time::Instant;
use tonic::{Extensions, Request, Status};

use super::observed::{RequestError, ResponseHeaders};
use super::retries::{SharedPolicy, is_connect_error};
use super::{CallError, Method};
use crate::standard::StatusError;

/// A connect error that arrives sooner than this may be an earlier call's. A channel keeps the
/// attempt of a call that gave up, and hands its result to the next call, however much later.
const STALE_ERROR_TIME: Duration = Duration::from_secs(1);

/// The retry state of one call.
pub(super) struct Attempts<'a> {
    method: Method,
    policy: Option<&'a SharedPolicy>,
    deadline: Option<Instant>,
    /// Limits the backoff like `deadline`, but isn't sent to the server.
    opening_deadline: Option<Instant>,
    /// When the call began.
    start: Instant,
    /// The number of attempts so far, excluding transparent retries.
    count: u32,
    /// Retries after connection failures, which are only charged if the call gives up.
    uncharged: u32,
    /// The causes of earlier transparent retries. Each cause is allowed once, because one leads to
    /// another: after a `GOAWAY`, the retry can find the connection closed, and then be refused
    /// because it was sent before the new connection announced its limit on streams.
    resent: Vec<Unprocessed>,
}

/// The reason why a request certainly didn't reach a handler.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(not(feature = "client"), allow(dead_code, reason = "only hyper reports these"))]
enum Unprocessed {
    /// The channel reported a connect error at once.
    Unconnected,
    /// The connection closed before the request was written.
    Unsent,
    /// The server's `GOAWAY` excluded the stream (RFC 9113, section 8.7).
    Excluded,
    /// The server reset the stream with `REFUSED_STREAM`.
    Refused,
}

impl<'a> Attempts<'a> {
    pub(super) fn new(
        method: Method,
        policy: Option<&'a SharedPolicy>,
        deadline: Option<Instant>,
    ) -> Self {
        Self {
            method,
            policy,
            deadline,
            opening_deadline: None,
            start: Instant::now(),
            count: 1,
            uncharged: 0,
            resent: Vec::new(),
        }
    }

    pub(super) fn with_opening_deadline(self, opening_deadline: Option<Instant>) -> Self {
        Self { opening_deadline, ..self }
    }

    /// Calls `send` for each attempt. The attempts share the message, so it's never copied.
    ///
    /// A failure is final unless `can_resend` returns true for the request's content.
    pub(super) async fn run<Q, R, F: Future<Output = Result<R, Status>>>(
        mut self,
        mut request: Request<Arc<Q>>,
        can_resend: fn(&Q) -> bool,
        send: impl Fn(Request<Arc<Q>>) -> F,
    ) -> Result<R, Status> {
        loop {
            let headers = ResponseHeaders::default();
            let status = match send(self.method.label(duplicate(&request, &headers))).await {
                Ok(response) => {
                    if let Some(policy) = self.policy {
                        policy.refund(self.count);
                    }
                    return Ok(response);
                }
                Err(status) if can_resend(request.get_ref()) => status,
                Err(status) => return Err(status),
            };
            let Some(delay) = self.next_delay(&status, request.extensions(), &headers) else {
                if let Some(policy) = self.policy {
                    policy.charge(self.uncharged);
                }
                return Err(status);
            };

            // A client without a policy or a deadline must work without tokio's timer.
            if !delay.is_zero() {
                tokio::time::sleep(delay).await;
            }
            if let Some(time_left) = self.time_left() {
                request.set_timeout(time_left);
            }
        }
    }

    /// Records a retry and returns the delay before it, or returns `None` if the failure is final.
    fn next_delay(
        &mut self,
        status: &Status,
        extensions: &Extensions,
        headers: &ResponseHeaders,
    ) -> Option<Duration> {
        if extensions.get().and_then(RequestError::error).is_some() {
            return None;
        }

        let method = self.method.full_name();
        // Response headers commit the call, whatever a faulty server sends after them.
        if !headers.have_arrived()
            && let Some(cause) = self.unprocessed(status)
            && !self.resent.contains(&cause)
        {
            self.resent.push(cause);
            tracing::debug!(target: "counterpart_grpc::client", method, ?cause, "resending a call");
            return Some(Duration::ZERO);
        }

        let policy = self.policy?;
        let error = CallError::<StatusError>::from_status(status.clone());
        if !policy.allows(self.method.path, &error, self.count) {
            return None;
        }
        let delay = policy.delay(status, self.count)?;
        let deadline = self.deadline.into_iter().chain(self.opening_deadline).min();
        if deadline.is_some_and(|end| end.saturating_duration_since(Instant::now()) <= delay) {
            return None;
        }

        if error.is_connection_failure() {
            self.uncharged += 1;
        } else {
            policy.charge(1);
        }
        self.count += 1;
        tracing::warn!(
            target: "counterpart_grpc::client",
            method,
            attempt = self.count,
            code = ?error.code(),
            ?delay,
            "retrying a failed call"
        );
        Some(delay)
    }

    fn unprocessed(&self, status: &Status) -> Option<Unprocessed> {
        if is_connect_error(status) {
            return (self.start.elapsed() < STALE_ERROR_TIME).then_some(Unprocessed::Unconnected);
        }
        Unprocessed::detect(status)
    }

    fn time_left(&self) -> Option<Duration> {
        Some(self.deadline?.saturating_duration_since(Instant::now()))
    }
}

impl Unprocessed {
    #[cfg(feature = "client")]
    fn detect(status: &Status) -> Option<Self> {
        use std::error::Error;

        let error = std::iter::successors(status.source(), |error| (*error).source())
            .find_map(<dyn Error>::downcast_ref::<hyper::Error>)?;
        // hyper only cancels requests that are still in its queue.
        if error.is_canceled() {
            return Some(Self::Unsent);
        }

        let error =
            error.source()?.downcast_ref::<h2::Error>().filter(|error| error.is_remote())?;
        // h2 only reports the server's GOAWAY on the streams that it excludes.
        if error.is_go_away() {
            return Some(Self::Excluded);
        }
        (error.reason() == Some(h2::Reason::REFUSED_STREAM)).then_some(Self::Refused)
    }

    #[cfg(not(feature = "client"))]
    fn detect(_: &Status) -> Option<Self> {
        None
    }
}

/// Returns the request for one attempt, whose response is recorded in `headers`.
fn duplicate<Q>(request: &Request<Arc<Q>>, headers: &ResponseHeaders) -> Request<Arc<Q>> {
    let mut extensions = request.extensions().clone();
    extensions.insert(headers.clone());
    Request::from_parts(request.metadata().clone(), extensions, Arc::clone(request.get_ref()))
}

#[cfg(test)]
mod tests {
    use super::super::{MethodName, Retries};
    use super::*;

    #[test]
    fn backoff_does_not_pass_the_opening_deadline() {
        let method = Method { path: "/test.Echo/Many", timeout: None };
        let policy = SharedPolicy::new(Retries::default().idempotent([MethodName(method.path)]));
        for (time_left, is_retried) in [(Duration::ZERO, false), (Duration::from_hours(1), true)] {
            let mut attempts = Attempts::new(method, Some(&policy), None)
                .with_opening_deadline(Some(Instant::now() + time_left));
            let status = Status::unavailable("");
            let delay =
                attempts.next_delay(&status, &Extensions::new(), &ResponseHeaders::default());

            assert_eq!(delay.is_some(), is_retried);
            assert_eq!(attempts.time_left(), None, "the server must not receive a timeout");
        }
    }
}
