//! Lets the handler of a write finish when nobody waits for its response anymore.
//!
//! That happens in three ways:
//!
//! | Event | Noticed by | The handler runs on | Cancelled if it hangs |
//! |---|---|---|---|
//! | The service's future is dropped | `../running.rs` | a task of its own | Yes |
//! | The deadline passes | [`Write::finish`] | a task of its own | Yes |
//! | A caller of `serve` leaves | `../serving/work.rs` | a task with all layers | No |
//!
//! In each case, it counts toward its operation's backlog.

use super::guard::{Guarded, Panicked};
use crate::message::method::is_safe;
use crate::server::context::Context;
use crate::server::deadline::{timed_out, until};
use crate::server::refusals::rejection::Rejection;
use crate::server::refusals::response_text;
use crate::server::surface::ServiceError;
use counterpart_core::guards::writes::{self, Abandoned, MAX_ABANDONED, Unfinished};
use std::future::poll_fn;
use std::pin::Pin;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::Relaxed;
use std::task::Poll;

/// Waits until no handler with side effects is running in this process.
///
/// Such a handler [outlives its caller](super::super::Service#when-a-caller-leaves), while most
/// servers' graceful shutdown only waits for connections. Await this after the server has stopped,
/// so that exiting doesn't leave a write half done. `serve` waits for its own requests.
///
/// ```no_run
/// # async fn run(listener: tokio::net::TcpListener, app: axum::Router) -> std::io::Result<()> {
/// # let signal = async {};
/// axum::serve(listener, app).with_graceful_shutdown(signal).await?;
/// let limit = std::time::Duration::from_secs(20);
/// if tokio::time::timeout(limit, counterpart::server::wait_for_writes()).await.is_err() {
///     tracing::warn!("exiting while writes are still running");
/// }
/// # Ok(())
/// # }
/// ```
pub async fn wait_for_writes() {
    writes::wait_for_all(tokio::time::sleep).await;
}

/// What a request's handler, its [`Write`] and the service's future tell each other.
#[derive(Default)]
pub(crate) struct WriteState {
    is_running: AtomicBool,
    is_detached: AtomicBool,
    cancels_when_abandoned: AtomicBool,
}

impl WriteState {
    /// Returns true if the request must not be dropped now.
    #[inline]
    pub(crate) fn must_finish(&self) -> bool {
        self.is_running.load(Relaxed) && !self.cancels_when_abandoned()
    }

    /// Returns true if the handler has, or needs, a task of its own.
    pub(crate) fn is_detached(&self) -> bool {
        self.is_detached.load(Relaxed)
    }

    pub(crate) fn detach(&self) {
        self.is_detached.store(true, Relaxed);
    }

    pub(crate) fn cancel_when_abandoned(&self) {
        self.cancels_when_abandoned.store(true, Relaxed);
    }

    fn cancels_when_abandoned(&self) -> bool {
        self.cancels_when_abandoned.load(Relaxed)
    }
}

/// A request with side effects, from the start of its handler until it's dropped.
pub(crate) struct Write<'c> {
    context: &'c Context,
    abandoned: Option<Abandoned>,
    _unfinished: Unfinished,
}

impl<'c> Write<'c> {
    /// Returns `None` for a read, and refuses a write if its operation's backlog is full.
    #[inline]
    pub(crate) fn begin(context: &'c Context) -> Result<Option<Self>, Rejection> {
        if is_safe(&context.parts.method) {
            return Ok(None);
        }
        if context.plan.backlog.is_full() {
            return Err(refuse(context));
        }
        context.write.is_running.store(true, Relaxed);
        Ok(Some(Self { context, abandoned: None, _unfinished: Unfinished::begin() }))
    }

    /// Waits for the handler. The outer error means that it has run out of time.
    pub(crate) async fn finish<T>(
        &mut self,
        mut handler: Guarded<'_, T>,
    ) -> Result<Result<T, Panicked>, Rejection> {
        let context = self.context;
        let attached = poll_fn(|task| match Pin::new(&mut handler).poll(task) {
            Poll::Ready(outcome) => Poll::Ready(Some(outcome)),
            Poll::Pending if context.write.is_detached() => Poll::Ready(None),
            Poll::Pending => {
                #[cfg(feature = "serve")]
                self.notice_departure();
                Poll::Pending
            }
        });
        // Without a deadline, skipping the future of `until` saves 60 instructions.
        let outcome = match context.handler_deadline() {
            None => Ok(attached.await),
            deadline => until(deadline, attached).await,
        };
        match outcome {
            Ok(Some(outcome)) => Ok(outcome),
            Err(late) if self.ends_at_deadline() => Err(self.report_cut(late)),
            Ok(None) | Err(_) => Box::pin(self.finish_detached(handler)).await,
        }
    }

    async fn finish_detached<T>(
        &mut self,
        mut handler: Guarded<'_, T>,
    ) -> Result<Result<T, Panicked>, Rejection> {
        let context = self.context;
        context.write.detach();

        let wanted = poll_fn(|task| match Pin::new(&mut handler).poll(task) {
            Poll::Pending if context.write.cancels_when_abandoned() => {
                Poll::Ready(Err(timed_out()))
            }
            polled => polled.map(Ok),
        });
        let deadline = context.handler_deadline().filter(|_| self.ends_at_deadline());
        let Some(outcome) =
            self.abandon().finish(until(deadline, wanted), tokio::time::sleep).await
        else {
            let operation = context.operation().id;
            tracing::warn!(operation, help = writes::HELP, "{}", writes::CANCELLED);
            return Err(timed_out());
        };
        outcome.map_err(|late| self.report_cut(late)).flatten()
    }

    /// Clients retry `PUT` and `DELETE` after the deadline's 503. If the first attempt were still
    /// running, it could overwrite a later write.
    fn ends_at_deadline(&self) -> bool {
        self.context.parts.method.is_idempotent() || self.context.write.cancels_when_abandoned()
    }

    /// Logs that the deadline has cancelled the handler, unless that asked for it.
    fn report_cut(&self, late: Rejection) -> Rejection {
        if !self.context.write.cancels_when_abandoned() {
            let operation = self.context.operation().id;
            tracing::warn!(operation, "the deadline has cancelled a write, which may be half done");
        }
        late
    }

    /// Tells `serve` what to do with this request, if its caller has left.
    #[cfg(feature = "serve")]
    fn notice_departure(&mut self) {
        use crate::server::serving::departure::{self, Reaction};

        // A request without a peer is an in-process call from another request's handler.
        if !departure::has_happened() || self.context.peer().is_none() {
            return;
        }
        _ = self.abandon();
        let cancels = self.context.write.cancels_when_abandoned();
        departure::react(if cancels { Reaction::Cancel } else { Reaction::Backlogged });
    }

    fn abandon(&mut self) -> &mut Abandoned {
        self.abandoned.get_or_insert_with(|| self.context.plan.backlog.add())
    }
}

impl Drop for Write<'_> {
    fn drop(&mut self) {
        self.context.write.is_running.store(false, Relaxed);
        #[cfg(feature = "serve")]
        if let Some(place) = self.abandoned.take() {
            crate::server::serving::departure::keep(place);
        }
    }
}

#[cold]
fn refuse(context: &Context) -> Rejection {
    let operation = context.operation().id;
    tracing::warn!(operation, limit = MAX_ABANDONED, help = writes::HELP, "{}", writes::REFUSED);
    Rejection::service(ServiceError::Overloaded, response_text::OVERLOADED)
}
