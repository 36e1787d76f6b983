//! Numbers and characters outside JSON, and long limits, in the generated code of
//! `constructs/notations.yaml`.

use std::sync::{Arc, Mutex};

use axum::body::to_bytes;
use counterpart::client::{Tolerance, Transport, TransportFuture};
use counterpart::{Body, Json, Lines, decode};
use futures_util::stream;
use generated::prelude::*;
use generated::types::{Amount, Debt, Shift, Tip};
use http::{Request, Response};
use serde_json::{Value, json};

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/notations/mod.rs"));
}

const FORM: &str = "application/x-www-form-urlencoded";
const XML: &str = "application/xml";

struct Echo;

impl Notations for Echo {
    async fn get_day(&self, _: Call, request: GetDayRequest) -> GetDayResult {
        let GetDayRequest { day, hours, code, rate } = request;
        Ok(Json::of(&vec![Json::of(&day), Json::of(&hours), Json::of(&code), Json::of(&rate)]))
    }

    async fn submit_shift(&self, _: Call, request: SubmitShiftRequest) -> SubmitShiftResult {
        Ok(Lines::new(stream::iter([request.body])))
    }

    async fn import_shift(&self, _: Call, request: ImportShiftRequest) -> ImportShiftResult {
        Ok(request.body)
    }

    async fn upload_shift(&self, _: Call, request: UploadShiftRequest) -> UploadShiftResult {
        Ok(Json::of(&vec![Json::of(&request.body.hour), Json::of(&request.body.city)]))
    }

    async fn submit_code(&self, _: Call, request: SubmitCodeRequest) -> SubmitCodeResult {
        Ok(Json::of(&request.body))
    }

    async fn set_count(&self, _: Call, request: SetCountRequest) -> SetCountResult {
        Ok(Json::of(&request.body))
    }

    async fn get_count(&self, _: Call, _: GetCountRequest) -> GetCountResult {
        unreachable!("only the client is tested")
    }

    async fn get_file(&self, _: Call, _: GetFileRequest) -> GetFileResult {
        unreachable!("only the documentation is tested")
    }
}

fn strict() -> Service {
    Router { notations: Echo }.into_service()
}

/// Sends a request such as `GET /days/1`, and returns the handler's input or the refusal's
/// `detail`.
async fn outcome(service: Service, line: &str, header: (&str, &str), body: &str) -> Value {
    let (method, target) = line.split_once(' ').unwrap();
    let request = Request::builder().method(method).uri(target).header(header.0, header.1);
    let Ok(response) =
        service.handle(request.body(axum::body::Body::from(body.to_owned())).unwrap()).await;
    let is_success = response.status().is_success();
    let body = to_bytes(response.into_body(), usize::MAX).await.unwrap();
    let body: Value = serde_json::from_slice(&body).unwrap();
    if is_success { body } else { body["detail"].clone() }
}

#[tokio::test]
async fn forms_and_xml_have_their_own_numbers() {
    for (media_type, body, expected) in [
        (FORM, "hour=08&rate=.5&city=08", json!({ "hour": 8, "rate": 0.5, "city": "08" })),
        (FORM, "breaks=01&breaks=1e1", json!({ "breaks": [1, 10] })),
        (FORM, "hour=024", json!("/hour must be an integer from 0 to 23")),
        (FORM, "hour=%2B8", json!("/hour must be a number")),
        (FORM, "paid=1", json!("/paid must be true or false")),
        (XML, "<Shift><hour> +08 </hour><rate>5.</rate></Shift>", json!({ "hour": 8, "rate": 5 })),
        (
            XML,
            "<Shift><paid>1</paid><city>01</city></Shift>",
            json!({ "paid": true, "city": "01" }),
        ),
        (XML, "<Shift><paid>0</paid><hour>0</hour></Shift>", json!({ "paid": false, "hour": 0 })),
        (XML, "<Shift><paid>2</paid></Shift>", json!("/paid must be true or false")),
    ] {
        let line = if media_type == XML { "POST /imports" } else { "POST /shifts" };
        let found = outcome(strict(), line, ("content-type", media_type), body).await;
        assert_eq!(found, expected, "{body}");
    }

    let part = |name| format!("--x\r\nContent-Disposition: form-data; name={name}\r\n\r\n08\r\n");
    let parts = format!("{}{}--x--\r\n", part("hour"), part("city"));
    let header = ("content-type", "multipart/form-data; boundary=x");
    assert_eq!(outcome(strict(), "PUT /shifts", header, &parts).await, json!([8, "08"]));
}

#[tokio::test]
async fn a_form_that_is_valid_as_sent_keeps_its_strings() {
    for service in [strict(), strict().tolerant()] {
        let found = outcome(service, "POST /codes", ("content-type", FORM), "code=08").await;
        assert_eq!(found, json!({ "code": "08" }));
    }
}

