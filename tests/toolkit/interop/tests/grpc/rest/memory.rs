//! The memory of a REST call is a small multiple of its bodies and its message, for any JSON.
//!
//! With `--nocapture`, the tests print each multiple. The soak tier has bodies of 4 MiB.

use bytes::Bytes;
use counterpart_grpc::json::{Tables, Unknown, pool};
use counterpart_interop_tests::archive::types::archive::v1::Parcel;
use counterpart_interop_tests::archive::{self, archive::service};
use counterpart_interop_tests::library::grpc::rest::RestLayer;
use counterpart_interop_tests::library::library;
use counterpart_interop_tests::library::types::library::v1::Book;
use counterpart_test_support::random::sample_or_all;
use http::Request;
use http_body_util::{BodyExt as _, Full};
use prost::Message as _;
use tonic::codegen::Service as _;
use tonic::service::Routes;
use tower_layer::Layer as _;

use crate::archive::Archive;
use crate::library::Library;

/// The factor in `docs/reference/limits.md`.
const FACTOR: usize = 8;

/// Routes of a lenient server.
const CREATE: &str = "POST /v1/shelves/1/books?bookId=emma";
const UPDATE: &str = "PATCH /v1/shelves/1/books/2";
const IMPORT: &str = "POST /v1/books:import";

/// Routes of a strict server.
const PACK: &str = "POST /v1/parcels";
const DELETE: &str = "DELETE /v1/books/1";

fn limit() -> usize {
    sample_or_all(64 << 10, 4 << 20)
}

/// Replaces `…` with items, up to about this length.
fn filled(template: &str, length: usize, item: impl Fn(usize) -> String) -> String {
    let count = length / (item(length / 8).len() + 1);
    template.replace('…', &(0..count).map(item).collect::<Vec<_>>().join(","))
}

fn peak(work: impl FnOnce()) -> usize {
    allocation_counter::measure(work).bytes_max.try_into().unwrap()
}

/// Checks a call, whose decoded messages take this many bytes.
fn check(route: &str, body: &str, status: u16, messages: usize) {
    let (method, path) = route.split_once(' ').unwrap();
    let request = |body: &str| {
        let head = Request::builder().method(method).uri(path);
        head.body(Full::new(Bytes::from(body.to_owned()))).unwrap()
    };
    let routes = Routes::new(library::service(Library).max_decoding_message_size(limit()))
        .add_service(service(Archive).max_decoding_message_size(limit()));
    let layer = if [PACK, DELETE].contains(&route) {
        RestLayer::new(archive::REST_BINDINGS)
    } else {
        RestLayer::new(counterpart_interop_tests::library::REST_BINDINGS).lenient()
    };
    let mut server = layer.layer(routes);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();

    // The first call of a process builds tables from the descriptors, whatever its size.
    runtime.block_on(server.call(request("{}"))).unwrap();

    let request = request(body);
    let mut response = (0, Bytes::new());
    let peak = peak(|| {
        runtime.block_on(async {
            let (head, body) = server.call(request).await.unwrap().into_parts();
            response = (head.status.as_u16(), body.collect().await.unwrap().to_bytes());
        });
    });
    assert_eq!(response.0, status, "{:.200} for {body:.50}", String::from_utf8_lossy(&response.1));
    let bodies = body.len() + response.1.len();
    let tenths = 10 * peak.saturating_sub(messages) / bodies;
    println!("{}.{} times the bodies: {route} {body:.50}", tenths / 10, tenths % 10);

    let allowed = FACTOR * bodies + messages;
    assert!(peak <= allowed, "{peak} bytes exceed {allowed} for {body:.50}");
}

/// The memory of the book as a handler receives it.
fn decoded_size(json: &str) -> usize {
    let encoded = serde_json::from_str::<Book>(json).unwrap().encode_to_vec();
    peak(|| drop(Book::decode(encoded.as_slice())))
}

