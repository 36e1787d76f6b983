//! Requests that must not reach a handler: forgeable, unauthenticated and oversized ones.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use counterpart_interop_tests::archive::archive;
use counterpart_interop_tests::chat::REST_BINDINGS;
use counterpart_interop_tests::chat::grpc::rest::RestLayer;
use counterpart_interop_tests::chat::grpc::{Call, Status};
use http::{Method, Request};
use http_body_util::BodyExt as _;
use serde_json::{Value, json};
use tonic::body::Body;
use tonic::service::Routes;

use super::{
    JSON, JSON_STREAM, Outcome, PROTO, envelope, full, get, gzip, layer, post, send, send_to,
    service, unmarked,
};
use crate::archive::Archive;

#[tokio::test]
async fn what_another_site_can_send_reaches_no_service() {
    let calls = Arc::new(AtomicUsize::new(0));
    let counter = Arc::clone(&calls);
    let count = move |_: Call| {
        counter.fetch_add(1, Ordering::Relaxed);
        std::future::ready(Outcome::Ok(()))
    };
    let routes = Routes::new(service().authenticate(count.clone()))
        .add_service(archive::service(Archive).authenticate(count));

    let query = "?encoding=json&message=%7B%7D";
    for (request, status, allowed) in [
        (get(&format!("Say{query}")), 405, "POST"),
        (get(&format!("Follow{query}")), 405, "POST"),
        (get(&format!("Say{query}")).method(Method::HEAD), 405, "POST"),
        (get("Say").header("content-type", "application/grpc"), 405, "POST"),
        (post("Peek", JSON).method(Method::PUT), 405, "GET, POST"),
        (unmarked("Say", "text/plain"), 415, ""),
        (unmarked("Say", "text/plain; application/json"), 415, ""),
        (unmarked("Say", "text/plain,application/a+json"), 415, ""),
        (unmarked("Say", "application/x-www-form-urlencoded"), 415, ""),
        (unmarked("Peek", "multipart/form-data; boundary=a"), 415, ""),
        (unmarked(&format!("Say{query}"), "text/plain"), 415, ""),
        (Request::post("/chat.v1.Chat/Say"), 415, ""),
        (unmarked("", "text/plain").uri("/archive.v1.Archive/GetBook"), 404, ""),
        (post("", PROTO).uri("/archive.v1.Archive/GetBook"), 404, ""),
    ] {
        let case = format!("{request:?}");
        let reply = send_to(&layer(), routes.clone(), request, full("{}")).await;
        assert_eq!((reply.status(), reply.header("allow").as_str()), (status, allowed), "{case}");
    }
    assert_eq!(calls.load(Ordering::Relaxed), 0);

    send_to(&layer(), routes, get(&format!("Peek{query}")), full("")).await;
    assert_eq!(calls.load(Ordering::Relaxed), 1);
}

#[tokio::test]
async fn the_media_type_must_fit_the_method() {
    for request in [
        post("Say", JSON_STREAM),
        post("Say", "application/xml"),
        post("Follow", JSON),
        post("Dictate", PROTO),
        post("Follow", "application/connect+xml"),
        get("Peek?encoding=xml&message="),
        get("Peek?connect=v1&message="),
    ] {
        assert_eq!(send(request, "").await.status(), 415);
    }
}

#[tokio::test]
async fn unmarked_requests_stay_rest() {
    let without = RestLayer::new(REST_BINDINGS);
    for (request, body, status) in [
        ((|| unmarked("Say", JSON)) as fn() -> _, "{}", 200),
        (|| unmarked("Say", "application/merge-patch+json"), r#"{"text":"fail"}"#, 404),
        (|| unmarked("Peek", JSON), "{}", 404),
        (|| unmarked("Attach", "image/png"), "PNG", 200),
        (|| Request::get("/v1/lines/a"), "", 200),
        (|| Request::get("/v1/lines/a?encoding=json"), "", 400),
    ] {
        let before = send_to(&without, Routes::new(service()), request(), full(body)).await;
        let after = send(request(), body).await;
        assert_eq!(after.status(), status);
        assert_eq!((after.0.headers(), after.json()), (before.0.headers(), before.json()));
    }
}

#[tokio::test]
async fn a_body_is_not_read_before_authentication() {
    let refuse = async |_: Call| Outcome::<()>::Err(Status::unauthenticated("Bearer").into());
    let routes = Routes::new(service().authenticate(refuse));
    for request in [
        post("Say", JSON),
        post("Follow", JSON_STREAM),
        post("Talk", JSON_STREAM),
        get("Peek?encoding=json&base64=1&message=*"),
    ] {
        let body = full("{}").map_frame(|_| -> http_body::Frame<bytes::Bytes> { panic!("read") });
        let reply = send_to(&layer(), routes.clone(), request, Body::new(body)).await;
        assert_eq!(reply.code(), "unauthenticated");
    }
}

#[tokio::test]
async fn the_services_limit_applies_to_each_decompressed_message() {
    // One limit is below the default of 4 MiB, and the other above it.
    for limit in [100, (4 << 20) + 100] {
        let routes = Routes::new(service().max_decoding_message_size(limit));
        for (size, expected) in [(limit, Value::Null), (limit + 1, json!("out_of_range"))] {
            let line = format!("{{}}{}", " ".repeat(size - 2));
            let zipped = gzip(&line);
            let query = "Peek?encoding=json&base64=1&compression=gzip&message=";
            for (request, body) in [
                (post("Say", JSON), line.clone().into_bytes()),
                (post("Say", JSON).header("content-encoding", "gzip"), zipped.clone()),
                (get(&format!("{query}{}", URL_SAFE_NO_PAD.encode(&zipped))), Vec::new()),
                (post("Dictate", JSON_STREAM), envelope(0, &line).repeat(2)),
                (
                    post("Dictate", JSON_STREAM).header("connect-content-encoding", "gzip"),
                    envelope(1, &zipped),
                ),
            ] {
                let reply = send_to(&layer(), routes.clone(), request, full(body)).await;
                assert_eq!(reply.code(), expected, "{size} bytes");
            }
        }
    }
}
