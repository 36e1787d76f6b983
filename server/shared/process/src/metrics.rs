//! The metrics of a system, next to those that the runtime has for requests.

use axum::body::Body;
use counterpart::server::RequestMetrics;
use http::Response;
use prometheus_client::encoding::text;
use prometheus_client::registry::Registry;
use std::sync::Arc;

/// The metrics of one process. Clones share them.
#[derive(Debug, Clone)]
pub struct Metrics {
    pub(crate) requests: RequestMetrics,
    own: Arc<Registry>,
}

impl Metrics {
    /// Measures the number and the duration of HTTP requests, plus whatever the system registers.
    pub fn new(register: impl FnOnce(&mut Registry)) -> Self {
        let mut own = Registry::default();
        register(&mut own);
        Self { requests: RequestMetrics::default(), own: Arc::new(own) }
    }

    /// The text that `/metrics` returns.
    pub fn render(&self) -> String {
        self.requests.render(&self.own_text())
    }

    pub(crate) fn response(&self) -> Response<Body> {
        self.requests.response(&self.own_text())
    }

    fn own_text(&self) -> String {
        let mut out = String::new();
        // Writing into a `String` cannot fail.
        let _ = text::encode_registry(&mut out, &self.own);
        out
    }
}
