//! The application with the optional pages around it.

use super::acceptor::Overloaded;
use super::log::log_response;
use super::metrics::{self, Metrics};
use super::viewer::ViewerFile;
use crate::server::Operation;
use axum::body::Body;
use axum::response::{IntoResponse, Redirect};
use http::header::{CACHE_CONTROL, CONNECTION, CONTENT_TYPE, RETRY_AFTER};
use http::{Method, Request, Response, StatusCode};
use std::sync::Arc;
use std::time::Instant;
use tower_service::Service as _;

pub(super) struct Site {
    pub(super) router: axum::Router,
    pub(super) docs: Option<Docs>,
    pub(super) metrics: Option<Metrics>,
}

pub(super) struct Docs {
    pub(super) document: &'static str,
    /// A pointer, so that the linker leaves the viewer out of programs without it.
    pub(super) find_file: fn(&str) -> Option<&'static ViewerFile>,
}

impl Site {
    pub(super) async fn respond(self: Arc<Self>, request: Request<Body>) -> Response<Body> {
        let (since, method) = (Instant::now(), request.method().clone());
        let response =
            if request.extensions().get::<Overloaded>().is_some() { overloaded() } else { self.route(request).await };
        let logged = log_response(&method, &response, since.elapsed());
        if let Some(metrics) = &self.metrics {
            metrics.count(logged, since.elapsed());
        }
        response
    }

    async fn route(&self, request: Request<Body>) -> Response<Body> {
        let (method, target) = (request.method().clone(), request.uri().clone());
        // A router is always ready, so it needs no `poll_ready`.
        let Ok(response) = self.router.clone().call(request).await;
        let is_unknown =
            response.status() == StatusCode::NOT_FOUND && response.extensions().get::<&Operation>().is_none();
        let page =
            if is_unknown && matches!(method, Method::GET | Method::HEAD) { self.page(target.path()) } else { None };
        page.unwrap_or(response)
    }

    fn page(&self, path: &str) -> Option<Response<Body>> {
        let fresh = |media_type| [(CONTENT_TYPE, media_type), (CACHE_CONTROL, "no-store")];
        if path == "/metrics" {
            return Some((fresh(metrics::MEDIA_TYPE), self.metrics.as_ref()?.render()).into_response());
        }
        let docs = self.docs.as_ref()?;
        match path {
            "/openapi.json" => Some((fresh("application/json"), docs.document).into_response()),
            "/docs/" => Some(Redirect::permanent("../docs").into_response()),
            _ => (docs.find_file)(path).map(ViewerFile::response),
        }
    }
}

fn overloaded() -> Response<Body> {
    let problem = r#"{"type":"about:blank","title":"Service Unavailable","status":503,"detail":"the server is overloaded; try again later"}"#;
    let headers = [(CONTENT_TYPE, "application/problem+json"), (RETRY_AFTER, "1"), (CONNECTION, "close")];
    (StatusCode::SERVICE_UNAVAILABLE, headers, problem).into_response()
}
