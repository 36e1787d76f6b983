//! Unary calls: codecs, `GET`, compression, metadata, errors and deadlines.

use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD_NO_PAD, URL_SAFE};
use counterpart_interop_tests::library::types::library::v1::Fine;
use counterpart_interop_tests::library::{self, grpc::rest::RestLayer};
use prost::Message as _;
use serde_json::json;
use tonic::service::Routes;

use super::{JSON, PROTO, full, get, gzip, layer, post, send, send_to, service, text, unmarked};
use crate::library::Library;

#[tokio::test]
async fn both_codecs_reach_methods_with_and_without_a_route() {
    for method in ["Say", "Peek"] {
        let request = post(method, "Application/JSON; charset=utf-8");
        assert_eq!(send(request, r#"{"line_number":7}"#).await.json(), json!({ "lineNumber": 7 }));

        let reply = send(unmarked(method, PROTO), text("hi").encode_to_vec()).await;
        assert_eq!(reply.header("content-type"), PROTO);
        assert_eq!(reply.0.body()[..], text("hi").encode_to_vec());
    }
}

#[tokio::test]
async fn get_takes_its_message_from_the_query() {
    let base64 = |bytes: Vec<u8>| URL_SAFE.encode(bytes).replace('=', "%3D");
    let zipped = base64(gzip(r#"{"text":"a b"}"#));
    for query in [
        "encoding=json&message=%7B%22text%22:%22a+b%22%7D".to_owned(),
        "%zz&message=%7B%22text%22:%22a%20b%22%7D&other=%&base64=0&encoding=json".to_owned(),
        format!("connect=v1&base64=1&compression=gzip&encoding=json&message={zipped}"),
    ] {
        assert_eq!(send(get(&format!("Peek?{query}")), "").await.json(), json!({ "text": "a b" }));
    }

    let message = text("???").encode_to_vec();
    let padded = base64(message.clone());
    for encoded in [padded.as_str(), padded.strip_suffix("%3D").unwrap()] {
        let reply = send(get(&format!("Peek?encoding=proto&base64=1&message={encoded}")), "").await;
        assert_eq!(reply.0.body()[..], message);
    }
}

#[tokio::test]
async fn a_request_may_be_compressed_unless_it_is_empty() {
    let request = |media_type| post("Say", media_type).header("content-encoding", "gzip");
    assert_eq!(send(request(JSON), gzip(r#"{"text":"a"}"#)).await.json(), json!({ "text": "a" }));
    assert_eq!(send(request(PROTO), "").await.status(), 200);

    let error = send(post("Say", JSON).header("content-encoding", "br"), "{}").await.json();
    assert_eq!(error["code"], "unimplemented");
    assert_eq!(error["message"], "unsupported compression; use gzip or identity");
}

#[tokio::test]
async fn malformed_requests_are_invalid() {
    let say = || post("Say", JSON);
    let zipped = gzip("{}");
    for (request, body) in [
        (say(), &b"{"[..]),
        (say(), b""),
        (say().header("content-encoding", "gzip"), b"{}"),
        (say().header("content-encoding", "gzip"), &zipped[..zipped.len() - 1]),
        (say().header("connect-timeout-ms", "+5"), b"{}"),
        (say().header("connect-timeout-ms", "10000000000"), b"{}"),
        (unmarked("Say", JSON).header("connect-protocol-version", "2"), b"{}"),
        (get("Peek?encoding=proto"), b""),
        (get("Peek?encoding=proto&message=&connect=v2"), b""),
        (get("Peek?encoding=proto&message=*&base64=1"), b""),
    ] {
        let case = format!("{request:?}");
        let reply = send(request, body.to_vec()).await;
        assert_eq!((reply.status(), reply.code()), (400, json!("invalid_argument")), "{case}");
    }
}

#[tokio::test]
async fn metadata_becomes_headers() {
    let success = send(post("Say", JSON), "{}").await;
    assert_eq!(success.header("trailer-cost"), "1,2");
    let failure = send(post("Say", PROTO), text("fail").encode_to_vec()).await;
    assert_eq!((failure.status(), failure.code()), (404, json!("not_found")));
    assert_eq!(failure.header("cost"), "1,2");

    for reply in [success, failure] {
        assert_eq!(reply.header("set-cookie"), "a=1");
        for name in ["content-encoding", "connect-content-encoding", "grpc-status"] {
            assert_eq!(reply.header(name), "");
        }
    }
}

#[tokio::test]
async fn json_follows_strict_and_lenient() {
    let call = async |layer: RestLayer, method, body: &'static str| {
        send_to(&layer, Routes::new(service()), post(method, JSON), full(body)).await.json()
    };
    let misspelled = r#"{"txet":"a"}"#;
    let error = call(layer(), "Say", misspelled).await;
    assert_eq!(error["message"], "invalid request body: txet: unknown field");
    assert_eq!(call(layer().lenient(), "Say", misspelled).await, json!({}));

    let misspelled = r#"{"updateMask":"txet"}"#;
    assert_eq!(call(layer(), "Edit", misspelled).await["code"], "invalid_argument");
    assert_eq!(call(layer().lenient(), "Edit", misspelled).await["text"], "txet");

    // This is how a generated client writes `labels.my_key`.
    let mask = r#"{"updateMask":"lineNumber,labels.myKey"}"#;
    assert_eq!(call(layer(), "Edit", mask).await["text"], "line_number labels.my_key");

    // The paths of retired fields are skipped, unless that would leave the mask empty.
    let retired = r#"{"line":{"fontSize":9},"updateMask":"fontSize,lineNumber"}"#;
    assert_eq!(call(layer(), "Edit", retired).await["text"], "line_number");
    assert_eq!(call(layer(), "Edit", r#"{"updateMask":"fontSize"}"#).await["text"], "font_size");
}

#[tokio::test]
async fn closed_errors_and_violations_keep_their_details() {
    let lend = async |loan: &'static str| {
        let request = post("", JSON).uri("/library.v1.Library/LendBook");
        let routes = Routes::new(library::library::service(Library));
        let layer = layer().with_bindings(library::REST_BINDINGS);
        send_to(&layer, routes, request, full(loan)).await.json()
    };

    let error = lend(r#"{"name":"overdue","reader":"Ada"}"#).await;
    assert_eq!(error["message"], "pay the fine first");
    let fine = STANDARD_NO_PAD.encode(Fine { cents: 250 }.encode_to_vec());
    let fine = json!({ "type": "library.v1.Fine", "value": fine });
    assert!(error["details"].as_array().unwrap().contains(&fine), "{error}");

    let error = lend("{}").await;
    assert_eq!(error["code"], "invalid_argument");
    assert!(error["details"].to_string().contains("google.rpc.BadRequest"), "{error}");
}

#[tokio::test(start_paused = true)]
async fn the_timeout_is_the_handlers_deadline() {
    let request = |timeout| post("Say", JSON).header("connect-timeout-ms", timeout);
    for (timeout, left) in [("250", "250"), ("99999999", "99999999"), ("9999999999", "9999999000")]
    {
        assert_eq!(send(request(timeout), r#"{"text":"time left"}"#).await.json()["text"], left);
    }

    let reply = send(request("250"), r#"{"text":"wait"}"#).await;
    assert_eq!((reply.status(), reply.code()), (504, json!("deadline_exceeded")));
}
