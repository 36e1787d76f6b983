//! A generated server and a mock receive the same requests, and must reject the same ones with the
//! same responses.

use std::collections::BTreeSet;

use axum::body::{Body, to_bytes};
use axum::http::{Request, Response};
use counterpart::server::{Call, Caller, Failure, SecurityRequirement, Unauthenticated};
use counterpart_mock::Mock;
use counterpart_test_support::root;
use generated::operations::{
    MediaRequest, MediaResult, OrderRequest, OrderResult, StylesRequest, StylesResult,
};
use generated::server::{Authenticator, Credentials, Requests, Router};
use serde_json::{Value, json};

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/requests/mod.rs"));
}

struct Accepting;

impl Requests for Accepting {
    async fn styles(&self, _: Call, _: StylesRequest) -> StylesResult {
        Ok(())
    }

    async fn order(&self, _: Call, _: OrderRequest) -> OrderResult {
        Ok(())
    }

    async fn media(&self, _: Call, _: MediaRequest) -> MediaResult {
        Ok(())
    }
}

impl Authenticator for Accepting {
    async fn authenticate(
        &self,
        _: Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        Ok(Caller::new("user", "ada"))
    }
}

/// Reads a request that is written like `POST /pets\nName: value\n\nbody`.
fn request(text: &str) -> Option<Request<Body>> {
    let (head, body) = text.split_once("\n\n").unwrap_or((text, ""));
    let mut lines = head.lines();
    let (method, target) = lines.next()?.split_once(' ')?;
    let mut request = Request::builder().method(method).uri(target);
    for line in lines {
        let (name, value) = line.split_once(": ")?;
        request = request.header(name, value);
    }
    request.body(Body::from(body.to_owned())).ok()
}

async fn summary(response: Response<Body>) -> (u16, String) {
    let (mut parts, body) = response.into_parts();
    parts.headers.remove("x-request-id");
    parts.headers.remove("mock-note");
    let mut headers: Vec<String> =
        parts.headers.iter().map(|header| format!("{header:?}")).collect();
    headers.sort();
    // The realm is the name of the generated module.
    let headers = headers.concat().replace("requests", "mock");
    (parts.status.as_u16(), format!("{headers} {:?}", to_bytes(body, usize::MAX).await.unwrap()))
}

/// Returns the statuses that occur. The first request must be valid.
async fn compare(requests: impl IntoIterator<Item = String>) -> Vec<u16> {
    let server = Router { requests: Accepting, authenticator: Accepting }.into_service();
    let document = root().join("tests/toolkit/constructs/requests.yaml");
    let mock = Mock::open(document).unwrap();
    let mut statuses = BTreeSet::new();
    for text in requests.into_iter().filter(|text| request(text).is_some()) {
        let Ok(expected) = server.handle(request(&text).unwrap()).await;
        let expected = summary(expected).await;
        assert!(!statuses.is_empty() || expected.0 == 204, "{text}\n{expected:?}");
        assert_eq!(summary(mock.respond(request(&text).unwrap()).await).await, expected, "{text}");
        statuses.insert(expected.0);
    }
    statuses.into_iter().collect()
}

/// A request, followed by copies in which one character is removed or replaced.
fn with_typos(valid: &str) -> Vec<String> {
    let typos = (0..valid.len()).flat_map(|at| {
        ["", "x", "0", ",", "-"].map(|typo| format!("{}{typo}{}", &valid[..at], &valid[at + 1..]))
    });
    [valid.to_owned()].into_iter().chain(typos).collect()
}