#[test]
fn json_that_is_dropped_takes_no_more_than_a_multiple_of_its_text() {
    let length = limit() - 100;
    let same = |text: &'static str| move |_| text.to_owned();
    for (route, body, status) in [
        (CREATE, filled(r#"{"unknown":[…]}"#, length, same(r#"{"a":0}"#)), 200),
        (CREATE, filled(r#"{"unknown":[…]}"#, length, same("0.1")), 200),
        (CREATE, filled(r#"{"unknown":[…]}"#, length, same("[[[]]]")), 200),
        (CREATE, filled("{…}", length, |index| format!(r#""{index}":0"#)), 200),
        (CREATE, filled("{…}", length, same(r#""":0"#)), 200),
        (CREATE, filled("{…}", length, same(r#""notes":{"a":{}}"#)), 200),
        (IMPORT, filled(r#"{"unknown":[…]}"#, length, same(r#"{"a":0}"#)), 200),
        (UPDATE, filled(r#"{"notes":{…}}"#, length, same(r#""a":[0]"#)), 200),
        // These are too large as messages.
        (CREATE, filled(r#"{"notes":{"a":[…]}}"#, length, same("0")), 400),
        (CREATE, filled(r#"{"notes":{"a":[…]}}"#, length, same(r#"{"":0}"#)), 400),
        (UPDATE, filled(r#"{"notes":{…}}"#, length, |index| format!(r#""{index}":0"#)), 400),
        // These are invalid.
        (DELETE, filled("{…}", length, same(r#""":0"#)), 400),
        (PACK, filled(r#"{"content":{…}}"#, length, same(r#""":0"#)), 400),
        (PACK, filled(r#"{"content":{"a":[…]}}"#, length, same(r#"{"@type":0}"#)), 400),
        (PACK, filled(r#"{"unknown":[…]}"#, length, same(r#"{"a":0}"#)), 400),
        (CREATE, filled(r#"{"title":[…]}"#, length, same(r#"{"a":0}"#)), 400),
        (CREATE, filled(r#"{"notes":[…]}"#, length, same(r#"{"a":0}"#)), 400),
        (CREATE, filled(r#"{"notes":"…"}"#, length, same("\u{7f}\u{7f}\u{7f}")), 400),
    ] {
        check(route, &body, status, 0);
    }
}

#[test]
fn a_struct_that_is_sent_back_takes_little_more_than_its_message() {
    for item in ["0", "null", "[]", "[0]", r#"{"a":0}"#] {
        let body = filled(r#"{"notes":{"a":[…]}}"#, limit() / 8, |_| item.to_owned());
        check(CREATE, &body, 200, 2 * decoded_size(&body));
    }
    let body = filled(r#"{"notes":{…}}"#, limit() / 4, |index| format!(r#""{index}":0"#));
    check(UPDATE, &body, 200, 2 * decoded_size(&body));
}

/// A refused call has no decoded message, whose allowance would hide the mask.
#[test]
fn inferring_a_mask_from_many_short_keys_takes_a_multiple_of_their_text() {
    for (template, length, value) in [
        // Inferring the mask fails at the last property.
        (r#"{"notes":{…},"unknown":0}"#, limit() / 3, "0"),
        (r#"{"notes":{…},"unknown":0}"#, limit() / 2, "null"),
        // The message only exceeds the limit with its mask.
        (r#"{"notes":{…}}"#, 2 * limit() / 3, "null"),
    ] {
        let body = filled(template, length, |index| format!(r#""{index:x}":{value}"#));
        check(UPDATE, &body, 400, 0);
    }
}

#[test]
fn an_any_that_is_sent_back_takes_little_more_than_its_message() {
    let packed = |name: &str, fields: &str| format!(r#"{{"@type":"x/{name}",{fields}}}"#);
    let nested = |levels, innermost: String| {
        let wrap = |inner, _| packed("archive.v1.Parcel", &format!(r#""content":{inner}"#));
        format!(r#"{{"content":{}}}"#, (0..levels).fold(innermost, wrap))
    };
    let list = packed("google.protobuf.ListValue", r#""value":[…]"#);
    let book = packed("archive.v1.Book", r#""earlierAccess":[…]"#);
    let mask = packed("google.protobuf.FieldMask", r#""value":"…""#);

    for (innermost, item) in [(&list, "0"), (&list, r#"{"a":0}"#), (&book, "1"), (&mask, "a")] {
        for levels in [0, 30] {
            let template = nested(levels, innermost.clone());
            let body = filled(&template, limit() / 8, |_| item.to_owned());
            let encoded = serde_json::from_str::<Parcel>(&body).unwrap().encoded_len();
            check(PACK, &body, 200, 2 * encoded);
        }
    }
}

#[test]
fn escapes_in_strings_need_no_allocations() {
    let tables = Tables::new(&pool(&[]).unwrap());
    let read = |item: &str| {
        let json = format!("[{}]", [item; 1000].join(","));
        let mut encoded = Vec::new();
        let counts = allocation_counter::measure(|| {
            let read = tables.read("google.protobuf.ListValue", json.as_bytes(), Unknown::Reject);
            encoded = read.unwrap();
        });
        (encoded, counts.count_total)
    };

    // The long text needs a length of two bytes.
    for text in ["é".repeat(100), String::new()] {
        let (expected, allocations) = read(&format!(r#""{text}/😀 and more""#));
        let (encoded, escaped) = read(&format!(r#""{text}\/\ud83d\ude00 and m\u006fre""#));
        assert_eq!(encoded, expected);
        assert!(escaped <= allocations, "{escaped} allocations instead of {allocations}");
    }
}
