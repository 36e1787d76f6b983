//! Waiting for long-running work.

use super::call::{Operation, PendingCall, begin};
use super::call_options::CallSettings;
use super::ended::Sending;
use super::span::CallName;
use super::{Client, Error};
use crate::clock::{Instant, Sleep, sleep};
use std::fmt;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

/// The timing of progress requests.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Polling {
    /// The time between two requests, in milliseconds.
    pub interval_ms: u64,
    /// The maximum total time, in milliseconds.
    pub wait_ms: u64,
}

/// The outcome of a long-running operation.
#[derive(Debug)]
pub enum WaitOutcome<R, S> {
    /// The operation finished immediately. Contains the response to the initial call.
    Immediate(R),
    /// The operation finished later. Contains the final polling response.
    Finished(S),
}

/// A future that waits for a long-running operation. `Q` is the request that starts the operation,
/// and `P` is the request that polls it.
///
/// The operation may keep running after an error. To keep track of it, await the future by
/// reference. If it has a [`poll_request`](Self::poll_request), you can await it again to resume
/// polling:
///
/// ```
/// use counterpart::client::{Error, Operation, Wait, WaitOutcome};
///
/// /// `waiting` comes from a call, as in `client.apply(changes).wait()`.
/// async fn wait_twice<Q: Operation, P: Operation>(
///     mut waiting: Wait<Q, P>,
/// ) -> Result<WaitOutcome<Q::Output, P::Output>, Error<Q::Problem>> {
///     match (&mut waiting).await {
///         Err(error) if waiting.poll_request().is_some() => {
///             println!("the work may still be running: {error}");
///             waiting.await
///         }
///         outcome => outcome,
///     }
/// }
/// ```
///
/// [`Error::problem`] returns problems from the initial request. To get a problem from a polling
/// request, [erase](Error::erase) the error first.
///
/// The call's timeout, deadline and headers apply to each request. `Idempotency-Key` and
/// conditional headers such as `If-Match` are only sent with the first.
///
/// # Panics
///
/// Panics if awaited again without a `poll_request`, since there's no operation to poll.
#[must_use = "a call is sent when it is awaited"]
pub struct Wait<Q: Operation, P: Operation> {
    client: Client,
    /// Those of the requests for progress.
    settings: CallSettings,
    polling: Polling,
    /// Creates the request for progress from the response that accepted the work.
    poll_request_of: fn(&Q::Response) -> Option<P>,
    is_running: fn(&P::Response) -> bool,
    poll_request: Option<P>,
    /// The end of the wait, once the first pause has begun.
    until: Option<Instant>,
    step: Step,
}

enum Step {
    Starting(Sending),
    Pausing(Pin<Box<Sleep>>),
    Polling(Sending),
    /// The future has returned. If the work may go on, it can be awaited again.
    Stopped,
}

impl<Q: Operation> PendingCall<Q> {
    /// Makes the call, and then asks for the progress of the work until it has ended.
    pub fn into_wait<P: Operation>(
        self,
        polling: Polling,
        poll_request_of: fn(&Q::Response) -> Option<P>,
        is_running: fn(&P::Response) -> bool,
    ) -> Wait<Q, P> {
        let (client, request, settings) = self.into_unsent();
        let step = Step::Starting(begin(&client, &request, &settings));
        Wait {
            client,
            settings: settings.for_polling(),
            polling,
            poll_request_of,
            is_running,
            poll_request: None,
            until: None,
            step,
        }
    }
}

impl<Q: Operation, P: Operation> Wait<Q, P> {
    /// Returns the polling request, which contains the long-running operation's ID. This is `None`
    /// until the server has accepted the operation.
    pub fn poll_request(&self) -> Option<&P> {
        self.poll_request.as_ref()
    }

    /// Begins the pause before the next request for progress, unless the time is up.
    fn pause(&mut self) -> Result<(), Error<Q::Problem>> {
        let interval = Duration::from_millis(self.polling.interval_ms);
        let longest = Duration::from_millis(self.polling.wait_ms);
        let until = *self.until.get_or_insert_with(|| Instant::now() + longest);
        let until = self.client.0.forwarded_deadline.map_or(until, |end| end.min(until));
        if Instant::now() + interval > until {
            let start = CallName { contract: self.client.0.contract, spec: Q::SPEC };
            return Err(Error::unfinished(start));
        }
        self.step = Step::Pausing(Box::pin(sleep(interval)));
        Ok(())
    }

    fn advance(&mut self, context: &mut Context<'_>) -> Poll<<Self as Future>::Output> {
        loop {
            match &mut self.step {
                Step::Starting(sending) => {
                    let mut ended = ready!(sending.as_mut().poll(context));
                    ended.reject_hidden_redirect::<Q>();
                    let response = ended.into_value::<Q, Q::Response>()?;
                    self.poll_request = (self.poll_request_of)(&response);
                    if self.poll_request.is_none() {
                        let output = (Q::CONVERSIONS.into_output)(response);
                        return Poll::Ready(Ok(WaitOutcome::Immediate(output)));
                    }
                    self.pause()?;
                }
                Step::Pausing(pause) => {
                    ready!(pause.as_mut().poll(context));
                    let request = self.poll_request.as_ref().expect(ENDED);
                    self.step = Step::Polling(begin(&self.client, request, &self.settings));
                }
                Step::Polling(sending) => {
                    let ended = ready!(sending.as_mut().poll(context));
                    let response =
                        ended.into_value::<P, P::Response>().map_err(Error::while_waiting)?;
                    if !(self.is_running)(&response) {
                        let output = (P::CONVERSIONS.into_output)(response);
                        return Poll::Ready(Ok(WaitOutcome::Finished(output)));
                    }
                    self.pause()?;
                }
                Step::Stopped => {
                    assert!(self.poll_request.is_some(), "{ENDED}");
                    self.until = None;
                    self.pause()?;
                }
            }
        }
    }
}

const ENDED: &str = "a wait is only awaited again if the server has accepted the work";

impl<Q: Operation, P: Operation> Future for Wait<Q, P> {
    type Output = Result<WaitOutcome<Q::Output, P::Output>, Error<Q::Problem>>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let outcome = ready!(self.advance(context));
        self.step = Step::Stopped;
        Poll::Ready(outcome)
    }
}

impl<Q: Operation, P: Operation> Unpin for Wait<Q, P> {}

impl<Q: Operation, P: Operation> fmt::Debug for Wait<Q, P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Wait").field("polling", &self.polling).finish_non_exhaustive()
    }
}
