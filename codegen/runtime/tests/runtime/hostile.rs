//! Hostile input is rejected with a short response.
//!
//! The inputs are so large that an algorithm with quadratic time would take minutes.

use counterpart::{Assertion, Decode, DecodeError, Json, Rules, newtype, object, untagged_union};
use std::collections::BTreeMap;
use std::fmt::Write;

object! {
    pub struct Wide, closed {
        pub a: Option<i64> = optional "a" i64_if(0, 9),
        pub b: Option<i64> = optional "b" i64_if(0, 9),
        pub c: Option<i64> = optional "c" i64_if(0, 9),
        pub d: Option<i64> = optional "d" i64_if(0, 9),
        pub e: Option<i64> = optional "e" i64_if(0, 9),
        pub f: Option<i64> = optional "f" i64_if(0, 9),
    }
}
object! {
    pub struct Node, closed {
        pub next: Option<Box<Node>> = optional "next" value_if,
    }
}
object! {
    pub struct Left, open {
        pub child: Option<Box<Twin>> = optional "child" value_if,
        pub left: Option<i64> = optional "left" i64_if(0, 9),
    }
}
object! {
    pub struct Right, open {
        pub child: Option<Box<Twin>> = optional "child" value_if,
        pub right: Option<i64> = optional "right" i64_if(0, 9),
    }
}
untagged_union! {
    pub enum Twin one_of {
        Left(Left) = value,
        Right(Right) = value,
    }
}
newtype! {
    pub struct Endless(Json) = value where [Assertion::Refer(endless)];
}

fn endless() -> Rules {
    ENDLESS
}

static ENDLESS: Rules = &[Assertion::Refer(endless)];

fn decode<T: Decode>(text: &str) -> Result<T, DecodeError> {
    counterpart::decode(text.as_bytes())
}

fn unreadable<T: Decode>(text: &str) -> &'static str {
    match decode::<T>(text) {
        Err(DecodeError::Syntax(error)) => error.message,
        _ => "readable",
    }
}

fn sentences<T: Decode>(text: &str) -> Vec<String> {
    match decode::<T>(text) {
        Err(DecodeError::Invalid(invalid)) => invalid.sentences(),
        _ => Vec::new(),
    }
}

#[test]
fn deep_values() {
    assert_eq!(unreadable::<Json>(&"[".repeat(1_000_000)), "nested too deeply");
    assert_eq!(unreadable::<Json>(&"{\"a\":".repeat(1_000_000)), "nested too deeply");
    let nested = |depth: usize| format!("{}{}", "[".repeat(depth), "]".repeat(depth));
    assert!(decode::<Json>(&nested(128)).is_ok());
    assert_eq!(unreadable::<Json>(&nested(129)), "nested too deeply");
    let chain = format!("{}{{}}{}", "{\"next\":".repeat(127), "}".repeat(127));
    assert!(decode::<Node>(&chain).is_ok());
}

#[test]
fn wide_objects() {
    let mut text = String::from("{");
    for index in 0..50_000 {
        write!(text, "\"key{index}\":1,").expect("a string takes everything");
    }
    text += "\"f\":1,\"e\":1,\"d\":1,\"c\":1,\"b\":1,\"a\":1}";
    let list = sentences::<Wide>(&text);
    assert_eq!(list.len(), 101);
    assert_eq!(list.last().map(String::as_str), Some("and 49900 more"));
    assert!(decode::<Json>(&text).is_ok());
    assert!(decode::<BTreeMap<String, i64>>(&text).is_ok());
    assert_eq!(
        sentences::<Json>(&text.replace("key49999", "key0")),
        ["/key0 appears more than once"]
    );
}

#[test]
fn many_objects_with_undeclared_properties() {
    let text = format!("[{}{{}}]", "{\"z\":1,\"y\":1,\"x\":1},".repeat(30_000));
    assert_eq!(sentences::<Vec<Wide>>(&text).len(), 101);
}

#[test]
fn responses_stay_small() {
    let name = "\\u0000\\u001b[31m".repeat(20_000);
    let text = format!("{{\"{name}\":1}}");
    let list = sentences::<Wide>(&text).join("");
    assert!(list.len() < 400 && !list.contains(char::is_control), "{list}");
    let deep = format!(
        "{}\"{}\"{}",
        format!("{{\"{}\":", "n".repeat(1000)).repeat(120),
        "x",
        "}".repeat(120)
    );
    assert!(sentences::<BTreeMap<String, Json>>(&deep).is_empty());
    let deep = deep.replace("\"x\"", "{\"a\":1,\"a\":2}");
    assert!(sentences::<Json>(&deep).concat().len() < 1000);
}

#[test]
fn ambiguous_unions() {
    // each level is accepted by both arms, so that each is read twice as often as the one above
    let twins = |depth: usize| {
        format!("{}{{\"left\":true}}{}", "{\"child\":".repeat(depth), "}".repeat(depth))
    };
    for depth in [1, 8, 16, 32, 64, 120] {
        assert!(!sentences::<Twin>(&twins(depth)).is_empty());
    }
}

#[test]
fn schemas_that_refer_to_themselves() {
    assert_eq!(sentences::<Endless>("1"), ["is too complex to be validated"]);
}

#[test]
fn long_numbers() {
    let digits = "9".repeat(1_000_000);
    assert_eq!(sentences::<i64>(&digits).len(), 1);
    assert!(decode::<f64>(&format!("0.{digits}")).is_ok());
    assert_eq!(sentences::<f64>(&digits), ["is out of range"]);
    assert_eq!(sentences::<Json>(&digits), ["is out of range"]);
    assert_eq!(sentences::<i64>(&format!("1e{digits}")).len(), 1);
    assert_eq!(
        sentences::<u32>(&format!("1{}", "0".repeat(400))),
        ["must be an integer from 0 to 4294967295"]
    );
}

#[test]
fn repeated_items() {
    newtype! {
        pub struct Distinct(Vec<Json>) = items_where(&counterpart::Items { unique: counterpart::Unique::Items, ..counterpart::Items::ANY });
    }
    let numbers: Vec<String> = (0..30_000).map(|index| index.to_string()).collect();
    assert!(decode::<Distinct>(&format!("[{}]", numbers.join(","))).is_ok());
    let same = format!("[1{}]", ",1.0".repeat(30_000));
    assert_eq!(sentences::<Distinct>(&same).last().map(String::as_str), Some("and 29900 more"));
}
