//! Numbers round-trip through serde. `serde_features.rs` also runs this file with all of
//! serde_json's features.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use counterpart::{Json, encode, object, serde_bridge};
use serde::Deserialize;

object! {
    pub struct Price, closed {
        pub amount: f64 = required "amount" value,
        pub notes: Json = required "notes" value,
    }
}
serde_bridge! { Price }

#[derive(Deserialize)]
struct Flattened {
    #[serde(flatten)]
    price: Price,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Untagged {
    Price(Price),
}

/// Reads the text directly, and through both of serde's internal buffers.
fn read_from_text(text: &str) -> [Price; 4] {
    let Flattened { price: flattened } = serde_json::from_str(text).unwrap();
    let Untagged::Price(untagged) = serde_json::from_str(text).unwrap();
    let streamed = serde_json::from_reader(text.as_bytes()).unwrap();
    [serde_json::from_str(text).unwrap(), streamed, flattened, untagged]
}

#[test]
fn numbers_stay_numbers() {
    for digits in ["7", "1.5", "-0.250", "1e-7", "1E3", "36893488147419103232", "-1e19"] {
        let text = format!(r#"{{"amount":{digits},"notes":{{"weights":[{digits}]}}}}"#);
        let tree: serde_json::Value = text.parse().unwrap();
        let from_tree = [Price::deserialize(&tree).unwrap(), serde_json::from_value(tree).unwrap()];

        for price in read_from_text(&text).into_iter().chain(from_tree) {
            let written = serde_json::to_value(&price).unwrap();
            assert_eq!(written["amount"].as_f64(), digits.parse().ok(), "{digits}");
            assert_eq!(written["notes"]["weights"][0].as_f64(), digits.parse().ok(), "{digits}");
        }
    }
}

#[test]
fn an_infinite_number_is_rejected() {
    let error = serde_json::from_str::<Json>("[1e999]").unwrap_err();
    assert!(error.to_string().starts_with("number out of range"), "{error}");
}

#[test]
fn an_object_that_resembles_the_number_wrapper_stays_an_object() {
    for rest in [r#""1.5""#, "1.5", r#""1\n""#, r#"["1"],"b":2"#] {
        let text = format!(r#"{{"amount":1,"notes":{{"$serde_json::private::Number":{rest}}}}}"#);
        for price in read_from_text(&text) {
            assert_eq!(encode(&price), text.as_bytes());
        }
    }
}
