//! Random JSON and encodings for a message, with occasional mistakes.

use current::json::prost_reflect::{Kind, MessageDescriptor};
use fastrand::Rng;

// Each list holds JSON texts, separated by `|`. It omits integers that 0.1.8 rounded.
const INTEGERS: &str = r#"0|1|127|128|"0"|"300"|2147483647|1e3|2.0|"1e2""#;
const FLOATS: &str = r#"0|-0.0|0.1|-3|1e30|5e-324|9007199254740993|"1.5"|"NaN"|"-Infinity""#;
const STRINGS: &str = r#"""|"a"|"é\n\"\u0000"|"RED"|"1""#;
const ANYTHING: &str = r#"null|true|-1|"-1"|"-0"|"+1"|"01"|" 1"|1.5|1e39|4294967296|"x"|""|[]|{}|
    "18446744073709551615"|"-9223372036854775808"|[null,[1]]|{"b":1,"a":{"":[]},"b":2}"#;
const TIMES: &str = "1970-01-01T00:00:00Z|0001-01-01T00:00:00Z|9999-12-31T23:59:59.999999999Z|\
    2024-02-29T23:59:60.5Z|1969-12-31T07:08:09.000120Z|2000-03-01T00:30:00+01:00";

pub fn message(rng: &mut Rng, descriptor: &MessageDescriptor, depth: usize) -> String {
    match descriptor.name() {
        "Timestamp" => timestamp(rng),
        "Duration" => one_of(rng, r#""0s"|"-1.5s"|"3.000000001s""#),
        "FieldMask" => one_of(rng, r#"""|"plainText,inner.isSet"|"labels.myKey""#),
        "Int64Value" => one_of(rng, INTEGERS),
        "Value" => one_of(rng, ANYTHING),
        "Struct" => format!(r#"{{"z":{},"a":1}}"#, one_of(rng, ANYTHING)),
        "Any" if rng.bool() => {
            format!(r#"{{"value":{},"@type":"/.google.protobuf.Timestamp"}}"#, timestamp(rng))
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

/// Replaces one byte, which often leaves the encoding valid.
pub fn damage(rng: &mut Rng, encoded: &[u8]) -> Vec<u8> {
    let mut damaged = encoded.to_vec();
    let byte = if rng.bool() { rng.u8(..) } else { 0 };
    if let Some(place) = rng.choice(damaged.iter_mut()) {
        *place = byte;
    }
    damaged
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
                let items: Vec<_> = (0..rng.u8(..4)).map(|_| value(rng, &kind, depth)).collect();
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
        Kind::String => "|a|B|ab|é|10|9",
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
        Kind::Bytes => one_of(rng, r#"""|"AA=="|"-_8""#),
        Kind::Bool => rng.bool().to_string(),
        Kind::Float | Kind::Double => one_of(rng, FLOATS),
        _ => one_of(rng, INTEGERS),
    }
}

fn timestamp(rng: &mut Rng) -> String {
    let mut text = one_of(rng, TIMES);
    if rng.bool() {
        let start = rng.usize(..text.len());
        text.replace_range(start..start + rng.usize(..2), &one_of(rng, "|0|1|3|9| |+|-|.|t|z"));
    }
    format!(r#""{text}""#)
}

fn one_of(rng: &mut Rng, list: &str) -> String {
    rng.choice(list.split('|').collect::<Vec<_>>()).unwrap().to_owned()
}
