//! Iterating over the items of all pages.

use super::Client;
use super::call_future::CallFuture;
use super::error::CallError;
use crate::Cursor;
use crate::message::{Read, Request, Response, Write};
use futures_core::Stream;
use std::collections::VecDeque;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

/// Puts the cursor of the next page into a request.
type Turn<Q, P> = fn(&mut Q, Cursor<P>);
/// Splits a response into its items and the cursor of the next page; `None` if the response is not a page.
type Split<R, I, P> = fn(R) -> Option<(Vec<I>, Option<Cursor<P>>)>;

/// A stream over the items of all pages, which makes a call for each page. It ends after the last page or the first
/// error.
#[must_use = "a stream does nothing unless it is polled"]
pub struct Pages<'c, Q, R, E, I, P> {
    client: &'c Client,
    request: Q,
    turn: Turn<Q, P>,
    split: Split<R, I, P>,
    call: Option<CallFuture<'c, R, E>>,
    items: VecDeque<I>,
    ended: bool,
}

impl Client {
    /// Creates the stream, starting with the page that `request` asks for.
    pub fn pages<Q, R, E, I, P>(
        &self,
        request: Q,
        turn: Turn<Q, P>,
        split: Split<R, I, P>,
    ) -> Pages<'_, Q, R, E, I, P> {
        Pages { client: self, request, turn, split, call: None, items: VecDeque::new(), ended: false }
    }

    /// Some servers mark the last page with an empty cursor. Sending it back would start the list again.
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
            if this.ended {
                return Poll::Ready(None);
            }
            let client = this.client;
            let call = this.call.get_or_insert_with(|| client.call(&this.request));
            let outcome = ready!(Pin::new(call).poll(context));
            this.call = None;
            match outcome.map(this.split) {
                // an empty page is not necessarily the last one
                Ok(Some((items, Some(next)))) if !client.is_end(&next) => {
                    this.items = items.into();
                    (this.turn)(&mut this.request, next);
                }
                Ok(Some((items, _))) => {
                    this.items = items.into();
                    this.ended = true;
                }
                Ok(None) => this.ended = true,
                Err(error) => {
                    this.ended = true;
                    return Poll::Ready(Some(Err(error)));
                }
            }
        }
    }
}

impl<Q, R, E, I, P> std::fmt::Debug for Pages<'_, Q, R, E, I, P> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Pages").field("items", &self.items.len()).field("ended", &self.ended).finish_non_exhaustive()
    }
}
