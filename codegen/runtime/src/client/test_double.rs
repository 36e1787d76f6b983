//! Responses without a network, for tests of code that calls an API.

use super::call::Operation;
use super::error::TransportError;
use super::transport::{Transport, TransportFuture};
use crate::json::Encode;
use crate::message::body::Body;
use crate::message::draft::{Draft, Payload};
use crate::message::{
    Format, Parameter, Request, RequestSpec, Response, Statuses, Write, segments, template,
};
use bytes::Bytes;
use http::{HeaderMap, Method, StatusCode};
use std::collections::VecDeque;
use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// A mock transport that returns canned responses, for testing code that calls an API.
///
/// ```
/// use counterpart::client::TestDouble;
/// use gitea::prelude::*;
///
/// # #[tokio::main(flavor = "current_thread")]
/// # async fn main() {
/// let double = TestDouble::default();
/// double.succeed::<UserCurrentListReposRequest>(vec![types::Repository::new()]);
/// double.respond_with::<CreateCurrentUserRepoRequest>(&CreateCurrentUserRepoError::Conflict);
///
/// let client = Client::new(double.clone());
/// assert_eq!(client.user_current_list_repos().await.unwrap().len(), 1);
/// let error = client.create_current_user_repo().await.unwrap_err();
/// assert_eq!(error.problem(), Some(&CreateCurrentUserRepoError::Conflict));
/// assert_eq!(double.requests::<CreateCurrentUserRepoRequest>().len(), 1);
/// # }
/// ```
///
/// The client retries simulated failures as usual, but without waiting.
///
/// The client validates responses as usual, so a response that violates the contract fails the
/// test. To test against real handlers, use a service as the transport instead.
///
/// A test double responds immediately. To test a timeout, write a transport whose `send` returns
/// `Err(TransportError::TimedOut)`.
///
/// Responses are matched by operation only, not by parameters or body. Calling an operation that
/// has no queued response fails with a `Transport` error, and isn't recorded in `requests`.
#[doc(alias = "Mock", alias = "Stub")]
#[derive(Clone, Default)]
pub struct TestDouble(Arc<Mutex<Vec<Calls>>>);

/// The calls of one operation.
struct Calls {
    spec: &'static RequestSpec,
    responses: VecDeque<Step>,
    requests: Vec<http::Request<Bytes>>,
}

/// A response, or a broken connection.
enum Step {
    Response(Box<http::Response<Body>>),
    Failure,
}

impl TestDouble {
    /// Queues a successful response containing `body` for the operation whose request type is `Q`.
    /// Queued responses are returned in order, and the last one repeats.
    ///
    /// For a response with required headers or a streaming body, use
    /// [`respond_with`](Self::respond_with).
    ///
    /// # Panics
    ///
    /// Panics if the value can't be encoded in the response's media type.
    pub fn succeed<Q: Operation<Output: Encode>>(&self, body: Q::Output) {
        let first = Q::Response::SPECS.first();
        let mut draft = Draft::default();
        draft.status(match first.map(|spec| spec.statuses) {
            Some(Statuses::Exact(status)) => status,
            Some(Statuses::Range(hundreds)) => u16::from(hundreds) * 100,
            Some(Statuses::Default) | None => 200,
        });

        if let Some(media) = first.and_then(|spec| spec.media().first()) {
            let media_type = media.written();
            match media.format {
                Format::Text(_) => draft.text(media_type, &body),
                Format::Form(fields) => draft.form(media_type, fields, &body),
                #[cfg(feature = "xml")]
                Format::Xml(document) => draft.xml(media_type, document, &body),
                Format::Empty => draft.nothing(media_type),
                _ => draft.json(media_type, &body),
            }
        }
        // The test has no further use for the value, so it needs no `&`.
        drop(body);
        self.respond_with_draft::<Q>(draft);
    }

    /// Queues a response with an arbitrary status and JSON body. For responses that have no body,
    /// you can pass any value.
    ///
    /// # Panics
    ///
    /// Panics if `status` isn't a valid status code.
    pub fn respond<Q: Request>(&self, status: u16, body: &(impl Encode + ?Sized)) {
        let status = StatusCode::from_u16(status).expect("a status code has three digits");
        self.respond_with_http::<Q>(http_response(
            status,
            HeaderMap::new(),
            crate::json::encode(body).into(),
        ));
    }

    /// Queues a variant of the operation's response or error enum, with the status, headers and
    /// body that a generated server would send. A streaming body can only be sent once.
    ///
    /// # Panics
    ///
    /// Panics if the value can't be sent, for example because a header contains a line break.
    pub fn respond_with<Q: Request>(&self, response: &(impl Response + Write)) {
        let mut draft = Draft::default();
        response.write(&mut draft);
        self.respond_with_draft::<Q>(draft);
    }

