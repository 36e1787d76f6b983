//! A service that postpones the check of parameters responds like one that checks them in their
//! phase.

use super::ping::{PingError, PingResponse};
use super::types;
use axum::body::{Body, Bytes, HttpBody};
use counterpart::request;
use counterpart::server::{
    Call, Exchange, Failure, Handler, HandlerFuture, Operation, Phase, Service, Surface,
};
use counterpart_test_support::random::{Random, sample_or_all, seed};
use http::Request;
use hyper::body::{Frame, SizeHint};
use std::collections::{BTreeSet, VecDeque};
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll};

request! {
    pub struct PutRequest: PUT "/pets/{id}" {
        pub id: u32 = path("id").whole() => required u32(1, 9),
        pub limit: Option<i32> = query("limit").whole() => optional i32(1, 9),
        pub body: types::Pet = json("application/json") => required value,
    }
}
request! {
    pub struct GetRequest: GET "/pets/{id}" {
        pub id: u32 = path("id").whole() => required u32(1, 9),
        pub limit: Option<i32> = query("limit").whole() => optional i32(1, 9),
    }
}
request! {
    pub struct PostRequest: POST "/pets/{id}" {
        pub id: u32 = path("id").whole() => required u32(1, 9),
    }
}

const PHASES: &[Phase] = {
    use Phase::{Constraint, MediaType, Parameter, Shape, TooLarge, Unreadable};
    &[Parameter, Parameter, MediaType, TooLarge, Unreadable, Shape, Constraint]
};

/// The check cannot be postponed past a second one.
static EAGER: Surface = Surface {
    contract: "postponed",
    version: "1.0.0",
    phases: PHASES,
    schemes: &[],
    responses: &[],
    service_errors: &[],
    operations: &[
        Operation {
            id: "Put",
            body_limit: Some(40),
            ..Operation::of::<PutRequest, PingResponse>()
        },
        Operation { id: "Get", ..Operation::of::<GetRequest, PingResponse>() },
        Operation { id: "Post", ..Operation::of::<PostRequest, PingResponse>() },
    ],
};
static POSTPONING: Surface = Surface { phases: PHASES.split_at(1).1, ..EAGER };

struct Handlers;

async fn accept<Q>(_: Call, _: Q) -> Result<PingResponse, Failure<PingError>> {
    Ok(PingResponse::NoContent)
}

impl Handler for Handlers {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        match exchange.operation() {
            "Put" => exchange.respond(accept::<PutRequest>),
            "Get" => exchange.respond(accept::<GetRequest>),
            _ => exchange.unimplemented(),
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum Step {
    Chunk(&'static str),
    Pause,
    Fail,
    Stall,
}

/// A body with a known length that arrives step by step.
#[derive(Debug, Clone, Default)]
struct Script {
    steps: VecDeque<Step>,
    was_polled: Arc<AtomicBool>,
}

impl HttpBody for Script {
    type Data = Bytes;
    type Error = &'static str;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Self::Error>>> {
        self.was_polled.store(true, Ordering::SeqCst);
        match self.steps.pop_front() {
            None => Poll::Ready(None),
            Some(Step::Chunk(text)) => Poll::Ready(Some(Ok(Frame::data(text.into())))),
            Some(Step::Fail) => Poll::Ready(Some(Err("reset"))),
            Some(Step::Pause) => {
                context.waker().wake_by_ref();
                Poll::Pending
            }
            Some(Step::Stall) => {
                self.steps.push_front(Step::Stall);
                Poll::Pending
            }
        }
    }

    fn is_end_stream(&self) -> bool {
        self.steps.is_empty()
    }

    fn size_hint(&self) -> SizeHint {
        let length = |step: &Step| if let Step::Chunk(text) = step { text.len() as u64 } else { 0 };
        SizeHint::with_exact(self.steps.iter().map(length).sum())
    }
}

fn random_request(random: &mut Random) -> Request<Script> {
    let method = random.one_of(&["PUT", "PUT", "PUT", "GET", "POST"]);
    let id = random.one_of(&["1", "1", "1", "%31", "0", "x", "%ff"]);
    let query = random.one_of(&["", "", "?limit=2", "?limit=2", "?limit=10", "?limit=1&limit=2"]);
    let mut request = Request::builder()
        .method(method)
        .uri(format!("/pets/{id}{query}"))
        .header("x-request-id", "1");
    if random.percent(90) {
        request = request.header(
            "content-type",
            if random.percent(90) { "application/json" } else { "text/plain" },
        );
    }
    let too_large = r#"{"name":"Rex"}                                 "#;
    let text = random.one_of(&[
        r#"{"name":"Rex"}"#,
        r#"{"name":"Rex"}"#,
        r#"{"name":1}"#,
        "{",
        "",
        too_large,
    ]);
    let (start, end) = text.split_at(random.below(text.len()));
    let mut steps: VecDeque<_> =
        [start, end].into_iter().filter(|text| !text.is_empty()).map(Step::Chunk).collect();
    if random.percent(40) {
        steps.insert(
            random.below(steps.len() + 1),
            *random.one(&[Step::Pause, Step::Fail, Step::Stall]),
        );
    }
    request.body(Script { steps, ..Script::default() }).unwrap()
}

#[derive(Debug, PartialEq)]
struct Seen {
    status: u16,
    headers: http::HeaderMap,
    body: Bytes,
    has_waited: bool,
}

async fn send(surface: &'static Surface, request: Request<Script>) -> Seen {
    let start = tokio::time::Instant::now();
    let (parts, body) =
        Service::new(surface, Handlers).handle(request.map(Body::new)).await.unwrap().into_parts();
    let body = axum::body::to_bytes(body, usize::MAX).await.unwrap();
    Seen {
        status: parts.status.as_u16(),
        headers: parts.headers,
        body,
        has_waited: !start.elapsed().is_zero(),
    }
}

#[tokio::test(start_paused = true)]
async fn responses_are_the_same() {
    let mut random = Random::new(seed());
    let mut statuses = BTreeSet::new();
    for _ in 0..sample_or_all(3000, 100_000) {
        let request = random_request(&mut random);
        let expected = send(&EAGER, request.clone()).await;
        assert_eq!(send(&POSTPONING, request.clone()).await, expected, "{request:?}");
        statuses.insert(expected.status);
    }
    assert_eq!(statuses, [204, 400, 408, 413, 415, 501].into());
}

#[tokio::test]
async fn a_client_with_invalid_parameters_is_not_asked_for_its_body() {
    for (expect, is_read) in [("x-nothing", true), ("expect", false)] {
        let body = Script { steps: [Step::Chunk("{}")].into(), ..Script::default() };
        let request = Request::put("/pets/0")
            .header("content-type", "application/json")
            .header(expect, "100-continue");
        assert_eq!(send(&POSTPONING, request.body(body.clone()).unwrap()).await.status, 400);
        assert_eq!(body.was_polled.load(Ordering::SeqCst), is_read, "{expect}");
    }
}
