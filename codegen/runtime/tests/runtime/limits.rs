//! Schemas that reach themselves, and limits of the decoder: the result is right, or it is an error.

#![allow(unreachable_pub, reason = "the macros declare public types")]

use counterpart::__private::reads;
use counterpart::{Assertion, Decode, Json, Rules, Selector, newtype, object, tagged_union, untagged_union};

const TOO_COMPLEX: &str = "is too complex to be validated";

fn outcome<T: Decode>(text: &str) -> String {
    counterpart::decode::<T>(text.as_bytes()).map_or_else(|error| error.to_string(), |_| "valid".to_owned())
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
    assert_eq!(outcome::<Vec<Fallback>>(r#"[{"kind":"again"},{"kind":"again"}]"#), format!("/0 {TOO_COMPLEX}"));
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
    let thread = std::thread::Builder::new().stack_size(stack_size).spawn(move || outcome::<Large>(&chain));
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
