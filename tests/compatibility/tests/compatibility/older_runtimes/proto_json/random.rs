//! Random JSON for a message, with occasional mistakes.

use current::json::prost_reflect::{Kind, MessageDescriptor};
use fastrand::Rng;

// Each list holds JSON texts, separated by `|`.
const INTEGERS: &str = r#"0|1|127|128|"0"|"300"|2147483647|1e3|2.0|"1e2"|12.00|-0.0"#;
const FLOATS: &str = r#"0|-0.0|0.1|-3|1e30|5e-324|9007199254740993|"1.5"|"NaN"|"-Infinity"|12.0"#;
/// Numbers at the edges of integers, `f64` and `f32`, and halfway between two floats.
const EDGES: &str = r#"9007199254740991.0|9007199254740993.0|-9007199254740992|1e19|1e-400|
    1.00000000000000000001|0.99999999999999999999|16777217|16777217.0|1.0000000596046448|
    1.00000005960464477|3.4028235e38|3.4028236e38|1.17549435e-38|7.006492321624085e-46|1e-46|
    "9223372036854775807"|"9223372036854775808"|"9999999999999999999"|"18446744073709551616""#;
const STRINGS: &str = r#"""|"a"|"é\n\"\u0000"|"RED"|"1""#;
const ANYTHING: &str = r#"null|true|-1|"-1"|"-0"|"+1"|"01"|" 1"|1.5|1e39|4294967296|"x"|""|[]|{}|
    "18446744073709551615"|"-9223372036854775808"|[null,[1]]|{"b":1,"a":{"":[]},"b":2}"#;

// The following texts have no quotes yet.
const TIMES: &str = "1970-01-01T00:00:00Z|0001-01-01T00:00:00Z|9999-12-31T23:59:59.999999999Z|\
    2024-02-29T23:59:60.5Z|1969-12-31T07:08:09.000120Z|2000-03-01T00:30:00+01:00|\
    0000-12-31T23:30:00-00:30|9999-12-31T23:30:00.1234567891+00:00|1990-12-31T15:59:60-08:00";
const DURATIONS: &str = "0s|-0s|-1.5s|3.000000001s|-0.000120s|604800s|315576000000.999999999s|\
    -315576000000s|0.1234567891s";
const BASE64: &str = "|AA==|-_8|S/kvNXezTaajzpKdDg5HNg==";
const KEYS: &str = "|a|B|ab|é|10|9";

