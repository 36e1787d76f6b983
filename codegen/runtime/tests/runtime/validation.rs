//! Validating a value outside a request.

use counterpart::{Json, decode, encode, validate};

counterpart::object! {
    pub struct Order, open {
        pub name: String = required "name" text(1, 4),
        pub count: Option<i64> = optional "count" i64_if(1, 9),
    }
}

#[test]
fn every_violation_is_reported_as_a_server_would() {
    let order = |name: &str, count| Order { name: name.into(), count };
    assert_eq!(validate(&order("tea", Some(9))), Ok(()));

    let orders = vec![order("tea", None), order("coffee", Some(0))];
    let invalid = validate(&orders).unwrap_err();
    let pointers: Vec<_> = invalid.violations().iter().map(|one| &one.pointer).collect();
    assert_eq!(pointers, ["/1/name", "/1/count"]);
    let received = decode::<Vec<Order>>(&encode(&orders)).err().unwrap();
    assert_eq!(invalid.to_string(), received.to_string());
}

#[test]
fn nan_does_not_pass_as_null() {
    assert_eq!(validate(&vec![None::<f64>]), Ok(()));
    let invalid = validate(&vec![Some(f64::NAN)]).unwrap_err();
    assert_eq!(invalid.to_string(), "contains NaN or an infinite number");
}

#[test]
fn a_value_that_is_too_deep_for_a_server_is_invalid() {
    let deep = (0..300).fold(Json::null(), |inner, _| Json::of(&vec![inner]));
    let received = decode::<Json>(&encode(&deep)).unwrap_err();
    assert_eq!(validate(&deep).unwrap_err().to_string(), received.to_string());
}
