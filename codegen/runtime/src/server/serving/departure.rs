//! Tells a handler's service that the caller has left.
//!
//! `serve` doesn't drop a write's future then, so the service couldn't tell. Any layers may lie
//! between the two, and a task-local value passes through them at no cost to other requests.

use super::connection::OpenRequest;
use counterpart_core::guards::writes::Abandoned;
use std::cell::Cell;
use std::future::poll_fn;
use std::pin::Pin;
use std::task::Poll;

tokio::task_local! {
    static REACTION: Cell<Option<Reaction>>;
    /// It's never read. Storing a place here only delays its drop.
    static PLACE: Cell<Option<Abandoned>>;
}

/// What a service has decided for a request whose caller has left.
#[derive(Clone, Copy)]
pub(crate) enum Reaction {
    /// It runs on, and its operation's backlog limits how many others do.
    Backlogged,
    Cancel,
}

/// Returns true within [`finish`].
pub(crate) fn has_happened() -> bool {
    REACTION.try_with(|_| ()).is_ok()
}

pub(crate) fn react(reaction: Reaction) {
    let _ = REACTION.try_with(|own| own.set(Some(reaction)));
}

/// Keeps a handler's place in its backlog until the layers around it have ended too, since the
/// server's own limits no longer count the request.
pub(crate) fn keep(place: Abandoned) {
    let _ = PLACE.try_with(|own| own.set(Some(place)));
}

/// Runs the rest of a request whose caller has left. Returns `None` if its service cancels it.
pub(super) async fn finish<F: Future + Unpin>(
    mut rest: F,
    request: &mut OpenRequest,
) -> Option<F::Output> {
    let polling =
        poll_fn(|task| match (Pin::new(&mut rest).poll(task), REACTION.with(Cell::get)) {
            (Poll::Pending, Some(Reaction::Cancel)) => Poll::Ready(None),
            (Poll::Pending, Some(Reaction::Backlogged)) => {
                request.mark_backlogged();
                Poll::Pending
            }
            (polled, _) => polled.map(Some),
        });
    PLACE.scope(Cell::new(None), REACTION.scope(Cell::new(None), polling)).await
}
