//! Failed calls whose error has to say what went wrong: rejected requests, redirected writes, and
//! files that the document describes as JSON.

use super::client::{Client, calls};
use super::ping::PingError;
use super::shop::Channel;
use bytes::Bytes;
use counterpart::client::{self, ErrorKind, Tolerance, Transport, TransportFuture};
use counterpart::{Body, BodyError, Json, problems, request, responses};

request! { pub struct Save: POST "/notes" {} }
request! { pub struct SaveAndSee: POST "/notes" {} }
request! { pub struct SaveAndFollow: POST "/notes" {} }
request! { pub struct Export: PUT "/notes" {} }
request! { pub struct Touch: GET "/notes" {} }
request! { pub struct Report: GET "/report" {} }
request! { pub struct Title: GET "/title" {} }
request! { pub struct Find: GET "/note" {} }

responses! { pub enum Anything { "default" Other { status: u16 = status, }, } }
responses! { pub enum Moved { 307 TemporaryRedirect, } }
responses! { pub enum Untyped { 200 Ok(Json) = json("application/json") => value, } }
responses! { pub enum Typed { 200 Ok(String) = json("application/json").plain_string() => string, } }
responses! {
    pub enum AnyFile {
        "default" Other { status: u16 = status, body: Body = bytes("*/*") => required, },
    }
}
problems! {
    pub enum FindError {
        "default" Other {
            status: u16 = status,
            body: Json = json("application/json") => required value,
        },
    }
}

macro_rules! calls_without_output {
    ($($call:ident: $request:ident => $response:ident;)*) => {$(
        counterpart::call! {
            pub struct $call for Client: $request => $response | PingError {}
            output () = drop;
        }
    )*};
}

calls_without_output! {
    SaveCall: Save => Anything;
    SaveAndFollowCall: SaveAndFollow => Moved;
    ExportCall: Export => AnyFile;
    TouchCall: Touch => Anything;
    ReportCall: Report => Untyped;
    TitleCall: Title => Typed;
}
calls! {
    SaveAndSeeCall: SaveAndSee => Anything | PingError;
    FindCall: Find => Typed | FindError;
}

/// Always sends this status, media type and body. A body that ends with `…` never ends.
struct Fixed(u16, &'static str, &'static str);

impl Transport for Fixed {
    fn send(&self, _: http::Request<Body>) -> TransportFuture<'_> {
        let Self(status, media_type, text) = *self;
        let mut response = http::Response::builder().status(status).header("location", "/moved");
        if !media_type.is_empty() {
            response = response.header("content-type", media_type);
        }

        let (sender, receiver) = tokio::sync::mpsc::unbounded_channel();
        sender.send(Ok::<_, BodyError>(Bytes::from(text))).unwrap();
        if text.ends_with('…') {
            tokio::spawn(async move { sender.closed().await });
        }
        Box::pin(async { Ok(response.body(Body::from_stream(Channel(receiver))).unwrap()) })
    }
}

fn responding(status: u16, media_type: &'static str, body: &'static str) -> Client {
    Client::new(Fixed(status, media_type, body))
}

#[tokio::test]
async fn a_redirected_write_fails_if_the_caller_cannot_see_the_status() {
    for status in [301, 307, 308] {
        let client = responding(status, "text/html", "<a>Moved</a>");
        let without_body = client.call(Save {}).await.unwrap_err();
        for error in [without_body, client.call(Export {}).await.unwrap_err()] {
            assert_eq!(error.kind(), ErrorKind::Undocumented);
            let status = error.status().unwrap();
            let end = format!("document the response {status}; it redirects to `/moved`");
            assert!(error.to_string().ends_with(&end), "{error}");
        }

        assert_eq!(client.call(Save {}).reply().await.unwrap().status(), status);
        let Anything::Other { status: seen } = client.call(SaveAndSee {}).await.unwrap();
        assert_eq!(seen, status);
        client.call(Touch {}).await.unwrap();
    }

    for status in [200, 302, 303] {
        responding(status, "", "").call(Save {}).await.unwrap();
    }
    responding(307, "", "").call(SaveAndFollow {}).await.unwrap();
}

/// The part of the error's text between the status and the remark about the contract.
async fn quoted(status: u16, body: &'static str) -> String {
    let client = responding(status, "application/json", body).with_secrets(&["apiKey"]);
    let error = client.call(Title {}).await.unwrap_err();
    let status = error.status().unwrap();
    let text = error.to_string();
    let (_, rest) = text.split_once(&status.to_string()).unwrap();
    let remark = format!(" (the contract does not document the response {status})");
    rest.strip_suffix(&remark).unwrap_or(rest).trim_start_matches(": ").to_owned()
}

