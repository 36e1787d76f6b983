//! Calls from a generated client to a generated server, as a collector sees them.

use std::time::Duration;

use counterpart::client::{PlainHttpTransport, Repetition, Transport, TransportFuture};
use counterpart_test_support::collector::Collector;
use counterpart_traces::Traces;
use provisioner::prelude::*;
use provisioner::types::OperationId;
use provisioner::version::V0_2_0;
use tracing::Instrument;
use tracing_subscriber::prelude::*;

use crate::{FOREIGN_TRACE, conventions, exported, path};

const ID: &str = "3fa85f64-5717-4562-b3fc-2c963f66afa6";

struct Handlers;

fn broken<T, E>() -> Result<T, Failure<E>> {
    tracing::debug_span!("database").in_scope(|| tracing::info!("not exported"));
    Err(std::io::Error::other("the disk is gone").into())
}

impl Provisioner for Handlers {
    type Implements = V0_2_0;

    async fn plan(&self, _: Call, _: PlanRequest) -> PlanResult {
        broken()
    }

    async fn apply(&self, _: Call, _: ApplyRequest) -> ApplyResult {
        broken()
    }

    async fn inspect(&self, _: Call, _: InspectRequest) -> InspectResult {
        broken()
    }

    async fn get_operation(&self, _: Call, _: GetOperationRequest) -> GetOperationResult {
        broken()
    }
}

/// Serves on another thread, so that only header fields can connect the spans.
struct Remote(Service);

impl Transport for Remote {
    fn send(&self, request: http::Request<counterpart::Body>) -> TransportFuture<'_> {
        let service = self.0.clone();
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        let response =
            std::thread::spawn(move || runtime.block_on(async { service.send(request).await }));
        Box::pin(std::future::ready(response.join().unwrap()))
    }
}

/// Responds with a status, or never.
struct Fixed(Option<u16>);

impl Transport for Fixed {
    fn send(&self, _: http::Request<counterpart::Body>) -> TransportFuture<'_> {
        let Some(status) = self.0 else { return Box::pin(std::future::pending()) };
        let response =
            http::Response::builder().status(status).body(counterpart::Body::empty()).unwrap();
        Box::pin(std::future::ready(Ok(response)))
    }
}

fn id() -> OperationId {
    OperationId::new(ID.parse::<counterpart::Uuid>().unwrap()).unwrap()
}

#[tokio::test]
async fn a_trace_is_passed_on_and_taken_up() {
    let collector = Collector::start();
    let traces = Traces::to_collector(&format!("http://{}", collector.address()), "shop").unwrap();
    tracing_subscriber::registry().with(traces.layer()).init();
    let client = Client::new(Remote(Router { provisioner: Handlers }.into_service()), V0_2_0);

    client.get_operation(id()).instrument(tracing::info_span!("job")).await.unwrap_err();
    for sent in [format!("00-{FOREIGN_TRACE}-b7ad6b7169203331-01"), "malformed".to_owned()] {
        client.get_operation(id()).with_header("traceparent", sent).await.unwrap_err();
    }
    tracing::debug_span!("database").in_scope(|| {});
    drop(traces);

    let spans = collector.spans();
    let paths: Vec<String> = spans
        .iter()
        .filter(|span| span.name == "database")
        .map(|span| path(&spans, span))
        .collect();
    let served = "GET /operations/{operationId} > database";
    assert_eq!(
        paths,
        [
            format!("job > call > {served}"),
            format!("foreign b7ad6b7169203331 > {served}"),
            served.to_owned()
        ]
    );
    let operation = spans.iter().find(|span| span.kind == "SPAN_KIND_SERVER").unwrap();
    assert!(
        operation.service == "shop" && operation.details.contains("the disk is gone"),
        "{operation:?}"
    );
    assert!(
        spans
            .iter()
            .all(|span| !span.details.contains(ID) && !span.details.contains("not exported"))
    );
}

#[test]
fn both_sides_follow_the_conventions() {
    let mut port = 0;
    let spans = exported(async {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        port = listener.local_addr().unwrap().port();
        let server = serve(listener, Router { provisioner: Handlers }.into_service());
        tokio::spawn(server.with_shutdown(std::future::pending()).into_future());
        let client =
            Client::new(PlainHttpTransport::new(format!("http://127.0.0.1:{port}")), V0_2_0);
        client.get_operation(id()).await.unwrap_err();
    });
    let outcome = r#"error.type="500" http.request.method="GET" http.response.status_code=500"#;
    let server = format!(r#"server.address="127.0.0.1" server.port={port}"#);
    let network = r#"network.peer.address="127.0.0.1" network.protocol.version="1.1""#;
    let route = "/operations/{operationId}";
    let redacted = "/operations/REDACTED";
    assert_eq!(
        conventions(&spans, "SERVER"),
        [format!(
            r#"{outcome} http.route="{route}" {network} {server} url.path="{redacted}" url.scheme="http""#
        )]
    );
    assert_eq!(
        conventions(&spans, "CLIENT"),
        [format!(
            r#"{outcome} {server} url.full="http://127.0.0.1:{port}{redacted}" url.template="{route}""#
        )]
    );
}

#[test]
fn a_rejected_request_is_no_error_of_the_server_and_keeps_its_secrets() {
    let spans = exported(async {
        let request =
            http::Request::get("/operations/secret?key=secret").header("host", "ada:secret@shop");
        let request =
            request.header("x-forwarded-proto", "https").body(counterpart::Body::empty()).unwrap();
        let service = Router { provisioner: Handlers }.into_service();
        assert!(service.send(request).await.unwrap().status().is_client_error());
    });
    assert!(!spans[0].is_error && !spans[0].details.contains("secret"), "{spans:?}");
    let end = r#"server.address="shop" url.path="/operations/REDACTED" url.scheme="https""#;
    assert!(conventions(&spans, "SERVER")[0].ends_with(end), "{spans:?}");
}

#[test]
fn a_failed_call_names_the_kind_of_its_failure() {
    let spans = exported(async {
        tokio::time::pause();
        for (status, attempts) in [(None, 1), (Some(418), 1), (Some(302), 1), (Some(503), 2)] {
            let client = Client::new(Fixed(status), V0_2_0)
                .with_repetition(Repetition::default().attempts(attempts));
            client.get_operation(id()).with_timeout(Duration::from_secs(1)).await.unwrap_err();
        }
    });
    let expected = [
        ("timeout", ""),
        ("418", "http.response.status_code=418 "),
        ("undocumented_response", "http.response.status_code=302 "),
        ("503", "http.request.resend_count=1 http.response.status_code=503 "),
    ];
    let template = r#"url.template="/operations/{operationId}""#;
    let expected = expected.map(|(error, rest)| {
        format!(r#"error.type="{error}" http.request.method="GET" {rest}{template}"#)
    });
    assert_eq!(conventions(&spans, "CLIENT"), expected);
}
