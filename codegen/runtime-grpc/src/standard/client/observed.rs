//! Watches the requests and responses of a client, to learn what tonic does not report.
//!
//! tonic has one type for the status of the server and for its own failures, such as a response
//! that is too large. It also panics on details that are not base64, reports a request that it
//! could not encode as a broken connection, and decodes the error page of a proxy as messages.

use std::pin::Pin;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};
use std::task::{Context, Poll};

use bytes::Bytes;
use http_body::Frame;
use http_body_util::BodyExt;
use http_body_util::combinators::MapFrame;
use pin_project_lite::pin_project;
use tonic::body::Body;
use tonic::client::GrpcService;
use tonic::codegen::Service;
use tonic::codegen::http::header::CONTENT_TYPE;
use tonic::codegen::http::{self, HeaderMap, HeaderValue, StatusCode};
use tonic::metadata::MetadataMap;
use tonic::{Code, Status};

use crate::proxies::code_for_http_status;

/// Added next to each status of a response. tonic copies it to the metadata of the `Status`.
const FROM_SERVER: &str = "counterpart-from-server";

/// Returns true if the server has sent the status, and removes the mark for that.
pub(super) fn take_server_mark(status: &mut Status) -> bool {
    status.metadata_mut().remove(FROM_SERVER).is_some()
}

/// An extension of a request, which receives the reason why it couldn't be sent: a message was too
/// large, or the stream's source failed. tonic reports either as a broken connection.
#[derive(Debug, Clone, Default)]
pub(super) struct RequestError(Arc<OnceLock<Status>>);

impl RequestError {
    pub(super) fn error(&self) -> Option<&Status> {
        self.0.get()
    }

    pub(super) fn set(&self, status: Status) {
        self.0.get_or_init(|| status);
    }

    fn watch(self, body: Body) -> Body {
        Body::new(body.map_err(move |status| {
            if status.code() == Code::OutOfRange {
                self.set(status.clone());
            }
            status
        }))
    }
}

/// An extension of a request, which records whether its response's headers have arrived.
#[derive(Debug, Clone, Default)]
pub(super) struct ResponseHeaders(Arc<AtomicBool>);

impl ResponseHeaders {
    pub(super) fn have_arrived(&self) -> bool {
        self.0.load(Ordering::Relaxed)
    }
}

/// The transport of a client.
#[derive(Debug, Clone)]
pub struct Observed<T>(pub(super) T);

type ObservedBody<B> = MapFrame<B, fn(Frame<Bytes>) -> Frame<Bytes>>;

impl<T> Service<http::Request<Body>> for Observed<T>
where
    T: GrpcService<Body>,
    T::ResponseBody: http_body::Body<Data = Bytes>,
{
    type Response = http::Response<ObservedBody<T::ResponseBody>>;
    type Error = T::Error;
    type Future = ObservedResponse<T::Future>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), T::Error>> {
        GrpcService::poll_ready(&mut self.0, context)
    }

    fn call(&mut self, mut request: http::Request<Body>) -> Self::Future {
        if let Some(request_error) = request.extensions_mut().remove::<RequestError>() {
            request = request.map(|body| request_error.watch(body));
        }
        let headers = request.extensions_mut().remove();
        ObservedResponse { response: GrpcService::call(&mut self.0, request), headers }
    }
}

pin_project! {
    #[derive(Debug)]
    pub struct ObservedResponse<F> {
        #[pin]
        response: F,
        headers: Option<ResponseHeaders>,
    }
}

impl<F, B, E> Future for ObservedResponse<F>
where
    F: Future<Output = Result<http::Response<B>, E>>,
    B: http_body::Body<Data = Bytes>,
{
    type Output = Result<http::Response<ObservedBody<B>>, E>;

    fn poll(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let this = self.project();
        this.response.poll(context).map_ok(|mut response| {
            if let Some(ResponseHeaders(have_arrived)) = this.headers {
                have_arrived.store(true, Ordering::Relaxed);
            }
            inspect_status(response.headers_mut());
            if let Some(status) = foreign_status(response.status(), response.headers()) {
                // With a status in the head, tonic reads no body. This one has no mark, so it never
                // becomes an error of the method.
                let _ = status.add_header(response.headers_mut());
            }
            let inspect: fn(Frame<Bytes>) -> Frame<Bytes> = inspect_trailers;
            response.map(|body| body.map_frame(inspect))
        })
    }
}

/// Returns the status for a response that isn't gRPC.
fn foreign_status(status: StatusCode, headers: &HeaderMap) -> Option<Status> {
    const GRPC: &[u8] = b"application/grpc";
    let is_grpc = headers.get(CONTENT_TYPE).map_or(status == StatusCode::OK, |media_type| {
        media_type
            .as_bytes()
            .get(..GRPC.len())
            .is_some_and(|start| start.eq_ignore_ascii_case(GRPC))
    });
    if is_grpc || headers.contains_key(Status::GRPC_STATUS) {
        return None;
    }

    let code = code_for_http_status(status);
    Some(Status::new(code, format!("the response is not gRPC, and has the HTTP status {status}")))
}

fn inspect_trailers(mut frame: Frame<Bytes>) -> Frame<Bytes> {
    if let Some(trailers) = frame.trailers_mut() {
        inspect_status(trailers);
    }
    frame
}

/// An error with unreadable details gets no mark, because the details could have identified another
/// error.
fn inspect_status(headers: &mut HeaderMap) {
    let Some(code) = headers.get(Status::GRPC_STATUS) else { return };
    let is_error = Code::from_bytes(code.as_bytes()) != Code::Ok;
    // These are the trailers of almost every call.
    if !is_error && headers.len() == 1 {
        return;
    }
    if headers.get(Status::GRPC_STATUS_DETAILS).is_some_and(|details| !is_base64(details)) {
        headers.remove(Status::GRPC_STATUS_DETAILS);
    } else if is_error {
        headers.insert(FROM_SERVER, HeaderValue::from_static("1"));
    }
}

/// Uses the decoder of tonic, which decides about padding.
fn is_base64(value: &HeaderValue) -> bool {
    let mut headers = HeaderMap::new();
    headers.insert("value-bin", value.clone());
    MetadataMap::from_headers(headers)
        .get_bin("value-bin")
        .is_some_and(|value| value.to_bytes().is_ok())
}
