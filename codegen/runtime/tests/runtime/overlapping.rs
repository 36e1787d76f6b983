//! Trees of unions whose variants overlap keep their properties, and take linear work.

#![allow(unreachable_pub, reason = "the macros declare public types")]

use counterpart::{
    Assertion, Decode, DecodeError, Encode, Json, Value, Writer, object, untagged_union,
};
use std::cell::Cell;

thread_local! {
    static WORK: Cell<usize> = const { Cell::new(0) };
}

/// A number that counts how often it is decoded or cloned.
pub struct Counted(i64);

impl Clone for Counted {
    fn clone(&self) -> Self {
        WORK.set(WORK.get() + 1);
        Self(self.0)
    }
}

impl Decode for Counted {
    fn decode(value: Value<'_>) -> Option<Self> {
        WORK.set(WORK.get() + 1);
        i64::decode(value).map(Self)
    }
}

impl Encode for Counted {
    fn encode(&self, w: &mut Writer) {
        self.0.encode(w);
    }
}

/// Declares a module with a union of `Row`, `Grid` and `Leaf`, whose own properties have this
/// presence.
macro_rules! tree {
    ($module:ident, [$($rule:tt)*], $presence:ident $read:ident, $own:ty) => {
        mod $module {
            use super::*;
            object! {
                pub struct Row, open {
                    pub children: Option<Vec<Tree>> = optional "children" items_if(0, usize::MAX),
                    pub gap: $own = $presence "gap" $read,
                }
            }
            object! {
                pub struct Grid, open {
                    pub children: Option<Vec<Tree>> = optional "children" items_if(0, usize::MAX),
                    pub columns: $own = $presence "columns" $read,
                }
            }
            object! {
                pub struct Leaf, open {
                    pub text: $own = $presence "text" $read,
                }
            }
            untagged_union! {
                pub enum Tree $($rule)* {
                    Row(Row) = value,
                    Grid(Grid) = value,
                    Leaf(Leaf) = value,
                }
            }
        }
    };
}

tree!(any, [any_of], optional value_if, Option<Counted>);
tree!(several, [any_of or Several], optional value_if, Option<Counted>);
tree!(one, [one_of], required value, Counted);
tree!(
    asserted,
    [one_of where [Assertion::Properties(&[("children", &[Assertion::Items(0, &[Assertion::Type(counterpart::__private::reads::<Tree>)])])])]],
    required value,
    Counted
);

/// A tree with `depth` levels above its leaves. Each object has the properties `own`, in which `#`
/// is a serial number.
fn tree(depth: usize, width: usize, own: &str) -> String {
    fn grow(depth: usize, width: usize, own: &str, serial: &mut usize) -> String {
        *serial += 1;
        let properties = own.replace('#', &serial.to_string());
        let Some(depth) = depth.checked_sub(1) else { return format!("{{{properties}}}") };
        let children: Vec<String> = (0..width).map(|_| grow(depth, width, own, serial)).collect();
        format!(r#"{{"children":[{}],{properties}}}"#, children.join(","))
    }
    grow(depth, width, own, &mut 0)
}

type Decoder<T> = fn(&[u8]) -> Result<T, DecodeError>;

/// Checks that a tree keeps all but the property `new`, and returns the work for each of its
/// objects.
fn work<T: Encode>(decode: Decoder<T>, text: &str) -> usize {
    WORK.set(0);
    let value = decode(text.as_bytes()).expect("it is valid");
    let declared: Json = text.replace(r#","new":0"#, "").parse().expect("it is JSON");
    assert!(Json::of(&value) == declared, "properties are lost");
    WORK.get().div_ceil(text.matches('{').count())
}

fn is_linear<T: Decode + Encode>(own: &str) {
    for decode in [counterpart::decode::<T>, counterpart::decode_tolerantly::<T>] {
        for (depth, width) in [(1, 1), (6, 1), (63, 1), (2, 3), (7, 3), (1, 1000)] {
            let work = work(decode, &tree(depth, width, own));
            assert!(
                work <= 12,
                "{own}: {work} for each object of {depth} levels with {width} children"
            );
        }
    }
}

#[test]
fn the_best_variant_is_found_on_every_level() {
    is_linear::<any::Tree>(r#""columns":#"#);
    is_linear::<any::Tree>(r#""columns":#,"new":0"#);
}

#[test]
fn the_only_variant_is_found_on_every_level() {
    is_linear::<one::Tree>(r#""columns":#"#);
    is_linear::<one::Tree>(r#""gap":#"#);
    is_linear::<asserted::Tree>(r#""columns":#"#);
}

#[test]
fn several_variants_are_found_on_every_level() {
    is_linear::<several::Tree>(r#""columns":#,"new":0"#);
    is_linear::<several::Tree>(r#""columns":#,"text":#,"new":0"#);
}

#[test]
fn copies_of_shared_children_have_a_limit() {
    let both = r#""gap":#,"columns":#"#;
    work(counterpart::decode::<several::Tree>, &tree(8, 1, both));
    // The padding counts as a part of each copy, so that few of them reach the limit.
    let padded = tree(60, 1, both).replace(',', &format!(",{}", " ".repeat(1000)));
    let error = counterpart::decode::<several::Tree>(padded.as_bytes())
        .expect_err("it needs 2^60 copies")
        .to_string();
    assert_eq!(error.matches("is too complex to be validated").count(), 1, "{error}");
}

#[test]
fn an_invalid_tree_is_refused_for_its_fault() {
    let text = tree(63, 1, r#""columns":#"#).replace(r#""columns":64"#, r#""columns":true"#);
    let error = counterpart::decode::<one::Tree>(text.as_bytes())
        .expect_err("a leaf is invalid")
        .to_string();
    assert!(!error.contains("too complex"), "{error}");
}

#[test]
fn a_tolerated_leaf_keeps_the_tree() {
    let valid = tree(63, 1, r#""columns":#"#);
    let text = valid.replace(r#""columns":64"#, r#""columns":64,"children":null"#);
    let read =
        counterpart::decode_tolerantly::<one::Tree>(text.as_bytes()).expect("null is tolerated");
    assert_eq!(counterpart::encode_to_string(&read), valid);
}
