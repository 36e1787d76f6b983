//! One-way properties, file lengths and nullable inputs, in `constructs/accounts.yaml`.

use axum::http::Request;
use counterpart::client::Transport;
use counterpart::{Body, decode, encode_to_string};
use futures_util::stream;
use generated::prelude::*;
use generated::types::{Account, AccountRequest};

macro_rules! generated {
    ($module:ident, $directory:literal) => {
        #[allow(
            dead_code,
            unreachable_pub,
            unused_imports,
            clippy::pedantic,
            reason = "the test uses a part of the generated code"
        )]
        mod $module {
            include!(concat!(env!("OUT_DIR"), $directory, "/mod.rs"));
        }
    };
}

generated!(generated, "/accounts");
generated!(client_only, "/accounts-client");

const JSON: &str = "application/json";

#[derive(Clone)]
struct Echo;

impl Accounts for Echo {
    async fn save(&self, _: Call, request: SaveRequest) -> SaveResult {
        let mut account = Account::new(request.body.auth);
        account.issuer = request.body.issuer;
        account.closed_at = request.body.reason.as_ref().map(|_| "today".to_owned());
        account.reason = request.body.reason;
        Ok(account)
    }

    async fn submit(&self, _: Call, request: SubmitRequest) -> SubmitResult {
        Ok(match request.body {
            SubmitBody::Form(form) => encode_to_string(&form),
            SubmitBody::Multipart(parts) => format!("{parts:?}"),
        })
    }

    async fn upload(&self, _: Call, request: UploadRequest) -> UploadResult {
        // The server's rejection replaces this handler's success.
        let _ = request.body.bytes(100).await;
        Ok(())
    }
}

async fn send(request: http::request::Builder, media_type: &str, body: Body) -> (u16, String) {
    let request = request.header("content-type", media_type).body(body).unwrap();
    let response = Router::shared(Echo).into_service().send(request).await.unwrap();
    let status = response.status().as_u16();
    let body = response.into_body().bytes(1000).await.unwrap();
    (status, String::from_utf8(body.to_vec()).unwrap())
}

fn whole(text: &str) -> Body {
    Body::from(text.as_bytes().to_vec())
}

async fn submit_part(name: &str, content: &str) -> (u16, String) {
    let head = format!("content-disposition: form-data; name={name}");
    let body = format!("--b\r\n{head}\r\n\r\n{content}\r\n--b--\r\n");
    send(Request::post("/profile"), "multipart/form-data; boundary=b", whole(&body)).await
}

#[tokio::test]
async fn a_condition_only_requires_what_its_direction_has() {
    for (request, status, response) in [
        (r#"{"auth":"basic","password":"a"}"#, 200, r#"{"auth":"basic"}"#),
        (r#"{"auth":"sso","issuer":"a"}"#, 200, r#"{"auth":"sso","issuer":"a"}"#),
        (r#"{"auth":"closed","issuer":"a","reason":"b"}"#, 200, r#""closedAt":"today""#),
        (r#"{"auth":"closed","issuer":"a"}"#, 400, "/reason is required"),
        (r#"{"auth":"basic","issuer":"a"}"#, 400, "/password is required"),
        (r#"{"auth":"sso","issuer":"a","password":"b"}"#, 400, ""),
    ] {
        let (found, text) = send(Request::put("/account"), JSON, whole(request)).await;
        assert!(found == status && text.contains(response), "{request}: {found} {text}");
    }
    assert!(decode::<Account>(br#"{"auth":"closed","reason":"a"}"#).is_err());
}

#[test]
fn a_client_drops_a_write_only_value_from_a_response() {
    let sent = br#"{"auth":"basic","password":"****","other":1}"#;
    let account: client_only::types::Account = decode(sent).unwrap();
    assert_eq!(encode_to_string(&account), r#"{"auth":"basic","other":1}"#);
}

#[tokio::test]
async fn debug_hides_write_only_values() {
    let request: AccountRequest = decode(br#"{"auth":"basic","password":"hunter"}"#).unwrap();
    assert_eq!(request.password.as_deref(), Some("hunter"));

    for shown in [format!("{request:?}"), submit_part("pin", "hunter").await.1] {
        assert!(shown.contains("[redacted]") && !shown.contains("hunter"), "{shown}");
    }
}

#[tokio::test]
async fn a_file_must_have_its_declared_length() {
    for (content, is_valid) in [("a", false), ("ab", true), ("abcd", true), ("abcde", false)] {
        for name in ["photo", "scans"] {
            let (status, text) = submit_part(name, content).await;
            assert_eq!(status, if is_valid { 200 } else { 400 }, "{name} {content}");
            assert_eq!(text.contains("must hold from 2 to 4 bytes"), !is_valid, "{text}");
        }
    }

    for (content, status) in [("a", 400), ("ab", 204), ("abcd", 204), ("abcde", 413)] {
        let chunks = content.bytes().map(|byte| Ok::<_, std::io::Error>(vec![byte].into()));
        for body in [whole(content), Body::from_stream(stream::iter(chunks))] {
            assert_eq!(
                send(Request::put("/photo"), "image/png", body).await.0,
                status,
                "{content}"
            );
        }
    }
}

#[tokio::test]
async fn a_nullable_input_is_read_like_any_other() {
    for (form, json) in [
        ("age=&public=&height=", r#"{"height":null}"#),
        ("age=08&public=on&height=.5", r#"{"age":8,"public":true,"height":0.5}"#),
    ] {
        let media_type = "application/x-www-form-urlencoded";
        let found = send(Request::post("/profile"), media_type, whole(form)).await;
        assert_eq!(found, (200, json.to_owned()));
    }
}
