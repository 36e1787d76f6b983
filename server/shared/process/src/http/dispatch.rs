//! Passes each request to an operator page or to the operations, and logs and counts the response.
//!
//! The systems share the connection loop of `counterpart::server::serve`, but not its pages. Theirs
//! take precedence over routes, respond during overload, and refuse other methods with 405. Probes
//! and balancers rely on that, while the pages of `serve` only take the place of a 404.

use super::limits::Limits;
use super::problem_types::ProblemTypeBase;
use super::request_id;
use crate::metrics::Metrics;
use axum::body::Body;
use counterpart::server::{Overloaded, REQUEST_ID, ServiceError, log_response};
use http::header::{ALLOW, CONNECTION};
use http::{HeaderValue, Method, Request, Response, StatusCode};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};
use tokio::sync::Semaphore;

/// Extra time after the deadline of an operation, in which the operation itself can respond with
/// its problem. A request that takes even longer has not started to change anything.
const GRACE: Duration = Duration::from_secs(2);

/// What a server serves: a contract with its operator pages, or any router.
pub(super) trait Site: Send + Sync + 'static {
    /// A page that is only read, and that responds even if the server is overloaded.
    type Page: Send;

    fn limits(&self) -> &Limits;

    fn metrics(&self) -> &Metrics;

    fn find_page(&self, request: &Request<Body>) -> Option<Self::Page>;

    fn page(
        &self,
        page: Self::Page,
        is_draining: bool,
    ) -> impl Future<Output = Response<Body>> + Send;

    /// Handles a request that is not for a page.
    fn handle(&self, request: Request<Body>) -> impl Future<Output = Response<Body>> + Send;

    fn has_own_limits(&self, _: &Request<Body>) -> bool {
        false
    }

    fn problem_type_base(&self) -> Option<&ProblemTypeBase> {
        None
    }

    fn error_response(&self, error: ServiceError, path: &str, detail: &str) -> Response<Body>;
}

/// Handles the requests of all connections.
#[derive(Debug)]
pub(super) struct Dispatcher<S> {
    site: S,
    /// One permit per operation that may run at the same time.
    operations: Semaphore,
    is_draining: AtomicBool,
}

impl<S: Site> Dispatcher<S> {
    pub(super) fn new(site: S) -> Self {
        let operations = Semaphore::new(site.limits().requests);
        Self { site, operations, is_draining: AtomicBool::new(false) }
    }

    fn limits(&self) -> &Limits {
        self.site.limits()
    }

    /// Makes `/readyz` report that the server is shutting down.
    pub(super) fn start_draining(&self) {
        self.is_draining.store(true, Ordering::Relaxed);
    }

    pub(super) async fn handle(self: Arc<Self>, mut request: Request<Body>) -> Response<Body> {
        let since = Instant::now();
        let id = request_id::assign(request.headers_mut());
        let method = request.method().clone();
        let mut response = self.dispatch(request).await;
        if let Some(base) = self.site.problem_type_base() {
            response = base.apply_to_response(response).await;
        }
        response.headers_mut().insert(REQUEST_ID, id);
        let duration = since.elapsed();
        self.site.metrics().requests.count(log_response(&method, &response, duration), duration);
        response
    }

    async fn dispatch(&self, request: Request<Body>) -> Response<Body> {
        if !self.limits().accept_headers(request.headers()) {
            return self.error_response(
                &request,
                ServiceError::HeadersTooLarge,
                "the header section is too large",
            );
        }
        if let Some(page) = self.site.find_page(&request) {
            return self.page(request, page).await;
        }
        // On a connection beyond the limit, only the operator pages work.
        let is_beyond_limit = request.extensions().get::<Overloaded>().is_some();
        if !is_beyond_limit && self.site.has_own_limits(&request) {
            return self.site.handle(request).await;
        }
        let Some(_permit) = self.operations.try_acquire().ok().filter(|_| !is_beyond_limit) else {
            let mut response = self.error_response(
                &request,
                ServiceError::Overloaded,
                "the server is overloaded; try again later",
            );
            if is_beyond_limit {
                close_connection(&mut response);
            }
            return response;
        };
        self.operation(request).await
    }

    async fn page(&self, request: Request<Body>, page: S::Page) -> Response<Body> {
        if !matches!(*request.method(), Method::GET | Method::HEAD) {
            let mut response = self.error_response(
                &request,
                ServiceError::MethodNotAllowed,
                "method not allowed; allowed methods: GET, HEAD",
            );
            response.headers_mut().insert(ALLOW, HeaderValue::from_static("GET, HEAD"));
            return response;
        }
        let mut response = self.site.page(page, self.is_draining.load(Ordering::Relaxed)).await;
        if has_body(&request) {
            close_connection(&mut response);
        }
        response
    }

    async fn operation(&self, request: Request<Body>) -> Response<Body> {
        let timeout = self.limits().request_timeout.saturating_add(GRACE);
        let path = request.uri().path().to_owned();
        let Ok(mut response) = tokio::time::timeout(timeout, self.site.handle(request)).await
        else {
            tracing::error!("an operation exceeded its deadline");
            let detail = "the server took too long to respond; try again later";
            return self.site.error_response(ServiceError::Overloaded, &path, detail);
        };
        if response.status() == StatusCode::REQUEST_TIMEOUT {
            close_connection(&mut response);
        }
        response
    }

    /// A problem that belongs to no operation.
    fn error_response(
        &self,
        request: &Request<Body>,
        error: ServiceError,
        detail: &str,
    ) -> Response<Body> {
        let mut response = self.site.error_response(error, request.uri().path(), detail);
        if has_body(request) {
            close_connection(&mut response);
        }
        response
    }
}

/// Whether a request has a body. If it was not read, the next request on the connection cannot be
/// found.
fn has_body(request: &Request<Body>) -> bool {
    !http_body::Body::is_end_stream(request.body())
}

fn close_connection(response: &mut Response<Body>) {
    response.headers_mut().insert(CONNECTION, HeaderValue::from_static("close"));
}
