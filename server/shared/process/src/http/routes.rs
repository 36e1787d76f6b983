//! Serves a router that has no contract.

use super::dispatch::Site;
use super::limits::Limits;
use super::pages::{TEXT, response, with_status};
use crate::metrics::Metrics;
use axum::Router;
use axum::body::Body;
use counterpart::server::ServiceError;
use http::{Method, Request, Response, StatusCode};
use tower_service::Service;

pub(super) struct Routes {
    pub(super) router: Router,
    pub(super) metrics: Metrics,
    pub(super) limits: Limits,
}

/// The only reserved page. All other paths belong to the author of the router.
pub(super) struct Health;

impl Site for Routes {
    type Page = Health;

    fn limits(&self) -> &Limits {
        &self.limits
    }

    fn metrics(&self) -> &Metrics {
        &self.metrics
    }

    fn find_page(&self, request: &Request<Body>) -> Option<Health> {
        (request.uri().path() == "/healthz").then_some(Health)
    }

    async fn page(&self, _: Health, _: bool) -> Response<Body> {
        response(TEXT, "alive\n")
    }

    async fn handle(&self, request: Request<Body>) -> Response<Body> {
        let is_for_metrics = request.uri().path() == "/metrics"
            && matches!(*request.method(), Method::GET | Method::HEAD);
        // A router is always ready, so it needs no `poll_ready`.
        let Ok(routed) = self.router.clone().call(request).await;
        if is_for_metrics && routed.status() == StatusCode::NOT_FOUND {
            return self.metrics.response();
        }
        routed
    }

    fn error_response(&self, error: ServiceError, _: &str, detail: &str) -> Response<Body> {
        let status = match error {
            ServiceError::PathNotFound => StatusCode::NOT_FOUND,
            ServiceError::MethodNotAllowed => StatusCode::METHOD_NOT_ALLOWED,
            ServiceError::RequestTimeout => StatusCode::REQUEST_TIMEOUT,
            ServiceError::UriTooLong => StatusCode::URI_TOO_LONG,
            ServiceError::HeadersTooLarge => StatusCode::REQUEST_HEADER_FIELDS_TOO_LARGE,
            ServiceError::Overloaded => StatusCode::SERVICE_UNAVAILABLE,
        };
        with_status(status, response(TEXT, format!("{detail}\n")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::HttpServer;
    use axum::routing::get;
    use std::time::Duration;
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::{TcpListener, TcpStream};

    /// Requests each path from one server, and expects the text in its response.
    async fn check(router: Router, limits: Limits, cases: &[(&str, &str)]) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        let server = HttpServer::start_router(listener, router, Metrics::new(|_| {}), limits);
        for (path, expected) in cases {
            let mut stream = TcpStream::connect(address).await.unwrap();
            let request = format!("GET {path} HTTP/1.1\r\nHost: test\r\nConnection: close\r\n\r\n");
            stream.write_all(request.as_bytes()).await.unwrap();
            let mut text = String::new();
            stream.read_to_string(&mut text).await.unwrap();
            assert!(text.contains(expected), "{path}: {text}");
        }
        server.drain().await;
    }

    #[tokio::test]
    async fn a_router_keeps_its_paths() {
        let cases =
            [("/docs", "mine"), ("/readyz", "mine"), ("/metrics", "mine"), ("/healthz", "alive")];
        check(Router::new().fallback(get("mine")), Limits::default(), &cases).await;
    }

    #[tokio::test]
    async fn responses_are_counted() {
        let cases = [
            ("/docs", "404 Not Found"),
            ("/metrics", r#"status="404",code="none"} 1"#),
            ("/metrics", r#"counterpart_http_request_duration_seconds_count{operation="none"} 2"#),
        ];
        check(Router::new(), Limits::default(), &cases).await;
    }

    #[tokio::test]
    async fn limits_are_enforced() {
        let cases = [("/", "503 Service Unavailable"), ("/healthz", "alive")];
        check(Router::new(), Limits { requests: 0, ..Limits::default() }, &cases).await;
        check(
            Router::new(),
            Limits { header_fields: 1, ..Limits::default() },
            &[("/", "431 Request")],
        )
        .await;
    }

    #[test]
    fn connections_read_more_header_fields_than_are_accepted() {
        let read = |header_fields| {
            Limits { header_fields, ..Limits::default() }.of_connections().header_fields
        };
        assert_eq!([read(100), read(1000)], [400, 1100]);
    }

    #[tokio::test]
    async fn the_time_for_a_request_may_be_unlimited() {
        let limits = Limits { request_timeout: Duration::MAX, ..Limits::default() };
        check(Router::new().fallback(get("mine")), limits, &[("/", "mine")]).await;
    }
}
