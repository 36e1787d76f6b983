//! A response of the application, before the budget has admitted it.
//!
//! Only the connection knows whether a response is sent or replaced with a refusal, so it decides
//! when a request is logged and counted.

use super::log::{LoggedResponse, log_lazily};
use super::site::Site;
use crate::server::Operation;
use axum::body::Body;
use http::{Method, Response};
use pin_project_lite::pin_project;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Instant;

pub(super) struct Reply {
    pub(super) response: Response<Body>,
    pub(super) report: Option<Report>,
}

impl Reply {
    pub(super) fn unreported(response: Response<Body>) -> Self {
        Self { response, report: None }
    }
}

/// The log line and the metrics of a request, which still lack its final response.
pub(super) struct Report {
    pub(super) site: Arc<Site>,
    pub(super) since: Instant,
    /// If this is `None`, the operation is taken from the extensions of the response.
    pub(super) operation: Option<&'static Operation>,
}

impl Report {
    /// Keeps the operation of a response that is about to be replaced.
    pub(super) fn with_operation_of(mut self, response: &Response<Body>) -> Self {
        self.operation = self.operation.or_else(|| response.extensions().get().copied());
        self
    }

    pub(super) fn write(&self, method: &Method, response: &Response<Body>) {
        match &self.site.metrics {
            None => log_lazily(method, response, self.operation, || self.since.elapsed()),
            Some(metrics) => {
                let duration = self.since.elapsed();
                log_lazily(method, response, self.operation, || duration);
                metrics.count(LoggedResponse::of(response, self.operation), duration);
            }
        }
    }
}

pin_project! {
    /// The future of an application that has its own log. An `async` block would have room for that
    /// future twice.
    pub(super) struct Unreported<F> {
        #[pin]
        response: F,
    }
}

impl<F> Unreported<F> {
    pub(super) fn new(response: F) -> Self {
        Self { response }
    }
}

impl<F: Future<Output = Response<Body>>> Future for Unreported<F> {
    type Output = Reply;

    fn poll(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Reply> {
        self.project().response.poll(context).map(Reply::unreported)
    }
}
