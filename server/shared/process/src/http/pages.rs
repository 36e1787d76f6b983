//! The pages that are not operations of the contract: health, metrics and documentation.

use super::application::Application;
use axum::body::Body;
use counterpart::server::DocsPage;
use http::header::{CACHE_CONTROL, CONTENT_TYPE};
use http::{HeaderValue, Response, StatusCode};

pub(super) const TEXT: &str = "text/plain; charset=utf-8";

/// What the server has to ask the system for its operator pages.
///
/// Implementations limit how long they wait, for example for a database: monitoring needs a
/// response above all when something hangs.
pub trait Probe: Send + Sync + 'static {
    /// Checks that operations can be served. `/readyz` responds with 503 and the reason if they
    /// cannot.
    fn check_ready(&self) -> impl Future<Output = Result<(), &'static str>> + Send;

    /// Updates gauges that are only measured on demand. Called for each request to `/metrics`.
    fn update_metrics(&self) -> impl Future<Output = ()> + Send;
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Page {
    Health,
    Readiness,
    Metrics,
    YamlDocument,
    Docs(DocsPage),
}

impl Page {
    pub(super) fn find(path: &str) -> Option<Self> {
        match path {
            "/healthz" => Some(Self::Health),
            "/readyz" => Some(Self::Readiness),
            "/metrics" => Some(Self::Metrics),
            "/openapi.yaml" => Some(Self::YamlDocument),
            path => DocsPage::find(path).map(Self::Docs),
        }
    }

    pub(super) async fn response<P: Probe, S>(
        self,
        application: &Application<P, S>,
        is_draining: bool,
    ) -> Response<Body> {
        match self {
            Self::Health => response(TEXT, "alive\n"),
            Self::Readiness => {
                let ready = if is_draining {
                    Err("shutting down")
                } else {
                    application.probe.check_ready().await
                };
                match ready {
                    Ok(()) => response(TEXT, "ready\n"),
                    Err(reason) => with_status(
                        StatusCode::SERVICE_UNAVAILABLE,
                        response(TEXT, format!("{reason}\n")),
                    ),
                }
            }
            Self::Metrics => {
                application.probe.update_metrics().await;
                application.metrics.response()
            }
            Self::YamlDocument => response("application/yaml", application.document.yaml.clone()),
            Self::Docs(page) => page.response(application.document.json),
        }
    }
}

/// A response with status 200 that must not be cached.
pub(super) fn response(media_type: &'static str, body: impl Into<Body>) -> Response<Body> {
    let mut response = Response::new(body.into());
    response.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static(media_type));
    response.headers_mut().insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}

pub(super) fn with_status(status: StatusCode, mut response: Response<Body>) -> Response<Body> {
    *response.status_mut() = status;
    response
}
