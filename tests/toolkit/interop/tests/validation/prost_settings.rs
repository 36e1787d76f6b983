//! Generated code works with each setting of prost.

use std::collections::BTreeMap;

use bytes::Bytes;
use counterpart_grpc::standard::Problem;
use counterpart_grpc::validation::{Validate, Violation};
use counterpart_interop_tests::validation::rules::types::rules::Tag;
use prost_types::Any;
use serde_json::json;

use crate::extern_messages::configured::Int32Value;
use crate::tuned::types::tuned::{Address, Shipment, User, address, shipment};

fn valid_shipment() -> Shipment {
    Shipment {
        content: Bytes::from("tea"),
        seals: vec![Bytes::from("a"), Bytes::from("b")],
        labels: BTreeMap::from([("to".to_owned(), Bytes::from("Ada"))]),
        key: Bytes::from("s3cret"),
        weight: Some(Int32Value { value: 9 }),
        sizes: vec![Int32Value { value: 1 }, Int32Value { value: 2 }],
        tag: Some(Tag { name: "tea".to_owned() }),
        proof: Some(shipment::Proof::Signature(Bytes::from("ok"))),
    }
}

#[test]
fn fields_of_other_types_are_validated() {
    assert_eq!(valid_shipment().validate(), Ok(()));
    let invalid = Shipment {
        content: Bytes::from("coffee"),
        seals: vec![Bytes::from("a"), Bytes::from("bc"), Bytes::from("a")],
        labels: BTreeMap::from([(String::new(), Bytes::new())]),
        key: Bytes::new(),
        weight: Some(Int32Value { value: 10 }),
        sizes: vec![Int32Value { value: 1 }; 2],
        tag: Some(Tag::default()),
        proof: Some(shipment::Proof::Signature(Bytes::from("long"))),
    };
    let fields: Vec<String> =
        invalid.validate().unwrap_err().iter().map(Violation::field).collect();
    let expected = [
        "content",
        "seals",
        "seals[1]",
        "labels[\"\"]",
        "key",
        "weight",
        "sizes",
        "tag.name",
        "signature",
    ];
    assert_eq!(fields, expected);
}

#[test]
fn secret_bytes_stay_hidden() {
    let shown = format!("{:?}", valid_shipment());
    assert!(shown.contains("content: b\"tea\"") && shown.contains("key: [redacted]"), "{shown}");
}

#[test]
fn attributes_reach_their_items() {
    let home = Address { street_name: "Main".to_owned() };
    let all = json!([home, address::Kind::Home, address::Kind::ParcelShop]);
    assert_eq!(all, json!([{ "streetName": "Main" }, "house", "parcel-shop"]));
}

#[test]
fn named_messages_fit_into_an_any_and_into_errors() {
    let user = User { name: "Ada".to_owned(), ..User::default() };
    let any = Any::from_msg(&user).unwrap();
    assert_eq!(any.type_url, "type.googleapis.com/tuned.User");
    assert_eq!(any.to_msg::<User>().unwrap(), user);
    assert_eq!(Any::from_msg(&Address::default()).unwrap().type_url, "example.com/tuned.Address");
    assert_eq!(Problem::new("taken").with_detail(&user).find_detail::<User>(), Some(user));
}