/// Copies of a value in which one part is replaced, removed or added.
fn variants(value: &Value) -> Vec<Value> {
    let mut all = json!([null, true, 0, 3, -2, 2.5, 1e40, u64::MAX, "", "a", "TOO LONG TEXT", [], [1, 1, 1], {}, { "x": 1 }]);
    let all = all.as_array_mut().unwrap();
    let mut edit = |change: &dyn Fn(&mut Value)| {
        let mut copy = value.clone();
        change(&mut copy);
        all.push(copy);
    };
    for (name, member) in value.as_object().into_iter().flatten() {
        variants(member).iter().for_each(|variant| edit(&|copy| copy[name] = variant.clone()));
        edit(&|copy| drop(copy.as_object_mut().unwrap().remove(name)));
    }
    for (index, item) in value.as_array().into_iter().flatten().enumerate() {
        variants(item).iter().for_each(|variant| edit(&|copy| copy[index] = variant.clone()));
        edit(&|copy| copy.as_array_mut().unwrap().push(item.clone()));
    }
    if value.is_object() {
        edit(&|copy| copy["slug"] = 1.into());
        edit(&|copy| copy["plus"] = 1.into());
    }
    std::mem::take(all)
}

#[tokio::test]
async fn routes_credentials_and_parameters() {
    let query = "limit=50&many=1&many=2&flat=1,2&spaces=1%202&pipes=1|2&deep[x]=1&deep[y]=1.5&json=%7B%22x%22:1%7D&either=all&flag=";
    let head =
        format!("GET /styles/1/.1.2/;matrix=x,1?{query}\nX-Point: x=1,y=2\nCookie: day=2026-01-31");
    let mut requests = with_typos(&format!("{head}\nAuthorization: Basic YTpi"));
    requests.extend(
        ["Authorization: Bearer a", "X-Key: a"].map(|credentials| format!("{head}\n{credentials}")),
    );
    assert_eq!(compare(requests).await, [204, 400, 401, 404, 405]);
}

#[tokio::test]
async fn json_bodies() {
    let order = json!({
        "kind": "order", "id": "0190a8b8-a0c0-7a0a-8a0a-a0a0a0a0a0a0", "secret": "s", "name": "ada", "mail": "a@example.com",
        "count": 2, "level": 1, "mixed": "a", "tags": ["a"], "pair": [true, 1.5], "labels": { "a": 1 },
        "extra": { "a": 1, "p": { "x": 1 } }, "kept": { "a": {}, "b": true }, "one": { "x": 1, "y": 0.5 }, "any": [1], "not": { "y": 1 },
        "payments": [{ "type": "Card", "until": "2026-01-31T12:30:00Z", "next": { "type": "Cash", "x": 1 } }]
    });
    let head = "POST /orders\nX-Key: a\nContent-Type: application/json\n\n";
    let bodies = [order.clone()].into_iter().chain(variants(&order)).map(|body| body.to_string());
    let others = [" ".repeat(2001), String::new(), r#"{"name":1,"name":2}"#.to_owned()];
    let typos = with_typos(&format!(r#"{head}{{"kind":"order","secret":"","name":"ab"}}"#));
    let requests = bodies.chain(others).map(|body| format!("{head}{body}")).chain(typos);
    assert_eq!(compare(requests).await, [204, 400, 401, 404, 405, 409, 413, 415, 422]);
}

#[tokio::test]
async fn other_media_types() {
    let part = |name: &str, text: &str| {
        format!("--b\r\nContent-Disposition: form-data; name=\"{name}\"\r\n\r\n{text}\r\n")
    };
    let parts =
        [part("name", "ab"), part("sizes", "1"), part("point", r#"{"x":1}"#), part("file", "a")]
            .concat();
    let parts = [parts, part("stream", "false"), part("level", "3")].concat();
    for content in [
        "text/plain\n\n9",
        "application/xml\n\n<Point><x>1</x><y>1.5</y></Point>",
        "application/x-www-form-urlencoded\n\nname=ab&sizes=1&sizes=2&point[x]=1",
        &format!("multipart/form-data; boundary=b\n\n{parts}--b--\r\n"),
    ] {
        let mut requests = with_typos(&format!("PUT /media\nContent-Type: {content}"));
        requests.extend([
            "PUT /media".to_owned(),
            "PUT /media\nContent-Type: text/plain\n\n10".to_owned(),
        ]);
        assert_eq!(compare(requests).await, [204, 400, 404, 405, 415, 422], "{content}");
    }
}
