//! Waiting for long-running work before the interface `v4`.

use super::{CallFuture, WaitError};
use crate::client::{Client, Polling, WaitOutcome};
use crate::clock::{Instant, Sleep, sleep};
use crate::message::{Read, Request, Response, Write};
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

/// Creates the progress request from the response that accepted the work.
type PollRequestOf<R, Q> = fn(&R) -> Option<Q>;
/// Whether a progress response says that the work is still running.
type IsRunning<S> = fn(&S) -> bool;

enum State<'c, R, E, S, P> {
    Starting(CallFuture<'c, R, E>),
    Pausing(Pin<Box<Sleep>>),
    Polling(CallFuture<'c, S, P>),
}

/// The future of long-running work.
///
/// After a failed progress request or a timeout, the work may go on. Await a reference to the
/// future in order to keep track of it.
#[doc(hidden)]
#[must_use = "a call is sent when it is awaited"]
pub struct WaitFuture<'c, R, E, Q, S, P> {
    client: &'c Client,
    state: State<'c, R, E, S, P>,
    polling: Polling,
    poll_request_of: PollRequestOf<R, Q>,
    is_running: IsRunning<S>,
    poll_request: Option<Q>,
    until: Option<Instant>,
}

impl Client {
    /// Calls an operation and waits until its work is finished.
    pub fn wait<A, R, E, Q, S, P>(
        &self,
        request: &A,
        polling: Polling,
        poll_request_of: PollRequestOf<R, Q>,
        is_running: IsRunning<S>,
    ) -> WaitFuture<'_, R, E, Q, S, P>
    where
        A: Request + Write,
        R: Response + Read,
        E: Response + Read,
    {
        let state = State::Starting(self.call(request));
        WaitFuture {
            client: self,
            state,
            polling,
            poll_request_of,
            is_running,
            poll_request: None,
            until: None,
        }
    }
}

impl<R, E, Q, S, P> Unpin for WaitFuture<'_, R, E, Q, S, P> {}

impl<R, E, Q, S, P> WaitFuture<'_, R, E, Q, S, P> {
    /// The request for the progress, which has the ID of the work; `None` until the server has
    /// accepted the work.
    pub fn poll_request(&self) -> Option<&Q> {
        self.poll_request.as_ref()
    }

    /// Waits again after an error, as long as the first time, without starting the work again;
    /// `None` if the server has not accepted the work.
    pub fn resume(self) -> Option<Self> {
        self.poll_request.is_some().then(|| {
            let pause = sleep(Duration::from_millis(self.polling.interval_ms));
            Self { state: State::Pausing(Box::pin(pause)), until: None, ..self }
        })
    }

    /// Starts the pause before the next progress request; `None` if the time is up.
    fn pause(&mut self) -> Option<()> {
        let interval = Duration::from_millis(self.polling.interval_ms);
        let wait = Duration::from_millis(self.polling.wait_ms);
        let until = *self.until.get_or_insert_with(|| Instant::now() + wait);
        if Instant::now() + interval > until {
            return None;
        }
        self.state = State::Pausing(Box::pin(sleep(interval)));
        Some(())
    }
}

impl<R, E, Q, S, P> Future for WaitFuture<'_, R, E, Q, S, P>
where
    R: Read,
    E: Read,
    Q: Request + Write,
    S: Response + Read,
    P: Response + Read,
{
    type Output = Result<WaitOutcome<R, S>, WaitError<E, P>>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let this = &mut *self;
        loop {
            match &mut this.state {
                State::Starting(pending) => {
                    let response =
                        ready!(Pin::new(pending).poll(context)).map_err(WaitError::Call)?;
                    let Some(poll_request) = (this.poll_request_of)(&response) else {
                        return Poll::Ready(Ok(WaitOutcome::Immediate(response)));
                    };
                    this.poll_request = Some(poll_request);
                }
                State::Pausing(pause) => {
                    ready!(pause.as_mut().poll(context));
                    let Some(poll_request) = &this.poll_request else {
                        return Poll::Ready(Err(WaitError::TimedOut));
                    };
                    this.state = State::Polling(this.client.call(poll_request));
                    continue;
                }
                State::Polling(pending) => {
                    let answer =
                        ready!(Pin::new(pending).poll(context)).map_err(WaitError::Poll)?;
                    if !(this.is_running)(&answer) {
                        return Poll::Ready(Ok(WaitOutcome::Finished(answer)));
                    }
                }
            }
            if this.pause().is_none() {
                return Poll::Ready(Err(WaitError::TimedOut));
            }
        }
    }
}

impl<R, E, Q, S, P> std::fmt::Debug for WaitFuture<'_, R, E, Q, S, P> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("WaitFuture").field("polling", &self.polling).finish_non_exhaustive()
    }
}
