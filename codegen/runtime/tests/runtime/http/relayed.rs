//! `relay_events` only ends with `[DONE]` if its upstream was complete.

use super::client::{Client, calls};
use counterpart::client::TestDouble;
use counterpart::server::{
    self, Call, Exchange, Failure, HandlerFuture, Operation, Service, Surface,
};
use counterpart::{Events, problems, request, responses};
use tokio_stream::StreamExt as _;

request! {
    pub struct ChatRequest: GET "/chat/{source}" {
        pub source: String = path("source") => required string,
    }
}
responses! {
    pub enum ChatResponse {
        200 Marked(Events<i64>) = events("text/event-stream").done() => i64(0, 9),
        201 Unmarked(Events<i64>) = events("text/event-stream") => i64(0, 9),
    }
}
problems! {
    pub enum ChatError {}
}
calls! { ChatCall: ChatRequest => ChatResponse | ChatError; }

static SURFACE: Surface = Surface {
    contract: "chat",
    version: "1.0.0",
    phases: &[],
    schemes: &[],
    responses: &[],
    service_errors: &[],
    operations: &[Operation {
        id: "Chat",
        service: "chat",
        ..Operation::of::<ChatRequest, ChatResponse>()
    }],
};

async fn open(client: &Client, source: &str) -> Events<i64> {
    let request = ChatRequest { source: source.to_owned() };
    let response = client.call(request).await;
    let (ChatResponse::Marked(events) | ChatResponse::Unmarked(events)) = response.unwrap();
    events
}

struct Backend(Client);

impl Backend {
    async fn chat(
        &self,
        call: Call,
        request: ChatRequest,
    ) -> Result<ChatResponse, Failure<ChatError>> {
        let upstream = open(&self.0, "upstream").await;
        let events = match request.source.as_str() {
            "events" => Events::relay_events(&call, upstream, |event| event).await,
            _ => Events::relay(&call, upstream, |event| event).await,
        };
        Ok(ChatResponse::Marked(events?))
    }
}

impl server::Handler for Backend {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        exchange.respond(|call, request| self.chat(call, request))
    }
}

#[tokio::test]
async fn done_is_only_sent_after_a_complete_stream() {
    for (source, status, sent, expected) in [
        ("events", 200, "1 2 [DONE]", "1 2 [DONE]"),
        ("events", 200, "1 2", "1 2"),
        ("events", 200, "[DONE]", "[DONE]"),
        ("events", 200, "", ""),
        ("events", 201, "1", "1 [DONE]"),
        ("any-stream", 200, "1", "1 [DONE]"),
    ] {
        let body: String =
            sent.split_whitespace().flat_map(|data| ["data: ", data, "\n\n"]).collect();
        let response =
            http::Response::builder().status(status).header("content-type", "text/event-stream");
        let upstream = TestDouble::default();
        upstream.respond_with_http::<ChatRequest>(response.body(body).unwrap());

        let backend = Service::new(&SURFACE, Backend(Client::new(upstream)));
        let mut events = open(&Client::new(backend), source).await;
        let mut received = Vec::new();
        while let Some(event) = events.next().await {
            received.push(event.unwrap().data.to_string());
        }
        received.extend(events.is_done().then(|| "[DONE]".to_owned()));
        assert_eq!(received.join(" "), expected, "{source} {status} {sent}");
    }
}
