//! Responses whose media type or header fields depart from the contract.

use super::client::Client;
use super::operations::HeadersRequest;
use super::shop::next;
use super::tolerance::{AnyError, Run, RunError};
use counterpart::client::{Error, ErrorKind, Tolerance, Transport, TransportFuture};
use counterpart::message::{Read, Response};
use counterpart::{Body, Events, Json, Lines, responses};
use std::fmt::Debug;

type Field = (&'static str, &'static [u8]);

#[derive(Clone)]
struct Reply {
    status: u16,
    headers: Vec<Field>,
    body: &'static [u8],
}

impl Transport for Reply {
    fn send(&self, _: http::Request<Body>) -> TransportFuture<'_> {
        let head = http::Response::builder().status(self.status);
        let head = self.headers.iter().fold(head, |head, (name, value)| head.header(*name, *value));
        Box::pin(async { Ok(head.body(self.body.to_vec().into()).unwrap()) })
    }
}

impl Reply {
    fn labelled(media_type: &'static str, body: &'static [u8]) -> Self {
        Self { status: 200, headers: vec![("content-type", media_type.as_bytes())], body }
    }

    /// `limit` applies to bodies that are not streamed.
    async fn read<R, E>(&self, tolerance: Tolerance, limit: u64) -> Result<R, Error<E>>
    where
        R: Response + Read + 'static,
        E: Response + Read + Send + Sync + 'static,
    {
        let client = Client::new(self.clone()).with_tolerance(tolerance).with_body_limit(limit);
        client.call_as(HeadersRequest { length: None }).await
    }

    /// What a strict and a tolerant client return.
    async fn shown<R: Response + Read + Debug + 'static>(&self) -> [String; 2] {
        let show = async |tolerance| match self.read::<R, RunError>(tolerance, 1000).await {
            Ok(response) => format!("{response:?}"),
            Err(error) if error.kind() == ErrorKind::Undocumented => "undocumented".to_owned(),
            Err(_) => "invalid".to_owned(),
        };
        [show(Tolerance::Strict).await, show(Tolerance::Tolerant).await]
    }
}

responses! {
    pub enum File {
        200 Ok {
            name: Option<String> = header("Content-Disposition") => optional string,
            left: Option<i64> = header("X-Left").whole() => optional i64(0, 9),
            body: Body = bytes("application/json") => required,
        },
    }
}
responses! {
    pub enum Report {
        200 Ok(Body) = bytes("application/pdf"),
    }
}
responses! {
    pub enum Counted {
        200 Ok {
            count: i64 = header("X-Count").whole() => required i64(0, 9),
            name: Option<String> = header("X-Name") => optional string,
            body: Run = json("application/json") => required value,
        },
    }
}
responses! {
    pub enum Plain {
        200 Ok(String) = text("text/plain") => string,
    }
}
responses! {
    pub enum AnyText {
        200 Ok(String) = text("text/*") => string,
    }
}
responses! {
    pub enum Form {
        200 Ok(Json) = form("application/x-www-form-urlencoded", &[]) => value,
    }
}
responses! {
    pub enum RunLines {
        200 Ok(Lines<Run>) = lines("application/jsonl") => value,
    }
}
responses! {
    pub enum RunEvents {
        200 Ok(Events<Run>) = events("text/event-stream") => value,
    }
}
responses! {
    pub enum AnyString {
        200 Ok(String) = json("*/*").plain_string() => string,
    }
}
responses! {
    pub enum JsonString {
        200 Ok(String) = json("application/json").plain_string() => string,
    }
}
responses! {
    pub enum AnyValue {
        200 Ok(Json) = json("*/*") => value,
    }
}

#[tokio::test]
async fn a_file_is_streamed_under_any_label() {
    let reply = Reply::labelled("application/pdf", b"%PDF");
    assert_eq!(reply.shown::<File>().await[0], "undocumented");

    let File::Ok { body, .. } = reply.read::<_, RunError>(Tolerance::Tolerant, 1).await.unwrap();
    assert_eq!(body.media_type(), Some("application/pdf"));
    assert_eq!(body.bytes(4).await.unwrap(), "%PDF");
}

