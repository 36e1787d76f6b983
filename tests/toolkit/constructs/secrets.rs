//! The types of the contract `secrets` hide each secret in `Debug`, and still send it.

use std::fmt::Debug;

use construct_secrets::client::Client;
use construct_secrets::counterpart::server::Call;
use construct_secrets::counterpart::{decode, encode_to_string};
use construct_secrets::operations::*;
use construct_secrets::problem::Used;
use construct_secrets::server::{Router, Secrets};
use construct_secrets::types::*;

fn pin() -> String {
    "4711".to_owned()
}

#[track_caller]
fn hidden(value: impl Debug) -> String {
    let shown = format!("{value:?}");
    assert!(shown.contains("[redacted]") && !shown.contains("4711"), "{shown}");
    shown
}

#[test]
fn schemas_hide_them() {
    for property in [
        r#""list":["4711"]"#,
        r#""map":{"a":["4711"]}"#,
        r#""words":["4711"]"#,
        r#""codes":[4711]"#,
        r#""login":{"word":"4711"}"#,
        r#""key":"4711""#,
        r#""few":["4711"]"#,
        r#""pair":["4711","4711","4711"]"#,
        r#""other":"4711""#,
    ] {
        let text = format!(r#"{{"note":"open",{property}}}"#);
        let vault: Vault = decode(text.as_bytes()).unwrap();
        assert!(hidden(&vault).contains("open"));
        assert_eq!(encode_to_string(&vault), text);
    }
    assert_eq!(format!("{:?}", decode::<Key>(b"7").unwrap()), "Key::Integer 7");
}

#[test]
fn messages_hide_them() {
    let request = SetPinRequest { earlier: Some(vec![pin()]), note: Some("open".into()), body: Some(pin()) };
    assert!(hidden(request).contains("open"));
    hidden(SetPinResponse::Ok(vec![pin()]));
    hidden(SetPinResponse::Created { x_pin: pin(), body: pin() });
    hidden(SetPinError::Conflict([("word".to_owned(), pin())].into()));
    hidden(SetPinError::from(Used { pins: vec![pin()] }));

    hidden(UploadRequest { body: UploadBody::Json(pin()) });
    assert_eq!(format!("{:?}", UploadBody::Text("open".into())), r#"Text("open")"#);
    let parts = UploadBodyMultipart { r#type: "open".into(), pins: vec![pin()], word: Some(pin()) };
    assert_eq!(hidden(parts), r#"UploadBodyMultipart { type: "open", pins: [redacted], word: [redacted] }"#);
}

struct Echo;

impl Secrets for Echo {
    async fn set_pin(&self, _: Call, request: SetPinRequest) -> SetPinResult {
        Ok(SetPinResponse::Created { x_pin: request.earlier.unwrap().concat(), body: request.body.unwrap() })
    }

    async fn upload(&self, _: Call, request: UploadRequest) -> UploadResult {
        let UploadBody::Multipart(parts) = request.body else { panic!("the test sends parts") };
        Ok(Vault { note: parts.word, list: Some(parts.pins), ..Vault::default() })
    }
}

#[tokio::test]
async fn they_arrive() {
    let client = Client::new(Router { secrets: Echo }.into_service());
    let request = SetPinRequest { earlier: Some(vec![pin()]), note: None, body: Some(pin()) };
    assert_eq!(client.call(request).await.unwrap(), SetPinResponse::Created { x_pin: pin(), body: pin() });

    let parts = UploadBodyMultipart { r#type: "a".into(), pins: vec![pin()], word: Some(pin()) };
    let vault = client.upload(UploadBody::Multipart(parts)).await.unwrap();
    assert_eq!((vault.note, vault.list), (Some(pin()), Some(vec![pin()])));
}
