//! The `/metrics` endpoint, and metrics combined with other protocols and layers.

use std::time::Duration;

use counterpart_interop_tests::archive::grpc::{self, RequestMetrics};
use counterpart_interop_tests::archive::types::archive::v1::BookName;
use counterpart_interop_tests::archive::{FILE_DESCRIPTOR_SET, REST_BINDINGS, archive};
use http_body_util::BodyExt;
use tonic::codegen::Service;
use tower::limit::GlobalConcurrencyLimitLayer;
use tower::load_shed::LoadShedLayer;
use tower_layer::Layer;

use super::http_client;
use crate::archive::{Archive, listen};

const GET_BOOK: &str = "archive.v1.Archive/GetBook";
const WATCH_BOOK: &str = "archive.v1.Archive/WatchBook";
const GRPC_WEB: &str = "application/grpc-web";

async fn get(url: &str, path: &str) -> (u16, String) {
    let response = http_client().get(format!("{url}{path}")).send().await.unwrap();
    (response.status().as_u16(), response.text().await.unwrap())
}

/// Sends an empty message over HTTP/1, and returns the HTTP status.
async fn post(url: &str, method: &str, media_type: &str) -> u16 {
    let request = http_client().post(format!("{url}/{method}")).header("content-type", media_type);
    let response = request.body(vec![0; 5]).send().await.unwrap();
    let status = response.status().as_u16();
    response.bytes().await.unwrap();
    status
}

#[track_caller]
fn check_counts(text: &str, expected: &[(&str, &str, u32)]) {
    let found =
        text.lines().filter_map(|line| line.strip_prefix("counterpart_grpc_requests_total"));
    let expected = expected.iter().map(|(method, status, count)| {
        format!(r#"{{method="{method}",status="{status}",error="none"}} {count}"#)
    });
    assert_eq!(found.collect::<Vec<_>>(), expected.collect::<Vec<_>>());
}

#[tokio::test]
async fn all_protocols_are_counted_and_unknown_methods_share_a_label() {
    let (incoming, url) = listen();
    let server = grpc::rest::server(REST_BINDINGS).layer(RequestMetrics::default().with_endpoint());
    tokio::spawn(server.add_service(archive::service(Archive)).serve_with_incoming(incoming));

    for (path, status) in [("/v1/books/1", 200), ("/v1/books/missing", 404), ("/other", 404)] {
        assert_eq!(get(&url, path).await.0, status);
    }
    for method in [GET_BOOK, "archive.v1.Archive/Invented", "invented.Service/Get"] {
        post(&url, method, GRPC_WEB).await;
    }

    let expected = [(GET_BOOK, "NOT_FOUND", 1), (GET_BOOK, "OK", 2), ("none", "UNIMPLEMENTED", 2)];
    check_counts(&get(&url, "/metrics").await.1, &expected);
}

#[tokio::test]
async fn a_metrics_route_in_the_contract_wins() {
    let bindings = counterpart_grpc::rest_bindings! {
        FILE_DESCRIPTOR_SET; "GET" "/metrics" => "/archive.v1.Archive/GetBook",
    };
    let (incoming, url) = listen();
    let server = grpc::rest::server(bindings).layer(RequestMetrics::default().with_endpoint());
    tokio::spawn(server.add_service(archive::service(Archive)).serve_with_incoming(incoming));

    assert!(get(&url, "/metrics").await.1.contains("Emma"));
}

#[tokio::test]
async fn plain_http_calls_no_method_and_the_endpoint_is_opt_in() {
    let (incoming, url) = listen();
    let mut server = grpc::server().accept_http1(true).layer(RequestMetrics::default());
    tokio::spawn(server.add_service(archive::service(Archive)).serve_with_incoming(incoming));

    assert_eq!(post(&url, GET_BOOK, "text/plain").await, 404);
    assert_eq!(get(&url, "/metrics").await.0, 404);
}

#[tokio::test]
async fn a_later_grpc_web_layer_does_not_hide_the_status() {
    let (incoming, url) = listen();
    let server = grpc::server().accept_http1(true).layer(RequestMetrics::default().with_endpoint());
    let mut server = server.layer(tonic_web::GrpcWebLayer::new());
    tokio::spawn(server.add_service(archive::service(Archive)).serve_with_incoming(incoming));

    post(&url, GET_BOOK, GRPC_WEB).await;
    check_counts(&get(&url, "/metrics").await.1, &[(GET_BOOK, "OK", 1)]);
}

#[tokio::test]
async fn shed_load_is_counted() {
    let (incoming, url) = listen();
    let metrics = RequestMetrics::default();
    let server = grpc::server().layer(metrics.clone()).layer(LoadShedLayer::new());
    let mut server = server.layer(GlobalConcurrencyLimitLayer::new(0));
    tokio::spawn(server.add_service(archive::service(Archive)).serve_with_incoming(incoming));

    let client = archive::Client::new(grpc::connect(url).await.unwrap());
    let error = client.get_book(BookName::default()).await.unwrap_err();
    assert_eq!(error.code(), grpc::Code::ResourceExhausted);
    check_counts(&metrics.render(""), &[("none", "RESOURCE_EXHAUSTED", 1)]);
}

#[tokio::test(start_paused = true)]
async fn a_call_lasts_until_its_deadline_or_cancellation() {
    let metrics = RequestMetrics::default();
    let mut service = metrics.layer(archive::service(Archive));
    let mut call = |method: &str| {
        let request = http::Request::post(format!("/{method}"))
            .header("content-type", "application/grpc")
            .header("grpc-timeout", "2S");
        service.call(request.body("\0".repeat(5)).unwrap())
    };

    let unanswered = call(GET_BOOK);
    tokio::time::sleep(Duration::from_millis(500)).await;
    drop(unanswered);
    call(WATCH_BOOK).await.unwrap().collect().await.unwrap();

    let text = metrics.render("");
    check_counts(&text, &[(GET_BOOK, "CANCELLED", 1), (WATCH_BOOK, "DEADLINE_EXCEEDED", 1)]);
    let values = |suffix: &str| -> Vec<&str> {
        let lines = text.lines().filter(|line| line.contains(suffix));
        lines.filter_map(|line| line.rsplit(' ').next()).collect()
    };
    assert_eq!(values("_sum{"), ["0.5", "1.998"]);
    assert_eq!(values("_bucket{").concat(), ["000000111111", "000000001111"].concat());
}
