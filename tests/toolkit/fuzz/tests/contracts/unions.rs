//! Compares recursive, overlapping and wide unions with the `jsonschema` crate, also on large
//! bodies.

use counterpart::{object, untagged_union};
use counterpart_fuzz::{
    Amount, Difference, Document, Extent, Kind, Report, Stricter, Type, compare, compare_large,
    faults, recode, types,
};
use counterpart_test_support::random::{sample_or_all, seed};
use serde_json::{Value, json};

/// Declares objects with an array of children and a value of their own.
macro_rules! branches {
    ($($name:ident: $list:literal $child:ty, $own:literal $type:ty;)*) => { $(
        object! {
            pub struct $name, open {
                pub children: Option<Vec<$child>> = optional $list value_if,
                pub own: Option<$type> = optional $own value_if,
            }
        }
    )* };
}

branches! {
    Row: "children" Layout, "gap" i32;
    Grid: "children" Layout, "columns" i32;
    Section: "children" Mixed, "text" String;
}
object! {
    pub struct Label, open {
        pub text: Option<String> = optional "text" string_if,
    }
}
untagged_union! {
    pub enum Layout any_of or Several { Row(Row) = value, Grid(Grid) = value, Label(Label) = value, }
}
untagged_union! {
    /// Has no variant for the properties of several others.
    pub enum Lossy any_of { Row(Row) = value, Grid(Grid) = value, Label(Label) = value, }
}

object! {
    pub struct Frame, open {
        pub children: Option<Vec<Layout>> = optional "children" value_if,
    }
}
untagged_union! {
    pub enum Mixed any_of or Several { Section(Section) = value, Frame(Frame) = value, }
}

object! {
    pub struct Sum, open {
        pub terms: Vec<Expression> = required "terms" items(0, usize::MAX),
        pub offset: i32 = required "offset" i32(i32::MIN, i32::MAX),
    }
}
object! {
    pub struct Product, open {
        pub terms: Vec<Expression> = required "terms" items(0, usize::MAX),
        pub factor: i32 = required "factor" i32(i32::MIN, i32::MAX),
    }
}
untagged_union! {
    pub enum Expression one_of { Sum(Sum) = value, Product(Product) = value, Name(String) = string, }
}

/// Declares a union whose variants have one optional array each.
macro_rules! wide {
    ($($name:ident $property:literal)*) => {
        const PROPERTIES: &[&str] = &[$($property),*];
        $(object! {
            pub struct $name, open {
                pub numbers: Option<Vec<i32>> = optional $property value_if,
            }
        })*
        untagged_union! {
            pub enum Wide any_of or Several { $($name($name) = value,)* }
        }
    };
}

wide! {
    V0 "p0" V1 "p1" V2 "p2" V3 "p3" V4 "p4" V5 "p5" V6 "p6" V7 "p7" V8 "p8" V9 "p9"
    V10 "p10" V11 "p11" V12 "p12" V13 "p13" V14 "p14" V15 "p15" V16 "p16" V17 "p17" V18 "p18" V19 "p19"
    V20 "p20" V21 "p21" V22 "p22" V23 "p23" V24 "p24" V25 "p25" V26 "p26" V27 "p27" V28 "p28" V29 "p29"
    V30 "p30" V31 "p31" V32 "p32" V33 "p33" V34 "p34" V35 "p35" V36 "p36" V37 "p37" V38 "p38" V39 "p39"
    V40 "p40" V41 "p41" V42 "p42" V43 "p43" V44 "p44" V45 "p45" V46 "p46" V47 "p47" V48 "p48" V49 "p49"
    V50 "p50" V51 "p51" V52 "p52" V53 "p53" V54 "p54" V55 "p55" V56 "p56" V57 "p57" V58 "p58" V59 "p59"
    V60 "p60" V61 "p61" V62 "p62" V63 "p63" V64 "p64" V65 "p65" V66 "p66" V67 "p67" V68 "p68" V69 "p69"
    V70 "p70" V71 "p71" V72 "p72" V73 "p73" V74 "p74" V75 "p75" V76 "p76" V77 "p77" V78 "p78" V79 "p79"
    V80 "p80" V81 "p81" V82 "p82" V83 "p83" V84 "p84" V85 "p85" V86 "p86" V87 "p87" V88 "p88" V89 "p89"
    V90 "p90" V91 "p91" V92 "p92" V93 "p93" V94 "p94" V95 "p95" V96 "p96" V97 "p97" V98 "p98" V99 "p99"
}

