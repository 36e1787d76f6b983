//! Documents that misdescribe their servers, as those that frameworks write do.
//!
//! A row of [`check`] has a response to an operation of `constructs/misdescribed.yaml`, and the
//! right result. A row of [`check_warnings`] has a small document, and the warnings for it.

mod decoding;
mod observed;
mod warnings;

use std::fmt::Display;
use std::path::Path;

use axum::http::{Request, Response};
use bytes::Bytes;
use counterpart::client::{Transport, TransportFuture};
use counterpart::{Body, Encode, encode_to_string};
use counterpart_build::{Build, Sides};
use generated::client::Client;

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/misdescribed/mod.rs"));
}

/// A server that always sends the same response.
#[derive(Debug, Clone)]
struct Sent(Response<Bytes>);

impl Sent {
    fn with_header(mut self, name: &'static str, value: &str) -> Self {
        self.0.headers_mut().append(name, value.parse().unwrap());
        self
    }
}

impl Transport for Sent {
    fn send(&self, _: Request<Body>) -> TransportFuture<'_> {
        Box::pin(async { Ok(self.0.clone().map(Body::from)) })
    }
}

/// A response. An empty media type stands for none.
fn sent(status: u16, media_type: &str, body: impl AsRef<[u8]>) -> Sent {
    let body = Bytes::copy_from_slice(body.as_ref());
    let sent = Sent(Response::builder().status(status).body(body).unwrap());
    if media_type.is_empty() { sent } else { sent.with_header("content-type", media_type) }
}

fn json(body: &str) -> Sent {
    sent(200, "application/json", body)
}

/// A value as JSON, or an error's message.
type Outcome = Result<String, String>;

fn outcome(result: Result<impl Encode, impl Display>) -> Outcome {
    result.map(|value| encode_to_string(&value)).map_err(|error| error.to_string())
}

/// Makes a call for each row. A row expects the whole value, or a part of the error's message.
async fn check(call: impl AsyncFn(Client) -> Outcome, rows: &[(Sent, Result<&str, &str>)]) {
    let mut wrong = Vec::new();
    for (sent, expected) in rows {
        let found = call(Client::new(sent.clone())).await;
        let is_right = match (&found, expected) {
            (Ok(found), Ok(expected)) => found == expected,
            (Err(found), Err(expected)) => found.contains(expected),
            _ => false,
        };
        if !is_right {
            wrong.push(format!("{sent:?}\n  expected {expected:?}\n  found {found:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Generates code for each row, which has a document from `paths` on, and all its diagnostic codes.
/// A crate without a server is tolerant, as `init` makes it.
fn check_warnings(sides: Sides, rows: &[(&str, &[&str])]) {
    let test = std::thread::current().name().unwrap().replace("::", "-");
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("{test}.yaml"));
    for (paths, expected) in rows {
        let document = format!("openapi: 3.2.0\ninfo: {{ title: Shop, version: 1.0.0 }}\n{paths}");
        std::fs::write(&path, document).unwrap();

        let build = Build::new(&path).sides(sides);
        let build = if sides == Sides::Client { build.tolerant() } else { build };
        let product = build.generate(&mut |_| ()).unwrap().into_product();
        let codes: Vec<_> = product.diagnostics.iter().map(|one| one.code.to_string()).collect();
        assert_eq!(codes, *expected, "{paths}");
    }
}
