//! Open unions whose variants differ in a tag that no discriminator names.

#![allow(unreachable_pub, reason = "the macros declare public types")]

use counterpart::{
    Decode, Encode, JsonObject, decode_tolerantly, encode_to_string, object, open_integer_enum,
    open_string_enum, tagged_union, untagged_union,
};

open_string_enum! { pub enum PaidKind or Unrecognized { Paid = "paid", } }
open_string_enum! { pub enum LostKind or Unrecognized { Lost = "lost", Stolen = "stolen", } }
open_string_enum! { pub enum SentKind or Unrecognized { Sent = "sent", } }
open_string_enum! { pub enum PaidState or Unrecognized { A = "a", B = "b", C = "c", } }
open_string_enum! { pub enum LostState or Unrecognized { D = "d", E = "e", F = "f", } }
open_string_enum! { pub enum Currency or Unrecognized { Eur = "eur", } }
open_integer_enum! { pub enum LaterVersion or Unrecognized { N2 = 2, N3 = 3, } }

object! {
    pub struct Paid, open {
        pub sum: Option<i64> = optional "sum" i64_if(0, 9),
        pub kind: Option<PaidKind> = optional "kind" value_if,
        pub state: Option<PaidState> = optional "state" value_if,
        pub currency: Option<Currency> = optional "currency" value_if,
    }
}
object! {
    pub struct Lost, open {
        pub sum: Option<i64> = optional "sum" i64_if(0, 9),
        pub kind: Option<LostKind> = optional "kind" value_if,
        pub state: Option<LostState> = optional "state" value_if,
        pub currency: Option<Currency> = optional "currency" value_if,
        pub count: Option<i64> = optional "count" i64_if(i64::MIN, i64::MAX),
    }
}
object! {
    pub struct Sent, open {
        pub to: String = required "to" string,
        pub kind: Option<SentKind> = optional "kind" value_if,
    }
}
object! {
    pub struct Note, open {
        pub text: Option<String> = optional "text" string_if,
    }
}
object! {
    pub struct Card, open {
        pub last: String = required "last" string,
        pub state: Option<PaidState> = optional "state" value_if,
    }
}
object! {
    pub struct Bank, open {
        pub iban: String = required "iban" string,
        pub state: Option<LostState> = optional "state" value_if,
    }
}
untagged_union! {
    pub enum Method one_of else Unrecognized { Card(Card) = value, Bank(Bank) = value, }
}
object! { pub struct Early, open, pins("version" = 1) {} }
object! {
    pub struct Later, open {
        pub version: LaterVersion = required "version" value,
    }
}

untagged_union! {
    pub enum Event one_of else Unrecognized { Paid(Paid) = value, Lost(Lost) = value, }
}
untagged_union! {
    pub enum AnyEvent any_of or Several else Unrecognized {
        Paid(Paid) = value,
        Lost(Lost) = value,
    }
}
untagged_union! {
    pub enum Unlike one_of else Unrecognized { Paid(Paid) = value, Sent(Sent) = value, }
}
untagged_union! {
    pub enum Versioned one_of else Unrecognized { Early(Early) = value, Later(Later) = value, }
}
untagged_union! {
    pub enum Nested one_of else Unrecognized {
        Event(Event) = value,
        Sent(Sent) = value,
        Events(Vec<Event>) = items(0, 9),
    }
}
tagged_union! {
    pub enum Tagged by "kind" else Unrecognized { Paid(Paid) sets "paid", Lost(Lost) sets "lost", }
}
untagged_union! {
    pub enum AroundTagged one_of else Unrecognized { Tagged(Tagged) = value, Sent(Sent) = value, }
}
untagged_union! {
    pub enum WithNote any_of else Unrecognized {
        Paid(Paid) = value,
        Lost(Lost) = value,
        Note(Note) = value,
    }
}
untagged_union! {
    pub enum WithAny any_of else Unrecognized {
        Paid(Paid) = value,
        Lost(Lost) = value,
        Any(JsonObject) = value,
    }
}

/// Reads a text as a tolerant client does, and checks that no property is lost.
fn kept<T: Decode + Encode>(text: &str) -> T {
    let value: T = decode_tolerantly(text.as_bytes()).expect(text);
    assert_eq!(encode_to_string(&value), text);
    value
}

