//! Catching panics, so that they only affect the call in which they occur.

use super::failure::log_panic;
use crate::message::InternalCause;
use crate::server::refusals::rejection::Rejection;
use counterpart_core::guards::panics::{Panic, catch};
use std::pin::Pin;
use std::task::{Context, Poll};

/// A panic that was caught and logged.
#[derive(Debug, Clone)]
pub(crate) struct Panicked(pub(crate) InternalCause);

impl Panicked {
    fn logged(panic: &Panic) -> Self {
        log_panic(panic);
        Self(InternalCause::new(format_args!("the operation panicked: {}", panic.message())))
    }
}

impl From<Panicked> for Rejection {
    fn from(Panicked(cause): Panicked) -> Self {
        Self::internal().caused_by(cause)
    }
}

type Boxed<'a, T> = Pin<Box<dyn Future<Output = T> + Send + 'a>>;

/// A future whose panics are caught.
pub(crate) struct Guarded<'a, T>(Result<Boxed<'a, T>, Panicked>);

/// Creates a future and catches its panics, including those while it is created.
pub(crate) fn guarded<'a, T>(make: impl FnOnce() -> Boxed<'a, T>) -> Guarded<'a, T> {
    Guarded(catch(make).map_err(|panic| Panicked::logged(&panic)))
}

impl<T> Future for Guarded<'_, T> {
    type Output = Result<T, Panicked>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let future = match &mut self.0 {
            Ok(future) => future,
            Err(panicked) => return Poll::Ready(Err(panicked.clone())),
        };
        match catch(|| future.as_mut().poll(context)) {
            Ok(poll) => poll.map(Ok),
            Err(panic) => {
                let panicked = Panicked::logged(&panic);
                self.0 = Err(panicked.clone());
                Poll::Ready(Err(panicked))
            }
        }
    }
}
