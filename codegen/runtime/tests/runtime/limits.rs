//! Schemas that reach themselves, and limits of the decoder: the result is right, or it is an
//! error.

#![allow(unreachable_pub, reason = "the macros declare public types")]

use counterpart::__private::reads;
use counterpart::{
    Assertion, Decode, Json, Rules, Selector, newtype, object, tagged_union, untagged_union,
};
use std::collections::BTreeMap;

const TOO_COMPLEX: &str = "is too complex to be validated";

fn outcome<T: Decode>(text: &str) -> String {
    counterpart::decode::<T>(text.as_bytes())
        .map_or_else(|error| error.to_string(), |_| "valid".to_owned())
}

untagged_union! {
    pub enum Itself any_of {
        Again(Box<Itself>) = value,
        Other(Box<Other>) = value,
        Text(String) = string,
    }
}
untagged_union! {
    pub enum Other one_of {
        Back(Itself) = value,
        Flag(bool) = boolean,
        List(Vec<Other>) = items(0, 9),
    }
}

#[test]
fn a_union_that_is_its_own_variant_has_the_values_of_the_others() {
    assert!(matches!(counterpart::decode(b"true"), Ok(Itself::Other(_))));
    for valid in [r#""a""#, r#"[["a"]]"#] {
        assert_eq!(outcome::<Itself>(valid), "valid");
    }
    let deep = format!("{}1{}", "[".repeat(100), "]".repeat(100));
    for invalid in ["1", "{}", &deep] {
        assert_ne!(outcome::<Itself>(invalid), "valid");
        assert!(counterpart::decode_tolerantly::<Itself>(invalid.as_bytes()).is_err());
    }
    assert!(outcome::<Itself>("1").contains("3: must be a string"));
}

tagged_union! {
    pub enum Tagged by "kind" {
        Again(Box<Tagged>) = "again",
    }
}
untagged_union! {
    pub enum Selected one_of by(Selector::open("kind", &[&["again"]])) {
        Again(Box<Selected>) = value,
    }
}
newtype! {
    pub struct Asserted(Json) = value where [Assertion::Type(reads::<Asserted>)];
}
newtype! {
    pub struct Conditional(Json) = value where [Assertion::If {
        condition: &[Assertion::Not(&[Assertion::Type(reads::<Conditional>)])],
        then: &[Assertion::Type(reads::<Conditional>)],
        otherwise: &[Assertion::Never],
    }];
}

