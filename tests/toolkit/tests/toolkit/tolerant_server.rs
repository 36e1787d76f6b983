//! Tests the values that the handlers of `constructs/tolerant.yaml` get from a tolerant service and
//! a strict one.

use std::convert::Infallible;
use std::fmt::Write;

use axum::body::{Body, to_bytes};
use axum::http::Request;
use counterpart::Json;
use counterpart::server::{Call, Service};
use counterpart_test_support::random::{Random, sample_or_all, seed};
use futures_util::TryStreamExt;
use generated::operations::{
    ChangeRequest, ChangeResult, ConvertRequest, ConvertResult, CreateBody, CreateRequest,
    CreateResult, DrawRequest, DrawResult, FeedRequest, FeedResult, FindRequest, FindResult,
    ImportRequest, ImportResult, StoreRequest, StoreResult, SubmitRequest, SubmitResult,
    UploadRequest, UploadResult,
};
use generated::server::{Router, Tolerant};
use generated::types::Meta;
use serde_json::{Value, json};

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::enum_variant_names,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/tolerant/mod.rs"));
}

/// A part of the refusal of a value that matches several variants.
const SEVERAL: &str = "exactly one";

struct Echo;

/// An array with those of the inputs that were sent.
fn echo(inputs: &[Json]) -> Json {
    Json::of(&inputs.iter().filter(|json| json.as_raw() != "null").cloned().collect::<Vec<_>>())
}

async fn text(body: counterpart::Body) -> String {
    String::from_utf8(body.bytes(100).await.unwrap().into()).unwrap()
}

impl Tolerant for Echo {
    async fn find(&self, _: Call, request: FindRequest) -> FindResult {
        Ok(echo(&[
            Json::of(&request.all),
            Json::of(&request.sure),
            Json::of(&request.flags),
            Json::of(&request.either),
            Json::of(&request.filter),
            Json::of(&request.share),
            Json::of(&request.pay),
            Json::of(&request.dry_run),
            Json::of(&request.after),
            Json::of(&request.at),
            Json::of(&request.opens),
            Json::of(&request.since),
            Json::of(&request.span),
            Json::of(&request.ids),
            Json::of(&request.names),
            Json::of(&request.sent_at),
        ]))
    }

    async fn create(&self, _: Call, request: CreateRequest) -> CreateResult {
        let (CreateBody::Json(task) | CreateBody::MergePatchJson(task)) = request.body;
        Ok(Json::of(&task))
    }

    async fn change(&self, _: Call, request: ChangeRequest) -> ChangeResult {
        Ok(Json::of(&request.body))
    }

    async fn submit(&self, _: Call, request: SubmitRequest) -> SubmitResult {
        let body = request.body;
        Ok(echo(&[Json::of(&body.urgent), Json::of(&body.meta), Json::of(&body.pay)]))
    }

    async fn upload(&self, _: Call, UploadRequest { body, .. }: UploadRequest) -> UploadResult {
        assert_eq!(text(body.file).await, "bytes");
        Ok(echo(&[Json::of(&body.urgent), Json::of(&body.meta), Json::of(&body.pay)]))
    }

    async fn store(&self, _: Call, request: StoreRequest) -> StoreResult {
        let Some(body) = request.body else { return Ok(echo(&[])) };
        let media_type = Json::of(&body.media_type().map(str::to_owned));
        Ok(echo(&[Json::of(&request.force), media_type, Json::of(&text(body).await)]))
    }

    async fn import(&self, _: Call, _: ImportRequest) -> ImportResult {
        Ok(echo(&[]))
    }

    async fn draw(&self, _: Call, _: DrawRequest) -> DrawResult {
        Ok(echo(&[]))
    }

    async fn convert(&self, _: Call, _: ConvertRequest) -> ConvertResult {
        Ok(echo(&[]))
    }

    async fn feed(&self, _: Call, request: FeedRequest) -> FeedResult {
        Ok(Json::of(&request.body.try_collect::<Vec<Meta>>().await?))
    }
}

