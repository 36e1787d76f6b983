//! Calls of a client for `repairs/vendor.yaml`, whose overlay has only the actions that `init`
//! prints. The command's tests compare the two.

use axum::body::Bytes;
use axum::http::StatusCode;
use axum::routing::{post, put};
use axum::{Json, Router};
use counterpart::Body;
use generated::client::Client;
use generated::operations::CreateMessageBodyMultipart;
use generated::types::{IntOrString, Port};
use serde_json::{Value, json};

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/repaired/mod.rs"));
}

/// The beginning of a PNG, which is not UTF-8.
const PNG: &[u8] =
    b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0\0\x01\0\0\0\x01\x08\x06\0\0\0\x1f\x15\xc4\x89";

/// A client for a server on loopback, which responds to a message with the bytes of its request.
async fn client() -> Client {
    let replace_port = |Json(port): Json<Value>| async move {
        assert_eq!(port, json!({ "targetPort": 6443 }));
        Json(json!({ "name": "https", "targetPort": 6443 }))
    };
    let site = Router::new()
        .route("/messages", post(|body: Bytes| async { body }))
        .route("/port", put(replace_port).delete(|| async { StatusCode::NO_CONTENT }));

    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let base = format!("http://{}", listener.local_addr().unwrap());
    println!("listening on {base}");
    tokio::spawn(axum::serve(listener, site).into_future());
    Client::new(base)
}

#[tokio::test]
async fn an_image_arrives_unchanged_next_to_a_text() {
    let parts =
        CreateMessageBodyMultipart { file: Body::from(PNG.to_vec()), url: Some("kiln".to_owned()) };
    let response = client().await.create_message(parts).await.unwrap();
    let arrived = response.bytes(10_000).await.unwrap();

    for content in [PNG, b"kiln"] {
        let part = [b"\r\n\r\n", content, b"\r\n--"].concat();
        assert!(arrived.windows(part.len()).any(|window| window == part), "{arrived:?}");
    }
}

#[tokio::test]
async fn a_port_is_sent_and_read_as_a_number() {
    let port = Port::new(IntOrString::Integer(6443));
    let received = client().await.replace_port(port.clone()).await.unwrap();
    assert_eq!(received, port.with_name("https"));
}

#[tokio::test]
async fn the_response_for_any_success_needs_no_body() {
    let response = client().await.delete_port().await.unwrap();
    assert!(response.bytes(10).await.unwrap().is_empty());
}
