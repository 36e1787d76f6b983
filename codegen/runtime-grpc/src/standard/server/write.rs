//! Lets a handler with side effects finish after its caller has gone.
//!
//! A handler is a *write* from the end of its request until its response starts. Its call's future
//! is dropped when the caller disconnects, or when any of several timers expires. The handler is
//! polled in place, and only gets a task of its own if that happens to a write. So the deadline's
//! error is sent on time, and a call whose caller stays needs no task.

use std::collections::BTreeMap;
use std::future::poll_fn;
use std::pin::Pin;
use std::sync::{Mutex, MutexGuard, PoisonError, RwLock};
use std::task::{Context, Poll};

use counterpart_core::guards::writes::{self, Abandoned, Backlog, Unfinished};
use tokio::runtime::Handle;
use tonic::Status;
use tracing::Instrument;

use super::exchange::{catch_panic, conclude};
use super::{Call, Failure};
use crate::receiving::Charge;
use crate::standard::MethodError;

/// Waits until no write is running in this process, in any gRPC or HTTP service.
///
/// A write [outlives its caller](crate::standard::Server#when-a-caller-leaves), while tonic's
/// graceful shutdown only waits for connections. Await this after the server has stopped, so that
/// exiting doesn't leave a write half done.
#[cfg(feature = "server")]
pub async fn wait_for_writes() {
    writes::wait_for_all(tokio::time::sleep).await;
}

/// Returns the number of writes that [`wait_for_writes`] would wait for. Log it when a shutdown
/// times out, since exiting cuts them off.
#[cfg(feature = "server")]
pub fn unfinished_writes() -> usize {
    writes::unfinished()
}

/// The abandoned handlers of a service, by method. Only a handler that has run adds a name.
#[derive(Default)]
pub(super) struct Backlogs(RwLock<BTreeMap<String, Backlog>>);

impl Backlogs {
    /// Refuses a new write if its method has too many abandoned handlers.
    pub(super) fn admit(&self, call: &Call) -> Result<(), Status> {
        let backlogs = self.0.read().unwrap_or_else(PoisonError::into_inner);
        if backlogs.is_empty() || !backlogs.get(call.method()).is_some_and(Backlog::is_full) {
            return Ok(());
        }
        tracing::warn!(
            service = call.service(),
            method = call.method(),
            limit = writes::MAX_ABANDONED,
            help = writes::HELP,
            "{}",
            writes::REFUSED
        );
        Err(Status::unavailable("the server is still working on earlier calls; try again later"))
    }

    fn add(&self, call: &Call) -> Abandoned {
        let mut backlogs = self.0.write().unwrap_or_else(PoisonError::into_inner);
        backlogs.entry(call.method().to_owned()).or_default().add()
    }
}

/// Whether a call's handler is a write, and the memory that its request holds.
#[derive(Default)]
pub(super) struct Progress(Mutex<(Stage, Option<Charge>)>);

#[derive(Default)]
enum Stage {
    #[default]
    Receiving,
    Writing {
        _counted: Unfinished,
    },
    /// The handler is a read, has opted out, has started its response, or has ended.
    Cancellable,
}

impl Progress {
    pub(super) fn end_request(&self, charge: Charge) {
        let (stage, held) = &mut *self.lock();
        *held = Some(charge);
        if matches!(stage, Stage::Receiving) {
            *stage = Stage::Writing { _counted: Unfinished::begin() };
        }
    }

    pub(super) fn allow_cancellation(&self) {
        self.lock().0 = Stage::Cancellable;
    }

    fn is_write(&self) -> bool {
        matches!(self.lock().0, Stage::Writing { .. })
    }

    fn lock(&self) -> MutexGuard<'_, (Stage, Option<Charge>)> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A running handler. If this future is dropped during a write, the handler moves to a task.
pub(super) struct Running<R: 'static, E: MethodError>(Option<Handler<R, E>>);

struct Handler<R, E> {
    /// It's boxed, because a future can't move once it has been polled.
    future: Pin<Box<dyn Future<Output = Result<R, Failure<E>>> + Send>>,
    call: EndOnDrop,
}

/// Ends the write and its charge with the handler, which may have passed on clones of its call.
struct EndOnDrop(Call);

impl Drop for EndOnDrop {
    fn drop(&mut self) {
        *self.0.progress().lock() = (Stage::Cancellable, None);
    }
}

impl<R, E: MethodError> Running<R, E> {
    pub(super) fn new(
        call: &Call,
        future: Pin<Box<dyn Future<Output = Result<R, Failure<E>>> + Send>>,
    ) -> Self {
        Self(Some(Handler { future, call: EndOnDrop(call.clone()) }))
    }
}

impl<R, E: MethodError> Future for Running<R, E> {
    type Output = Result<R, Failure<E>>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        // It's taken out, so that it isn't resumed after a panic.
        let mut handler = self.0.take().expect("a finished future isn't polled");
        let polled = handler.future.as_mut().poll(context);
        if polled.is_pending() {
            self.0 = Some(handler);
        }
        polled
    }
}

impl<R, E: MethodError> Drop for Running<R, E> {
    fn drop(&mut self) {
        if let Some(handler) = self.0.take()
            && handler.call.0.progress().is_write()
        {
            abandon(handler);
        }
    }
}

/// Spawns the rest of a write.
#[cold]
fn abandon<R: 'static, E: MethodError>(handler: Handler<R, E>) {
    let Ok(runtime) = Handle::try_current() else { return };
    let call = handler.call.0.clone();
    let mut place = call.settings().backlogs.add(&call);

    let task = async move {
        if place.finish(finish(&call, handler), tokio::time::sleep).await.is_none() {
            let (service, method) = (call.service(), call.method());
            tracing::warn!(service, method, help = writes::HELP, "{}", writes::CANCELLED);
        }
    };
    runtime.spawn(task.in_current_span());
}

/// Runs a handler whose response nobody awaits, and logs its internal error or panic.
async fn finish<R, E: MethodError>(call: &Call, mut handler: Handler<R, E>) {
    poll_fn(|context| {
        let poll = || handler.future.as_mut().poll(context).map(|result| conclude(call, result));
        let is_over = catch_panic(call, poll).is_ready() || !call.progress().is_write();
        if is_over { Poll::Ready(()) } else { Poll::Pending }
    })
    .await;
}
