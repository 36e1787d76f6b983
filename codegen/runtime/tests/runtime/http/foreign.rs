//! Successes that have none of their declared properties.

use super::client::Client;
use super::ping::{PingError, PingRequest};
use super::shop::next;
use counterpart::client::{Error, ErrorKind, Tolerance, Transport, TransportFuture};
use counterpart::message::{Read, Response};
use counterpart::{Body, Events, Json, UndeclaredProperties, object, responses};
use std::collections::BTreeMap;

// A client keeps this type's undeclared properties, but they still count as undeclared.
object! {
    pub struct User, open {
        pub name: Option<String> = optional "name" string_if,
        ..
        pub additional: UndeclaredProperties = undeclared,
    }
}
responses! {
    pub enum One {
        200 Ok(User) = json("application/json") => value,
    }
}
responses! {
    pub enum Many {
        200 Ok(Events<User>) = events("text/event-stream") => value,
    }
}

object! {
    pub struct Kept, open {
        pub name: Option<String> = optional "name" string_if,
        ..
        pub additional: BTreeMap<String, Json> = implied_rest,
    }
}
object! {
    pub struct Extensible, open {
        pub name: Option<String> = optional "name" string_if,
        ..
        pub additional: BTreeMap<String, Json> = rest,
    }
}
responses! {
    pub enum OneKept {
        200 Ok(Kept) = json("application/json") => value,
    }
}
responses! {
    pub enum OneExtensible {
        200 Ok(Extensible) = json("application/json") => value,
    }
}

struct Reply(&'static str, String);

impl Transport for Reply {
    fn send(&self, _: http::Request<Body>) -> TransportFuture<'_> {
        let head = http::Response::builder().header("content-type", self.0);
        Box::pin(async { Ok(head.body(self.1.clone().into()).unwrap()) })
    }
}

async fn call<R: Response + Read + 'static>(
    reply: Reply,
    tolerance: Tolerance,
) -> Result<R, Error<PingError>> {
    Client::new(reply).with_tolerance(tolerance).call_as(PingRequest {}).await
}

#[tokio::test]
async fn an_error_or_an_envelope_is_no_empty_result() {
    const ENVELOPE: &str = "wraps an object that has some";
    let rows = [
        (r#"{"error":"quota exceeded"}"#, Err("reports a failure in `error`")),
        (r#"{"Code":"10001"}"#, Err("reports a failure in `Code`: 10001")),
        (r#"{"meta":{"a":1},"data":{"name":"ada"}}"#, Err(ENVELOPE)),
        (r#"{"data":{"name":[]}}"#, Err(ENVELOPE)),
        ("{}", Ok(None)),
        (r#"{"code":7}"#, Ok(None)),
        (r#"{"new":{"a":1},"empty":{},"list":[{"name":"ada"}]}"#, Ok(None)),
        (r#"{"name":"ada","error":"late","boss":{"name":"bob"}}"#, Ok(Some("ada"))),
    ];
    for tolerance in [Tolerance::Strict, Tolerance::Tolerant] {
        for (json, expected) in rows {
            let body = call(Reply("application/json", json.into()), tolerance).await;
            let body = body.map(|One::Ok(user)| user.name).map_err(|error| {
                assert_eq!(error.kind(), ErrorKind::InvalidResponse);
                error.to_string()
            });

            let stream = Reply("text/event-stream", format!("data: {json}\n\n"));
            let Many::Ok(mut events) = call(stream, tolerance).await.unwrap();
            let event = next(&mut events).await.unwrap();
            let event = event.map(|event| event.data.name).map_err(|error| format!("{error:?}"));

            let kept = call(Reply("application/json", json.into()), tolerance).await;
            let kept = kept.map(|OneKept::Ok(user)| user.name).map_err(|error| error.to_string());

            for outcome in [body, event, kept] {
                match (&outcome, expected) {
                    (Err(text), Err(part)) => {
                        assert!(text.contains(part) && !text.contains("tolerant = true"), "{text}");
                    }
                    _ => assert_eq!(
                        outcome.as_ref().map(Option::as_deref).ok(),
                        Some(expected.unwrap())
                    ),
                }
            }
        }
    }
}

#[tokio::test]
async fn a_map_holds_new_properties_and_only_a_declared_one_holds_an_error() {
    let reply = |json: &str| Reply("application/json", json.into());
    for json in [r#"{"new":1}"#, r#"{"name":"ada","new":1}"#] {
        let OneKept::Ok(kept) = call(reply(json), Tolerance::Strict).await.unwrap();
        assert!(kept.additional.keys().eq(["new"]), "{json}");
    }

    let error = reply(r#"{"error":"quota exceeded"}"#);
    let OneExtensible::Ok(extensible) = call(error, Tolerance::Strict).await.unwrap();
    assert!(extensible.additional.keys().eq(["error"]));
}