#[test]
fn a_tag_that_no_variant_lists_is_unrecognized() {
    for text in [
        r#"{"kind":"refunded","sum":1,"why":"late"}"#,
        r#"{"k\u0069nd":"refunded"}"#,
        r#"{"kind":"refunded","state":"a"}"#,
        r#"{"kind":"refunded","sum":10,"to":"me"}"#,
        r#"{"kind":"refunded","count":1e30}"#,
    ] {
        assert!(matches!(kept(text), Event::Unrecognized(_)), "{text}");
        assert!(matches!(kept(text), AnyEvent::Unrecognized(_)), "{text}");
        assert!(matches!(kept(text), Unlike::Unrecognized(_)), "{text}");
        assert!(matches!(kept(text), Nested::Unrecognized(_)), "{text}");
        assert!(matches!(kept(text), AroundTagged::Unrecognized(_)), "{text}");
        assert!(matches!(kept(text), WithNote::Unrecognized(_)), "{text}");
    }
    assert!(matches!(kept(r#"{"version":4}"#), Versioned::Unrecognized(_)));
}

#[test]
fn a_listed_tag_selects_its_variant_whatever_else_is_new() {
    for text in [
        r#"{"kind":"stolen"}"#,
        r#"{"kind":"lost","currency":"usd"}"#,
        r#"{"kind":"lost","state":"new"}"#,
        r#"{"sum":10,"kind":"lost","state":"a"}"#,
    ] {
        assert!(matches!(kept(text), Event::Lost(_)), "{text}");
        assert!(matches!(kept(text), AnyEvent::Lost(_)), "{text}");
        assert!(matches!(kept(text), Nested::Event(Event::Lost(_))), "{text}");
    }
    assert!(matches!(kept(r#"{"version":3}"#), Versioned::Later(_)));
}

#[test]
fn a_faulty_variant_does_not_become_another_one() {
    assert!(matches!(kept(r#"{"kind":"lost","count":"many"}"#), Event::Unrecognized(_)));
    let beyond_limit = decode_tolerantly::<Event>(br#"{"kind":"lost","count":1e30}"#);
    assert!(beyond_limit.is_err_and(|error| error.to_string().starts_with("/count")));
}

#[test]
fn without_a_tag_the_other_properties_decide() {
    assert!(matches!(kept(r#"{"sum":1,"currency":"usd"}"#), Event::Paid(_)));
    assert!(matches!(kept(r#"{"currency":"usd","count":1}"#), Event::Lost(_)));
}

#[test]
fn a_new_state_does_not_hide_the_variant_that_required_properties_select() {
    assert!(matches!(kept(r#"{"last":"1","state":"blocked"}"#), Method::Card(_)));
    assert!(matches!(
        kept(r#"{"last":"1","iban":"2","state":"blocked"}"#),
        Method::Unrecognized(_)
    ));
}

#[test]
fn a_variant_without_the_tag_takes_the_values_that_it_can_hold() {
    assert!(matches!(kept(r#"{"kind":"refunded","sum":1}"#), WithAny::Any(_)));
    let note = decode_tolerantly(br#"{"kind":"note","text":"late"}"#);
    assert!(matches!(note, Ok(WithNote::Note(_))));
}

#[test]
fn only_the_item_with_a_new_tag_is_unrecognized() {
    let Nested::Events(events) = kept(r#"[{"kind":"lost"},{"kind":"new"},{"kind":"paid"}]"#) else {
        panic!("it is a list")
    };
    assert!(matches!(events[..], [Event::Lost(_), Event::Unrecognized(_), Event::Paid(_)]));
}

object! {
    pub struct Up, open {
        pub inner: Option<Box<Chain>> = optional "inner" value_if,
        pub kind: Option<PaidKind> = optional "kind" value_if,
        pub currency: Option<Currency> = optional "currency" value_if,
    }
}
object! {
    pub struct Down, open {
        pub inner: Option<Box<Chain>> = optional "inner" value_if,
        pub kind: Option<LostKind> = optional "kind" value_if,
        pub currency: Option<Currency> = optional "currency" value_if,
    }
}
untagged_union! {
    pub enum Chain one_of else Unrecognized { Up(Up) = value, Down(Down) = value, }
}

/// Each level is chosen twice, which must not double the work below it.
#[test]
fn deep_values_keep_their_tags() {
    let level = r#","kind":"lost","currency":"usd"}"#;
    let text = format!(r#"{}{{"kind":"new"}}{}"#, r#"{"inner":"#.repeat(40), level.repeat(40));
    let mut chain = kept::<Chain>(&text);
    let mut levels = 0;
    while let Chain::Down(Down { inner: Some(inner), .. }) = chain {
        chain = *inner;
        levels += 1;
    }
    assert!(levels == 40 && matches!(chain, Chain::Unrecognized(_)), "{levels}");
}
