//! The work for a request, which may outlive its caller.

use super::Boxed;
use super::acceptor::Phase;
use super::connection::OpenRequest;
use super::departure;
use super::log::loggable_method;
use super::reply::Reply;
use super::response_body::ResponseBody;
use crate::message::method::is_safe;
use crate::server::request_id;
use axum::body::Body;
use counterpart_core::guards::budget::Reservation;
use http::header::CONNECTION;
use http::{HeaderValue, Method, Request, Response, Uri, Version};
use http_body::Body as _;
use std::convert::Infallible;
use std::pin::Pin;
use std::task::{Context, Poll};
use tokio::runtime::Handle;

/// The properties of a request that decide how its response is sent.
pub(super) struct Summary {
    pub(super) method: Method,
    version: Version,
    pub(super) has_body: bool,
    /// The memory of the header section, if the connection can have many.
    pub(super) head: Option<Reservation>,
    /// Set for `GET`, which has no effect, so that it can still be refused when its response turns
    /// out to be too large.
    refusable_target: Option<Uri>,
}

impl Summary {
    pub(super) fn of(request: &Request<Body>) -> Self {
        let method = request.method().clone();
        let refusable_target = (method == Method::GET).then(|| request.uri().clone());
        let has_body = !request.body().is_end_stream();
        Self { method, version: request.version(), has_body, head: None, refusable_target }
    }

    pub(super) fn is_multiplexed(&self) -> bool {
        self.version == Version::HTTP_2
    }
}

/// hyper drops this future when the caller disconnects. Unless the method is safe, the rest of it
/// then gets a task of its own, so that a change is not left half done. Requests whose callers stay
/// need no task.
pub(super) struct Work {
    running: Option<Running>,
    summary: Summary,
}

struct Running {
    reply: Boxed<Reply>,
    request: OpenRequest,
}

impl Running {
    /// Replaces a response for which there is no room. The request keeps its id, its operation and
    /// its start.
    #[cold]
    fn refusal(replaced: Reply, target: Uri, request: OpenRequest) -> Self {
        let Reply { response, report } = replaced;
        let id = request_id::of(response.headers(), true);
        tracing::warn!(
            request_id = id.as_str(),
            "the limit of buffered bytes is reached; a response is replaced with a refusal"
        );
        let report = report.map(|report| report.with_operation_of(&response));
        let refusal = request.refuse(target, id);
        Self {
            reply: Box::pin(async move { Reply { response: refusal.await.response, report } }),
            request,
        }
    }
}

impl Work {
    pub(super) fn new(reply: Boxed<Reply>, request: OpenRequest, summary: Summary) -> Self {
        Self { running: Some(Running { reply, request }), summary }
    }

    fn prepare(
        &self,
        mut response: Response<Body>,
        request: OpenRequest,
    ) -> Response<ResponseBody> {
        let summary = &self.summary;
        if summary.is_multiplexed() {
            // hyper would send the body.
            if summary.method == Method::HEAD {
                *response.body_mut() = Body::empty();
            }
        } else if !response.status().is_informational() {
            request.socket.set_lingering(summary.has_body);
            if summary.version < Version::HTTP_11 && response.body().size_hint().exact().is_none() {
                request.socket.mark_end_as_delimiter();
            }
            if request.server.is_leaving() {
                response.headers_mut().insert(CONNECTION, HeaderValue::from_static("close"));
            }
        }
        ResponseBody::wrap(response, request, summary)
    }
}

impl Future for Work {
    type Output = Result<Response<ResponseBody>, Infallible>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        // It is taken out, so that it is not continued after a panic.
        while let Some(mut running) = self.running.take() {
            let Poll::Ready(reply) = running.reply.as_mut().poll(context) else {
                self.running = Some(running);
                break;
            };
            self.summary.head = None;

            // A response to `GET` for which the budget has no room gives way to a refusal, once.
            let request = running.request;
            let has_room = || ResponseBody::has_room(reply.response.body(), &request);
            let Some(target) = self.summary.refusable_target.take().filter(|_| !has_room()) else {
                if let Some(report) = &reply.report {
                    report.write(&self.summary.method, &reply.response);
                }
                return Poll::Ready(Ok(self.prepare(reply.response, request)));
            };
            self.running = Some(Running::refusal(reply, target, request));
        }
        Poll::Pending
    }
}

impl Drop for Work {
    fn drop(&mut self) {
        let Some(Running { reply, mut request }) = self.running.take() else { return };
        let Ok(runtime) = Handle::try_current() else { return };
        let method = loggable_method(&self.summary.method);
        if is_safe(&self.summary.method) {
            tracing::info!(method, "the connection has ended; the request is cancelled");
            return;
        }

        tracing::info!(method, "the connection has ended; the request runs to its end");
        let head = self.summary.head.take();
        let method = self.summary.method.clone();
        runtime.spawn(async move {
            tokio::select! {
                biased;
                () = request.shutdown.reached(Phase::Stopped) => {
                    tracing::warn!("the shutdown has cancelled a request");
                }
                reply = departure::finish(reply, &mut request) => match reply {
                    Some(Reply { response, report: Some(report) }) => {
                        report.write(&method, &response);
                    }
                    Some(_) => {}
                    None => tracing::info!("the handler has asked to be cancelled instead"),
                }
            }
            drop((head, request));
        });
    }
}
