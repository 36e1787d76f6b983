//! A client of Connect gets errors that it can read, or a refusal that names gRPC-Web.

use std::net::SocketAddr;

use counterpart_interop_tests::library::grpc::{self, Code, Status};
use counterpart_interop_tests::library::{REST_BINDINGS, library};
use prost::Message as _;
use reqwest::RequestBuilder;
use serde_json::{Value, json};
use tonic::service::{InterceptorLayer, Routes};

use super::http_client;
use crate::archive::listen;
use crate::library::{Library, serve};

/// The path of a method without a route of its own.
const COUNT_BOOKS: &str = "/library.v1.Library/CountBooks";

fn call(url: &str, media_type: &str) -> RequestBuilder {
    let request = http_client().post(url).header("connect-protocol-version", "1");
    request.header("content-type", media_type).body("{}")
}

fn url(address: SocketAddr, path: &str) -> String {
    format!("http://{address}{path}")
}

async fn outcome(request: RequestBuilder) -> (u16, Value) {
    let response = request.send().await.unwrap();
    assert_eq!(response.headers()["content-type"], "application/json");
    (response.status().as_u16(), serde_json::from_slice(&response.bytes().await.unwrap()).unwrap())
}

#[track_caller]
fn assert_names_grpc_web(error: &Value) {
    assert_eq!(error["code"], "unimplemented");
    assert!(error["message"].as_str().unwrap().contains("gRPC-Web"), "{error}");
}

#[tokio::test]
async fn an_error_has_the_name_of_its_code_and_binary_details() {
    let detail =
        prost_types::Any { type_url: "type.googleapis.com/a.B".to_owned(), value: vec![8, 1] };
    let details = tonic_types::pb::Status { details: vec![detail], ..Default::default() };
    for (code, http_status, name) in [
        (Code::NotFound, 404, "not_found"),
        (Code::FailedPrecondition, 400, "failed_precondition"),
        (Code::AlreadyExists, 409, "already_exists"),
        (Code::Cancelled, 499, "canceled"),
    ] {
        let status = Status::with_details(code, "no", details.encode_to_vec().into());
        let (incoming, origin) = listen();
        let builder = grpc::rest::server(REST_BINDINGS)
            .layer(InterceptorLayer::new(move |_| Err(status.clone())));
        tokio::spawn(builder.add_service(library::service(Library)).serve_with_incoming(incoming));

        let error = json!({ "code": name, "message": "no", "details": [{ "type": "a.B", "value": "CAE" }] });
        for path in [COUNT_BOOKS, "/without.Binding/Get"] {
            let url = format!("{origin}{path}");
            assert_eq!(outcome(call(&url, "application/json")).await, (http_status, error.clone()));
            assert_eq!(outcome(http_client().post(url)).await.1["code"], i32::from(code));
        }
    }
}

#[tokio::test]
async fn a_unary_call_in_json_is_served_as_rest() {
    let url = url(serve(), COUNT_BOOKS);
    let (_, of_rest) = outcome(http_client().post(&url).body("{}")).await;
    for media_type in ["application/json", "application/json; charset=utf-8", "text/plain"] {
        assert_eq!(outcome(call(&url, media_type)).await, (200, of_rest.clone()));
    }
    let (_, error) = outcome(call(&url, "application/json").body("{")).await;
    assert_eq!(error["code"], "invalid_argument");
}

#[tokio::test]
async fn other_unary_calls_are_refused() {
    let address = serve();
    let count = url(address, COUNT_BOOKS);
    for (request, expected) in [
        (call(&count, "application/proto").body(""), 415),
        (call(&count, "application/json").header("content-encoding", "gzip"), 415),
        (http_client().get(format!("{count}?connect=v1&encoding=json&message=%7B%7D")), 501),
        (call(&url(address, "/library.v1.Library/GetBook"), "application/json"), 404),
    ] {
        let (status, error) = outcome(request).await;
        assert_eq!(status, expected);
        assert_names_grpc_web(&error);
    }
}

#[tokio::test]
async fn a_stream_is_refused_in_its_last_frame() {
    for path in [COUNT_BOOKS, "/library.v1.Library/WatchBooks"] {
        let response = call(&url(serve(), path), "application/connect+proto").send().await.unwrap();
        assert_eq!(response.status(), 200);
        assert_eq!(response.headers()["content-type"], "application/connect+proto");

        let frame = response.bytes().await.unwrap();
        let (head, end) = frame.split_at(5);
        assert_eq!(head, [2, 0, 0, 0, u8::try_from(end.len()).unwrap()]);
        assert_names_grpc_web(&serde_json::from_slice::<Value>(end).unwrap()["error"]);
    }
}

#[tokio::test]
async fn a_route_of_the_program_can_serve_connect() {
    let own = axum::Router::new().route("/own.Own/Get", axum::routing::post(async || "own"));
    let (incoming, origin) = listen();
    let builder = grpc::rest::server(REST_BINDINGS);
    tokio::spawn(builder.add_routes(Routes::from(own)).serve_with_incoming(incoming));

    let response = call(&format!("{origin}/own.Own/Get"), "application/proto").send().await;
    assert_eq!(response.unwrap().text().await.unwrap(), "own");
    assert_names_grpc_web(&outcome(call(&format!("{origin}/other"), "application/json")).await.1);
}
