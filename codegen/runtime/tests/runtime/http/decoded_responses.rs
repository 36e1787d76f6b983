//! Responses that are far larger decoded than as text, and the limit of a client.

use super::client::Client;
use super::memory::{Content, HoldError, HoldRequest};
use super::shop::next;
use counterpart::client::{Tolerance, Transport, TransportFuture};
use counterpart::{Body, responses};

const LIMIT: usize = 200_000;
/// As `Wide`, they take 3.6 MB.
const ITEMS: usize = 5000;

responses! {
    pub enum Held {
        200 Ok(Content) = choice,
    }
}

#[derive(Clone)]
struct Reply {
    status: u16,
    media_type: &'static str,
    body: String,
}

impl Transport for Reply {
    fn send(&self, _: http::Request<Body>) -> TransportFuture<'_> {
        let head = http::Response::builder().status(self.status);
        let response = head.header("content-type", self.media_type).body(self.body.clone().into());
        Box::pin(async { Ok(response.unwrap()) })
    }
}

fn list(items: usize) -> String {
    format!(r#"{{"items":[{}]}}"#, vec!["{}"; items].join(","))
}

/// The number of values that are read, or the first error.
async fn read(client: &Client) -> Result<usize, String> {
    let call = client.call_as::<Held, HoldError>(HoldRequest { list: None, body: None });
    let Held::Ok(mut content) = call.await.map_err(|error| error.to_string())?;
    for count in 0.. {
        let item = match &mut content {
            Content::Lines(lines) => next(lines).await.map(|line| line.map(drop)),
            Content::Events(events) => next(events).await.map(|event| event.map(drop)),
            _ => return Ok(1),
        };
        let Some(item) = item else { return Ok(count) };
        item.map_err(|error| error.to_string())?;
    }
    unreachable!()
}

/// The outcome of a call, and the most bytes that were allocated at one time.
fn measure(client: &Client) -> (Result<usize, String>, usize) {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let mut outcome = Ok(0);
    let allocations = allocation_counter::measure(|| outcome = runtime.block_on(read(client)));
    (outcome, allocations.bytes_max.try_into().unwrap())
}

#[test]
fn no_format_is_decoded_beyond_the_limit() {
    let list = list(ITEMS);
    let part = format!("--b\r\ncontent-disposition: form-data; name=list\r\n\r\n{list}\r\n--b--");
    for (media_type, body) in [
        ("a/list", list.clone()),
        ("a/union", list.clone()),
        ("a/form", "items[]=&".repeat(ITEMS)),
        ("a/xml", format!("<list>{}</list>", "<i/>".repeat(ITEMS))),
        ("multipart/form-data; boundary=b", part),
        ("a/lines", format!("{list}\n")),
        ("text/event-stream", format!("data: {list}\n\n")),
    ] {
        let client = Client::new(Reply { status: 200, media_type, body });
        let (outcome, whole) = measure(&client);
        assert_eq!(outcome, Ok(1), "{media_type}");

        for tolerance in [Tolerance::Strict, Tolerance::Tolerant] {
            let limited = client.clone().with_decoded_limit(LIMIT).with_tolerance(tolerance);
            let (outcome, peak) = measure(&limited);
            let error = outcome.unwrap_err();
            assert!(error.contains("200000 bytes") && error.contains("decoded_limit"), "{error}");
            assert!(peak < whole / 3, "{media_type}: {peak} of {whole} bytes");
        }
    }
}

#[test]
fn the_searches_for_a_closer_response_and_for_advice_are_limited_too() {
    // Only a tolerant client reads beyond the byte order mark.
    let marked = format!("\u{feff}{}", list(ITEMS));
    for (status, media_type, tolerance, is_named) in [
        (201, "a/list", Tolerance::Tolerant, true),
        (200, "text/plain", Tolerance::Tolerant, true),
        (200, "a/list", Tolerance::Strict, false),
    ] {
        let client = Client::new(Reply { status, media_type, body: marked.clone() });
        let (outcome, peak) = measure(&client.with_decoded_limit(LIMIT).with_tolerance(tolerance));
        assert_eq!(
            outcome.unwrap_err().contains("decoded_limit"),
            is_named,
            "{status} {media_type}"
        );
        assert!(peak < 5 * LIMIT, "{status} {media_type}: {peak}");
    }
}

#[test]
fn each_item_of_a_stream_has_the_whole_limit() {
    let list = list(200);
    for (media_type, item) in
        [("a/lines", format!("{list}\n")), ("text/event-stream", format!("data: {list}\n\n"))]
    {
        let client = Client::new(Reply { status: 200, media_type, body: item.repeat(20) });
        assert_eq!(measure(&client.with_decoded_limit(LIMIT)).0, Ok(20), "{media_type}");
    }
}

#[test]
fn the_default_refuses_four_mebibytes_of_empty_items() {
    let reply = Reply { status: 200, media_type: "a/list", body: list((4 << 20) / "{},".len()) };
    let (outcome, _) = measure(&Client::new(reply));
    assert!(outcome.unwrap_err().contains(&format!("{} bytes", 512 << 20)));
}
