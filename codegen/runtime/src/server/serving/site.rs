//! The application with the optional pages around it.

use super::metrics::RequestMetrics;
use super::peer::Peer;
use super::refusal::refuse;
use super::reply::{Reply, Report};
use super::viewer::{DocsPage, uncached};
use crate::server::routing::shortcut::{App, AppFuture};
use crate::server::{Operation, Service};
use axum::body::Body;
use http::{Method, Request, Response, StatusCode};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Instant;

pub(super) struct Site {
    pub(super) app: App,
    /// The service whose responses refuse requests beyond the limits.
    pub(super) contract: Option<Service>,
    pub(super) health: Option<Health>,
    pub(super) readiness: Option<Health>,
    /// True from the start of the shutdown, when the readiness endpoint begins to fail.
    is_stopping: AtomicBool,
    pub(super) docs: Option<Docs>,
    /// Counts the requests.
    pub(super) metrics: Option<RequestMetrics>,
    /// What `/metrics` shows, if this site has that page.
    pub(super) metrics_page: Option<RequestMetrics>,
}

/// The health endpoint or the readiness endpoint.
pub(super) struct Health {
    path: String,
    /// The contract has an operation with this path. The page then only replaces a 404, which a
    /// probe gets if the service is nested under a prefix.
    is_declared: bool,
}

impl Health {
    pub(super) fn at(path: &str) -> Self {
        Self { path: format!("/{}", path.trim_start_matches('/')), is_declared: false }
    }

    fn stopping_response() -> Response<Body> {
        let mut response = uncached("text/plain; charset=utf-8", "shutting down");
        *response.status_mut() = StatusCode::SERVICE_UNAVAILABLE;
        response
    }

    fn response() -> Response<Body> {
        uncached("text/plain; charset=utf-8", "ok")
    }
}

pub(super) struct Docs {
    pub(super) document: &'static str,
    /// A pointer, so that the linker leaves the viewer out of programs without it.
    pub(super) find_page: fn(&str) -> Option<DocsPage>,
}

impl Site {
    pub(super) fn new(app: App) -> Self {
        Self {
            contract: app.service.clone(),
            app,
            health: None,
            readiness: None,
            is_stopping: AtomicBool::new(false),
            docs: None,
            metrics: None,
            metrics_page: None,
        }
    }

    /// A site that has nothing but `/metrics`.
    pub(super) fn for_metrics(metrics: RequestMetrics) -> Self {
        Self { metrics_page: Some(metrics), ..Self::new(App::new(axum::Router::new())) }
    }

    /// Lets an operation of the contract take precedence over a health or readiness endpoint with
    /// the same path.
    pub(super) fn prefer_declared_health(&mut self) {
        let Some(contract) = &self.contract else { return };
        for health in self.health.iter_mut().chain(&mut self.readiness) {
            let is_its_path = |path| {
                let mut bases = contract.inner.base_paths.iter();
                bases.any(|base| health.path.strip_prefix(base) == Some(path))
            };
            let operations = contract.surface().operations.iter();
            let mut requests = operations.map(|operation| operation.request);
            health.is_declared =
                requests.any(|request| request.method == "GET" && is_its_path(request.path));
        }
    }

    /// Waits for the shutdown to begin, and then makes the readiness endpoint fail.
    pub(super) async fn fail_readiness_after(&self, shutdown: impl Future<Output = ()>) {
        shutdown.await;
        self.is_stopping.store(true, Ordering::Relaxed);
    }

    // An `async fn` would keep the request in its future, which is copied to the heap.
    pub(super) fn respond(
        self: Arc<Self>,
        request: Request<Body>,
        peer: Peer,
    ) -> impl Future<Output = Reply> {
        let since = Instant::now();
        let (page, pending) = match refuse(&request, self.contract.as_ref()) {
            Some(refusal) => (None, AppFuture::ready(refusal)),
            None => match self.find_page(&request) {
                Some(Page::Health { is_declared: false }) => {
                    (None, AppFuture::ready(Health::response()))
                }
                Some(Page::Stopping) => (None, AppFuture::ready(Health::stopping_response())),
                page => (page, self.app.call(request, peer)),
            },
        };
        let operation = pending.operation();
        let page = page.filter(|_| operation.is_none());
        async move {
            let mut response = pending.await;
            if let Some(page) = page.and_then(|page| self.replace_unknown(&response, page)) {
                response = page;
            }
            Reply { response, report: Some(Report { site: self, since, operation }) }
        }
    }

    /// The response of a page, unless the application knows its path.
    fn replace_unknown(&self, response: &Response<Body>, page: Page) -> Option<Response<Body>> {
        if response.status() != StatusCode::NOT_FOUND
            || response.extensions().get::<&Operation>().is_some()
        {
            return None;
        }
        match page {
            Page::Health { .. } => Some(Health::response()),
            Page::Stopping => Some(Health::stopping_response()),
            Page::Metrics => self.metrics_page.as_ref().map(|metrics| metrics.response("")),
            Page::Docs(page) => self.docs.as_ref().map(|docs| page.response(docs.document)),
        }
    }

    /// The page is found before the request is routed, so that no request needs a copy of its path.
    fn find_page(&self, request: &Request<Body>) -> Option<Page> {
        if !matches!(*request.method(), Method::GET | Method::HEAD) {
            return None;
        }

        let path = request.uri().path();
        let is_requested = |endpoint: &&Health| endpoint.path == path;
        let readiness = self.readiness.as_ref().filter(is_requested);
        if readiness.is_some() && self.is_stopping.load(Ordering::Relaxed) {
            return Some(Page::Stopping);
        }
        if let Some(health) = readiness.or(self.health.as_ref().filter(is_requested)) {
            return Some(Page::Health { is_declared: health.is_declared });
        }
        match path {
            "/metrics" => Some(Page::Metrics),
            path => self.docs.as_ref().and_then(|docs| (docs.find_page)(path)).map(Page::Docs),
        }
    }
}

#[derive(Clone, Copy)]
enum Page {
    Health {
        is_declared: bool,
    },
    /// The readiness endpoint during shutdown.
    Stopping,
    Metrics,
    Docs(DocsPage),
}