#[tokio::test]
async fn a_rejection_shows_its_first_validation_message_and_field() {
    for (body, expected) in [
        (
            r#"{"detail":[{"loc":["body","tags",0],"msg":"Short","input":"x"},{"msg":"Late"}]}"#,
            "`body.tags.0`: Short",
        ),
        (
            r#"{"detail":"Invalid","errors":[{"message":"Short","location":"body.a"}]}"#,
            "Invalid: `body.a`: Short",
        ),
        (r#"{"errors":[{"value":"x","msg":"Short","location":"body","path":"a"}]}"#, "`a`: Short"),
        (
            r#"[{"message":"Short","path":"Items.arg0.a","invalidValue":"x"}]"#,
            "`Items.arg0.a`: Short",
        ),
        (
            r#"{"title":"Invalid","violations":[{"field":"a","message":"Short"}]}"#,
            "Invalid: `a`: Short",
        ),
        (
            r#"{"_embedded":{"errors":[{"message":"a: Short"}]},"message":"Bad Request"}"#,
            "a: Short",
        ),
        (r#"{"REQUEST_BODY":[{"message":"Short","value":{"message":"x"}}]}"#, "Short"),
        (r#"{"price":["Not a number"],"name":["Short"]}"#, "`price`: Not a number"),
        (
            r#"{"links":[{"description":"Help"}],"bad":[{"name":"a","reason":"Short"}]}"#,
            "`a`: Short",
        ),
        (r#"{"errors":[{"message":"Bad Request"}]}"#, ""),
        (r#"{"body":["Short"]}"#, "`body`: Short"),
        (r#"[{},{"address":{"zip_code":["Short"]}}]"#, "`address.zip_code`: Short"),
        (r#"{"code":400,"errors":{"json":{"a":["Short"]}}}"#, "`json.a`: Short"),
        (
            r#"{"message":"Invalid","details":{"a":{"message":"Short","value":"x"}}}"#,
            "Invalid: `a`: Short",
        ),
        (r#"{"message":["a is short"],"error":"Bad Request"}"#, "a is short"),
        (r#"{"a\u001b":["b\nc"]}"#, r"`a\u{1b}`: b c"),
    ] {
        assert_eq!(quoted(400, body).await, expected, "{body}");
    }

    assert_eq!(quoted(422, r#"{"a":["Short"]}"#).await, "`a`: Short");
    assert_eq!(quoted(409, r#"{"a":["Short"]}"#).await, "");

    let client = responding(422, "application/json", r#"{"detail":[{"loc":["a"],"msg":"Short"}]}"#);
    assert_eq!(client.call(Title {}).await.unwrap_err().server_message(), Some("Short"));
}

#[tokio::test]
async fn a_rejection_shows_neither_input_nor_secrets() {
    for body in [
        r#"{"message":"Invalid","input":{"chat":[{"message":"private"}]}}"#,
        r#"{"message":"Invalid","body":{"errors":["private"]}}"#,
        r#"{"message":"Invalid","errors":[{"rejected_value":[{"message":"private"}]}]}"#,
        r#"{"message":"Invalid","errors":{"count":1,"tags":["private"]}}"#,
        r#"{"message":"Invalid","tags":["private"]}"#,
        r#"{"message":"Invalid","errors":{"apiKey":["private"]}}"#,
        r#"{"message":"Invalid","apikey":[{"message":"private"}]}"#,
    ] {
        assert_eq!(quoted(400, body).await, "Invalid", "{body}");
    }
}

#[tokio::test]
async fn text_that_only_repeats_the_status_is_omitted() {
    for (body, expected) in [
        (r#"{"status":404,"error":"Not Found","path":"/title"}"#, ""),
        (r#"{"detail":"Not found."}"#, ""),
        (r#"{"message":"404: Not Found"}"#, ""),
        (r#"{"message":"Not found: note 7"}"#, "Not found: note 7"),
    ] {
        assert_eq!(quoted(404, body).await, expected, "{body}");
    }

    let client = responding(404, "application/json", r#"{"error":"Not Found"}"#);
    assert_eq!(client.call(Title {}).await.unwrap_err().server_message(), Some("Not Found"));
}

#[tokio::test]
async fn an_empty_error_under_default_is_not_blamed_on_the_contract() {
    let error = responding(404, "", "").call(Find {}).await.unwrap_err();
    let end = "failed: the server responded with 404 Not Found and no body";
    assert!(error.to_string().ends_with(end), "{error}");
    assert_eq!(error.kind(), ErrorKind::InvalidResponse);

    let error = responding(404, "application/json", "{").call(Find {}).await.unwrap_err();
    assert!(error.to_string().contains("violates the contract"), "{error}");
}

#[tokio::test(start_paused = true)]
async fn a_file_or_stream_in_place_of_json_names_its_repair() {
    let (saved, events) = (Some("--response response.txt`"), Some("`{ text/event-stream: {} }`"));
    for (status, media_type, body, expected) in [
        (200, "application/pdf", "%PDF", saved),
        (200, "application/x-ndjson", "{}\n{}\n", saved),
        (200, "text/event-stream; charset=utf-8", "data: 1\n\n", saved),
        (200, "text/event-stream", "data: 1\n\n…", events),
        (200, "text/html", "<html>Sign in", None),
        (200, "application/json", "{", None),
        (200, "", "{…", None),
        (404, "text/plain", "gone", None),
    ] {
        let client = responding(status, media_type, body).with_tolerance(Tolerance::Tolerant);
        let error = client.call(Report {}).await.unwrap_err().to_string();
        let is_expected = expected.map_or(!error.contains("overlay"), |end| error.ends_with(end));
        assert!(is_expected, "{media_type}: {error}");
    }
}

#[tokio::test]
async fn a_saved_response_has_no_other_headers() {
    let upstream = client::TestDouble::default();
    let response = http::Response::builder().header("content-type", "application/zip");
    let response = response.header("set-cookie", "session=1").body(Body::from("PK")).unwrap();
    upstream.respond_with_http::<Report>(response);

    let path = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("saved-response.txt");
    Client::new(upstream).call(Report {}).await.unwrap_err().save_response(&path).unwrap();
    let expected = "HTTP/1.1 200 OK\r\ncontent-type: application/zip\r\n\r\nPK";
    assert_eq!(std::fs::read_to_string(path).unwrap(), expected);
}
