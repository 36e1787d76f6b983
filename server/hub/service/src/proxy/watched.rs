//! Observes a body without changing it.

use axum::body::{Body, Bytes};
use http_body::{Frame, SizeHint};
use std::pin::Pin;
use std::task::{Context, Poll, ready};

/// Calls `on_frame` for each part of the body and for its end. Whatever the closure owns lives as
/// long as the body.
///
/// Unlike `BodyExt::map_frame`, this keeps the length, without which a provider would receive the
/// body in chunks.
pub(super) fn watch(body: Body, on_frame: impl Fn() + Send + Unpin + 'static) -> Body {
    Body::new(Watched { body, on_frame })
}

struct Watched<F> {
    body: Body,
    on_frame: F,
}

impl<F: Fn() + Unpin> http_body::Body for Watched<F> {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Self::Error>>> {
        let frame = ready!(Pin::new(&mut self.body).poll_frame(context));
        (self.on_frame)();
        Poll::Ready(frame)
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}
