//! Clients with `keep-undeclared-properties`, which send fetched objects back whole.

use counterpart::client::TestDouble;
use counterpart::{Json, decode, decode_tolerantly, encode_to_string};
use serde_json::{Value, json};
use zoo::operations::{PutPenRequest, PutSignRequest};
use zoo::types::{Animal, Pen, PenContact, Sign};

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::enum_variant_names,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod zoo {
    include!(concat!(env!("OUT_DIR"), "/undeclared-zoo/mod.rs"));
}

#[tokio::test]
async fn a_modified_object_is_sent_back_whole() {
    let mut fetched = json!({
        "name": "a",
        "new": null,
        "gate": { "width": 1, "new": [{ "deep": 2 }] },
        "owner": { "id": "7", "additional": true, "new": 3 },
        "animals": [{ "kind": "Cat", "lives": 9, "new": 4 }, { "kind": "Eel", "new": 5 }],
        "annexes": { "b": { "name": "b", "gate": { "new": 6 } } },
        "contact": { "mail": "m", "phone": "p", "new": 7 },
    });
    let mut pen: Pen = decode_tolerantly(fetched.to_string().as_bytes()).unwrap();
    let owner = pen.owner.as_ref().unwrap();
    assert_eq!((owner.additional, owner.additional_properties.len()), (Some(true), 1));
    let Animal::Cat(cat) = &pen.animals.as_ref().unwrap()[0] else { panic!("{pen:?}") };
    assert!(cat.additional.keys().eq(["new"]));
    pen.name = "b".to_owned();
    fetched["name"] = json!("b");

    let upstream = TestDouble::default();
    upstream.succeed::<PutPenRequest>(pen.clone());
    zoo::client::Client::new(upstream.clone()).put_pen(pen).await.unwrap();
    let sent = upstream.requests::<PutPenRequest>();
    assert_eq!(serde_json::from_slice::<Value>(sent[0].body()).unwrap(), fetched);
}

#[test]
fn numbers_keep_every_digit() {
    let text = r#"{"name":"a","new":123456789012345678901234567890.10}"#;
    assert_eq!(encode_to_string(&decode::<Pen>(text.as_bytes()).unwrap()), text);
}

#[test]
fn only_tolerant_decoding_keeps_what_a_closed_schema_forbids() {
    let text = r#"{"name":"a","lock":{"new":1}}"#;
    assert!(decode::<Pen>(text.as_bytes()).is_err());
    let tolerated: Pen = decode_tolerantly(text.as_bytes()).unwrap();
    assert_eq!(encode_to_string(&tolerated), text);
}

#[test]
fn the_variant_that_declares_a_property_is_still_chosen() {
    let contact: PenContact = decode_tolerantly(br#"{"phone":"p","new":1}"#).unwrap();
    assert!(matches!(contact, PenContact::ObjectWithPhone(_)), "{contact:?}");
}

#[tokio::test]
async fn xml_is_sent_unless_it_would_lose_a_property() {
    let mut sign: Sign = decode(br#"{"text":"a"}"#).unwrap();
    let upstream = TestDouble::default();
    upstream.succeed::<PutSignRequest>(sign.clone());
    let client = zoo::client::Client::new(upstream.clone());
    assert_eq!(client.put_sign(sign.clone()).await.unwrap(), sign);

    sign.additional.insert("new".to_owned(), Json::of(&1));
    assert!(client.put_sign(sign).await.is_err());
    assert_eq!(upstream.requests::<PutSignRequest>().len(), 1);
}
