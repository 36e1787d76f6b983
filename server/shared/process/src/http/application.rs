//! Serves the operations of a contract, with the operator pages around them.

use super::dispatch::Site;
use super::document::ApiDocument;
use super::limits::Limits;
use super::pages::{Page, Probe};
use super::problem_types::ProblemTypeBase;
use crate::metrics::Metrics;
use axum::body::Body;
use counterpart::server::{Service, ServiceError};
use http::{Request, Response};

/// Everything of a system that is not an operator page. Usually this is the generated [`Service`];
/// a system that also serves paths outside its contract has a type of its own around it.
pub trait Operations: Send + Sync + 'static {
    /// Handles a request.
    fn handle(&self, request: Request<Body>) -> impl Future<Output = Response<Body>> + Send;

    /// The generated service, whose contract defines the responses to requests that reach no
    /// operation.
    fn service(&self) -> &Service;

    /// Whether the handler of a request limits its time and its concurrency itself, so that
    /// [`Limits::requests`] and [`Limits::request_timeout`] do not apply. By default, this is true
    /// of pass-through operations.
    fn has_own_limits(&self, request: &Request<Body>) -> bool {
        self.service().is_pass_through(request.method(), request.uri())
    }

    /// Whether a request for `/metrics` is served, as it is by default. Otherwise it's passed to
    /// [`handle`](Self::handle) like any unknown path.
    fn may_read_metrics(&self, _: &Request<Body>) -> bool {
        true
    }
}

impl Operations for Service {
    async fn handle(&self, request: Request<Body>) -> Response<Body> {
        let Ok(response) = self.handle(request).await;
        response
    }

    fn service(&self) -> &Service {
        self
    }
}

/// One system as it is served over HTTP.
#[derive(Debug)]
pub struct Application<P, S = Service> {
    /// The generated service with its handlers.
    pub service: S,
    pub document: ApiDocument,
    pub probe: P,
    pub metrics: Metrics,
    pub limits: Limits,
}

impl<P: Probe, S: Operations> Site for Application<P, S> {
    type Page = Page;

    fn limits(&self) -> &Limits {
        &self.limits
    }

    fn metrics(&self) -> &Metrics {
        &self.metrics
    }

    fn find_page(&self, request: &Request<Body>) -> Option<Page> {
        let page = Page::find(request.uri().path())?;
        (page != Page::Metrics || self.service.may_read_metrics(request)).then_some(page)
    }

    async fn page(&self, page: Page, is_draining: bool) -> Response<Body> {
        page.response(self, is_draining).await
    }

    fn handle(&self, request: Request<Body>) -> impl Future<Output = Response<Body>> + Send {
        self.service.handle(request)
    }

    fn has_own_limits(&self, request: &Request<Body>) -> bool {
        self.service.has_own_limits(request)
    }

    fn problem_type_base(&self) -> Option<&ProblemTypeBase> {
        self.document.problem_type_base.as_ref()
    }

    fn error_response(&self, error: ServiceError, path: &str, detail: &str) -> Response<Body> {
        self.service.service().error_response(error, path, detail)
    }
}
