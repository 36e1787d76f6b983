//! A relay only ends with `[DONE]` if its upstream was complete.

use super::client::{Client, calls};
use counterpart::client::{ResumableEvents, TestDouble};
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
        if request.source == "resumed" {
            let client = self.0.clone();
            let upstream = ResumableEvents::from_variant(
                move |options| {
                    client.call(ChatRequest { source: "upstream".to_owned() }).with_options(options)
                },
                |(ChatResponse::Marked(events) | ChatResponse::Unmarked(events))| Some(events),
            );
            let upstream = upstream.filter(Result::is_ok);
            return Ok(ChatResponse::Marked(Events::relay(&call, upstream, |event| event).await?));
        }

        let upstream = open(&self.0, "upstream").await;
        let events = match request.source.as_str() {
            "events" => Events::relay_events(&call, upstream, |event| event).await,
            "filtered" => Events::relay(&call, upstream.filter(Result::is_ok), |event| event).await,
            "twice" => {
                let inner = Events::relay(&call, upstream, |event| event).await?;
                Events::relay(&call, inner, |event| event).await
            }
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

/// Returns what the backend's caller receives if the upstream sends these statuses and bodies.
async fn relayed(source: &str, responses: Vec<(u16, String)>) -> String {
    let upstream = TestDouble::default();
    for (status, body) in responses {
        let response =
            http::Response::builder().status(status).header("content-type", "text/event-stream");
        upstream.respond_with_http::<ChatRequest>(response.body(body).unwrap());
    }

    let backend = Service::new(&SURFACE, Backend(Client::new(upstream)));
    let mut events = open(&Client::new(backend), source).await;
    let mut received = Vec::new();
    while let Some(event) = events.next().await {
        received.extend(event.map(|event| event.data.to_string()));
    }
    received.extend(events.is_done().then(|| "[DONE]".to_owned()));
    received.join(" ")
}

#[tokio::test]
async fn done_is_only_sent_after_a_complete_stream() {
    let cases = [
        (200, "1 2 [DONE]", "1 2 [DONE]"),
        (200, "1 2", "1 2"),
        (200, "[DONE]", "[DONE]"),
        (201, "1", "1 [DONE]"),
    ];
    let sources = ["events", "filtered", "twice", "any-stream"];
    for (source, (status, sent, expected)) in
        sources.into_iter().flat_map(|source| cases.map(|case| (source, case)))
    {
        let body = sent.split_whitespace().flat_map(|data| ["data: ", data, "\n\n"]).collect();
        let received = relayed(source, vec![(status, body)]).await;
        assert_eq!(received, expected, "{source} {status} {sent}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_resumed_stream_is_only_complete_after_a_204() {
    let responses = vec![(200, "id: 1\ndata: 1\n\n".to_owned()), (204, String::new())];
    assert_eq!(relayed("resumed", responses).await, "1 [DONE]");

    let failure = vec![(200, "id: 1\ndata: 1\n\n".to_owned()), (404, String::new())];
    assert_eq!(relayed("resumed", failure).await, "1");
}
