//! Forms and multipart bodies that share a schema with JSON, in `constructs/notes.yaml`.

use axum::http::Request;
use counterpart::client::Transport;
use counterpart::{Body, encode_to_string};
use generated::prelude::*;

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/notes/mod.rs"));
}

const FORM: &str = "application/x-www-form-urlencoded";

#[derive(Clone)]
struct Echo;

impl Notes for Echo {
    async fn add(&self, _: Call, request: AddRequest) -> AddResult {
        Ok(AddResponse::Ok(encode_to_string(&request.body.into_json_body())))
    }

    async fn edit(&self, _: Call, request: EditRequest) -> EditResult {
        Ok(EditResponse::Ok(encode_to_string(&request.body)))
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

async fn post(path: &str, media_type: &str, body: &str) -> (u16, String) {
    send(Request::post(path).header("content-type", media_type), body).await
}

async fn send(request: http::request::Builder, body: &str) -> (u16, String) {
    let request = request.header("authorization", "Bearer a");
    let request = request.body(Body::from(body.as_bytes().to_vec())).unwrap();
    let response = Router::shared(Echo).into_service().send(request).await.unwrap();
    let status = response.status().as_u16();
    let body = response.into_body().bytes(1000).await.unwrap();
    (status, String::from_utf8(body.to_vec()).unwrap())
}

#[tokio::test]
async fn every_media_type_yields_the_same_value() {
    let json = r#"{"title":"7","stars":3,"type":"memo","sizes":[1]}"#;
    let expected = (200, json.to_owned());
    let form = "title=7&stars=3&type=memo&sizes=1";
    for path in ["/add", "/edit"] {
        assert_eq!(post(path, "application/json", json).await, expected);
        assert_eq!(post(path, FORM, form).await, expected);
        assert_eq!(post(path, FORM, "title=much+too+long").await.0, 400);
    }

    let part = |(name, value)| {
        format!("--b\r\ncontent-disposition: form-data; name=\"{name}\"\r\n\r\n{value}\r\n")
    };
    let parts = [("title", "7"), ("stars", "3"), ("type", "memo"), ("sizes", "1")].map(part);
    let parts = parts.concat() + "--b--\r\n";
    assert_eq!(post("/add", "multipart/form-data; boundary=b", &parts).await, expected);
}

#[tokio::test]
async fn an_empty_optional_body_is_absent_even_if_labeled_as_a_form() {
    assert_eq!(post("/edit", FORM, "").await, (200, "null".to_owned()));
    assert_eq!(post("/add", FORM, "").await.0, 400);
}

#[tokio::test]
async fn json_that_is_labeled_as_a_form_is_rejected() {
    for path in ["/add", "/edit"] {
        for json in [r#"{"title":"a"}"#, "[]", "\u{feff}\n {}"] {
            assert_eq!(post(path, FORM, json).await.0, 415, "{path} {json}");
        }
        assert_eq!(post(path, FORM, "title={a}").await.0, 200);
    }
}

#[tokio::test]
async fn a_cross_site_form_needs_cors_unless_multipart_is_accepted() {
    for (path, site, mode, body, expected) in [
        ("/edit", "cross-site", "navigate", "title=a", 415),
        ("/edit", "cross-site", "no-cors", "title=a", 415),
        ("/edit", "cross-site", "cors", "title=a", 200),
        ("/edit", "cross-site", "navigate", "", 200),
        ("/edit", "same-site", "navigate", "title=a", 200),
        ("/add", "cross-site", "navigate", "title=a", 200),
    ] {
        let request = Request::post(path).header("content-type", FORM);
        let request = request.header("sec-fetch-site", site).header("sec-fetch-mode", mode);
        assert_eq!(send(request, body).await.0, expected, "{path} {site} {mode} {body}");
    }
}

#[cfg(feature = "full")]
#[tokio::test]
async fn the_mock_accepts_the_same_forms() {
    let path = counterpart_test_support::root().join("tests/toolkit/constructs/notes.yaml");
    let mock = counterpart_mock::Mock::open(path).unwrap();
    for (body, expected) in [("title=a", 200), ("{}", 415)] {
        let request = Request::post("/add").header("content-type", FORM);
        let request = request.body(axum::body::Body::from(body)).unwrap();
        assert_eq!(mock.respond(request).await.status(), expected);
    }
}