#[tokio::test]
async fn an_error_or_an_unlisted_status_is_not_taken_for_a_file() {
    let error = Reply::labelled("application/json", br#"{"error":"a"}"#);
    let outcome = error.read::<Report, AnyError>(Tolerance::Tolerant, 1000).await;
    assert_eq!(outcome.unwrap_err().kind(), ErrorKind::Problem);

    let pending = Reply { status: 202, ..Reply::labelled("application/json", b"{}") };
    assert_eq!(pending.shown::<Report>().await, ["undocumented"; 2]);

    // The error for `default` accepts this label, but cannot hold the body.
    let file = Reply::labelled("application/json", b"%PDF");
    let Report::Ok(body) = file.read::<_, AnyError>(Tolerance::Tolerant, 1000).await.unwrap();
    assert_eq!(body.bytes(4).await.unwrap(), "%PDF");
}

#[tokio::test]
async fn a_json_object_is_only_a_file_if_the_contract_or_a_disposition_allows_it() {
    responses! {
        pub enum AnyFile {
            200 Ok(Body) = bytes("application/octet-stream"),
        }
    }
    responses! {
        pub enum Image {
            200 Ok(Body) = bytes("image/*"),
        }
    }
    responses! {
        pub enum Export {
            200 Ok(String) = text("text/csv") => string,
        }
    }

    let mut reply = Reply::labelled("application/json; charset=utf-8", br#"{"message":"a"}"#);
    assert_eq!(reply.shown::<Export>().await, ["undocumented"; 2]);
    assert_eq!(reply.shown::<Report>().await, ["undocumented"; 2]);
    for [_, tolerant] in [reply.shown::<AnyFile>().await, reply.shown::<Image>().await] {
        assert!(tolerant.starts_with("Ok("), "{tolerant}");
    }

    reply.headers.push(("content-disposition", b"attachment"));
    for reply in [reply, Reply::labelled("application/json", b"%PDF")] {
        let Report::Ok(body) = reply.read::<_, RunError>(Tolerance::Tolerant, 99).await.unwrap();
        assert_eq!(body.bytes(99).await.unwrap(), reply.body);
    }
}

#[tokio::test]
async fn a_web_page_or_a_problem_is_not_taken_for_the_only_body() {
    const PAGE: &[u8] = b"<!-- proxy -->\n<HTML lang=en>Sign in</HTML>";
    for (label, body) in [
        ("text/html; charset=utf-8", PAGE),
        ("text/html", b"<!DOCTYPE html><title>Shop</title>"),
        ("text/html", b"\xEF\xBB\xBF\r\n<html>"),
        ("application/problem+json", br#"{"title":"Expired"}"#),
    ] {
        let reply = Reply::labelled(label, body);
        assert_eq!(reply.shown::<Report>().await, ["undocumented"; 2], "{label}");
        assert_eq!(reply.shown::<Plain>().await, ["undocumented"; 2], "{label}");
        assert_eq!(reply.shown::<RunLines>().await, ["undocumented"; 2], "{label}");
    }
    let page = Reply::labelled("application/json", PAGE);
    assert_eq!(page.shown::<JsonString>().await, ["invalid"; 2]);

    let from_php = Reply::labelled("text/html", b"%PDF");
    let mut stored_page = Reply::labelled("text/html", PAGE);
    stored_page.headers.push(("content-disposition", b"attachment"));
    let about_html = Reply::labelled("text/html", b"%PDF A guide to <html>");
    for reply in [from_php, stored_page, about_html] {
        let Report::Ok(body) = reply.read::<_, RunError>(Tolerance::Tolerant, 99).await.unwrap();
        assert_eq!(body.bytes(99).await.unwrap(), reply.body);
    }
}

#[tokio::test]
async fn texts_and_forms_are_read_under_any_label() {
    for (label, body) in [("text/html", &b"hello"[..]), ("application/json", b"\"hello\"")] {
        let shown = Reply::labelled(label, body).shown::<Plain>().await;
        assert_eq!(shown, ["undocumented", r#"Ok("hello")"#], "{label}");
    }

    let form =
        Reply::labelled("text/plain", b"a=b").read::<_, RunError>(Tolerance::Tolerant, 9).await;
    let Form::Ok(form) = form.unwrap();
    assert_eq!(form.as_raw(), r#"{"a":"b"}"#);
    let page = Reply::labelled("text/html", b"<a href=b>");
    assert_eq!(page.shown::<Form>().await, ["undocumented"; 2]);
}

#[tokio::test]
async fn a_text_keeps_the_quotes_that_belong_to_it() {
    let table = Reply::labelled("application/json", br#""a","b""#);
    assert_eq!(table.shown::<Plain>().await, ["undocumented", r#"Ok("\"a\",\"b\"")"#]);

    let valid = Reply::labelled("text/json", br#""a""#);
    assert_eq!(valid.shown::<AnyText>().await, [r#"Ok("\"a\"")"#; 2]);
}

#[tokio::test]
async fn lines_and_events_are_read_under_any_label() {
    let lines = Reply::labelled("application/x-ndjson", b"{\"id\":1}\n");
    let RunLines::Ok(mut lines) = lines.read::<_, RunError>(Tolerance::Tolerant, 1).await.unwrap();
    assert_eq!(next(&mut lines).await.unwrap().unwrap().id, 1);

    let events = Reply::labelled("text/plain", b"data: {\"id\":1}\n\n");
    let RunEvents::Ok(mut events) =
        events.read::<_, RunError>(Tolerance::Tolerant, 99).await.unwrap();
    assert_eq!(next(&mut events).await.unwrap().unwrap().data.id, 1);

    let single = Reply::labelled("application/json", b"{\"id\":1}");
    assert_eq!(single.shown::<RunEvents>().await, ["undocumented"; 2]);
}

#[tokio::test]
async fn under_a_range_the_label_decides_how_a_string_is_read() {
    for (label, body, expected) in [
        ("text/plain;charset=UTF-8", &b"hello"[..], "hello"),
        ("text/plain;charset=ISO-8859-1", b"K\xf6ln", "Köln"),
        ("text/html", b"<p>", "<p>"),
        ("text/plain", b"7", "7"),
        ("text/plain", b"{}", "{}"),
        ("text/plain", b"", ""),
        ("text/plain", b"\"quoted\"", "quoted"),
        ("application/json", b"\"hello\"", "hello"),
    ] {
        let expected = format!("Ok({expected:?})");
        assert_eq!(Reply::labelled(label, body).shown::<AnyString>().await, [&*expected; 2]);
    }

    let broken = Reply::labelled("text/plain", b"{\"a\":");
    assert_eq!(broken.shown::<AnyValue>().await, ["invalid"; 2]);
}

counterpart::untagged_union! {
    pub enum DayOrCount one_of {
        Day(counterpart::Date) = value,
        Count(i32) = value,
    }
}
responses! {
    pub enum AnyUnion {
        200 Ok(DayOrCount) = json("*/*").string_union() => value,
    }
}

#[tokio::test]
async fn bare_text_has_to_match_a_variant_of_a_union() {
    for shown in Reply::labelled("text/plain", b"2026-03-04").shown::<AnyUnion>().await {
        assert!(shown.contains("2026-03-04"), "{shown}");
    }
    assert_eq!(Reply::labelled("text/plain", b"Sign in").shown::<AnyUnion>().await, ["invalid"; 2]);
}

#[tokio::test]
async fn a_tolerant_client_reads_a_string_without_its_quotes() {
    for (label, body, expected) in [
        ("application/json", &b"hello"[..], ["invalid", r#"Ok("hello")"#]),
        ("text/plain", b"hello", ["undocumented", r#"Ok("hello")"#]),
        ("application/json", b"\"cut", ["invalid"; 2]),
        ("application/json", b"{}", ["invalid"; 2]),
        ("application/json", b"null", ["invalid"; 2]),
        ("text/html", b"<p>", ["undocumented"; 2]),
    ] {
        assert_eq!(Reply::labelled(label, body).shown::<JsonString>().await, expected, "{body:?}");
    }
}

#[tokio::test]
async fn a_download_survives_its_header_fields() {
    let headers: Vec<Field> =
        vec![("content-disposition", b"attachment; filename=Gr\xf6\xdfe.pdf"), ("x-left", b"many")];
    let reply = Reply { status: 200, headers, body: b"%PDF" };
    let error = reply.read::<File, RunError>(Tolerance::Strict, 1).await.unwrap_err();
    assert!(error.to_string().contains("a tolerant client accepts this"), "{error}");

    let File::Ok { name, left, body } =
        reply.read::<_, RunError>(Tolerance::Tolerant, 1).await.unwrap();
    assert_eq!((name.as_deref(), left), (Some("attachment; filename=Größe.pdf"), None));
    assert_eq!(body.bytes(4).await.unwrap(), "%PDF");
}

#[tokio::test]
async fn only_a_required_field_without_one_value_fails_a_response() {
    let cases: [(&[Field], _); 5] = [
        (&[("x-count", b"1"), ("x-count", b"1")], Some((1, None))),
        (&[("x-count", b"1"), ("x-name", b"K\xf6ln")], Some((1, Some("Köln")))),
        (&[("x-count", b"1"), ("x-name", b"a"), ("x-name", b"b")], Some((1, None))),
        (&[("x-count", b"1"), ("x-count", b"2")], None),
        (&[("x-count", b"one")], None),
    ];
    for status in [200, 201] {
        for (headers, expected) in cases {
            let reply = Reply { status, headers: headers.to_vec(), body: br#"{"id":1}"# };
            let outcome = reply.read::<Counted, RunError>(Tolerance::Tolerant, 99).await.ok();
            let read =
                outcome.as_ref().map(|Counted::Ok { count, name, .. }| (*count, name.as_deref()));
            assert_eq!(read, expected, "{status} {headers:?}");
            assert!(reply.read::<Counted, RunError>(Tolerance::Strict, 99).await.is_err());
        }
    }
}