#[tokio::test]
async fn only_a_tolerant_server_accepts_padded_parameters() {
    for (line, rate, place, expected) in [
        ("GET /days/01?code=02", "0.5", "path parameter `day`", json!([1, null, "02", 0.5])),
        ("GET /days/1?hours=7&hours=08", "0.5", "`hours`", json!([1, [7, 8], null, 0.5])),
        ("GET /days/1", "00.5", "`Rate`", json!([1, null, null, 0.5])),
    ] {
        assert_eq!(outcome(strict().tolerant(), line, ("rate", rate), "").await, expected);
        let refusal = outcome(strict(), line, ("rate", rate), "").await.to_string();
        assert!(refusal.contains(place) && refusal.contains("leading zero"), "{refusal}");
    }

    let refusal = outcome(strict(), "GET /days/0x", ("rate", "1"), "").await;
    assert_eq!(refusal, "path parameter `day` must be a number");
    let text = ("content-type", "text/plain");
    assert_eq!(outcome(strict().tolerant(), "PUT /count", text, "007").await, 7);
    assert!(outcome(strict(), "PUT /count", text, "007").await.is_string());
}

struct PaddingServer;

impl Transport for PaddingServer {
    fn send(&self, _: Request<Body>) -> TransportFuture<'_> {
        let response =
            Response::builder().header("content-type", "text/plain").header("page", "02");
        Box::pin(std::future::ready(Ok(response.body(Body::from("007")).unwrap())))
    }
}

#[tokio::test]
async fn only_a_tolerant_client_accepts_padded_numbers() {
    let client = Client::new(PaddingServer);
    assert!(client.get_count().await.is_err());

    let reply = client.with_tolerance(Tolerance::Tolerant).get_count().reply().await.unwrap();
    let GetCountResponse::Ok { body, page } = reply.into_value();
    assert_eq!((body, page), (7, Some(2)));
}

/// Passes requests to the service, and keeps the bodies in both directions.
struct Recorder(Arc<Mutex<Vec<String>>>);

impl Recorder {
    async fn keep(&self, body: Body) -> Body {
        let bytes = body.bytes(1000).await.unwrap();
        self.0.lock().unwrap().push(String::from_utf8(bytes.to_vec()).unwrap());
        bytes.into()
    }
}

impl Transport for Recorder {
    fn send(&self, request: Request<Body>) -> TransportFuture<'_> {
        Box::pin(async move {
            let (head, body) = request.into_parts();
            let request = Request::from_parts(head, self.keep(body).await);
            let (head, body) = strict().send(request).await?.into_parts();
            Ok(Response::from_parts(head, self.keep(body).await))
        })
    }
}

#[tokio::test]
async fn bodies_agree_with_their_charset() {
    let shift = Shift::new().with_city("Köln");
    let bodies = Arc::default();
    let client = Client::new(Recorder(Arc::clone(&bodies)));
    client.submit_shift(shift.clone()).await.unwrap();
    assert_eq!(client.import_shift(shift.clone()).await.unwrap(), shift);

    let json = r#"{"city":"K\u00f6ln"}"#;
    let xml = r#"<?xml version="1.0" encoding="UTF-8"?><Shift><city>K&#246;ln</city></Shift>"#;
    assert_eq!(*bodies.lock().unwrap(), ["city=K%F6ln", &format!("{json}\n"), xml, json]);
}

#[test]
fn decimal_limits_keep_every_digit() {
    let amount = |text: &str| decode::<Amount>(text.as_bytes()).map_err(|error| error.to_string());
    assert!(amount("9999999999999999.99").is_ok() && amount("0.10000000000000000002").is_ok());
    assert!(amount("10000000000000000.00").unwrap_err().ends_with("at most 9999999999999999.99"));
    assert!(amount("0.10000000000000000001").is_err());

    assert!(decode::<Tip>(b"1234567890123456.51").is_ok());
    assert!(decode::<Tip>(b"1234567890123456.52").is_err());
    assert!(decode::<Debt>(b"9999999999999999.98").is_ok());
    assert!(decode::<Debt>(b"9999999999999999.99").is_err());
}

/// A crate's owner may have added this method before generated clients had it.
impl Client {
    fn with_request_id_from(&self, id: &str) -> Self {
        self.clone().with_header("x-request-id", id)
    }
}

#[tokio::test]
async fn a_clients_own_method_takes_precedence_over_forwarding() {
    let client = Client::new(strict()).with_request_id_from("order-7");
    assert_eq!(client.set_count(7).await.unwrap().as_raw(), "7");
}

#[test]
fn a_method_that_merges_200_and_206_says_so() {
    let client = include_str!(concat!(env!("OUT_DIR"), "/notations/client.rs"));
    assert_eq!(client.matches("doesn't distinguish 200 from 206").count(), 1);
}
