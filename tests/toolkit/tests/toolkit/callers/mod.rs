//! Tests the values that the handlers of `constructs/callers.yaml` get for the spellings of real
//! clients. The mock has to accept and refuse the same requests.

#[cfg(unix)]
mod generators;
mod keys;
mod real_clients;

use std::fmt::Write;

use axum::body::{Body, to_bytes};
use axum::http::{Request, Response};
use counterpart::Json;
use counterpart::server::Call;
use counterpart_mock::Mock;
use counterpart_test_support::root;
use generated::operations::{
    ChangeRequest, ChangeResult, ClearRequest, ClearResult, FindRequest, FindResult, ReportRequest,
    ReportResult, SubmitRequest, SubmitResult, UploadRequest, UploadResult,
};
use generated::server::{Callers, Router};
use serde_json::{Value, json};

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/callers/mod.rs"));
}

struct Echo;

/// An object with those of the inputs that are not empty.
fn echo(inputs: &[(&str, Json)]) -> Json {
    let sent = inputs.iter().filter(|(_, json)| !matches!(json.as_raw(), "null" | "[]" | "{}"));
    let sent: Vec<_> = sent.map(|(name, json)| format!(r#""{name}":{}"#, json.as_raw())).collect();
    format!("{{{}}}", sent.join(",")).parse().unwrap()
}

impl Callers for Echo {
    async fn find(&self, _: Call, request: FindRequest) -> FindResult {
        Ok(echo(&[
            ("ids", Json::of(&request.ids)),
            ("page", Json::of(&request.page)),
            ("filter", Json::of(&request.filter)),
            ("states", Json::of(&request.states)),
            ("tags", Json::of(&request.tags)),
            ("keys", Json::of(&request.keys)),
            ("days", Json::of(&request.days)),
            ("category", Json::of(&request.category)),
        ]))
    }

    async fn submit(&self, _: Call, request: SubmitRequest) -> SubmitResult {
        Ok(Json::of(&request.body))
    }

    async fn upload(&self, _: Call, UploadRequest { body, .. }: UploadRequest) -> UploadResult {
        let files: Vec<String> =
            body.files.iter().filter_map(|file| file.file_name().map(str::to_owned)).collect();
        Ok(echo(&[
            ("labels", Json::of(&body.labels)),
            ("meta", Json::of(&body.meta)),
            ("crew", Json::of(&body.crew)),
            ("mode", Json::of(&body.mode)),
            ("category", Json::of(&body.category)),
            ("files", Json::of(&files)),
        ]))
    }

    async fn clear(&self, _: Call, request: ClearRequest) -> ClearResult {
        Ok(Json::of(&request.filter))
    }

    async fn report(&self, _: Call, request: ReportRequest) -> ReportResult {
        Ok(echo(&[("name", Json::of(&request.name)), ("format", Json::of(&request.format))]))
    }

    async fn change(&self, _: Call, request: ChangeRequest) -> ChangeResult {
        Ok(Json::of(&request.body))
    }
}

fn query(text: &str) -> Request<Body> {
    Request::get(format!("/tasks?{text}")).body(Body::empty()).unwrap()
}

fn with_body(method: &str, media_type: &str, body: &str) -> Request<Body> {
    let request = Request::builder().method(method).uri("/tasks");
    request.header("content-type", media_type).body(body.to_owned().into()).unwrap()
}

fn form(text: &str) -> Request<Body> {
    with_body("POST", "application/x-www-form-urlencoded", text)
}

/// A part for each pair of a query. The value of a file is also its name.
fn parts(text: &str) -> Request<Body> {
    let mut body = String::new();
    for (name, value) in text.split('&').filter_map(|pair| pair.split_once('=')) {
        write!(body, "--b\r\nContent-Disposition: form-data; name=\"{name}\"").unwrap();
        if name.starts_with("files") {
            write!(body, "; filename=\"{value}\"").unwrap();
        }
        write!(body, "\r\n\r\n{value}\r\n").unwrap();
    }
    with_body("PUT", "multipart/form-data; boundary=b", &(body + "--b--\r\n"))
}

async fn outcome(response: Response<Body>) -> (u16, Value) {
    let status = response.status().as_u16();
    let body = to_bytes(response.into_body(), usize::MAX).await.unwrap();
    (status, serde_json::from_slice(&body).unwrap())
}

/// Each case has the input of the handler, or else the end of the refusal's `detail`.
async fn check(request: fn(&str) -> Request<Body>, cases: &[(&str, Value)]) {
    let server = Router { callers: Echo }.into_service();
    let document = root().join("tests/toolkit/constructs/callers.yaml");
    let mock = Mock::open(document).unwrap();
    for (text, expected) in cases {
        let Ok(response) = server.handle(request(text)).await;
        let (status, body) = outcome(response).await;
        let (mocked_status, mocked) = outcome(mock.respond(request(text)).await).await;

        assert_eq!(mocked_status, status, "{text}: {mocked} {body}");
        if let Some(reason) = expected.as_str() {
            let detail = body["detail"].as_str().unwrap_or_default();
            assert!(status == 400 && detail.ends_with(reason), "{text}: {body}");
            assert_eq!(mocked["detail"], detail, "{text}");
        } else {
            assert_eq!((status, &body), (200, expected), "{text}");
        }
    }
}

#[tokio::test]
async fn queries() {
    let cases = [
        ("", json!({})),
        ("ids[]=1&ids[]=2&other[]=3", json!({ "ids": [1, 2] })),
        ("page[size]=5&sort[]=a", json!({ "page": { "size": 5, "sort": ["a"] } })),
        ("ids=1&ids[]=2", json!("is given in several ways at once")),
        ("ids[1]=1", json!("must number its items from 0 without a gap")),
        ("page=size", json!("must be an object")),
        ("states=open%2Cdone&tags=a%2Cb", json!({ "states": ["open", "done"], "tags": ["a,b"] })),
        ("days=2030-01-02%2Ctoday", json!({ "days": ["2030-01-02", "today"] })),
        ("share=0.1&rate=0.123456789", json!({})),
        ("share=0.9", json!({})),
        ("share=0.900000001", json!("must be at most 0.9")),
        ("rate=0.1234567889", json!("must be at least 0.123456789")),
    ];
    check(query, &cases).await;
}

#[tokio::test]
async fn an_encoded_comma_separates_uuids() {
    let key = "123e4567-e89b-12d3-a456-426614174000";
    let text = format!("keys={key}%2C{key},{key}");
    let cases = [(text.as_str(), json!({ "keys": [key, key, key] }))];
    check(query, &cases).await;
    check(form, &cases).await;
}

#[tokio::test]
async fn values_in_brackets_have_their_declared_types_at_any_depth() {
    let category = |value: Value| json!({ "category": value });
    let deep = format!("category{}[code]=1", "[parent][children][0]".repeat(5));
    let nested = |inner, _| json!({ "parent": { "children": [inner] } });
    let cases = [
        ("category[code]=123&category[rank]=4", category(json!({ "code": "123", "rank": 4 }))),
        ("category[code]=null", category(json!({ "code": "null" }))),
        ("category[parent][code]=true", category(json!({ "parent": { "code": "true" } }))),
        ("category[link][link][link]=1", category(json!({ "link": { "link": { "link": "1" } } }))),
        (deep.as_str(), category((0..5).fold(json!({ "code": "1" }), nested))),
        ("category[parent][parent][rank]=a", json!("must be a number")),
    ];
    for request in [query, form, parts] {
        check(request, &cases).await;
    }
}

#[tokio::test]
async fn an_unsafe_method_needs_a_property_of_its_required_object() {
    let missing = json!("`filter` is required");
    let cases = [
        ("owner=a", json!({ "owner": "a" })),
        ("filter[count]=1&filter[other]=2", json!({ "count": 1 })),
        ("", missing.clone()),
        ("onwer=a", missing.clone()),
        ("filter=", missing.clone()),
        ("filter=%7B%7D", missing),
        ("filter[onwer]=a", json!("`filter` has none of the declared properties")),
        ("filter=a", json!("must be an object")),
    ];
    let request =
        |text: &str| Request::delete(format!("/tasks?{text}")).body(Body::empty()).unwrap();
    check(request, &cases).await;
}

#[tokio::test]
async fn two_parameters_in_one_segment() {
    let cases = [
        ("v1.2.csv", json!({ "name": "v1.2", "format": "csv" })),
        ("a.tar.gz", json!({ "name": "a", "format": "tar.gz" })),
        ("%61%20.b.tar.gz", json!({ "name": "a .b", "format": "tar.gz" })),
        ("a.b.txt", json!("must be one of csv, gz, tar.gz")),
    ];
    let request =
        |text: &str| Request::get(format!("/reports/{text}")).body(Body::empty()).unwrap();
    check(request, &cases).await;
}

#[tokio::test]
async fn forms_and_multipart_bodies() {
    let cases = [
        ("labels[]=a&labels[]=b", json!({ "labels": ["a", "b"] })),
        ("labels[1]=b&labels[0]=a", json!({ "labels": ["a", "b"] })),
        ("meta[owner]=123&meta[count]=4", json!({ "meta": { "owner": "123", "count": 4 } })),
        ("meta[owner]=&meta[count]=", json!({ "meta": { "owner": "" } })),
        (
            "crew[0][owner]=1&crew[1][count]=1",
            json!({ "crew": [{ "owner": "1" }, { "count": 1 }] }),
        ),
        ("labels[a]=b", json!("must number its items from 0 without a gap")),
        ("meta={}&meta[owner]=me", json!("is given in several ways at once")),
        ("mode=auto", json!({ "mode": "auto" })),
        ("mode=1", json!({ "mode": "1" })),
        (r#"mode="auto""#, json!({ "mode": "auto" })),
        (r#"mode={"count":1}"#, json!({ "mode": { "count": 1 } })),
        ("mode[count]=1", json!({ "mode": { "count": 1 } })),
        ("meta={", json!("is not valid JSON")),
    ];
    check(form, &cases).await;
    check(parts, &cases).await;
}

#[tokio::test]
async fn forms() {
    let cases = [
        ("title=t&extra=1&extra=2&title[]=u", json!({ "title": "t" })),
        ("title=t&title=u", json!("/title appears more than once")),
        ("meta[note]=a&meta[count]=1", json!({ "meta[note]": "a", "meta": { "count": 1 } })),
    ];
    check(form, &cases).await;
}

#[tokio::test]
async fn multipart_bodies() {
    let cases = [
        ("files[2]=b&files[1]=&files[0]=a", json!({ "files": ["a", "b"] })),
        ("files[a]=b", json!("must number its items from 0 without a gap")),
        ("other=1", json!("/other is not a property of this object")),
    ];
    check(parts, &cases).await;
}

#[tokio::test]
async fn a_free_object_keeps_what_a_struct_would_drop() {
    let cases = [
        (r#"{"size":1}"#, json!({ "size": 1 })),
        (r#"{"owner":"a","size":1}"#, json!({ "owner": "a", "size": 1 })),
    ];
    check(|text| with_body("PATCH", "application/json", text), &cases).await;
}
