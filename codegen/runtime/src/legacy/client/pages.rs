//! The stream that generated clients return for an operation with `x-counterpart.page`. It came
//! before [`Pager`](crate::client::Pager), and has the error of a call, so it is no adapter.

use crate::client::paging::seen::{REPEATED_CURSOR, Seen};
use crate::client::{CallError, CallFuture, Client};
use crate::message::{Read, Request, Response, Write};
use crate::types::Cursor;
use futures_core::Stream;
use std::collections::VecDeque;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

/// Puts the cursor of the next page into a request.
type Turn<Q, P> = fn(&mut Q, Cursor<P>);
/// Splits a response into its items and the cursor of the next page; `None` if the response is not
/// a page.
type Split<R, I, P> = fn(R) -> Option<(Vec<I>, Option<Cursor<P>>)>;

/// A stream over the items of all pages, which makes a call for each page. It ends after the last
/// page or the first error.
///
/// If the server sends a cursor for the second time, the list would never end. The next request is
/// then not sent, and the error is [`CallError::InvalidRequest`].
#[doc(hidden)]
#[must_use = "a stream does nothing unless it is polled"]
pub struct Pages<'c, Q, R, E, I, P> {
    client: &'c Client,
    request: Q,
    turn: Turn<Q, P>,
    split: Split<R, I, P>,
    call: Option<CallFuture<'c, R, E>>,
    items: VecDeque<I>,
    seen: Seen,
    state: State,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum State {
    Continuing,
    /// The error follows the items that have arrived.
    Repeating,
    Ended,
}

impl Client {
    /// Creates the stream, starting with the page that `request` asks for.
    pub fn pages<Q, R, E, I, P>(
        &self,
        request: Q,
        turn: Turn<Q, P>,
        split: Split<R, I, P>,
    ) -> Pages<'_, Q, R, E, I, P> {
        let items = VecDeque::new();
        let seen = Seen::default();
        Pages {
            client: self,
            request,
            turn,
            split,
            call: None,
            items,
            seen,
            state: State::Continuing,
        }
    }

    /// Some servers mark the last page with an empty cursor. Sending it back would start the list
    /// again.
    fn is_end<P>(&self, next: &Cursor<P>) -> bool {
        self.mode().is_tolerant() && next.as_str() == Some("")
    }
}

impl<Q, R, E, I, P> Unpin for Pages<'_, Q, R, E, I, P> {}

impl<Q, R, E, I, P> Pages<'_, Q, R, E, I, P>
where
    Q: Request + Write,
    R: Response + Read,
    E: Response + Read,
{
    /// The next item.
    pub async fn next(&mut self) -> Option<Result<I, CallError<E>>> {
        std::future::poll_fn(|context| Pin::new(&mut *self).poll_next(context)).await
    }
}

impl<Q, R, E, I, P> Stream for Pages<'_, Q, R, E, I, P>
where
    Q: Request + Write,
    R: Response + Read,
    E: Response + Read,
{
    type Item = Result<I, CallError<E>>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let this = &mut *self;
        loop {
            if let Some(item) = this.items.pop_front() {
                return Poll::Ready(Some(Ok(item)));
            }
            match this.state {
                State::Continuing => {}
                State::Repeating => {
                    this.state = State::Ended;
                    return Poll::Ready(Some(Err(CallError::InvalidRequest(vec![
                        REPEATED_CURSOR.to_owned(),
                    ]))));
                }
                State::Ended => return Poll::Ready(None),
            }
            let client = this.client;
            let call = this.call.get_or_insert_with(|| client.call(&this.request));
            let outcome = ready!(Pin::new(call).poll(context));
            this.call = None;
            match outcome.map(this.split) {
                // an empty page is not necessarily the last one
                Ok(Some((items, Some(next)))) if !client.is_end(&next) => {
                    this.items = items.into();
                    if next.as_str().is_some_and(|cursor| !this.seen.is_new(cursor)) {
                        this.state = State::Repeating;
                    }
                    (this.turn)(&mut this.request, next);
                }
                Ok(Some((items, _))) => {
                    this.items = items.into();
                    this.state = State::Ended;
                }
                Ok(None) => this.state = State::Ended,
                Err(error) => {
                    this.state = State::Ended;
                    return Poll::Ready(Some(Err(error)));
                }
            }
        }
    }
}

impl<Q, R, E, I, P> std::fmt::Debug for Pages<'_, Q, R, E, I, P> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Pages")
            .field("items", &self.items.len())
            .field("state", &self.state)
            .finish_non_exhaustive()
    }
}
