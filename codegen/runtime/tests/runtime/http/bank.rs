//! A contract whose problems have every kind of `retry` and `effect`, and a server that follows a
//! script.

use super::client::Client;
use counterpart::client::{Transport, TransportError, TransportFuture};
use counterpart::{Body, problem, problems, request};
use http::{HeaderMap, Response};
use std::sync::{Arc, Mutex};

macro_rules! coded {
    ($($name:ident $status:literal $code:literal [$($policy:tt)*];)*) => { $(
        problem! {
            pub struct $name: $status $code "application/problem+json" says detail, $($policy)* {
                pub detail: String = required "detail" string,
                code "code",
            }
        }
    )* };
}

coded! {
    Stale 409 "stale" [retry fresh_read(), effect None];
    HalfDone 409 "half_done" [effect Partial];
    Lost 500 "lost" [effect Unknown];
    Aborted 500 "aborted" [effect None];
    Busy 503 "busy" [retry same_request().after(10).at_most(2), effect None];
    Interrupted 503 "interrupted" [retry same_request().after(10).at_most(2), effect Unknown];
}
problems! {
    pub enum BankError {
        404 NotFound,
        409 "stale" Stale(Stale),
        409 "half_done" HalfDone(HalfDone),
        500 "lost" Lost(Lost),
        500 "aborted" Aborted(Aborted),
        503 "busy" Busy(Busy),
        503 "interrupted" Interrupted(Interrupted),
        "default" Other { status: u16 = status, },
    }
}

request! { #[derive(Clone)] pub struct ChargeRequest: POST "/charges" {} }
request! { #[derive(Clone)] pub struct CancelRequest: DELETE "/charges" {} }
request! { #[derive(Clone)] pub struct BalanceRequest: GET "/balance" {} }
request! {
    #[derive(Clone)]
    pub struct TransferRequest: POST "/transfers" {
        pub key: Option<String> = header("Idempotency-Key") => optional string,
    }
}

/// Ends an attempt as a step says: `refused`, `broken`, `silent`, a status such as `404`, a problem
/// such as `409 stale`, or a status with `Retry-After` such as `429 4`.
pub async fn perform(step: &str) -> Result<Response<Body>, TransportError> {
    let (status, rest) = match step {
        "refused" => return Err(TransportError::not_sent("the connection was refused")),
        "broken" => return Err(TransportError::new("the connection broke")),
        "silent" => return std::future::pending().await,
        _ => step.split_once(' ').unwrap_or((step, "")),
    };
    let response = Response::builder().status(status);
    let response = match rest {
        "" => response.body(Body::empty()),
        seconds if seconds.parse::<u32>().is_ok() => {
            response.header("retry-after", seconds).body(Body::empty())
        }
        code => response.body(Body::from(format!(r#"{{"code": "{code}", "detail": "Sorry."}}"#))),
    };
    Ok(response.unwrap())
}

/// Performs one step for each request, and the last one again and again.
#[derive(Clone)]
pub struct Script {
    steps: Vec<&'static str>,
    requests: Arc<Mutex<Vec<HeaderMap>>>,
}

impl Script {
    pub fn new(steps: &[&'static str]) -> Self {
        Self { steps: steps.to_vec(), requests: Arc::default() }
    }

    pub fn client(&self) -> Client {
        Client::new(self.clone()).named("bank")
    }

    /// The values of a header field in the requests so far.
    pub fn sent(&self, name: &str) -> Vec<String> {
        let value = |headers: &HeaderMap| {
            headers.get(name).map_or("", |value| value.to_str().unwrap()).to_owned()
        };
        self.requests.lock().unwrap().iter().map(value).collect()
    }

    pub fn attempts(&self) -> usize {
        self.requests.lock().unwrap().len()
    }
}

impl Transport for Script {
    fn send(&self, request: http::Request<Body>) -> TransportFuture<'_> {
        let step = self.steps[self.attempts().min(self.steps.len() - 1)];
        self.requests.lock().unwrap().push(request.headers().clone());
        Box::pin(perform(step))
    }
}
