//! The API keys of `constructs/keys.yaml` become no entries of its parameters, in a server and in
//! the mock.

use axum::body::Body;
use axum::http::Request;
use counterpart::Json;
use counterpart::server::{Call, Caller, Failure, SecurityRequirement, Unauthenticated};
use counterpart_mock::Mock;
use counterpart_test_support::root;
use generated::operations::{ClearRequest, ClearResult, FindRequest, FindResult};
use generated::server::{Authenticator, Credentials, Keys, Router};
use serde_json::json;

use super::{echo, outcome};

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/keys/mod.rs"));
}

struct Echo;

impl Keys for Echo {
    async fn find(&self, _: Call, request: FindRequest) -> FindResult {
        Ok(echo(&[
            ("filter", Json::of(&request.filter)),
            ("settings", Json::of(&request.settings)),
            ("labels", Json::of(&request.x_labels)),
        ]))
    }

    async fn clear(&self, _: Call, request: ClearRequest) -> ClearResult {
        Ok(Json::of(&request.sizes))
    }
}

impl Authenticator for Echo {
    async fn authenticate(
        &self,
        _: Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        Ok(Caller::new("user", "ada"))
    }
}

#[tokio::test]
async fn a_key_is_no_entry_of_a_parameter() {
    let server = Router { keys: Echo, authenticator: Echo }.into_service();
    let document = root().join("tests/toolkit/constructs/keys.yaml");
    let mock = Mock::open(document).unwrap();

    let red = json!({ "color": "red" });
    for (method, query, headers, expected) in [
        ("GET", "color=red&key=S", &[][..], Some(json!({ "filter": red }))),
        ("GET", "filter[color]=red&k%65y=S", &[], Some(json!({ "filter": red }))),
        ("GET", "key=S", &[], Some(json!({}))),
        ("GET", "", &[("cookie", "color=red; session=S")], Some(json!({ "settings": red }))),
        ("GET", "", &[("x-key", "S"), ("x-labels", "color=red")], Some(json!({ "labels": red }))),
        // A name is only that of a key in its own place.
        (
            "GET",
            "key=S&session=1",
            &[("cookie", "key=2")],
            Some(json!({ "filter": { "session": "1" }, "settings": { "key": "2" } })),
        ),
        ("DELETE", "width=1&key=S", &[], Some(json!({ "width": 1 }))),
        ("DELETE", "key=1", &[], None),
    ] {
        let request = || {
            let head = Request::builder().method(method).uri(format!("/items?{query}"));
            let head = headers.iter().fold(head, |head, (name, value)| head.header(*name, *value));
            head.body(Body::empty()).unwrap()
        };
        let Ok(response) = server.handle(request()).await;
        let (status, body) = outcome(response).await;

        assert_eq!(status, if expected.is_some() { 200 } else { 400 }, "{query}: {body}");
        assert_eq!(mock.respond(request()).await.status(), status, "{query}");
        assert_eq!((status == 200).then_some(body), expected, "{query}");
    }
}
