//! The application with the optional pages around it.

use super::log::{log_lazily, log_response};
use super::metrics::RequestMetrics;
use super::refusal::refuse;
use super::viewer::DocsPage;
use crate::server::{Operation, Service};
use axum::body::Body;
use axum::response::IntoResponse;
use http::header::CONTENT_TYPE;
use http::{Method, Request, Response, StatusCode};
use std::sync::Arc;
use std::time::Instant;
use tower_service::Service as _;

pub(super) struct Site {
    pub(super) router: axum::Router,
    /// The service whose responses refuse requests beyond the limits.
    pub(super) contract: Option<Service>,
    pub(super) docs: Option<Docs>,
    pub(super) metrics: Option<RequestMetrics>,
}

pub(super) struct Docs {
    pub(super) document: &'static str,
    /// A pointer, so that the linker leaves the viewer out of programs without it.
    pub(super) find_page: fn(&str) -> Option<DocsPage>,
}

impl Site {
    pub(super) async fn respond(self: Arc<Self>, request: Request<Body>) -> Response<Body> {
        let (since, method) = (Instant::now(), request.method().clone());
        let response = match refuse(&request, self.contract.as_ref()) {
            Some(refusal) => refusal,
            None => self.route(request).await,
        };
        match &self.metrics {
            None => log_lazily(&method, &response, || since.elapsed()),
            Some(metrics) => {
                let duration = since.elapsed();
                metrics.count(log_response(&method, &response, duration), duration);
            }
        }
        response
    }

    async fn route(&self, request: Request<Body>) -> Response<Body> {
        let page = self.find_page(&request);
        // A router is always ready, so it needs no `poll_ready`.
        let Ok(response) = self.router.clone().call(request).await;
        let is_unknown =
            || response.status() == StatusCode::NOT_FOUND && response.extensions().get::<&Operation>().is_none();
        match page {
            Some(Page::Metrics(metrics)) if is_unknown() => metrics.response(""),
            Some(Page::Docs(docs, page)) if is_unknown() => page.response(docs.document),
            _ => response,
        }
    }

    /// The page that replaces a 404. It is found before the request is routed, so that no request needs a copy of its path.
    fn find_page(&self, request: &Request<Body>) -> Option<Page<'_>> {
        if !matches!(*request.method(), Method::GET | Method::HEAD) {
            return None;
        }
        match request.uri().path() {
            "/metrics" => self.metrics.as_ref().map(Page::Metrics),
            path => self.docs.as_ref().and_then(|docs| Some(Page::Docs(docs, (docs.find_page)(path)?))),
        }
    }
}

enum Page<'s> {
    Metrics(&'s RequestMetrics),
    Docs(&'s Docs, DocsPage),
}
