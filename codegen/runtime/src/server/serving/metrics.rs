//! Metrics of requests in the OpenMetrics text format.

use super::log::LoggedResponse;
use prometheus_client::encoding::{EncodeLabelSet, text};
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::histogram::Histogram;
use prometheus_client::registry::Registry;
use std::time::Duration;

pub(super) const MEDIA_TYPE: &str = "application/openmetrics-text; version=1.0.0; charset=utf-8";
/// In seconds, as Prometheus' own libraries have them.
const BUCKETS: [f64; 11] = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0];

#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
struct ResponseLabels {
    operation: &'static str,
    status: u16,
    code: &'static str,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
struct OperationLabel {
    operation: &'static str,
}

pub(super) struct Metrics {
    registry: Registry,
    responses: Family<ResponseLabels, Counter>,
    durations: Family<OperationLabel, Histogram>,
}

impl Metrics {
    pub(super) fn new() -> Self {
        let (mut registry, responses) = (Registry::default(), Family::default());
        let durations: Family<OperationLabel, Histogram> = Family::new_with_constructor(|| Histogram::new(BUCKETS));
        let help = "HTTP responses by operation, status and problem code; `none` means no operation or no problem";
        registry.register("counterpart_http_requests", help, Family::clone(&responses));
        registry.register(
            "counterpart_http_request_duration_seconds",
            "Time until a response began",
            durations.clone(),
        );
        Self { registry, responses, durations }
    }

    pub(super) fn count(&self, response: LoggedResponse, duration: Duration) {
        let LoggedResponse { operation, status, code } = response;
        self.responses.get_or_create(&ResponseLabels { operation, status, code }).inc();
        self.durations.get_or_create(&OperationLabel { operation }).observe(duration.as_secs_f64());
    }

    pub(super) fn render(&self) -> String {
        let mut out = String::new();
        // Writing into a `String` cannot fail.
        let _ = text::encode(&mut out, &self.registry);
        out
    }
}
