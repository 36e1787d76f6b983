//! Unions that keep the JSON of variants that their contract does not list.

#![allow(unreachable_pub, reason = "the macros declare public types")]

use counterpart::{
    Decode, Encode, Json, Selector, decode, decode_tolerantly, encode_to_string, object,
    open_string_enum, tagged_union, untagged_union,
};

open_string_enum! {
    pub enum Finish or Unrecognized {
        Matt = "matt",
    }
}
object! {
    pub struct Disc, open {
        pub radius: i64 = required "radius" i64(0, 9),
    }
}
object! {
    pub struct Bar, open {
        pub length: i64 = required "length" i64(i64::MIN, i64::MAX),
    }
}
object! {
    pub struct Tile, open {
        pub side: i64 = required "side" i64(0, 9),
        pub finish: Option<Finish> = optional "finish" value_if,
    }
}
object! {
    pub struct Stack, open {
        pub below: Option<Box<Plain>> = optional "below" value_if,
        pub height: i64 = required "height" i64(0, 9),
    }
}
tagged_union! {
    pub enum Flat by "form" else Unrecognized {
        Tile(Tile) adds "tile",
    }
}
tagged_union! {
    pub enum Shape by "kind" else Unrecognized {
        Disc(Disc) adds "disc",
        Bar(Bar) implies "bar",
        Flat(Flat) = "flat",
    }
}
untagged_union! {
    pub enum Selected one_of by(Selector::closed("code", &[&["1"], &["2"]])) else Unrecognized {
        Disc(Disc) = value,
        Bar(Bar) = value,
    }
}
untagged_union! {
    pub enum Plain any_of or Several else Unrecognized {
        Disc(Disc) = value,
        Bar(Bar) = value,
        Stack(Stack) = value,
    }
}
untagged_union! {
    pub enum Outer any_of else Unrecognized {
        Shape(Shape) = value,
        Plain(Plain) = value,
        Shapes(Vec<Shape>) = items(0, 9),
        Tile(Tile) = value,
    }
}
untagged_union! {
    pub enum Content one_of else Unrecognized {
        Text(String) = string,
        Shape(Shape) = value,
        Parts(Vec<Plain>) = items(0, 9),
    }
}

/// Reads a text as a tolerant client does, and checks that it is written back and that servers
/// refuse it.
fn kept<T: Decode + Encode>(text: &str) -> T {
    let value: T = decode_tolerantly(text.as_bytes()).expect(text);
    assert_eq!(encode_to_string(&value), text);
    assert!(decode::<T>(text.as_bytes()).is_err(), "{text}");
    value
}

fn error<T: Decode>(text: &str) -> String {
    decode_tolerantly::<T>(text.as_bytes())
        .map_or_else(|error| error.to_string(), |_| "accepted".to_owned())
}

