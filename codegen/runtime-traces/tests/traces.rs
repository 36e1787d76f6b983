//! Calls from a generated client to a generated server, as a collector sees them.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use counterpart::client::{Transport, TransportFuture};
use counterpart::server::{Call, Failure, Service};
use counterpart_test_support::collector::{Collector, Span};
use counterpart_traces::Traces;
use provisioner::client::Client;
use provisioner::operations::{
    ApplyError, ApplyRequest, ApplyResponse, GetOperationError, GetOperationRequest, GetOperationResponse,
    InspectError, InspectRequest, InspectResponse, PlanError, PlanRequest, PlanResponse,
};
use provisioner::server::{Provisioner, Router};
use provisioner::types::OperationId;
use provisioner::version::V0_2_0;
use tracing::Instrument;
use tracing_subscriber::prelude::*;

const FOREIGN_TRACE: &str = "0af7651916cd43dd8448eb211c80319c";

struct Handlers;

fn broken<T, E>() -> Result<T, Failure<E>> {
    tracing::debug_span!("database").in_scope(|| tracing::info!("not exported"));
    Err(std::io::Error::other("the disk is gone").into())
}

impl Provisioner for Handlers {
    type Implements = V0_2_0;

    async fn plan(&self, _: Call, _: PlanRequest) -> Result<PlanResponse, Failure<PlanError>> {
        broken()
    }
    async fn apply(&self, _: Call, _: ApplyRequest) -> Result<ApplyResponse, Failure<ApplyError>> {
        broken()
    }
    async fn inspect(&self, _: Call, _: InspectRequest) -> Result<InspectResponse, Failure<InspectError>> {
        broken()
    }
    async fn get_operation(
        &self,
        _: Call,
        _: GetOperationRequest,
    ) -> Result<GetOperationResponse, Failure<GetOperationError>> {
        broken()
    }
}

/// Serves on another thread, so that only header fields can connect the spans.
struct Remote(Service);

impl Transport for Remote {
    fn send(&self, request: http::Request<counterpart::Body>) -> TransportFuture<'_> {
        let service = self.0.clone();
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        let response = std::thread::spawn(move || runtime.block_on(async { service.send(request).await }));
        Box::pin(std::future::ready(response.join().unwrap()))
    }
}

/// The names from the root of a trace to a span.
fn path(spans: &[Span], span: &Span) -> String {
    match spans.iter().find(|parent| parent.id == span.parent && parent.trace == span.trace) {
        Some(parent) => format!("{} > {}", path(spans, parent), span.name),
        None if span.trace == FOREIGN_TRACE => format!("foreign {} > {}", span.parent, span.name),
        None => span.name.clone(),
    }
}

#[tokio::test]
async fn a_trace_is_passed_on_and_taken_up() {
    let collector = Collector::start();
    let traces = Traces::to_collector(&format!("http://{}", collector.address()), "shop").unwrap();
    tracing_subscriber::registry().with(traces.layer()).init();
    let client = Client::new(Remote(Router { provisioner: Handlers }.into_service()), V0_2_0);
    let id = "3fa85f64-5717-4562-b3fc-2c963f66afa6";
    let request = GetOperationRequest::new(OperationId::new(id.parse::<counterpart::Uuid>().unwrap()).unwrap());

    client.get_operation(&request).instrument(tracing::info_span!("job")).await.unwrap_err();
    for sent in [format!("00-{FOREIGN_TRACE}-b7ad6b7169203331-01"), "malformed".to_owned()] {
        client.get_operation(&request).with_header("traceparent", sent).await.unwrap_err();
    }
    tracing::debug_span!("database").in_scope(|| {});
    drop(traces);

    let spans = collector.spans();
    let paths: Vec<String> =
        spans.iter().filter(|span| span.name == "database").map(|span| path(&spans, span)).collect();
    let served = "GET /operations/{operationId} > database";
    assert_eq!(
        paths,
        [format!("job > call > {served}"), format!("foreign b7ad6b7169203331 > {served}"), served.to_owned()]
    );
    let operation = spans.iter().find(|span| span.kind == "SPAN_KIND_SERVER").unwrap();
    assert!(operation.service == "shop" && operation.details.contains("the disk is gone"), "{operation:?}");
    assert!(spans.iter().all(|span| !span.details.contains(id) && !span.details.contains("not exported")));
}
