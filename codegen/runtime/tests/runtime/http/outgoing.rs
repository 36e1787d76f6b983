//! Requests that a client refuses to send, and the texts of its errors.

use super::client::Client;
use super::operations::{UploadBody, UploadRequest};
use super::ping::{PingError, PingRequest, PingResponse};
use super::shop::Iter;
use super::types::{Pet, PetName};
use counterpart::client::{Error, ErrorKind, TestDouble};
use counterpart::message::{Request, Write};
use counterpart::{Lines, bodies, multipart, problem, request, tuple};
use std::collections::BTreeMap;
use std::convert::identity;

multipart! {
    pub struct Parts {
        pub ratio: f64 = text("ratio", "text/plain").bare() => required f64(0.0, 1.0),
    }
}
bodies! {
    pub enum Ratios {
        Json(BTreeMap<String, f64>) = json("application/json") => value,
        Form(BTreeMap<String, f64>) = form("application/x-www-form-urlencoded", &[]) => value,
        Text(f64) = text("text/plain").bare() => f64(0.0, 1.0),
        Parts(Parts) = multipart("multipart/form-data"),
        Lines(Lines<f64>) = lines("application/jsonl") => value,
    }
}
request! {
    pub struct Measure: POST "/measure/{id}" {
        pub id: u32 = path("id").whole() => required u32(0, 9),
        pub ratio: Option<f64> = query("ratio").bare() => optional f64(0.0, 1.0),
        pub note: Option<String> = cookie("note") => optional text(0, 3),
        pub body: Option<Ratios> = choice => optional,
    }
}

fn measure(body: Ratios) -> Measure {
    Measure { id: 1, ratio: None, note: None, body: Some(body) }
}

pub(super) async fn send<Q: Request + Write + Send + 'static>(
    request: Q,
    configure: fn(Client) -> Client,
) -> Result<http::Request<bytes::Bytes>, Error<PingError>> {
    let double = TestDouble::default();
    double.respond::<Q>(204, &());
    configure(Client::new(double.clone())).call_as::<PingResponse, _>(request).await?;
    Ok(double.requests::<Q>().remove(0))
}

pub(super) async fn refusal(
    request: impl Request + Write + Send + 'static,
    configure: fn(Client) -> Client,
) -> Vec<String> {
    let error = send(request, configure).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::InvalidRequest, "{error:?}");
    error.violations().to_vec()
}

#[tokio::test]
async fn numbers_that_json_lacks_are_never_sent() {
    for ratio in [f64::NAN, f64::INFINITY] {
        let map = || BTreeMap::from([("a".to_owned(), ratio)]);
        for body in [
            Ratios::Json(map()),
            Ratios::Form(map()),
            Ratios::Text(ratio),
            Ratios::Parts(Parts { ratio }),
        ] {
            assert_eq!(
                refusal(measure(body), identity).await,
                ["the body contains NaN or an infinite number"]
            );
        }
        let request = Measure { ratio: Some(ratio), ..measure(Ratios::Text(0.5)) };
        assert_eq!(
            refusal(request, identity).await,
            ["query parameter `ratio` contains NaN or an infinite number"]
        );
        let error = send(measure(Ratios::Lines(Lines::new(Iter([ratio].into_iter())))), identity)
            .await
            .unwrap_err();
        let cause = std::error::Error::source(&error).unwrap().to_string();
        assert_eq!(cause, "an item of the stream contains NaN or an infinite number");
    }
}

tuple! {
    pub struct Range, open {
        pub from: Option<i64> = optional value,
        pub to: Option<i64> = optional value,
        .. pub rest: Vec<i64> = rest,
    }
}
request! {
    pub struct Select: POST "/select" {
        pub body: Vec<Range> = json("application/json") => required value,
    }
}

#[tokio::test]
async fn an_item_of_a_tuple_never_takes_the_position_of_an_absent_one() {
    let range = |from, to, rest: &[i64]| Range { from, to, rest: rest.to_vec() };

    for shifted in [range(None, Some(2), &[]), range(Some(1), None, &[3])] {
        assert_eq!(
            refusal(Select { body: vec![shifted] }, identity).await,
            ["the body contains a value that cannot be written in the format of the contract"]
        );
    }

    let body = vec![range(Some(1), None, &[]), range(Some(1), Some(2), &[3])];
    let sent = send(Select { body }, identity).await.unwrap();
    assert_eq!(sent.body(), "[[1],[1,2,3]]");
}