#[test]
fn a_new_variant_is_kept_next_to_known_ones() {
    let shapes: Vec<Shape> =
        kept(r#"[{"kind":"disc","radius":1},{"inner":1.50,"big":1e30,"kind":"ring"}]"#);
    assert!(matches!(shapes[..], [Shape::Disc(_), Shape::Unrecognized(_)]));
    assert!(matches!(kept(r#"{"code":3,"radius":1}"#), Selected::Unrecognized(_)));
    assert!(matches!(kept(r#"{"code":null}"#), Selected::Unrecognized(_)));
    for text in [r#"{"inner":1}"#, "[1]", "true"] {
        assert!(matches!(kept(text), Plain::Unrecognized(_)), "{text}");
    }
}

#[test]
fn a_known_variant_with_a_fault_is_tolerated_or_an_error() {
    assert!(matches!(kept(r#"{"kind":"disc","radius":10}"#), Shape::Disc(_)));
    assert!(matches!(kept(r#"{"radius":10}"#), Plain::Disc(_)));
    assert_eq!(error::<Shape>(r#"{"kind":"disc"}"#), "/radius is required");
    assert_eq!(error::<Shape>(r#"{"radius":1}"#), "/kind is required");
    assert_eq!(error::<Selected>(r#"{"code":1}"#), "/radius is required");
    assert_eq!(error::<Content>(r#"{"kind":"disc"}"#), "/radius is required");
    assert_eq!(error::<Outer>(r#"[{"kind":"ring"},{"kind":"disc"}]"#), "/1/radius is required");
}

#[test]
fn a_limit_makes_no_value_unrecognized() {
    for text in [r#"{"length":1e30}"#, r#"{"radius":1,"radius":2}"#, r#"{"new":1,"new":2}"#] {
        assert_ne!(error::<Plain>(text), "accepted", "{text}");
        assert_ne!(error::<Content>(&format!("[{text}]")), "accepted", "{text}");
    }
    assert!(matches!(
        decode_tolerantly(br#"{"kind":"disc","kind":"disc","radius":1}"#),
        Ok(Shape::Disc(_))
    ));
}

#[test]
fn null_is_no_variant() {
    assert_ne!(error::<Plain>("null"), "accepted");
    let stack: Stack =
        decode_tolerantly(br#"{"below":null,"height":1}"#).expect("the property is optional");
    assert!(stack.below.is_none());
}

#[test]
fn an_inner_union_leaves_a_value_to_the_other_variants_of_the_outer_one() {
    for text in [
        r#"{"side":1}"#,
        r#"{"side":10}"#,
        r#"{"side":1,"finish":"new"}"#,
        r#"{"kind":"ring","side":10,"finish":"new"}"#,
    ] {
        assert!(matches!(decode_tolerantly(text.as_bytes()), Ok(Outer::Tile(_))), "{text}");
    }
    assert!(matches!(kept(r#"{"kind":"ring"}"#), Outer::Unrecognized(_)));
}

#[test]
fn only_the_smallest_part_is_unrecognized() {
    let flat = kept(r#"{"kind":"flat","form":"sheet"}"#);
    assert!(matches!(flat, Content::Shape(Shape::Flat(Flat::Unrecognized(_)))));
    let Content::Parts(parts) = kept(r#"[{"radius":10},{"inner":1},{"length":1}]"#) else {
        panic!("it is a list")
    };
    assert!(matches!(parts[..], [Plain::Disc(_), Plain::Unrecognized(_), Plain::Bar(_)]));
}

#[test]
fn deep_values_keep_their_variants() {
    let chain =
        |level: &str| format!(r#"{}{{"new":0}}{}"#, r#"{"below":"#.repeat(40), level.repeat(40));
    let mut plain = kept::<Plain>(&chain(r#","height":1}"#));
    let mut levels = 0;
    while let Plain::Stack(Stack { below: Some(below), .. }) = plain {
        (plain, levels) = (*below, levels + 1);
    }
    assert_eq!((encode_to_string(&plain).as_str(), levels), (r#"{"new":0}"#, 40));
    assert!(matches!(kept(&chain("}")), Plain::Unrecognized(_)));
}

#[test]
fn debug_output_has_only_names_and_the_discriminator() {
    let shape: Shape = kept(r#"{"kind":"ring","password":"hunter2"}"#);
    assert_eq!(
        format!("{shape:?}"),
        r#"Shape::Unrecognized {"kind":"ring","password":"[redacted]"}"#
    );
    assert_eq!(
        format!("{:?}", Plain::Unrecognized(Json::of("hunter2"))),
        r#"Plain::Unrecognized "[redacted]""#
    );
}

#[cfg(feature = "serde")]
counterpart::serde_bridge! { Outer }

#[test]
#[cfg(feature = "serde")]
fn serde_stores_and_reads_a_new_variant() {
    for text in [r#"[{"kind":"disc","radius":1},{"kind":"ring","inner":2}]"#, r#"{"kind":"ring"}"#]
    {
        let stored = serde_json::to_string(&kept::<Outer>(text)).expect(text);
        assert_eq!(stored, text);
        let read: Outer = serde_json::from_str(&stored).expect(text);
        assert_eq!(
            (matches!(read, Outer::Shapes(_)), encode_to_string(&read)),
            (text.starts_with('['), stored)
        );
    }
}
