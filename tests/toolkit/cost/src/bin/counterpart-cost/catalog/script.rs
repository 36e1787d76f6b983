//! The server that the measured clients call, which sends prepared responses.

use std::collections::HashMap;
use std::convert::Infallible;
use std::ops::Range;
use std::pin::Pin;
use std::sync::{Arc, mpsc};
use std::task::{Context, Poll};

use axum::body::{Body, Bytes};
use axum::http::header::CONTENT_TYPE;
use axum::http::{HeaderMap, Method, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use counterpart_cost::Outcome;
use counterpart_cost::listening::Server;
use hyper::body::Frame;
use serde::Serialize;
use serde_json::{Value, to_value, to_vec};

use super::data::{Page, change, product};

/// The path in the URL of the contract's server.
pub(super) const BASE_PATH: &str = "/v1";

const PAGES: i64 = 5;
const PAGE_SIZE: i64 = 100;
const EVENTS: i64 = 10_000;

/// The method, target, headers and JSON body of a request.
pub(super) type Received = (Method, Uri, HeaderMap, Option<Value>);

pub(super) struct Script {
    /// The response for each path and query.
    responses: HashMap<String, Prepared>,
    /// What a client must make of the responses.
    pub(super) result: Value,
}

#[derive(Clone)]
enum Prepared {
    Json(StatusCode, Bytes),
    Events(Vec<Bytes>),
}

impl Script {
    pub(super) fn single(target: &str, status: StatusCode, body: &impl Serialize) -> Outcome<Self> {
        let response = Prepared::Json(status, to_vec(body)?.into());
        Ok(Self { responses: [(target.to_owned(), response)].into(), result: to_value(body)? })
    }

    pub(super) fn cursors<T: Serialize>(path: &str, item: fn(i64) -> T) -> Outcome<Self> {
        let mut script = Self::expecting(0..PAGES * PAGE_SIZE, item)?;
        for number in 1..=PAGES {
            let query = if number == 1 { String::new() } else { format!("?cursor=c{number}") };
            let next = (number < PAGES).then(|| format!("c{}", number + 1));
            script
                .add(format!("{path}{query}"), &Page { next, ..Page::last(ids(number), item) })?;
        }
        Ok(script)
    }

    pub(super) fn numbers() -> Outcome<Self> {
        let mut script = Self::expecting(0..PAGES * PAGE_SIZE, product)?;
        for number in 1..=PAGES + 1 {
            let items: Vec<_> = ids(number).filter(|_| number <= PAGES).map(product).collect();
            script.add(format!("/offers?page={number}"), &items)?;
        }
        Ok(script)
    }

    pub(super) fn events() -> Outcome<Self> {
        let event = |id| Ok(format!("data: {}\n\n", serde_json::to_string(&change(id))?).into());
        let events = (0..EVENTS).map(event).collect::<Outcome<_>>()?;
        let mut script = Self::expecting(0..EVENTS, change)?;
        script.responses.insert("/changes".to_owned(), Prepared::Events(events));
        Ok(script)
    }

    /// Starts a server, which reports its requests to `log`.
    pub(super) fn serve(self, log: Option<mpsc::Sender<Received>>) -> Outcome<Server> {
        let responses = Arc::new(self.responses);
        let handler = move |method: Method, target: Uri, headers: HeaderMap, body: Bytes| async move {
            let response = responses.get(&target.to_string()).cloned();
            if let Some(log) = log {
                let _ = log.send((method, target, headers, serde_json::from_slice(&body).ok()));
            }
            response.ok_or(StatusCode::BAD_REQUEST)
        };
        Server::start(axum::Router::new().nest(BASE_PATH, axum::Router::new().fallback(handler)))
    }

    fn expecting<T: Serialize>(ids: Range<i64>, item: fn(i64) -> T) -> Outcome<Self> {
        let items: Vec<T> = ids.map(item).collect();
        Ok(Self { responses: HashMap::new(), result: to_value(items)? })
    }

    fn add(&mut self, target: String, page: &impl Serialize) -> Outcome {
        self.responses.insert(target, Prepared::Json(StatusCode::OK, to_vec(page)?.into()));
        Ok(())
    }
}

/// The IDs on a page. The first page has the number 1.
fn ids(page: i64) -> Range<i64> {
    (page - 1) * PAGE_SIZE..page * PAGE_SIZE
}

impl IntoResponse for Prepared {
    fn into_response(self) -> Response {
        match self {
            Self::Json(status, body) => {
                (status, [(CONTENT_TYPE, "application/json")], body).into_response()
            }
            Self::Events(events) => {
                let body = Body::new(Chunks(events.into_iter()));
                ([(CONTENT_TYPE, "text/event-stream")], body).into_response()
            }
        }
    }
}

struct Chunks(std::vec::IntoIter<Bytes>);

impl hyper::body::Body for Chunks {
    type Data = Bytes;
    type Error = Infallible;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        _: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Infallible>>> {
        Poll::Ready(self.0.next().map(|chunk| Ok(Frame::data(chunk))))
    }
}