fn strict() -> Service {
    Router { tolerant: Echo }.into_service()
}

fn request(line: &str, media_type: Option<&str>, body: impl Into<Body>) -> Request<Body> {
    let (method, target) = line.split_once(' ').unwrap();
    let mut request = Request::builder().method(method).uri(target);
    if let Some(media_type) = media_type {
        request = request.header("content-type", media_type);
    }
    request.body(body.into()).unwrap()
}

fn query(text: &str) -> Request<Body> {
    request(&format!("GET /tasks?{}", text.replace('"', "%22")), None, ())
}

fn create(text: &str) -> Request<Body> {
    request("POST /tasks", Some("application/json"), text.to_owned())
}

/// The input of the handler, or else the refusal's `detail`.
async fn outcome(service: &Service, request: Request<Body>) -> Result<Value, String> {
    let Ok(response) = service.handle(request).await;
    let status = response.status();
    let body = to_bytes(response.into_body(), usize::MAX).await.unwrap();
    let body: Value = serde_json::from_slice(&body).unwrap();
    assert!(!status.is_server_error(), "{body}");
    if status.is_success() { Ok(body) } else { Err(body["detail"].as_str().unwrap().to_owned()) }
}

/// Each case has the input of the handler, or else a part of the refusal's `detail`. The strict
/// service refuses all of them.
async fn check(request: impl Fn(&str) -> Request<Body>, cases: &[(&str, Value)]) {
    for (text, expected) in cases {
        assert!(outcome(&strict(), request(text)).await.is_err(), "{text}");
        match (outcome(&strict().tolerant(), request(text)).await, expected.as_str()) {
            (Err(detail), Some(reason)) => assert!(detail.contains(reason), "{text}: {detail}"),
            (found, _) => assert_eq!(found.as_ref(), Ok(expected), "{text}"),
        }
    }
}