fn document() -> Document {
    let numbers = json!({ "type": "array", "items": { "$ref": "#/components/schemas/Integer" } });
    let variant = |name: &&str| json!({ "type": "object", "properties": { *name: numbers } });
    let wide = json!({ "anyOf": PROPERTIES.iter().map(variant).collect::<Value>() });
    Document::parse(include_str!("../unions.yaml")).with("/components/schemas/Wide", wide)
}

fn trees() -> &'static [Type] {
    types!(crate::unions { Layout, Expression, Mixed })
}

fn assert_no_difference(report: &Report) {
    assert!(report.differences().next().is_none(), "{report}");
}

#[test]
fn small_bodies_agree_with_their_schemas() {
    let amount = Amount { faulty: sample_or_all(2_000, 50_000), seed: seed() };
    let report = compare(
        &[trees(), types!(crate::unions { Wide })].concat(),
        &document(),
        &faults(),
        amount,
    );
    assert!(report.differences().all(is_beyond_the_oracle), "{report}");
}

/// The oracle takes `2.00000000000000000001` for an integer, and so expects a variant that does not
/// match.
fn is_beyond_the_oracle(difference: &Difference) -> bool {
    difference.kind == Kind::Altered
        && Stricter::of(difference.body.as_bytes()) == Some(Stricter::FineFraction)
}

#[test]
fn a_value_that_matches_more_variants_after_a_round_trip_keeps_its_properties() {
    // Only `Label` accepts the second item, and drops its `children`. That makes the enclosing
    // object a `Section`.
    let body =
        br#"{"children":[{"text":"a","children":[{"text":"b","columns":1},{"children":[1]}]}]}"#;
    let expected =
        json!({ "children": [{ "text": "a", "children": [{ "text": "b", "columns": 1 }, {}] }] });
    let once = recode::<Mixed>(body).unwrap();
    let twice = recode::<Mixed>(&once).unwrap();
    for written in [once, twice] {
        assert_eq!(serde_json::from_slice::<Value>(&written).unwrap(), expected);
    }
}

#[test]
fn large_trees_keep_their_properties() {
    // The time of the oracle doubles with each level of a `oneOf`, so the tests of the runtime have
    // the deeper trees.
    let extents = [
        Extent { depth: 12, width: 1 },
        Extent { depth: 5, width: 3 },
        Extent { depth: 1, width: 500 },
    ];
    for tree in trees() {
        assert_no_difference(&compare_large(tree, &document(), &extents, seed()));
    }
}

#[test]
fn long_lists_of_a_wide_union_keep_their_properties() {
    let table = Type { schema: "Table", recode: recode::<Vec<Wide>> };
    let extents = [Extent { depth: 2, width: 20 }, Extent { depth: 2, width: 100 }];
    assert_no_difference(&compare_large(&table, &document(), &extents, seed()));
}

#[test]
fn the_last_of_many_variants_is_found_for_each_item() {
    let text = json!(vec![json!({ "p99": vec![1; 50] }); 1_000]).to_string();
    assert!(recode::<Vec<Wide>>(text.as_bytes()).is_ok_and(|written| written == text.as_bytes()));
}

#[test]
fn lost_properties_are_found() {
    let types = types!(crate::unions { Lossy = "Layout" });
    let report = compare(types, &document(), &faults(), Amount { faulty: 2_000, seed: 1 });
    let is_loss = |difference: &Difference| {
        difference.kind == Kind::Altered && !is_beyond_the_oracle(difference)
    };
    assert!(report.differences().any(is_loss), "{report}");
}
