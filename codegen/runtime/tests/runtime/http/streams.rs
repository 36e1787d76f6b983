//! Responses that arrive while they are produced.

use super::client::Client;
use super::harness::{everywhere, run, serve};
use super::operations::{StreamRequest, StreamResponse};
use super::shop::{Shop, next};
use super::types::Tick;
use counterpart::client::{CallOptions, ReqwestTransport, Transport, TransportFuture};
use counterpart::{Body, BodyError};
use counterpart_test_support::components::component;
use counterpart_test_support::nginx::Nginx;
use std::time::Duration;

async fn open(client: &Client, how: &str) -> StreamResponse {
    client.call(StreamRequest { how: how.to_owned() }).await.unwrap()
}

fn tick(shop: &Shop, n: i32) {
    let sender = shop.tick.lock().unwrap();
    sender.as_ref().unwrap().send(Tick { n }).unwrap();
}

fn end(shop: &Shop) {
    shop.tick.lock().unwrap().take();
}

#[test]
fn bytes() {
    run(everywhere(async |client, shop| {
        let StreamResponse::Bytes { disposition, mut body } = open(&client, "bytes").await else {
            panic!("bytes")
        };
        assert_eq!(
            (disposition.as_deref(), body.media_type()),
            (Some("inline"), Some("image/gif"))
        );
        for n in [7, 8] {
            tick(&shop, n);
            assert_eq!(next(&mut body).await.unwrap().unwrap(), n.to_string());
        }
        end(&shop);
        assert!(next(&mut body).await.is_none());
    }));
}

#[test]
fn events() {
    run(everywhere(async |client, shop| {
        let StreamResponse::Events(mut events) = open(&client, "events").await else {
            panic!("events")
        };
        for n in [1, 2] {
            tick(&shop, n);
            let event = next(&mut events).await.unwrap().unwrap();
            assert_eq!((event.data.n, event.id), (n, Some(n.to_string())));
        }
        // what the contract does not allow can be skipped
        tick(&shop, 1001);
        assert!(next(&mut events).await.unwrap().is_err());
        tick(&shop, 3);
        assert_eq!(next(&mut events).await.unwrap().unwrap().data.n, 3);
        end(&shop);
        assert!(next(&mut events).await.is_none());
    }));
}

#[test]
fn plain_events() {
    run(everywhere(async |client, _| {
        let StreamResponse::Plain(mut events) = open(&client, "plain").await else {
            panic!("plain")
        };
        let mut texts = Vec::new();
        while let Some(event) = next(&mut events).await {
            texts.push(event.unwrap().data);
        }
        assert_eq!(texts, ["a\nb", "[DONE]", ""]);
    }));
}

#[test]
fn lines() {
    run(everywhere(async |client, shop| {
        let StreamResponse::Lines(mut lines) = open(&client, "lines").await else {
            panic!("lines")
        };
        tick(&shop, 5);
        assert_eq!(next(&mut lines).await.unwrap().unwrap().n, 5);
        end(&shop);
        assert!(next(&mut lines).await.is_none());
    }));
}

#[tokio::test]
async fn nginx_does_not_buffer_lines() {
    let Some(program) = component("COUNTERPART_NGINX") else { return };
    let shop = Shop::default();
    let directory = tempfile::tempdir().unwrap();
    let nginx = Nginx::in_front_of(&program, directory.path(), serve(shop.service()).await);
    let client = Client::new(ReqwestTransport::new(format!("http://{}/", nginx.address)));

    let StreamResponse::Lines(mut lines) = open(&client, "lines").await else { panic!("lines") };
    tick(&shop, 5);
    assert_eq!(next(&mut lines).await.unwrap().unwrap().n, 5);
}

/// Responds with these events, and notes the `Last-Event-ID` in one more.
struct Recording(&'static str);

impl Transport for Recording {
    fn send(&self, request: http::Request<Body>) -> TransportFuture<'_> {
        let resumed =
            request.headers().get("last-event-id").map(|id| String::from_utf8_lossy(id.as_bytes()));
        let text = resumed
            .map_or(self.0.to_owned(), |id| format!("event: after {id}\ndata: {{\"n\":0}}\n\n"));
        Box::pin(async { Ok(http::Response::builder().status(201).body(text.into()).unwrap()) })
    }
}

#[tokio::test]
async fn a_client_skips_foreign_events_and_can_resume() {
    let client = Client::new(Recording(
        "retry: 5000\n\nid: 7\ndata: {\"n\":1}\n\nevent: ping\ndata: {}\n\ndata:\n\n:\n\ndata: {\"n\":2}\n\n\
         id\ndata: {\"n\":3}\n\nid: 9é\n\nid: 10\ndata: {\"n\":",
    ));
    let StreamResponse::Events(mut events) = open(&client, "events").await else {
        panic!("events")
    };
    let mut seen = Vec::new();
    while let Some(event) = next(&mut events).await {
        seen.push(event.map_or("invalid".to_owned(), |event| {
            format!("{} {:?} {:?}", event.data.n, event.id, event.retry)
        }));
    }
    assert_eq!(
        seen,
        [
            r#"1 Some("7") Some(5000)"#,
            "invalid",
            "invalid",
            r#"2 Some("7") Some(5000)"#,
            "3 None Some(5000)",
            "invalid"
        ]
    );
    assert_eq!(events.retry_delay(), Some(Duration::from_secs(5)));
    let call = client
        .call(StreamRequest { how: "events".to_owned() })
        .with_options(CallOptions::default().last_event_id(events.last_event_id().as_deref()));
    let StreamResponse::Events(mut resumed) = call.await.unwrap() else { panic!("events") };
    assert_eq!(next(&mut resumed).await.unwrap().unwrap().name.unwrap(), "after 9é");
}

#[tokio::test(start_paused = true)]
async fn idle_event_streams_have_heartbeats() {
    let shop = Shop::default();
    let start = tokio::time::Instant::now();
    let response = shop
        .service()
        .send(http::Request::post("/v1/stream/events").body(Body::empty()).unwrap())
        .await
        .unwrap();
    assert_eq!(response.headers()["cache-control"], "no-cache");
    let mut body = response.into_body();
    for seconds in [15, 30] {
        assert_eq!(next(&mut body).await.unwrap().unwrap(), ":\n\n");
        assert_eq!(start.elapsed().as_secs(), seconds);
    }
}

#[tokio::test(start_paused = true)]
async fn a_client_limits_the_pauses_of_responses() {
    let shop = Shop::default();
    let minute = Duration::from_secs(60);
    let client = Client::new(shop.service()).with_stream_timeout(Duration::from_secs(20));
    let StreamResponse::Bytes { mut body, .. } = open(&client, "bytes").await else {
        panic!("bytes")
    };
    // a reader that takes its time is no pause
    tick(&shop, 1);
    next(&mut body).await.unwrap().unwrap();
    tokio::time::sleep(minute).await;
    let start = tokio::time::Instant::now();
    assert!(matches!(next(&mut body).await, Some(Err(BodyError::TimedOut))));
    assert_eq!(start.elapsed().as_secs(), 30);
    let StreamResponse::Lines(mut lines) = open(&client, "lines").await else { panic!("lines") };
    assert!(matches!(next(&mut lines).await, Some(Err(BodyError::TimedOut))));
    let StreamResponse::Events(mut events) = open(&client, "events").await else {
        panic!("events")
    };
    assert!(
        tokio::time::timeout(minute, next(&mut events)).await.is_err(),
        "heartbeats keep it open"
    );
}
