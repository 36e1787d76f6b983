//! Plants a fault into a provisioner, to test that the conformance kit finds it.
//!
//! A layer around the finished service changes requests and responses, so the starter contains no
//! faulty code.

mod faults;

use std::collections::BTreeSet;
use std::sync::Arc;

use axum::body::{Body, Bytes, to_bytes};
use axum::http::header::{CONTENT_LENGTH, CONTENT_TYPE};
use axum::http::{self, HeaderValue, StatusCode};
use axum::middleware::{Next, from_fn};
use counterpart::server::Service;
use counterpart_provisioner_kit::Rule;
use counterpart_provisioner_starter::api::types::ChangeSet;
use parking_lot::Mutex;
use serde_json::{Value, json};

/// More than the largest valid request of the kit, and than its response.
const MAX_BODY: usize = 4 << 20;

/// The service with the fault that a rule is about.
pub(crate) fn plant(service: Service, rule: &'static Rule) -> Service {
    let layer = Arc::new(Layer { service: service.clone(), rule, seen: Mutex::default() });
    let handle = move |request: http::Request<Body>, _: Next| layer.clone().handle(request);
    service.with_layers(|_| true, |router| router.layer(from_fn(handle.clone())))
}

/// What a fault remembers of earlier requests.
type Seen = BTreeSet<String>;

struct Layer {
    service: Service,
    rule: &'static Rule,
    seen: Mutex<Seen>,
}

impl Layer {
    async fn handle(self: Arc<Self>, request: http::Request<Body>) -> http::Response<Body> {
        let seen = || self.seen.lock();
        let (mut head, body) = request.into_parts();
        let mut request = Request::new(&head, to_bytes(body, MAX_BODY).await.unwrap_or_default());
        if let Some(response) = faults::intercept(self.rule.id, &mut request, &mut seen()) {
            return response.into_http();
        }
        head.uri = request.path.parse().unwrap_or(head.uri);
        head.headers.insert(CONTENT_LENGTH, request.text.len().into());
        let Ok(correct) = self
            .service
            .handle(http::Request::from_parts(head, Body::from(request.text.clone())))
            .await;
        let status = correct.status().as_u16();
        let text = to_bytes(correct.into_body(), MAX_BODY).await.unwrap_or_default();
        let mut response =
            Response { status, body: serde_json::from_slice(&text).unwrap_or_default() };
        faults::distort(self.rule.id, &request, &mut response, &mut seen());
        response.into_http()
    }
}

struct Request {
    path: String,
    has_preference: bool,
    text: Bytes,
    /// Null if the text is not JSON.
    body: Value,
    /// The first change; null unless the body is a valid change set.
    change: Value,
}

impl Request {
    fn new(head: &http::request::Parts, text: Bytes) -> Self {
        let body: Value = serde_json::from_slice(&text).unwrap_or_default();
        let change = counterpart::decode::<ChangeSet>(&text)
            .map_or(Value::Null, |_| body["changes"][0].clone());
        let has_preference = head.headers.contains_key("prefer");
        Self { path: head.uri.path().to_owned(), has_preference, text, body, change }
    }

    fn changes(&self) -> impl Iterator<Item = &Value> {
        self.body["changes"].as_array().into_iter().flatten()
    }

    /// A response with this outcome for each change.
    fn outcome(&self, outcome: &str) -> Response {
        let result = |change: &Value| {
            let id = &change["id"];
            let environment = &change["environment"];
            json!({ "id": id, "environment": environment, "outcome": outcome, "description": "planted", "outputs": null })
        };
        let results: Vec<Value> = self.changes().map(result).collect();
        Response {
            status: 200,
            body: json!({ "outcome": outcome, "description": "planted", "results": results }),
        }
    }
}

struct Response {
    status: u16,
    /// Null if there is none.
    body: Value,
}

impl Response {
    fn empty(status: u16) -> Self {
        Self { status, body: Value::Null }
    }

    fn into_http(self) -> http::Response<Body> {
        let mut response = http::Response::new(Body::empty());
        *response.status_mut() = StatusCode::from_u16(self.status).unwrap_or_default();
        if !self.body.is_null() {
            let media_type =
                if self.status == 400 { "application/problem+json" } else { "application/json" };
            response.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static(media_type));
            *response.body_mut() = self.body.to_string().into();
        }
        response
    }
}
