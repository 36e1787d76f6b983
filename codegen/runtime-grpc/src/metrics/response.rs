//! Follows a response until its status is known, which is usually in the trailers.

use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};

use bytes::Bytes;
use http_body::{Body as HttpBody, Frame, SizeHint};
use pin_project_lite::pin_project;
use prometheus_client::encoding::prometheus_text::CONTENT_TYPE;
use tokio::time::Instant;
use tonic::body::Body;
use tonic::codegen::StdError;
use tonic::codegen::http::{Extensions, HeaderValue, Response, StatusCode, header};
use tonic::{Code, Status};

use super::table::Table;
use crate::call_labels::{CallLabels, status_code};
use crate::proxies::code_for_http_status;

/// A call in progress. It's counted when dropped, so cancelled calls are counted too.
#[derive(Debug)]
pub struct ActiveCall {
    table: Arc<Table>,
    labels: Arc<CallLabels>,
    start: Instant,
    status: Code,
}

impl ActiveCall {
    /// Starts the clock, and adds labels to the request for the service to fill in.
    #[inline]
    pub(super) fn start(table: Arc<Table>, extensions: &mut Extensions) -> Self {
        let labels = Arc::<CallLabels>::default();
        extensions.insert(Arc::clone(&labels));
        Self { table, labels, start: Instant::now(), status: Code::Cancelled }
    }
}

impl Drop for ActiveCall {
    fn drop(&mut self) {
        self.table.count(&self.labels, self.status, self.start.elapsed());
    }
}

pin_project! {
    /// The layer's response to each kind of request.
    #[project = Projection]
    #[derive(Debug)]
    pub enum ResponseFuture<F> {
        Call { #[pin] inner: F, call: Option<ActiveCall> },
        Scrape { text: String },
        Other { #[pin] inner: F },
    }
}

impl<F, B, E> Future for ResponseFuture<F>
where
    F: Future<Output = Result<Response<B>, E>>,
    B: HttpBody<Data = Bytes, Error: Into<StdError>> + Send + 'static,
    E: Into<StdError>,
{
    type Output = Result<Response<ResponseBody>, StdError>;

    fn poll(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let response = match self.project() {
            Projection::Call { inner, call } => match inner.poll(context) {
                Poll::Ready(Ok(response)) => watch(response, call.take()),
                Poll::Ready(Err(error)) => return Poll::Ready(Err(fail(call, error.into()))),
                Poll::Pending => return Poll::Pending,
            },
            Projection::Scrape { text } => uncounted(scrape_response(std::mem::take(text))),
            Projection::Other { inner } => {
                let response = ready!(inner.poll(context)).map_err(Into::into)?;
                uncounted(or_not_found(response.map(Body::new)))
            }
        };
        Poll::Ready(Ok(response))
    }
}

/// A response body that finishes its call when it ends.
#[derive(Debug)]
pub struct ResponseBody {
    inner: Body,
    call: Option<ActiveCall>,
}

impl HttpBody for ResponseBody {
    type Data = Bytes;
    type Error = Status;

    #[inline]
    fn poll_frame(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Status>>> {
        let Self { inner, call } = self.get_mut();
        let polled = Pin::new(inner).poll_frame(context);
        match &polled {
            Poll::Ready(Some(Ok(frame))) => {
                if let Some(trailers) = frame.trailers_ref() {
                    finish(call, status_code(trailers).unwrap_or(Code::Unknown));
                }
            }
            Poll::Ready(Some(Err(status))) => finish(call, status.code()),
            Poll::Ready(None) => finish_without_trailers(call),
            Poll::Pending => {}
        }
        polled
    }

    #[inline]
    fn is_end_stream(&self) -> bool {
        self.inner.is_end_stream()
    }

    #[inline]
    fn size_hint(&self) -> SizeHint {
        self.inner.size_hint()
    }
}

impl Drop for ResponseBody {
    #[inline]
    fn drop(&mut self) {
        // hyper stops polling a body as soon as it reports its end.
        if self.call.is_some() && self.inner.is_end_stream() {
            finish_without_trailers(&mut self.call);
        }
    }
}

/// Counts the call now if the headers end it, and otherwise leaves that to the body.
#[inline]
fn watch<B>(response: Response<B>, mut call: Option<ActiveCall>) -> Response<ResponseBody>
where
    B: HttpBody<Data = Bytes, Error: Into<StdError>> + Send + 'static,
{
    if let Some(code) = status_code(response.headers()) {
        finish(&mut call, code);
    } else if response.status() != StatusCode::OK {
        finish(&mut call, code_for_http_status(response.status()));
    }
    response.map(|body| ResponseBody { inner: Body::new(body), call })
}

fn uncounted(response: Response<Body>) -> Response<ResponseBody> {
    response.map(|inner| ResponseBody { inner, call: None })
}

/// Counts the call with this status, unless it has already been counted.
fn finish(call: &mut Option<ActiveCall>, status: Code) {
    if let Some(mut call) = call.take() {
        call.status = status;
    }
}

/// Counts the call with the status that its service reported, because a later gRPC-Web layer has
/// encoded the trailers as data.
#[cold]
fn finish_without_trailers(call: &mut Option<ActiveCall>) {
    if let Some(mut call) = call.take() {
        call.status = call.labels.error.get().map_or(Code::Ok, |error| error.code);
    }
}

/// Counts a later layer's error, such as load shedding, with the status that tonic will send.
fn fail(call: &mut Option<ActiveCall>, error: StdError) -> StdError {
    let status = Status::try_from_error(error);
    finish(call, status.as_ref().map_or(Code::Internal, Status::code));
    status.map_or_else(|error| error, Into::into)
}

fn scrape_response(text: String) -> Response<Body> {
    let mut response = Response::new(Body::new(text));
    response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static(CONTENT_TYPE));
    response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}

/// Replaces tonic's response to an unknown path, which HTTP clients would see as a 200.
fn or_not_found(mut response: Response<Body>) -> Response<Body> {
    if status_code(response.headers()) == Some(Code::Unimplemented) {
        response = Response::default();
        *response.status_mut() = StatusCode::NOT_FOUND;
    }
    response
}
