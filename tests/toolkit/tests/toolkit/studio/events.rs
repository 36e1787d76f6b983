//! Events whose name selects their type, `[DONE]`, and JSON lines.

use std::sync::Mutex;

use axum::http::Request;
use counterpart::client::Transport;
use counterpart::server::Call;
use counterpart::{Body, BodyError, DecodeError, Event, Events};
use futures_util::{StreamExt, TryStreamExt, stream};

use super::both_sides::client::Client;
use super::both_sides::operations::{
    self, ChatRequest, ChatResult, FollowEditsOkBody, WatchRequest, WatchResult,
};
use super::both_sides::server::{Router, Studio};
use super::both_sides::types::{FollowEditsOkEventStream, Take, WatchOkEvent};
use super::tolerant;

const PROGRESS: &str = "event: began\ndata: {\"number\":1}\n\nevent: log\ndata: [DONE]\n\nevent: log\ndata: a\ndata: \"b\"\n\ndata: 7\n\ndata: [DONE]\n\n";

fn progress() -> Vec<WatchOkEvent> {
    let log = |text: &str| WatchOkEvent::Log(text.to_owned());
    vec![
        WatchOkEvent::Began(Take { number: 1 }),
        log("[DONE]"),
        log("a\n\"b\""),
        WatchOkEvent::Message(7),
    ]
}

fn responding(media_type: &'static str, body: &'static str) -> axum::Router {
    axum::Router::new().fallback(move || async move { ([("content-type", media_type)], body) })
}

fn client(events: &'static str) -> Client {
    Client::new(responding("text/event-stream", events))
}

async fn chat(events: &'static str) -> Events<Take> {
    client(events).chat().await.unwrap()
}

/// Responds to `watch` with [`progress`], and to `chat` with this stream.
struct Handlers(Mutex<Option<Events<Take>>>);

macro_rules! not_called {
    ($($method:ident($request:ident) -> $result:ident;)*) => {$(
        async fn $method(&self, _: Call, _: operations::$request) -> operations::$result {
            unreachable!("no test calls this operation")
        }
    )*};
}

impl Studio for Handlers {
    not_called! {
        follow_edits(FollowEditsRequest) -> FollowEditsResult;
        upload(UploadRequest) -> UploadResult;
        list_files(ListFilesRequest) -> ListFilesResult;
        delete_files(DeleteFilesRequest) -> DeleteFilesResult;
        record(RecordRequest) -> RecordResult;
    }

    async fn watch(&self, _: Call, _: WatchRequest) -> WatchResult {
        let misnamed =
            |data: WatchOkEvent| Event { name: Some("wrong".to_owned()), ..Event::from(data) };
        Ok(Events::new(stream::iter(progress()).map(misnamed)))
    }

    async fn chat(&self, _: Call, _: ChatRequest) -> ChatResult {
        Ok(self.0.lock().unwrap().take().unwrap())
    }
}

/// The body that a server sends, with `!` in place of an error.
async fn sent(path: &str, chat: Option<Events<Take>>) -> String {
    let service = Router { studio: Handlers(Mutex::new(chat)) }.into_service();
    let response = service.send(Request::get(path).body(Body::empty()).unwrap()).await.unwrap();
    let chunks: Vec<_> = StreamExt::collect(response.into_body()).await;
    chunks
        .iter()
        .map(|chunk| chunk.as_ref().map_or("!", |bytes| str::from_utf8(bytes).unwrap()))
        .collect()
}

#[tokio::test]
async fn a_server_sends_the_name_of_the_variant() {
    assert_eq!(sent("/progress", None).await, PROGRESS);
}

#[tokio::test]
async fn only_a_complete_stream_ends_with_done() {
    let complete = "data: {\"number\":1}\n\ndata: [DONE]\n\n";
    let cut_off = "data: {\"number\":1}\n\n";
    assert_eq!(sent("/chat", Some(chat(complete).await)).await, complete);
    assert_eq!(sent("/chat", Some(chat(cut_off).await)).await, format!("{cut_off}!"));
    assert_eq!(sent("/chat", Some(chat(cut_off).await.with_done())).await, format!("{cut_off}!"));
    let failing = Events::try_new(stream::iter([Err(BodyError::TimedOut)]));
    assert_eq!(sent("/chat", Some(failing)).await, "!");
}

#[tokio::test]
async fn the_name_selects_the_variant() {
    let mut events = client(PROGRESS).watch().await.unwrap();
    assert!(!events.is_done());
    let received: Vec<_> = events.by_ref().map_ok(|event| event.data).try_collect().await.unwrap();
    assert_eq!(received, progress());
    assert!(events.is_done());
}

#[tokio::test]
async fn unknown_names_and_invalid_data_do_not_end_a_stream() {
    let body = "event: ping\ndata: {\"a\n\ndata: 101\n\ndata: 7\n\n";
    let mut events = client(body).watch().await.unwrap();
    for pointer in ["/event", ""] {
        let error = events.try_next().await.unwrap_err();
        let BodyError::Decode(DecodeError::Invalid(invalid)) = error else { panic!("{error}") };
        assert_eq!(invalid.violations()[0].pointer, pointer);
    }
    assert_eq!(events.try_next().await.unwrap().unwrap().data, WatchOkEvent::Message(7));
}

#[tokio::test]
async fn a_tolerant_client_keeps_unknown_events() {
    use tolerant::types::WatchOkEvent as Kind;

    let body = "event: ping\ndata: {\"a\n\nevent: unrecognized\ndata: b\n\ndata: [DONE]\n\n";
    let client = tolerant::client::Client::new(responding("text/event-stream", body));
    let events = client.watch().await.unwrap();
    let received: Vec<_> = events.map_ok(|event| event.data).try_collect().await.unwrap();
    let ping = Kind::UnrecognizedEvent { name: "ping".to_owned(), data: "{\"a".to_owned() };
    assert_eq!(received, [ping, Kind::Unrecognized("b".to_owned())]);
}

#[tokio::test]
async fn done_is_no_variant_of_a_union() {
    let client = client("data: {\"kind\":\"fade\"}\n\ndata: [DONE]\n\n");
    let body = client.follow_edits().await.unwrap();
    let FollowEditsOkBody::EventStream(events) = body else { panic!("{body:?}") };
    let is_fade = |event: Event<FollowEditsOkEventStream>| match event.data {
        FollowEditsOkEventStream::Cut(_) => false,
        FollowEditsOkEventStream::Fade(_) => true,
    };
    assert_eq!(events.map_ok(is_fade).try_collect::<Vec<_>>().await.unwrap(), [true]);
}

#[tokio::test]
async fn x_jsonl_has_lines() {
    let client = Client::new(responding("application/x-jsonl", "{\"number\":1}\n{\"number\":2}\n"));
    let body = client.follow_edits().await.unwrap();
    let FollowEditsOkBody::Jsonl(lines) = body else { panic!("{body:?}") };
    assert_eq!(lines.map_ok(|take| take.number).try_collect::<Vec<_>>().await.unwrap(), [1, 2]);
}
