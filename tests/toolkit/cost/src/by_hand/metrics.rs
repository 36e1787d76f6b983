//! The metrics of `serve`, written by hand: a middleware of axum with `prometheus_client`.

use std::sync::Arc;
use std::time::Instant;

use axum::Router;
use axum::extract::{MatchedPath, Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::Response;
use axum::routing::get;
use prometheus_client::encoding::{EncodeLabelSet, text};
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::histogram::Histogram;
use prometheus_client::registry::Registry;

const BOUNDS: [f64; 11] = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0];

#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
struct RequestLabels {
    route: String,
    status: u16,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
struct DurationLabels {
    route: String,
}

struct Metrics {
    requests: Family<RequestLabels, Counter>,
    durations: Family<DurationLabels, Histogram>,
}

/// Counts and times the requests for the routes of `router`, and adds `/metrics` and `/healthz`.
pub fn with_health_and_metrics(router: Router) -> Router {
    let metrics = Metrics {
        requests: Family::default(),
        durations: Family::new_with_constructor(|| Histogram::new(BOUNDS)),
    };
    let mut registry = Registry::default();
    registry.register("http_requests", "Responses", metrics.requests.clone());
    registry.register("http_request_duration_seconds", "Durations", metrics.durations.clone());

    router
        .route_layer(from_fn_with_state(Arc::new(metrics), count))
        .route("/metrics", get(render).with_state(Arc::new(registry)))
        .route("/healthz", get(|| async { "ok" }))
}

async fn count(
    State(metrics): State<Arc<Metrics>>,
    path: MatchedPath,
    request: Request,
    next: Next,
) -> Response {
    let began = Instant::now();
    let response = next.run(request).await;
    let seconds = began.elapsed().as_secs_f64();

    let labels =
        RequestLabels { route: path.as_str().to_owned(), status: response.status().as_u16() };
    metrics.requests.get_or_create(&labels).inc();
    metrics.durations.get_or_create(&DurationLabels { route: labels.route }).observe(seconds);
    response
}

async fn render(State(registry): State<Arc<Registry>>) -> String {
    let mut page = String::new();
    // Writing into a `String` cannot fail.
    let _ = text::encode(&mut page, &registry);
    page
}
