//! Remembered verdicts select the same variants as a search that remembers nothing.

#![allow(unreachable_pub, reason = "the macros declare public types")]

use counterpart::__private::{ReadVariant, SchemaId, UnionRule};
use counterpart::{Decode, Encode, Value, Writer, object, open_string_enum};
use counterpart_test_support::random::{Random, sample_or_all, seed};
use std::cell::Cell;

thread_local! {
    static REMEMBERS: Cell<bool> = const { Cell::new(false) };
}

/// Declares a union that is decoded in either way, and is written with the names of its variants.
macro_rules! union {
    ($name:ident, $rule:expr, $($variant:ident($type:ty)),*) => {
        #[derive(Clone)]
        pub enum $name { $($variant(Box<$type>),)* }
        impl Decode for $name {
            fn decode(value: Value<'_>) -> Option<Self> {
                static ANCHOR: u8 = 0;
                let variants: &[ReadVariant<'_, Self>] = &[$(|value| value.value().map(Self::$variant),)*];
                if REMEMBERS.get() { value.untagged(SchemaId::of(&ANCHOR), $rule, variants) } else { value.anonymous_union($rule, variants) }
            }
        }
        impl Encode for $name {
            fn encode(&self, w: &mut Writer) {
                w.begin();
                match self { $(Self::$variant(inner) => w.required(stringify!($variant), inner),)* }
                w.end();
            }
        }
    };
}

union!(One, UnionRule::OneOf, Row(Row), Grid(Grid), Text(String));
union!(Any, UnionRule::AnyOf, Plain(Plain), Nested(One), Painted(Painted));
union!(
    Many,
    UnionRule::Several(|all| Many::Several(Box::new(All(all)))),
    Plain(Plain),
    Painted(Painted),
    Row(Row),
    Several(All)
);

#[derive(Clone)]
pub struct All(Vec<Many>);

impl Decode for All {
    fn decode(_: Value<'_>) -> Option<Self> {
        None
    }
}

impl Encode for All {
    fn encode(&self, w: &mut Writer) {
        self.0.encode(w);
    }
}

open_string_enum! {
    pub enum Color or Unrecognized {
        Red = "red",
    }
}
object! {
    pub struct Row, open {
        pub children: Option<Vec<Any>> = optional "children" value_if,
        pub gap: i64 = required "gap" i64(0, 9),
    }
}
object! {
    pub struct Grid, closed {
        pub children: Option<Vec<One>> = optional "children" value_if,
        pub columns: i64 = required "columns" i64(0, 9),
    }
}
object! {
    pub struct Plain, open {
        pub children: Option<Vec<Many>> = optional "children" value_if,
        pub columns: Option<i64> = optional "columns" i64_if(0, 9),
    }
}
object! {
    pub struct Painted, open {
        pub children: Option<Vec<Any>> = optional "children" value_if,
        pub color: Color = required "color" value,
    }
}

fn tree(random: &mut Random, depth: usize) -> String {
    const PROPERTIES: [(&str, &[&str]); 4] = [
        ("gap", &["1", "2", "3", "10"]),
        ("columns", &["4", "5", "6", "10", "null"]),
        ("color", &[r#""red""#, r#""blue""#]),
        ("new", &["0"]),
    ];
    if random.percent(10) {
        return r#""text""#.to_owned();
    }
    let mut properties = Vec::new();
    for (name, values) in PROPERTIES {
        if random.percent(40) {
            properties.push(format!(r#""{name}":{}"#, random.one_of(values)));
        }
    }
    if let Some(depth) = depth.checked_sub(1) {
        let children: Vec<String> = (0..=random.below(2)).map(|_| tree(random, depth)).collect();
        properties.push(format!(r#""children":[{}]"#, children.join(",")));
    }
    format!("{{{}}}", properties.join(","))
}

/// Returns the number of modes in which the text is valid.
fn compare<T: Decode + Encode>(text: &str) -> usize {
    let agreed = [counterpart::decode::<T>, counterpart::decode_tolerantly::<T>].map(|decode| {
        let [searched, remembered] = [false, true].map(|remembers| {
            REMEMBERS.set(remembers);
            decode(text.as_bytes())
                .map(|value| counterpart::encode_to_string(&value))
                .map_err(|error| error.to_string())
        });
        assert_eq!(remembered, searched, "{text}");
        searched
    });
    agreed.iter().flatten().count()
}

#[test]
fn random_trees_get_the_same_variants() {
    let mut random = Random::new(seed());
    let trees = sample_or_all(60, 1_000);
    let mut valid = 0;
    for _ in 0..trees {
        let text = tree(&mut random, 3);
        valid += compare::<One>(&text) + compare::<Any>(&text) + compare::<Many>(&text);
    }
    assert!(valid > trees / 2, "only {valid} outcomes are values");
}
