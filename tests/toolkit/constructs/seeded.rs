//! Tests the crate of a random contract. The module `seeded` of the toolkit's tests fills in the handlers and the checks.

use construct_seeded::client::Client;
use construct_seeded::counterpart::client::{Transport, TransportFuture};
use construct_seeded::counterpart::server::{Call, Caller, Failure, SecurityRequirement, Unauthenticated};
use construct_seeded::counterpart::{Body, Json, decode};
use construct_seeded::operations::*;
use construct_seeded::server::{Authenticator, Credentials, Router, Seeded};
use construct_seeded::types::*;

/// A server with one response.
struct Fixed(u16, &'static str);

impl Transport for Fixed {
    fn send(&self, _: http::Request<Body>) -> TransportFuture<'_> {
        let response = http::Response::builder().status(self.0).header("content-type", "application/json");
        Box::pin(std::future::ready(Ok(response.body(Body::from(self.1)).unwrap())))
    }
}

/// Servers and clients select the variant, and write the same value again.
macro_rules! keeps {
    ($union:ident::$variant:ident, $method:ident, $text:literal) => {
        let received = Client::new(Fixed(200, $text)).$method().await.unwrap();
        for value in [decode::<$union>($text.as_bytes()).unwrap(), received] {
            assert!(matches!(value, $union::$variant(_)), "{} is not {}", $text, stringify!($variant));
            assert_eq!(Json::of(&value), decode::<Json>($text.as_bytes()).unwrap());
        }
    };
}

macro_rules! fails_on_errors {
    ($method:ident) => {
        for status in [200, 400, 404, 418, 500, 503] {
            let result = Client::new(Fixed(status, r#"{"name":"down"}"#)).$method().await;
            assert_eq!(result.is_ok(), status == 200, "{}: {status}", stringify!($method));
        }
    };
}

#[derive(Clone, Copy)]
struct Handlers;

impl Authenticator for Handlers {
    async fn authenticate(&self, _: Credentials, _: SecurityRequirement) -> Result<Caller, Failure<Unauthenticated>> {
        Err(Unauthenticated::new("no token is valid").into())
    }
}

impl Seeded for Handlers {
    // handlers
}

/// Operations that respond with their request body, each with a valid one.
const ECHOES: &[(&str, &str)] = &[
    // echoes
];

/// Sends a request, and returns a line about the response.
async fn exchange(operation: &str, query: &str, body: &'static str) -> String {
    let service = Router { seeded: Handlers, authenticator: Handlers }.into_service();
    let request = http::Request::post(format!("/{operation}{query}")).header("content-type", "application/json");
    let (head, body) = Transport::send(&service, request.body(Body::from(body)).unwrap()).await.unwrap().into_parts();
    let body = body.bytes(1 << 20).await.unwrap();
    let media_type = head.headers["content-type"].to_str().unwrap();
    format!("{operation}\t{}\t{media_type}\t{}\n", head.status.as_u16(), str::from_utf8(&body).unwrap())
}

#[tokio::test]
async fn all_checks_hold() {
    let mut refusals = String::new();
    // checks
    std::fs::write("refusals.tsv", refusals).unwrap();
}

#[tokio::test]
async fn valid_values_are_sent() {
    let mut echoes = String::new();
    for (operation, body) in ECHOES {
        echoes += &exchange(operation, "", body).await;
    }
    std::fs::write("echoes.tsv", echoes).unwrap();
}
