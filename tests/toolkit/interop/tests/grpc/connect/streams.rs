//! Streams in each direction, and their envelopes.

use std::time::Duration;

use http_body::Frame;
use http_body_util::BodyExt as _;
use prost::Message as _;
use serde_json::json;
use tonic::Status;
use tonic::codegen::Service as _;
use tonic::service::Routes;
use tower_layer::Layer as _;

use super::{
    JSON, JSON_STREAM, envelope, gzip, layer, open_body, post, send, send_to, service, text,
    unmarked,
};

#[tokio::test]
async fn a_response_stream_ends_with_its_status_and_trailers() {
    let follow = async |line: &str| send(post("Follow", JSON_STREAM), envelope(0, line)).await;
    let metadata = json!({ "cost": ["1", "2"] });
    let error = json!({ "code": "not_found", "message": "no such room", "details": [] });

    let reply = follow(r#"{"lineNumber":2}"#).await;
    let lines = [json!({ "lineNumber": 1 }), json!({ "lineNumber": 2 })];
    assert_eq!(reply.envelopes(), [&lines[..], &[json!({ "metadata": metadata })]].concat());
    assert_eq!(reply.header("x-accel-buffering"), "no");
    assert_eq!(reply.header("connect-content-encoding"), "");

    let reply = follow(r#"{"lineNumber":1,"text":"fail"}"#).await;
    assert_eq!(reply.envelopes()[1..], [json!({ "error": error, "metadata": metadata })]);

    let reply = follow(r#"{"text":"fail"}"#).await;
    assert_eq!(reply.envelopes(), [json!({ "error": error })]);
    assert_eq!(reply.header("set-cookie"), "a=1");
}

#[tokio::test]
async fn envelopes_may_be_split_anywhere_and_compressed_individually() {
    let bytes = [envelope(0, r#"{"text":"a"}"#), envelope(1, gzip(r#"{"text":"b"}"#))].concat();
    let (sender, body) = open_body();
    for byte in bytes {
        sender.send(Ok(Frame::data(vec![byte].into()))).await.unwrap();
    }
    drop(sender);

    let request = post("Dictate", JSON_STREAM).header("connect-content-encoding", "gzip");
    let reply = send_to(&layer(), Routes::new(service()), request, body).await;
    assert_eq!(reply.envelopes(), [json!({ "text": "ab" }), json!({})]);
}

#[tokio::test(start_paused = true)]
async fn a_request_stream_is_incremental_and_outlasts_the_body_timeout() {
    let (sender, body) = open_body();
    let request = unmarked("Talk", "application/connect+proto").body(body).unwrap();
    let mut echoes = layer().layer(service()).call(request).await.unwrap().into_body();
    let mut next = async || echoes.frame().await.unwrap().unwrap().into_data().unwrap();

    for line in ["a", "", "b"] {
        tokio::time::sleep(Duration::from_hours(1)).await;
        let line = envelope(0, text(line).encode_to_vec());
        sender.send(Ok(Frame::data(line.clone().into()))).await.unwrap();
        assert_eq!(next().await, line);
    }
    drop(sender);
    assert_eq!(next().await, envelope(2, "{}"));
}

#[tokio::test(start_paused = true)]
async fn a_single_message_must_arrive_within_the_body_timeout() {
    for request in [post("Say", JSON), post("Follow", JSON_STREAM)] {
        let (_sender, body) = open_body();
        let reply = send_to(&layer(), Routes::new(service()), request, body).await;
        assert_eq!(reply.code(), "deadline_exceeded");
    }
}

#[tokio::test(start_paused = true)]
async fn the_deadline_ends_a_response_stream() {
    let request = post("Follow", JSON_STREAM).header("connect-timeout-ms", "250");
    let reply = send(request, envelope(0, r#"{"lineNumber":1,"text":"wait"}"#)).await;
    assert_eq!((reply.envelopes().len(), reply.code()), (2, json!("deadline_exceeded")));
}

#[tokio::test]
async fn a_bad_envelope_is_never_a_shorter_stream() {
    let line = envelope(0, r#"{"text":"a"}"#);
    let truncated = (1..line.len()).map(|length| (line[..length].to_vec(), "invalid_argument"));
    for (bad, code) in truncated.chain([
        (envelope(0, "{"), "invalid_argument"),
        (envelope(1, gzip("{}")), "internal"),
        (envelope(2, "{}"), "internal"),
        (envelope(0x80, "{}"), "internal"),
        (vec![0, 0xFF, 0xFF, 0xFF, 0xFF], "out_of_range"),
    ]) {
        for method in ["Dictate", "Talk", "Follow"] {
            let reply = send(post(method, JSON_STREAM), [&line[..], &bad].concat()).await;
            assert_eq!(reply.code(), code, "{method}: {bad:?}");
        }
    }
}

#[tokio::test]
async fn a_cancelled_request_stream_is_not_complete() {
    let (sender, body) = open_body();
    sender.send(Ok(Frame::data(envelope(0, "{}").into()))).await.unwrap();
    sender.send(Err(Status::cancelled("reset"))).await.unwrap();
    let reply = send_to(&layer(), Routes::new(service()), post("Dictate", JSON_STREAM), body).await;
    assert_eq!(reply.code(), "aborted");
}