pub fn message(rng: &mut Rng, descriptor: &MessageDescriptor, depth: usize) -> String {
    match descriptor.name() {
        "Timestamp" => mutated(rng, TIMES),
        "Duration" => mutated(rng, DURATIONS),
        "FieldMask" => one_of(rng, r#"""|"plainText,inner.isSet"|"labels.myKey""#),
        "Int64Value" => number(rng, INTEGERS),
        "FloatValue" => number(rng, FLOATS),
        "Value" => untyped(rng, 3),
        "Struct" => untyped_object(rng, 3),
        "ListValue" => untyped_array(rng, 3),
        "Any" if rng.bool() => {
            format!(r#"{{"value":{},"@type":"/.google.protobuf.Timestamp"}}"#, mutated(rng, TIMES))
        }
        "Any" => {
            let packed = descriptor.parent_pool().get_message_by_name("Sample").unwrap();
            let mut properties = properties(rng, &packed, depth);
            properties.insert(rng.usize(..=properties.len()), r#""@type":"a/Sample""#.to_owned());
            format!("{{{}}}", properties.join(","))
        }
        _ => format!("{{{}}}", properties(rng, descriptor, depth).join(",")),
    }
}

fn properties(rng: &mut Rng, descriptor: &MessageDescriptor, depth: usize) -> Vec<String> {
    let mut properties = Vec::new();
    for _ in 0..rng.usize(..=2 * depth) {
        let field = rng.choice(descriptor.fields()).unwrap();
        let name = match rng.u8(..60) {
            0 => "unknown",
            1..10 => field.name(),
            _ => field.json_name(),
        };
        let json = match field.kind() {
            _ if rng.u8(..30) == 0 => one_of(rng, ANYTHING),
            Kind::Message(entry) if field.is_map() => map(rng, &entry, depth),
            kind if field.is_list() => {
                let items: Vec<_> = (0..rng.u8(..5)).map(|_| value(rng, &kind, depth)).collect();
                format!("[{}]", items.join(","))
            }
            kind => value(rng, &kind, depth),
        };
        properties.push(format!(r#""{name}":{json}"#));
    }

    if descriptor.name() == "Extended" && rng.bool() {
        properties.push(r#""[note]":"","[marks]":[0,1]"#.to_owned());
    }
    properties
}

fn map(rng: &mut Rng, entry: &MessageDescriptor, depth: usize) -> String {
    let keys = match entry.map_entry_key_field().kind() {
        Kind::Bool => "true|false",
        Kind::String => KEYS,
        Kind::Uint64 => "0|9|10|18446744073709551615",
        _ => "0|1|01|9|10|-1|-20",
    };
    let kind = entry.map_entry_value_field().kind();
    let entries: Vec<_> = (0..rng.u8(..4))
        .map(|_| format!(r#""{}":{}"#, one_of(rng, keys), value(rng, &kind, depth)))
        .collect();
    format!("{{{}}}", entries.join(","))
}

fn value(rng: &mut Rng, kind: &Kind, depth: usize) -> String {
    match kind {
        _ if rng.u8(..30) == 0 => one_of(rng, ANYTHING),
        Kind::Message(inner) => message(rng, inner, depth - 1),
        Kind::Enum(_) => one_of(rng, r#""NONE"|"RED"|"CRIMSON"|0|1|-7|null"#),
        Kind::String if rng.u8(..5) == 0 => format!(r#""{}""#, "x".repeat(rng.usize(120..135))),
        Kind::String => one_of(rng, STRINGS),
        Kind::Bytes if rng.u8(..5) == 0 => format!(r#""{}""#, "A".repeat(4 * rng.usize(..300))),
        Kind::Bytes => mutated(rng, BASE64),
        Kind::Bool => rng.bool().to_string(),
        Kind::Float | Kind::Double => number(rng, FLOATS),
        _ => number(rng, INTEGERS),
    }
}

/// Any JSON value.
fn untyped(rng: &mut Rng, depth: usize) -> String {
    match rng.u8(..40) {
        // prost's limit is reached after 33 objects or 50 arrays, and ours after 50 of either.
        0 => {
            let (open, close) = if rng.bool() { ("[", "]") } else { (r#"{"a":"#, "}") };
            let levels = rng.choice([32, 49]).unwrap() + rng.usize(..3) - 1;
            format!("{}1{}", open.repeat(levels), close.repeat(levels))
        }
        1..8 if depth > 0 => untyped_object(rng, depth - 1),
        8..14 if depth > 0 => untyped_array(rng, depth - 1),
        14..22 => number(rng, FLOATS),
        _ => one_of(rng, ANYTHING),
    }
}

/// An object whose keys are unsorted, and sometimes repeated.
fn untyped_object(rng: &mut Rng, depth: usize) -> String {
    let entries: Vec<_> = (0..rng.u8(..5))
        .map(|_| format!(r#""{}":{}"#, one_of(rng, KEYS), untyped(rng, depth)))
        .collect();
    format!("{{{}}}", entries.join(","))
}

fn untyped_array(rng: &mut Rng, depth: usize) -> String {
    let items: Vec<_> = (0..rng.u8(..4)).map(|_| untyped(rng, depth)).collect();
    format!("[{}]", items.join(","))
}

fn number(rng: &mut Rng, usual: &str) -> String {
    let list = if rng.u8(..8) == 0 { EDGES } else { usual };
    one_of(rng, list)
}

/// One of the texts as a JSON string, often with a character added, replaced or removed.
fn mutated(rng: &mut Rng, list: &str) -> String {
    let mut text = one_of(rng, list);
    if rng.u8(..3) == 0 {
        let start = rng.usize(..=text.len());
        let end = text.len().min(start + rng.usize(..2));
        text.replace_range(start..end, &one_of(rng, "|0|1|3|6|9| |+|-|.|:|=|s|t|z|é"));
    }
    format!(r#""{text}""#)
}

fn one_of(rng: &mut Rng, list: &str) -> String {
    rng.choice(list.split('|').collect::<Vec<_>>()).unwrap().to_owned()
}