#[tokio::test]
async fn limits_are_checked_on_request() {
    let beyond = || Measure { id: 10, ratio: Some(2.0), note: Some("long".to_owned()), body: None };
    assert_eq!(send(beyond(), identity).await.unwrap().uri(), "/measure/10?ratio=2");
    let validating = Client::with_request_validation;
    let sentences = refusal(beyond(), validating).await;
    let places: Vec<_> =
        sentences.iter().map(|sentence| sentence.split(" must").next().unwrap()).collect();
    assert_eq!(places, ["path parameter `id`", "query parameter `ratio`", "cookie `note`"]);
    let pet = || Pet { name: PetName::new("Rex").unwrap(), age: Some(31), tags: None };
    for body in [UploadBody::Json(pet()), UploadBody::Form(pet())] {
        let request = UploadRequest { accept: None, body: Some(body) };
        assert_eq!(refusal(request, validating).await, ["/age must be an integer from 0 to 30"]);
    }
    assert!(
        refusal(measure(Ratios::Parts(Parts { ratio: 2.0 })), validating).await[0]
            .starts_with("/ratio must")
    );
    for valid in
        [Ratios::Parts(Parts { ratio: 0.5 }), Ratios::Lines(Lines::new(Iter([0.5].into_iter())))]
    {
        send(measure(valid), validating).await.unwrap();
    }
}

#[tokio::test]
async fn text_beyond_ascii_names_its_charset() {
    for (text, media_type) in [("u", "text/plain"), ("ü", "text/plain; charset=utf-8")] {
        let request = UploadRequest { accept: None, body: Some(UploadBody::Text(text.to_owned())) };
        assert_eq!(send(request, identity).await.unwrap().headers()["content-type"], media_type);
    }
}

problem! {
    pub struct Gone: 410 "gone" "application/json" says detail {
        pub detail: Option<String> = optional "detail" string_if default &str = "for good",
        code "code",
    }
}
problem! {
    pub struct OutOfStock: 409 "out_of_stock" "application/json" says title shows detail {
        pub title: String = required "title" string,
        pub detail: Option<String> = optional "detail" string_if,
        code "code",
    }
}

#[test]
fn problems_show_their_explanation() {
    assert_eq!(Gone::new("sold").to_string(), "gone (410): sold");
    assert_eq!(Gone { detail: None }.to_string(), "gone (410)");
    assert_eq!(Gone { detail: None }.detail(), "for good");
    let problem =
        OutOfStock { detail: Some("2 are left".to_owned()), ..OutOfStock::new("Out of stock") };
    assert_eq!(problem.to_string(), "out_of_stock (409): Out of stock: 2 are left");
}

counterpart::responses! {
    pub enum Picture {
        200 Ok(counterpart::Body) = bytes("image/png"),
    }
}
counterpart::problems! {
    pub enum PictureError {
        409 "out_of_stock" OutOfStock(OutOfStock),
    }
}

#[tokio::test]
async fn undocumented_responses_name_their_code_or_media_type() {
    for (status, media_type, body, rest) in [
        (200, "text/html", "<p>", "200 OK with the media type `text/html`"),
        (
            200,
            "application/json",
            r#"{"type":"a"}"#,
            "200 OK with the media type `application/json`",
        ),
        (
            409,
            "application/json",
            r#"{"code":"conflict"}"#,
            "409 Conflict with the code `conflict`",
        ),
        (409, "application/json", r#"{"code":"new\n"}"#, r"409 Conflict with the code `new\n`"),
        (
            409,
            "application/json",
            r#"["code","a"]"#,
            "409 Conflict with the media type `application/json`",
        ),
        (500, "application/problem+json", r#"{"type":"about:blank"}"#, "500 Internal Server Error"),
    ] {
        let status = http::StatusCode::from_u16(status).unwrap();
        let respond = move || async move { (status, [("content-type", media_type)], body) };
        let client = Client::new(axum::Router::new().fallback(respond));
        let outcome = client.call_as::<Picture, PictureError>(PingRequest {}).await;
        let text = outcome.unwrap_err().to_string();
        let expected = format!("the contract does not document the response {rest}");
        assert!(text.trim_end_matches(')').ends_with(&expected), "{text}");
    }
}
