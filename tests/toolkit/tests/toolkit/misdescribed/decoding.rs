//! The values that clients read from responses.

use std::fmt::Display;

use counterpart::client::Tolerance;
use counterpart::{Encode, Events, decode, decode_tolerantly, encode_to_string};
use futures_util::StreamExt;

use super::generated::client::Client;
use super::generated::operations::GetCountedResponse;
use super::generated::types::{GetPaymentOk, Stock, Tagged};
use super::{Outcome, Sent, check, json, outcome, sent};

fn events(text: &str) -> Sent {
    sent(200, "text/event-stream", format!("{text}\n\n"))
}

fn no_content() -> Sent {
    sent(204, "", "")
}

/// The data of all events, or the first error.
async fn data_of<T: Encode>(events: Result<Events<T>, impl Display>) -> Outcome {
    let events = events.map_err(|error| error.to_string())?;
    let data: Vec<_> = events.map(|event| event.map(|event| event.data)).collect().await;
    outcome(data.into_iter().collect::<Result<Vec<T>, _>>().map_err(|error| format!("{error:?}")))
}

#[tokio::test]
async fn an_error_page_is_no_item() {
    let rows = [
        (json(r#"{"name":"bolt"}"#), Ok(r#"{"name":"bolt"}"#)),
        (sent(200, "text/html", "<html>Sign in</html>"), Err("`text/html`")),
        (sent(200, "text/html", "Sign in"), Err("`text/html`")),
        (sent(200, "application/pdf", "%PDF"), Err("`application/pdf`")),
        (sent(201, "application/json", r#"{"stock":"4"}"#), Ok(r#"{"stock":4}"#)),
    ];
    check(async |client| outcome(client.get_item().await), &rows).await;
}

#[tokio::test]
async fn an_error_object_is_not_converted() {
    let rows = [
        (json(r#"{"name":500,"error":"down"}"#), Err("/name must be a string")),
        (json(r#"{"stock":"0","code":503}"#), Err("/stock must be")),
        (json(r#"{"name":500,"error":null,"code":200}"#), Ok(r#"{"name":"500"}"#)),
        (json(r#"{"name":"bolt","error":"down"}"#), Ok(r#"{"name":"bolt"}"#)),
    ];
    check(async |client| outcome(client.get_item().await), &rows).await;

    let rows = [
        (events(r#"data: {"name":500,"error":"down"}"#), Err("reports a failure")),
        (events("event: error\ndata: {\"name\":500}"), Err("must be a string")),
        (events(r#"data: {"name":"bolt","error":"down"}"#), Ok(r#"[{"name":"bolt"}]"#)),
    ];
    check(async |client| data_of(client.watch_item().await).await, &rows).await;
}

#[tokio::test]
async fn an_unlisted_202_or_redirect_gets_no_second_pass() {
    let rows = [(sent(202, "application/json", "{}"), Err("202 Accepted"))];
    check(async |client| outcome(client.list_stock().await), &rows).await;

    let rows = [(sent(202, "application/xml", "<job/>"), Err("202 Accepted"))];
    check(async |client| outcome(client.get_file().await), &rows).await;

    let rows = [
        (sent(200, "image/png", "?"), Ok(r#""Pw==""#)),
        (sent(304, "image/png", ""), Err("304 Not Modified")),
        (sent(307, "application/xml", "<moved/>"), Err("307")),
    ];
    check(async |client| outcome(client.get_export().await), &rows).await;
}

#[tokio::test]
async fn numbers_and_strings_are_converted_without_losing_a_digit() {
    let rows = [
        (json(r#"{"price":"19.90","count":"7"}"#), Ok(r#"{"price":19.9,"count":7}"#)),
        (json(r#"{"weight":"0.1"}"#), Ok(r#"{"weight":0.1}"#)),
        (json(r#"{"exact":"9007199254740993.10"}"#), Ok(r#"{"exact":9007199254740993.10}"#)),
        (json(r#"{"price":"9007199254740993"}"#), Err("/price has more digits")),
        (json(r#"{"price":"1e-400"}"#), Err("/price has more digits")),
        (json(r#"{"price":"1e400"}"#), Err("/price has more digits")),
        (json(r#"{"weight":"9007199254740993"}"#), Err("/weight has more digits")),
        (json(r#"{"count":"1.5"}"#), Err("/count must be an integer")),
        (json(r#"{"count":"007"}"#), Err("/count must be")),
        (json(r#"{"price":"NaN"}"#), Err("/price must be a number")),
        (json(r#"{"price":""}"#), Err("/price must be a number")),
        (json(r#"{"text":19.90}"#), Ok(r#"{"text":"19.90"}"#)),
        (json(r#"{"text":12345678901234567890123}"#), Ok(r#"{"text":"12345678901234567890123"}"#)),
        (json(r#"{"text":true}"#), Err("/text must be a string")),
        (json(r#"{"email":7}"#), Err("/email must be a string")),
        (json(r#"{"id":12345678901234567890123456789012}"#), Err("/id must be a string")),
        (json(r#"{"choice":{"kind":"sized","size":"7"}}"#), Err("/choice/size must be")),
    ];
    check(async |client| outcome(client.get_values().await), &rows).await;
}

#[tokio::test]
async fn an_error_omits_the_values_that_can_be_converted() {
    let client = Client::new(json(r#"{"price":"1","text":[]}"#));
    let error = client.get_values().await.unwrap_err().to_string();
    assert!(error.contains("/text") && !error.contains("/price"), "{error}");
}

#[tokio::test]
async fn dates_and_times_may_be_numbers() {
    let rows = [
        (json(r#"{"day":[2026,3,4]}"#), Ok(r#"{"day":"2026-03-04"}"#)),
        (json(r#"{"at":[2026,3,4,6,6]}"#), Ok(r#"{"at":"2026-03-04T06:06:00"}"#)),
        (
            json(r#"{"at":[2026,3,4,6,6,7,3456000]}"#),
            Ok(r#"{"at":"2026-03-04T06:06:07.003456000"}"#),
        ),
        (json(r#"{"at":1772600767.123456789}"#), Ok(r#"{"at":"2026-03-04T05:06:07.123456789Z"}"#)),
        (json(r#"{"time":[6,6,7]}"#), Ok(r#"{"time":"06:06:07"}"#)),
        (json(r#"{"at":1772600767}"#), Err("/at must be a string")),
        (json(r#"{"at":1772600767.123}"#), Err("/at must be a string")),
        (json(r#"{"at":1772600767123.000000000}"#), Err("/at must be a string")),
        (json(r#"{"at":-1.000000001}"#), Err("/at must be a string")),
        (json(r#"{"at":[6,6,7]}"#), Err("/at must be a string")),
        (json(r#"{"at":[2026,3,4,6]}"#), Err("/at must be a string")),
        (json(r#"{"at":[2026,3,4,6,6,7,1000000000]}"#), Err("/at must be a string")),
        (json(r#"{"at":[2026,3,4,6,6,7,0,1]}"#), Err("/at must be a string")),
        (json(r#"{"day":[2026,2,30]}"#), Err("/day must be a string")),
        (json(r#"{"day":20260304}"#), Err("/day must be a string")),
        (json(r#"{"time":[2026,3,4]}"#), Err("/time must be a string")),
    ];
    check(async |client| outcome(client.get_values().await), &rows).await;
}

#[tokio::test]
async fn a_204_is_null_if_the_body_allows_it() {
    let null = [(no_content(), Ok("null")), (json(""), Err("the body is missing"))];
    check(async |client| outcome(client.get_maybe().await), &null).await;
    check(async |client| outcome(client.get_bare().await), &null).await;
    check(async |client| outcome(client.get_void().await), &null).await;

    let refused = [(no_content(), Err("204 No Content"))];
    check(async |client| outcome(client.get_item().await), &refused).await;
    check(async |client| outcome(client.get_items().await), &refused).await;
    check(async |client| outcome(client.get_file().await), &refused).await;
}

#[tokio::test]
async fn an_omitted_list_is_empty_unless_it_may_have_been_renamed() {
    let rows = [
        (json(r#"{"next":"b"}"#), Ok(r#"{"items":[],"next":"b"}"#)),
        (json(r#"{"rows":[{"name":"bolt"}]}"#), Err("/items is required")),
        (json(r#"{"next":"b","message":"try again"}"#), Err("/items is required")),
        (json(r#"{"error":"try again"}"#), Err("/items is required")),
        (json(r#"{"code":500}"#), Err("/items is required")),
        (json(r#"{"code":-1}"#), Err("/items is required")),
        (json(r#"{"code":200}"#), Ok(r#"{"items":[],"code":200}"#)),
        (json("[]"), Err("must be an object")),
    ];
    check(async |client| outcome(client.list_stock().await), &rows).await;

    let rows = [
        (json(r#"{"rows":[1]}"#), Ok(r#"{"labels":{},"rows":[1]}"#)),
        (json(r#"{"rows":[1],"other":1}"#), Err("/labels is required")),
        (json(r#"{"labels":{}}"#), Err("/rows is required")),
    ];
    check(async |client| outcome(client.get_shelf().await), &rows).await;

    // A program could send this list back.
    assert!(decode_tolerantly::<Tagged>(br#"{"id":1,"tags":[]}"#).is_ok());
    assert!(decode_tolerantly::<Tagged>(br#"{"id":1}"#).is_err());
}

#[tokio::test]
async fn lists_and_stored_values_are_converted_but_strict_readers_refuse() {
    let rows = [
        (json(r#"{"items":[{"stock":"4"}]}"#), Ok(r#"[{"stock":4}]"#)),
        (json("{}"), Ok("[]")),
        (json(r#"{"code":"200"}"#), Ok("[]")),
        (json(r#"{"code":"500"}"#), Err("/items is required")),
    ];
    check(async |client| outcome(client.list_stock().items().collect_all().await), &rows).await;

    for text in [r#"{"items":[{"stock":"4"}]}"#, "{}"] {
        assert!(decode_tolerantly::<Stock>(text.as_bytes()).is_ok(), "{text}");
        assert!(decode::<Stock>(text.as_bytes()).is_err(), "{text}");
        let strict = Client::new(json(text)).with_tolerance(Tolerance::Strict);
        assert!(strict.list_stock().await.is_err(), "{text}");
    }
}

#[tokio::test]
async fn a_string_may_be_html_without_tags() {
    let html = |body| sent(200, "text/html; charset=utf-8", body);
    let rows = [
        (html("done"), Ok(r#""done""#)),
        (html("1 < 2"), Ok(r#""1 < 2""#)),
        (html("<h1>Bad gateway</h1>"), Err("`text/html")),
        (html("Please <a href=/>sign in</a>"), Err("`text/html")),
        (html(r#"{"error":"down"}"#), Err("must be a string")),
        (html("?").with_header("content-encoding", "br"), Err("`text/html")),
    ];
    check(async |client| outcome(client.get_text().await), &rows).await;

    // An open enum would accept any text.
    let rows = [(html("done"), Ok(r#""done""#)), (html("Sign in"), Err("`text/html"))];
    check(async |client| outcome(client.get_state().await), &rows).await;

    let rows = [
        (
            html("0190c6f0-a2b3-7c4d-8e5f-0123456789ab"),
            Ok(r#""0190c6f0-a2b3-7c4d-8e5f-0123456789ab""#),
        ),
        (html("Sign in"), Err("`text/html")),
    ];
    check(async |client| outcome(client.get_id().await), &rows).await;

    let refused = [(html("done"), Err("`text/html"))];
    check(async |client| outcome(client.get_file().await), &refused).await;
    check(async |client| outcome(client.get_bare().await), &refused).await;
}

#[tokio::test]
async fn base64_may_be_the_file_itself() {
    let rows = [
        (json(r#""JVBERv8=""#), Ok(r#""JVBERv8=""#)),
        (sent(200, "application/pdf", b"%PDF\xff"), Ok(r#""JVBERv8=""#)),
        (sent(200, "", b"%PDF\xff"), Ok(r#""JVBERv8=""#)),
        (sent(200, "text/csv", ""), Ok(r#""""#)),
        (sent(200, "image/png", "?").with_header("content-encoding", "br"), Err("`image/png`")),
        (sent(200, "text/plain", "Try again!"), Err("`text/plain`")),
        (sent(200, "application/problem+xml", "<problem/>"), Err("problem+xml")),
        (json(r#"{"error":"down"}"#), Err("must be a string")),
        (sent(200, "", r#"{"error":"down"}"#), Err("must be a string")),
        (sent(200, "", "<html>Sign in</html>"), Err("not valid JSON")),
        (sent(200, "", "<h1>Bad gateway</h1>"), Err("not valid JSON")),
        (sent(200, "", "<html>").with_header("content-type", ""), Err("200 OK")),
    ];
    check(async |client| outcome(client.get_file().await), &rows).await;

    let refused = [(sent(200, "application/pdf", "%PDF"), Err("`application/pdf`"))];
    check(async |client| outcome(client.get_text().await), &refused).await;
    check(async |client| outcome(client.get_bare().await), &refused).await;
}

#[tokio::test]
async fn an_item_of_a_stream_is_a_list_of_one() {
    let rows = [
        (events("data: {\"stock\":4}\n\ndata: [{},{}]"), Ok(r#"[[{"stock":4}],[{},{}]]"#)),
        (events("data: {},{}"), Err("Syntax")),
        (events(r#"data: {"message":"down"}"#), Err("has none of the declared properties")),
        (events(r#"data: {"name":"Timeout","error":"down"}"#), Err("reports a failure")),
    ];
    check(async |client| data_of(client.watch_items().await).await, &rows).await;

    let rows = [
        (events("data:tick 1\n\ndata: \"a\"\n\ndata: true"), Ok(r#"[["tick 1"],["a"],["true"]]"#)),
        (events("data: [{}]"), Err("must be a string")),
        (events("event: error\ndata: timed out"), Err("Syntax")),
    ];
    check(async |client| data_of(client.watch_texts().await).await, &rows).await;

    let rows = [(events("data: [1,2]"), Ok("[[[1,2]]]"))];
    check(async |client| data_of(client.watch_batches().await).await, &rows).await;

    let rows = [(events(r#"data: {"id":"7","stock":4}"#), Err("must be an array"))];
    check(async |client| data_of(client.watch_wrappers().await).await, &rows).await;

    let rows = [(sent(200, "application/jsonl", "{\"stock\":4}\n"), Ok(r#"[{"stock":4}]"#))];
    let first =
        async |client: Client| outcome(client.read_lines().await.unwrap().next().await.unwrap());
    check(first, &rows).await;

    let strict = async |client: Client| {
        data_of(client.with_tolerance(Tolerance::Strict).watch_items().await).await
    };
    check(
        strict,
        &[(events("data: {}"), Err("must be an array")), (events("data:"), Err("Syntax"))],
    )
    .await;
}

#[tokio::test]
async fn an_item_is_not_converted_to_its_wrapper() {
    let rows = [(events(r#"data: {"id":7,"stock":4}"#), Err("must be a string"))];
    check(async |client| data_of(client.watch_wrapper().await).await, &rows).await;
}

#[tokio::test]
async fn an_empty_event_is_skipped_but_keeps_its_id() {
    let rows = [
        (events("data:\n\ndata: {\"stock\":\"4\"}"), Ok(r#"[{"stock":4}]"#)),
        (events("event: failed\ndata:"), Err("Syntax")),
    ];
    check(async |client| data_of(client.watch_item().await).await, &rows).await;

    let mut stream = Client::new(events("id: 7\ndata:")).watch_item().await.unwrap();
    assert!(stream.next().await.is_none() && !stream.is_done());
    assert_eq!(stream.last_event_id().as_deref(), Some("7"));
}

#[tokio::test]
async fn a_json_string_in_an_event_loses_its_quotes() {
    let rows = [
        (events(r#"data: "two\nlines""#), Ok(r#"["two\nlines"]"#)),
        (events("data: Hello\n\ndata: null\n\ndata:"), Ok(r#"["Hello","null",""]"#)),
        (events(r#"data: "a" or "b""#), Ok(r#"["\"a\" or \"b\""]"#)),
    ];
    for tolerance in [Tolerance::Tolerant, Tolerance::Strict] {
        let call = async |client: Client| {
            data_of(client.with_tolerance(tolerance).watch_words().await).await
        };
        check(call, &rows).await;
    }

    let rows = [(events("data: null\n\ndata: \"null\""), Ok(r#"[null,"null"]"#))];
    check(async |client| data_of(client.watch_notes().await).await, &rows).await;
}

#[tokio::test]
async fn a_discriminator_in_another_letter_case_breaks_a_tie() {
    let rows = [
        (json(r#"{"type":"cash"}"#), Ok("cash")),
        (json(r#"{"type":"CASH","till":null,"new":1}"#), Ok("cash")),
        (json(r#"{"type":"card"}"#), Ok("card")),
        (json(r#"{"type":"cash","digits":"1"}"#), Ok("card")),
        (json(r#"{"type":"Crypto"}"#), Ok("card")),
    ];
    let variant = async |client: Client| match client.get_payment().await {
        Ok(GetPaymentOk::Card(_)) => Ok("card".to_owned()),
        Ok(GetPaymentOk::Cash(_)) => Ok("cash".to_owned()),
        other => Err(format!("{other:?}")),
    };
    check(variant, &rows).await;
}

#[tokio::test]
async fn an_object_header_may_be_json() {
    let header = |value| no_content().with_header("x-pagination", value);
    let rows = [
        (header(r#"{"total": 3, "next": 2}"#), Ok(r#"{"total":3,"next":2}"#)),
        (header(r#"{"total": 3}"#), Ok(r#"{"total":3}"#)),
        (header("total,3"), Ok(r#"{"total":3}"#)),
        (header(r#"{"total": [], "next": 2}"#), Ok("null")),
    ];
    let call = async |client: Client| {
        let reply = client.get_counted().reply().await.unwrap();
        let GetCountedResponse::NoContent { x_pagination, .. } = reply.into_value();
        Ok(encode_to_string(&x_pagination))
    };
    check(call, &rows).await;
}

#[tokio::test]
async fn an_envelope_is_no_empty_result() {
    let envelope = r#"{"data":{"name":"north"}}"#;
    let rows = [
        (json(r#"{"new":1}"#), Ok("{}")),
        (json(envelope), Err("wraps an object")),
        (json(r#"{"error":"quota exceeded"}"#), Err("reports a failure in `error`")),
    ];
    check(async |client| outcome(client.get_enveloped().await), &rows).await;

    // These types declare no property that could be missing.
    Client::new(json(envelope)).get_empty().await.unwrap();
    Client::new(json(envelope)).get_bare().await.unwrap();
}
