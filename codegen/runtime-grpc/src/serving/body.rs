//! The body of a response that passes through the layer.

use std::pin::Pin;
use std::task::{Context, Poll};

use bytes::Bytes;
use http_body::{Body, Frame, SizeHint};
use pin_project_lite::pin_project;

pin_project! {
    /// The inner service's body, or a health endpoint's text.
    ///
    /// tonic's `Body` could hold both, but its box costs each call about 500 instructions.
    #[project = Projection]
    #[derive(Debug)]
    pub enum ResponseBody<B> {
        Inner { #[pin] body: B },
        Text { text: &'static str },
    }
}

/// Layers such as tower-http's `CorsLayer` need this for their own responses.
impl<B> Default for ResponseBody<B> {
    fn default() -> Self {
        Self::Text { text: "" }
    }
}

impl<B: Body<Data = Bytes>> Body for ResponseBody<B> {
    type Data = Bytes;
    type Error = B::Error;

    #[inline]
    fn poll_frame(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, B::Error>>> {
        match self.project() {
            Projection::Inner { body } => body.poll_frame(context),
            Projection::Text { text: &mut "" } => Poll::Ready(None),
            Projection::Text { text } => {
                Poll::Ready(Some(Ok(Frame::data(std::mem::take(text).into()))))
            }
        }
    }

    #[inline]
    fn is_end_stream(&self) -> bool {
        match self {
            Self::Inner { body } => body.is_end_stream(),
            Self::Text { text } => text.is_empty(),
        }
    }

    #[inline]
    fn size_hint(&self) -> SizeHint {
        match self {
            Self::Inner { body } => body.size_hint(),
            Self::Text { text } => SizeHint::with_exact(text.len() as u64),
        }
    }
}