    fn respond_with_draft<Q: Request>(&self, mut draft: Draft) {
        assert!(
            draft.faults.is_empty(),
            "the response cannot be sent: {}",
            draft.faults.join("; ")
        );
        let status = StatusCode::from_u16(draft.status).expect("a status code has three digits");
        let body = match std::mem::take(&mut draft.payload) {
            Payload::None => Body::empty(),
            Payload::Whole(bytes) => Body::from(bytes),
            Payload::Stream(body) => body,
        };
        self.respond_with_http::<Q>(http_response(status, draft.take_headers(), body));
    }

    /// Queues an arbitrary HTTP response, such as one with undocumented headers.
    pub fn respond_with_http<Q: Request>(&self, response: http::Response<impl Into<Body>>) {
        self.add::<Q>(Step::Response(Box::new(response.map(Into::into))));
    }

    /// Queues a simulated connection failure instead of a response.
    pub fn fail<Q: Request>(&self) {
        self.add::<Q>(Step::Failure);
    }

    /// Returns the requests that an operation has received so far.
    pub fn requests<Q: Request>(&self) -> Vec<http::Request<Bytes>> {
        self.calls()
            .iter()
            .find(|calls| is_same(calls.spec, Q::SPEC))
            .map_or_default(|calls| calls.requests.clone())
    }

    fn calls(&self) -> MutexGuard<'_, Vec<Calls>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn add<Q: Request>(&self, step: Step) {
        let mut all = self.calls();
        match all.iter_mut().find(|calls| is_same(calls.spec, Q::SPEC)) {
            Some(calls) => calls.responses.push_back(step),
            None => {
                all.push(Calls { spec: Q::SPEC, responses: [step].into(), requests: Vec::new() });
            }
        }
    }

    /// Keeps a request, and returns the next response of its operation.
    fn receive(
        &self,
        request: http::Request<Bytes>,
    ) -> Result<http::Response<Body>, TransportError> {
        let mut all = self.calls();
        let own = all.iter_mut().filter(|calls| calls.fits(request.method(), request.uri().path()));
        // `/pets/mine` also fits `/pets/{id}`
        let Some(calls) = own.min_by_key(|calls| calls.generality()) else {
            let sentence =
                format!("the test has no response for `{} {}`", request.method(), request.uri());
            return Err(TransportError::not_sent(sentence));
        };
        calls.requests.push(request);
        let next = match calls.responses.front() {
            Some(Step::Response(response)) => Ok(http_response(
                response.status(),
                response.headers().clone(),
                Body::take(response.body()),
            )),
            Some(Step::Failure) | None => Err(TransportError::new("the test broke the connection")),
        };
        if calls.responses.len() > 1 {
            calls.responses.pop_front();
        }
        next
    }
}

fn http_response(status: StatusCode, headers: HeaderMap, body: Body) -> http::Response<Body> {
    let mut response = http::Response::new(body);
    *response.status_mut() = status;
    *response.headers_mut() = headers;
    response
}

fn is_same(one: &RequestSpec, other: &RequestSpec) -> bool {
    let patterns = |fields: &'static [Parameter]| fields.iter().filter_map(|field| field.segments);
    (one.method, one.path) == (other.method, other.path)
        && patterns(one.fields).eq(patterns(other.fields))
}

impl Calls {
    /// Of the operations that fit a request, the one with the least of this gets it.
    fn generality(&self) -> impl Ord + use<> {
        let spanning = segments::template_of(self.spec).map(|(template, _)| template.precedence());
        (spanning, self.spec.path.matches('{').count())
    }

    fn fits(&self, method: &Method, path: &str) -> bool {
        let template = self.spec.path.split('?').next().unwrap_or_default();
        let fits = || match segments::template_of(self.spec) {
            Some((template, _)) => template.capture(path).is_some(),
            None => template::fits(path, template),
        };
        self.spec.method == method.as_str() && fits()
    }
}

impl Transport for TestDouble {
    fn send(&self, request: http::Request<Body>) -> TransportFuture<'_> {
        Box::pin(async {
            let (parts, body) = request.into_parts();
            let body = body.collect(u64::MAX).await.map_err(TransportError::Body)?;
            self.receive(http::Request::from_parts(parts, body))
        })
    }

    fn is_in_process(&self) -> bool {
        true
    }
}

impl fmt::Debug for TestDouble {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let calls = self.calls();
        f.debug_list()
            .entries(
                calls
                    .iter()
                    .map(|calls| (calls.spec.method, calls.spec.path, calls.requests.len())),
            )
            .finish()
    }
}