#[tokio::test]
async fn parameters() {
    let cases = [
        ("all=True&sure=1&share=1", json!([true, true, 1])),
        ("all=0&flags=1&flags=FALSE", json!([false, [true, false]])),
        ("all=1&either=1", json!([true, 1])),
        ("either=False", json!([false])),
        (r#"filter={"owner":null,"open":true}"#, json!([{ "open": true }])),
        (r#"filter={"open":1}"#, json!("must be true or false")),
        ("all=yes", json!("must be true or false")),
        ("all=2", json!("must be true or false")),
        ("sure=False", json!("sure")),
        ("share=True", json!("must be a number")),
        ("flags=true&flags=1", json!("flags")),
        ("pay[card]=1&pay[pin]=2", json!([{ "card": "1", "pin": "2" }])),
        ("pay[card]=1&pay[iban]=2", json!(SEVERAL)),
    ];
    check(query, &cases).await;

    let header = |text: &str| Request::get("/tasks").header("dry-run", text).body(Body::empty());
    check(|text| header(text).unwrap(), &[("True", json!([true]))]).await;
}

#[tokio::test]
async fn an_offset_without_a_colon_in_a_query() {
    let (sent, standard) = ("2026-03-01T10:00:00.000000+0200", "2026-03-01T10:00:00.000000+02:00");
    let many = ["at=TIME"; 150].join("&");
    let cases = [
        ("after=TIME", json!([standard])),
        ("all=True&after=2026-03-01T10:00:00-0330", json!([true, "2026-03-01T10:00:00-03:30"])),
        ("at=2026-03-01T10:00:00Z&at=TIME", json!([["2026-03-01T10:00:00Z", standard]])),
        (&many, json!([vec![standard; 150]])),
        ("opens=10:00:00%2B0200", json!(["10:00:00+02:00"])),
        ("since=TIME", json!([standard])),
        ("span[from]=TIME&span[label]=TIME", json!([{ "from": standard, "label": sent }])),
        ("after=TIME&names=TIME", json!([standard, [sent]])),
        ("after=2026-03-01T10:00:00", json!("must be a date and time")),
        ("after=2026-03-01T10:00:00%2B02", json!("must be a date and time")),
        ("after=2026-03-01T10:00:00%2B0260", json!("must be a date and time")),
        ("after=%C3%A4%2B0200", json!("must be a date and time")),
    ];
    check(|text| query(&text.replace("TIME", &sent.replace('+', "%2B"))), &cases).await;

    let header = |text: &str| Request::get("/tasks").header("sent-at", text).body(Body::empty());
    check(|text| header(text).unwrap(), &[(sent, json!("must be a date and time"))]).await;
}

#[tokio::test]
async fn repeated_names_for_a_comma_list() {
    let cases = [
        ("ids=1&ids=2", json!([[1, 2]])),
        ("ids=1,2&all=true&%69ds=03", json!([true, [1, 2, 3]])),
        ("names=a%2Cb&ids=1&names=c+d&ids=1", json!([[1, 1], ["a,b", "c d"]])),
        ("ids=1,2&ids=3,4", json!("at most 3")),
        ("ids=1&ids=x", json!("ids")),
        ("ids=1&ids=2&share=1&share=1", json!("appears more than once")),
    ];
    check(query, &cases).await;
}

#[tokio::test]
async fn forms_and_multipart_bodies() {
    let cases = [
        ("urgent=True&meta[open]=0", json!([true, { "open": false }])),
        (r#"urgent=1&meta={"owner":null,"open":true}"#, json!([true, { "open": true }])),
        (r#"meta={"open":1}"#, json!("must be true or false")),
        ("pay[card]=1&pay[pin]=2", json!([{ "card": "1", "pin": "2" }])),
        ("urgent=True&pay[card]=1&pay[iban]=2", json!(SEVERAL)),
    ];
    let form = |text: &str| {
        request("POST /forms", Some("application/x-www-form-urlencoded"), text.to_owned())
    };
    check(form, &cases).await;

    let parts = |text: &str| {
        let mut body = String::new();
        for pair in text.split('&').chain(["file=bytes"]) {
            let (name, value) = pair.split_once('=').unwrap();
            let head = format!("Content-Disposition: form-data; name=\"{name}\"");
            write!(body, "--b\r\n{head}\r\n\r\n{value}\r\n").unwrap();
        }
        request("PUT /forms", Some("multipart/form-data; boundary=b"), body + "--b--\r\n")
    };
    check(parts, &cases).await;
}

#[tokio::test]
async fn nulls_and_overlapping_variants() {
    let disc = json!({ "title": "a", "shape": { "kind": "Disc", "radius": 1 } });
    let cases = [
        (r#"{"title":"a","size":null,"note":null}"#, json!({ "title": "a", "note": null })),
        (r#"{"title":"a","value":"2030-01-02"}"#, json!({ "title": "a", "value": "2030-01-02" })),
        (r#"{"title":"a","shape":{"radius":1,"color":null}}"#, disc.clone()),
        (r#"{"title":"a","shape":{"kind":null,"radius":1}}"#, disc),
        (r#"{"title":null}"#, json!("/title must be a string")),
        (r#"{"title":"a","other":null}"#, json!("/other is not a property")),
        (r#"{"title":"a","meta":{"owner":null}}"#, json!("/meta must have at least")),
        (r#"{"title":"a","meta":{"open":1}}"#, json!("must be true or false")),
        (r#"{"title":"a","size":1,"state":null}"#, json!("/state is required")),
        (r#"{"title":"a","labels":{"a":null}}"#, json!("/labels/a must be a string")),
        (r#"{"title":"a","crew":[null]}"#, json!("/crew/0 must be an object")),
        (r#"{"title":"a","crew":[{"open":true},{"open":true,"owner":null}]}"#, json!("/crew/1")),
        (r#"{"title":"a","contact":{"mail":"a","phone":"b"}}"#, json!("/contact")),
        (r#"{"title":"a","state":null,"state":"open"}"#, json!("/state")),
    ];
    check(create, &cases).await;

    let lines = |text: &str| request("POST /lines", Some("application/jsonl"), text.to_owned());
    let cases = [
        (r#"{"owner":null,"open":true}"#, json!([{ "open": true }])),
        (r#"{"owner":null}"#, json!("must have at least")),
    ];
    check(lines, &cases).await;
}

#[tokio::test]
async fn the_best_of_several_matches_loses_nothing_that_another_keeps() {
    let task = |text: &str| format!(r#"{{"title":"a",{text}}}"#);
    let pay = json!({ "card": "1", "pin": "2" });
    let paid = json!({ "title": "a", "pay": pay });
    let cases = [
        (r#""pay":{"card":"1","pin":"2"}"#, paid.clone()),
        (r#""pay":{"card":"1","pin":"2","unknown":3}"#, paid.clone()),
        (r#""pay":{"card":"1","iban":"2"}"#, json!(SEVERAL)),
        (r#""pay":{"card":"1","pin":"2","note":"3"}"#, json!(SEVERAL)),
        (r#""order":{"to":{"city":"1","zip":"2"}}"#, json!(SEVERAL)),
        (r#""order":{"pay":{"card":"1","iban":"2"}}"#, json!("/order")),
        (
            r#""order":{"pay":{"card":"1","pin":"2"}}"#,
            json!({ "title": "a", "order": { "pay": pay } }),
        ),
    ];
    for line in ["POST /tasks", "PATCH /tasks"] {
        check(|text| request(line, Some("application/json"), task(text)), &cases).await;
    }

    let with_nulls = [
        (r#""pay":{"card":"1","pin":"2","note":null,"hint":null}"#, paid),
        (r#""pay":{"card":"1","iban":"2","note":null,"memo":null}"#, json!("/pay")),
    ];
    check(|text| create(&task(text)), &with_nulls).await;
}

#[tokio::test]
async fn null_in_a_patch_is_not_dropped() {
    let cases = [
        (r#"{"title":"a","size":null}"#, json!("/size must be a")),
        (r#"{"title":"a","value":"2030-01-02"}"#, json!({ "title": "a", "value": "2030-01-02" })),
    ];
    for (line, media_type) in
        [("PATCH /tasks", "application/json"), ("POST /tasks", "application/merge-patch+json")]
    {
        check(|text| request(line, Some(media_type), text.to_owned()), &cases).await;
    }
}

#[tokio::test]
async fn bytes_without_a_media_type() {
    let in_chunks = |chunks: &'static [&str]| {
        let chunks = chunks.iter().copied().map(Ok::<_, Infallible>);
        Body::from_stream(futures_util::stream::iter(chunks))
    };
    let cases = [
        ("PUT /archive?force=1", json!([true, "application/x-tar", "ab"])),
        ("POST /archive", json!("application/json")),
    ];
    check(|line| request(line, None, "ab"), &cases).await;
    check(|line| request(line, None, in_chunks(&["a", "b"])), &cases).await;

    let other_type = |line: &str| request(line, Some("text/plain"), "ab");
    check(other_type, &[("PUT /archive", json!("application/x-tar"))]).await;
    let empty = request("PUT /archive", None, in_chunks(&[]));
    assert_eq!(outcome(&strict().tolerant(), empty).await, Ok(json!([])));

    // A range is no media type, and a required body has to be there.
    for (line, body, is_accepted) in
        [("PUT /image", "ab", true), ("PUT /image", "", false), ("POST /image", "ab", false)]
    {
        let outcome = outcome(&strict().tolerant(), request(line, None, body)).await;
        assert_eq!(outcome.is_ok(), is_accepted, "{line} with {body:?}: {outcome:?}");
    }
}

/// A value as a caller sends it, and as it has to be written for the strict service.
type Spellings = (Value, Value);

/// One of the valid values, which come first, or now and then an invalid one.
fn scalar(random: &mut Random, values: &Value, valid: usize) -> Spellings {
    let (valid, invalid) = values.as_array().unwrap().split_at(valid);
    let values = if random.percent(4) { invalid } else { valid };
    let value = random.one(values);
    (value.clone(), value.clone())
}

/// Of the optional properties, some are absent, and some are `null`.
fn object(
    random: &mut Random,
    required: Vec<(&str, Spellings)>,
    optional: Vec<(&str, Spellings)>,
) -> Spellings {
    let (mut sent, mut meant) = (json!({}), json!({}));
    for (name, spellings) in required {
        (sent[name], meant[name]) = spellings;
    }
    for (name, spellings) in optional {
        match random.below(10) {
            0 => sent[name] = Value::Null,
            1..5 => {}
            _ => (sent[name], meant[name]) = spellings,
        }
    }
    (sent, meant)
}

fn meta(random: &mut Random) -> Spellings {
    let optional = vec![
        ("owner", scalar(random, &json!(["a", "b", "long", 1]), 2)),
        ("open", scalar(random, &json!([true, false, 1, "True"]), 2)),
    ];
    object(random, Vec::new(), optional)
}

/// `env` can be `null` in only one of the variants.
fn step(random: &mut Random, depth: usize) -> Spellings {
    let mut optional =
        Vec::from_iter(depth.checked_sub(1).map(|less| ("next", step(random, less))));
    let env = scalar(random, &json!(["a", 1]), 1);
    let required = if random.percent(50) {
        optional.push(("env", env));
        vec![("run", scalar(random, &json!(["a", null]), 1))]
    } else {
        vec![("wait", scalar(random, &json!([1, "a"]), 1)), ("env", (Value::Null, Value::Null))]
    };
    object(random, required, optional)
}

fn task(random: &mut Random) -> Spellings {
    let required = vec![
        ("title", scalar(random, &json!(["a", "A", null]), 1)),
        ("note", scalar(random, &json!(["a", null, 1]), 2)),
    ];
    let (sent, meant): (Vec<_>, Vec<_>) = (0..random.below(4)).map(|_| meta(random)).unzip();
    let ways = ["mail", "phone"].map(|name| (name, scalar(random, &json!(["a", 1]), 1)));
    let optional = vec![
        ("size", scalar(random, &json!([1, 0, "1"]), 1)),
        ("state", scalar(random, &json!(["open", "lost"]), 1)),
        ("due", scalar(random, &json!(["2030-01-02T03:04:05Z", "2030-01-02 03:04"]), 1)),
        ("labels", scalar(random, &json!([{ "a": "b" }, { "a": null }]), 1)),
        ("value", scalar(random, &json!(["a", 1, true]), 2)),
        ("meta", meta(random)),
        ("crew", (sent.into(), meant.into())),
        ("step", step(random, 3)),
        ("contact", object(random, Vec::new(), ways.into())),
    ];
    object(random, required, optional)
}

/// So it has the same values for a valid request, and refuses each violated constraint.
#[tokio::test]
async fn a_request_has_the_result_of_its_strict_spelling() {
    let (strict, tolerant) = (strict(), strict().tolerant());
    let mut random = Random::new(seed());
    let (mut valid, mut repaired, mut refused) = (0, 0, 0);
    for _ in 0..sample_or_all(1_000, 50_000) {
        let (sent, meant) = task(&mut random);
        let expected = outcome(&strict, create(&meant.to_string())).await.ok();
        let found = outcome(&tolerant, create(&sent.to_string())).await;
        assert_eq!(found.as_ref().ok(), expected.as_ref(), "{sent}: {found:?}");
        assert_eq!(outcome(&tolerant, create(&meant.to_string())).await.ok(), expected, "{meant}");

        match expected {
            Some(_) if sent == meant => valid += 1,
            Some(_) => repaired += 1,
            None => refused += 1,
        }
    }
    assert!(valid.min(repaired).min(refused) > 20, "{valid} {repaired} {refused}");
}
