//! One port serves gRPC, gRPC-Web, REST and the program's own routes.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use axum::routing::get;
use counterpart_interop_tests::archive::grpc::{self, Call, Failure, StatusError};
use counterpart_interop_tests::archive::types::archive::v1::BookName;
use counterpart_interop_tests::archive::{REST_BINDINGS, archive};
use http::{StatusCode, Version};
use prost::Message as _;
use tonic::service::Routes;
use tower_http::cors::CorsLayer;

use super::http_client;
use crate::archive::{Archive, listen, serve};

const GET_BOOK: &str = "/archive.v1.Archive/GetBook";

/// A frame with an empty message.
const EMPTY_FRAME: [u8; 5] = [0; 5];

fn routes() -> Routes {
    let own = axum::Router::new()
        .route("/healthz", get(async |version: Version| format!("{version:?}")))
        .route("/gone", get(async || (StatusCode::NOT_FOUND, "it is gone")));
    Routes::from(own).add_service(archive::service(Archive))
}

async fn outcome(request: reqwest::RequestBuilder) -> (u16, String) {
    let response = request.send().await.unwrap();
    (response.status().as_u16(), response.text().await.unwrap())
}

fn web_call(url: &str) -> reqwest::RequestBuilder {
    let request = http_client().post(format!("{url}{GET_BOOK}"));
    request.header("content-type", "application/grpc-web+proto").body(EMPTY_FRAME.to_vec())
}

async fn check_all_protocols(url: &str) {
    let get = async |path: &str| outcome(http_client().get(format!("{url}{path}"))).await;
    assert!(get("/v1/books/1").await.1.contains(r#""title":"Emma""#));
    assert_eq!(get("/healthz").await, (200, "HTTP/1.1".to_owned()));
    assert_eq!(get("/gone").await, (404, "it is gone".to_owned()));
    let not_found = r#"{"code":5,"details":[],"message":"Not Found"}"#;
    assert_eq!(get("/other").await, (404, not_found.to_owned()));

    let (_, frames) = outcome(web_call(url)).await;
    assert!(frames.contains("Emma") && frames.contains("grpc-status:0"), "{frames:?}");

    let client = archive::Client::new(grpc::connect(url).await.unwrap());
    assert_eq!(client.get_book(BookName::default()).await.unwrap().into_inner().title, "Emma");
}

#[tokio::test]
async fn the_port_serves_all_protocols_and_the_routes_of_the_program() {
    let (incoming, url) = listen();
    let builder = grpc::rest::server(REST_BINDINGS);
    tokio::spawn(builder.add_routes(routes()).serve_with_incoming(incoming));
    check_all_protocols(&url).await;
}

#[tokio::test]
async fn a_further_layer_for_grpc_web_changes_nothing() {
    let (incoming, url) = listen();
    let builder = grpc::rest::server(REST_BINDINGS).layer(tonic_web::GrpcWebLayer::new());
    tokio::spawn(builder.add_routes(routes()).serve_with_incoming(incoming));
    check_all_protocols(&url).await;
}

#[tokio::test]
async fn metadata_does_not_describe_the_body_of_a_call() {
    let url = serve();
    for (name, is_found) in [("books/framed", true), ("books/missing", false)] {
        let request = BookName { name: name.to_owned() };
        let length = u32::try_from(request.encoded_len()).unwrap().to_be_bytes();
        let frame = [&[0][..], &length, &request.encode_to_vec()].concat();
        let response = web_call(&url).body(frame).send().await.unwrap();

        let headers = response.headers().clone();
        assert_eq!(headers["cache-control"], "max-age=60");
        assert!(!headers.contains_key("content-encoding"), "{headers:?}");
        assert!(headers.get_all("transfer-encoding").iter().all(|coding| coding == "chunked"));
        assert_eq!(response.text().await.unwrap().contains("grpc-status:0"), is_found);

        let client = archive::Client::new(grpc::connect(&url).await.unwrap());
        let code = client.get_book(request).await.err().map(|error| error.code());
        assert_eq!(code, (!is_found).then_some(grpc::Code::NotFound));
    }
}

#[tokio::test]
async fn without_routes_of_the_program_another_path_is_not_found() {
    let (status, text) = outcome(http_client().get(serve() + "/healthz")).await;
    assert!(status == 404 && text.contains(r#""code":5"#), "{status} {text}");
}

#[tokio::test]
async fn a_request_that_is_not_grpc_calls_no_method_at_its_grpc_path() {
    let calls = Arc::new(AtomicUsize::new(0));
    let counter = Arc::clone(&calls);
    let service = archive::service(Archive).authenticate(move |_: Call| {
        counter.fetch_add(1, Ordering::Relaxed);
        std::future::ready(Ok::<_, Failure<StatusError>>(()))
    });
    let (incoming, url) = listen();
    let builder = grpc::rest::server(REST_BINDINGS);
    tokio::spawn(builder.add_service(service).serve_with_incoming(incoming));

    let form = http_client().post(format!("{url}{GET_BOOK}")).header("content-type", "text/plain");
    assert_eq!(outcome(form.body(EMPTY_FRAME.to_vec())).await.0, 404);
    assert_eq!(calls.load(Ordering::Relaxed), 0);

    assert_eq!(outcome(web_call(&url)).await.0, 200);
    assert_eq!(calls.load(Ordering::Relaxed), 1);
}

#[tokio::test]
async fn a_front_layer_sees_the_requests_of_the_caller() {
    let (incoming, url) = listen();
    let builder = grpc::rest::server(REST_BINDINGS).front_layer(CorsLayer::permissive());
    tokio::spawn(builder.add_routes(routes()).serve_with_incoming(incoming));

    let book = format!("{url}/v1/books/1");
    let preflight = http_client().request(http::Method::OPTIONS, &book);
    let preflight = preflight.header("access-control-request-method", "PATCH");
    for (request, status) in
        [(preflight, 200), (http_client().put(&book), 405), (web_call(&url), 200)]
    {
        let response = request.header("origin", "https://app.example").send().await.unwrap();
        assert_eq!(response.status(), status);
        assert_eq!(response.headers()["access-control-allow-origin"], "*");
    }
}