#[test]
fn cycles_through_discriminators_and_assertions_end() {
    assert_eq!(outcome::<Tagged>(r#"{"kind":"again"}"#), TOO_COMPLEX);
    assert_eq!(outcome::<Selected>(r#"{"kind":"again"}"#), TOO_COMPLEX);
    assert_eq!(outcome::<Asserted>("1"), "is not allowed");
    assert_eq!(outcome::<Conditional>("1"), "is not allowed");
}

newtype! {
    pub struct Negated(Json) = value where [Assertion::Not(&[Assertion::Refer(endless)])];
}

fn endless() -> Rules {
    &[Assertion::Refer(endless)]
}

untagged_union! {
    pub enum Fallback any_of {
        Tagged(Tagged) = value,
        Anything(Json) = value,
    }
}

#[test]
fn a_limit_is_no_mismatch() {
    assert_eq!(outcome::<Negated>("1"), TOO_COMPLEX);
    assert_eq!(
        outcome::<Vec<Fallback>>(r#"[{"kind":"again"},{"kind":"again"}]"#),
        format!("/0 {TOO_COMPLEX}")
    );
}

object! {
    pub struct Measure, open {
        pub count: Option<i64> = optional "count" i64_if(i64::MIN, i64::MAX),
        pub size: Option<u64> = optional "size" u64_if(0, u64::MAX),
        pub small: Option<i64> = optional "small" i64_if(0, 9),
        pub ratio: Option<f64> = optional "ratio" f64_if(f64::NEG_INFINITY, f64::INFINITY),
        pub free: Option<Json> = optional "free" value_if,
        pub flags: Option<BTreeMap<String, bool>> = optional "flags" map_if,
        pub inner: Option<Box<Reading>> = optional "inner" value_if,
    }
}
object! {
    pub struct Remark, open {
        pub text: Option<String> = optional "text" string_if,
    }
}
untagged_union! {
    pub enum Reading any_of or Several {
        Remark(Remark) = value,
        Measure(Measure) = value,
        Whole(i64) = i64(i64::MIN, i64::MAX),
        Real(f64) = f64(f64::NEG_INFINITY, f64::INFINITY),
    }
}
untagged_union! {
    pub enum OnlyReading one_of {
        Measure(Measure) = value,
        Remark(Remark) = value,
    }
}

#[test]
fn a_value_that_the_decoder_cannot_hold_selects_no_looser_variant() {
    for (text, expected) in [
        (
            r#"{"count":9223372036854775808}"#,
            "/count must be an integer from -9223372036854775808 to ",
        ),
        (r#"{"count":-1e30}"#, "/count must be an integer from "),
        (r#"{"size":18446744073709551616}"#, "/size must be an integer from 0 to "),
        (r#"{"ratio":-1e400}"#, "/ratio is out of range"),
        (r#"{"free":[1e400]}"#, "/free/0 is out of range"),
        (r#"{"free":{"a":1,"a":2}}"#, "/free/a appears more than once"),
        (r#"{"flags":{"a":true,"a":false}}"#, "/flags/a appears more than once"),
        (r#"{"inner":{"inner":{"count":1,"count":2}}}"#, "/inner/inner"),
        (r#"{"inner":{"inner":{"count":1e30}}}"#, "/inner/inner/count must be an integer from "),
    ] {
        let tolerantly =
            counterpart::decode_tolerantly::<Reading>(text.as_bytes()).expect_err(text).to_string();
        for error in [outcome::<Reading>(text), outcome::<OnlyReading>(text), tolerantly] {
            assert!(error.starts_with(expected), "{text}: {error}");
        }
    }
    let needs_several = r#"{"text":"a","count":1e30}"#;
    assert!(outcome::<Reading>(needs_several).starts_with("/count must be an integer from "));
}

#[test]
fn a_limit_does_not_affect_variants_that_keep_the_value_or_that_the_schema_selects() {
    let text = r#"[1e30,{"inner":1e30,"new":0},{"count":1e30,"small":10},{"small":1e30},{"size":-1e30},{"count":0.5}]"#;
    let readings: Vec<Reading> = counterpart::decode(text.as_bytes()).expect("each has a variant");
    let [Reading::Real(_), Reading::Measure(_), others @ ..] = readings.as_slice() else {
        panic!("{readings:?}")
    };
    assert!(others.iter().all(|other| matches!(other, Reading::Remark(_))), "{others:?}");
}

#[test]
fn a_limit_at_the_end_of_a_long_chain_is_named() {
    let chain = format!(r#"{}{{"count":1e30}}{}"#, r#"{"inner":"#.repeat(40), "}".repeat(40));
    let error = outcome::<Reading>(&chain);
    assert!(
        error.starts_with(&format!("{}/count must be an integer from ", "/inner".repeat(40))),
        "{error}"
    );
}

/// Takes as much of the stack as a struct with a thousand fields.
#[derive(Clone)]
pub struct Bulk([u8; 24_000]);

impl Decode for Bulk {
    fn decode(_: counterpart::Value<'_>) -> Option<Self> {
        None
    }
}

impl counterpart::Encode for Bulk {
    fn encode(&self, w: &mut counterpart::Writer) {
        u32::from(self.0[0]).encode(w);
    }
}

object! {
    pub struct Large, open {
        pub bulk: Option<Bulk> = optional "bulk" value_if,
        pub next: Option<Box<Large>> = optional "next" value_if,
    }
}

/// Decodes nested objects of a large type on a thread with a stack of this size.
fn outcome_of_chain(depth: usize, stack_size: usize) -> String {
    let chain = format!("{}{{}}{}", r#"{"next":"#.repeat(depth), "}".repeat(depth));
    let thread =
        std::thread::Builder::new().stack_size(stack_size).spawn(move || outcome::<Large>(&chain));
    thread.expect("the thread starts").join().expect("decoding does not panic")
}

#[test]
fn large_types_do_not_overflow_the_stack() {
    assert_eq!(outcome_of_chain(1, 2 << 20), "valid");
    assert!(outcome_of_chain(127, 2 << 20).ends_with(TOO_COMPLEX));
}

#[test]
#[cfg(target_os = "linux")]
fn a_larger_stack_holds_deeper_values() {
    assert_eq!(outcome_of_chain(127, 128 << 20), "valid");
}

object! {
    pub struct Twice, open where [Assertion::Required(&["a"]), Assertion::All(&[&[Assertion::Required(&["a"])]])] {}
}

#[test]
fn a_violation_is_listed_once() {
    assert_eq!(outcome::<Twice>("{}"), "/a is required");
}
