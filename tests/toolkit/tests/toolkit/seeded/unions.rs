//! Unions as frameworks write them, with values whose variant is known.

use counterpart_test_support::random::Random;
use serde_json::{Map, Value, json};

use super::{Seeded, json_response, letters, reference};

/// A value, and the name of its variant.
type Sample = (Value, String);

/// The place of the discriminator and of the list of variants.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Style {
    /// The parent has both.
    ParentLists,
    /// The parent has the discriminator, and another schema the list.
    Inherited,
    /// The parent has the discriminator, and there is no list.
    Base,
}

pub(super) fn add(seeded: &mut Seeded, number: usize, random: &mut Random) {
    let name = format!("Union{}", letters(number));
    let samples = match [Style::ParentLists, Style::Inherited, Style::Base].get(number % 4) {
        Some(style) => discriminated(seeded, &name, *style, &tags(number / 4), random),
        None => overlapping(seeded, &name, random),
    };
    let method = name.to_lowercase();
    seeded.add_call(&method, &json!({ "200": json_response(&reference(&name)) }));
    for (value, variant) in samples {
        let text = value.to_string();
        seeded.checks.push(format!("keeps!({name}::{variant}, {method}, {text:?});"));
    }
}

/// The values of the discriminator. Without any, the names of the schemas are used.
fn tags(number: usize) -> Vec<Value> {
    match number % 4 {
        0 => vec![json!("all"), json!("any"), json!("1")],
        1 => Vec::new(),
        2 => vec![json!(1), json!(2), json!(-30)],
        _ => vec![json!(true), json!(false)],
    }
}

/// Children that only their discriminator tells apart.
fn discriminated(
    seeded: &mut Seeded,
    name: &str,
    style: Style,
    tags: &[Value],
    random: &mut Random,
) -> Vec<Sample> {
    let parent = if style == Style::Inherited { format!("{name}Parent") } else { name.to_owned() };
    let count = if tags.is_empty() { 3 } else { tags.len() };
    let children: Vec<String> =
        ["One", "Two", "Three"].iter().take(count).map(|own| format!("{name}{own}")).collect();
    let has_constants = !tags.is_empty() && random.below(2) == 0;
    let mut samples = Vec::new();
    for (at, child) in children.iter().enumerate() {
        let tag = tags.get(at).cloned().unwrap_or_else(|| json!(child));
        let mut value = json!({ "op": tag, "note": "a" });
        let mut properties = Map::new();
        if has_constants {
            properties.insert("op".to_owned(), json!({ "const": tag }));
        }
        if random.below(3) > 0 {
            properties.insert("size".to_owned(), json!({ "type": "number" }));
            value["size"] = json!(300);
        }
        let own =
            (!properties.is_empty()).then(|| json!({ "type": "object", "properties": properties }));
        let parts: Vec<Value> = [reference(&parent)].into_iter().chain(own).collect();
        seeded.schemas.insert(child.clone(), json!({ "allOf": parts }));
        samples.push((value, child.clone()));
    }
    let mut schema = parent_schema(tags, &children);
    let keyword = ["oneOf", "anyOf"][random.below(2)];
    let list: Value = children.iter().map(|child| reference(child)).collect();
    match style {
        Style::ParentLists => schema[keyword] = list,
        Style::Inherited => drop(seeded.schemas.insert(name.to_owned(), json!({ keyword: list }))),
        Style::Base => {}
    }
    seeded.schemas.insert(parent, schema);
    samples
}

fn parent_schema(tags: &[Value], children: &[String]) -> Value {
    let ty = match tags.first() {
        Some(Value::Number(_)) => "integer",
        Some(Value::Bool(_)) => "boolean",
        _ => "string",
    };
    let text = |tag: &Value| tag.as_str().map_or_else(|| tag.to_string(), str::to_owned);
    let mapping: Map<String, Value> =
        tags.iter().zip(children).map(|(tag, child)| (text(tag), json!(child))).collect();
    json!({
        "type": "object",
        "required": ["op"],
        "properties": { "op": { "type": ty }, "note": { "type": "string" } },
        "discriminator": { "propertyName": "op", "mapping": mapping },
    })
}

/// An `anyOf` of objects with a property of their own, also in an object that they share, and
/// values for all subsets.
fn overlapping(seeded: &mut Seeded, name: &str, random: &mut Random) -> Vec<Sample> {
    let properties = ["mail", "phone", "fax"];
    let variant = |at: usize| format!("{name}{}", ["One", "Two", "Three"][at]);
    let mut list = Vec::new();
    for (at, own) in properties.into_iter().enumerate() {
        let shared = json!({ "type": "array", "items": { "type": "object", "properties": { own: { "type": "integer" } } } });
        let declared = json!({ own: { "type": "string" }, "uses": shared });
        let schema = json!({ "title": variant(at), "type": "object", "required": [own], "properties": declared });
        if random.below(2) == 0 {
            list.push(schema);
        } else {
            seeded.schemas.insert(variant(at), schema);
            list.push(reference(&variant(at)));
        }
    }
    seeded.schemas.insert(name.to_owned(), json!({ "anyOf": list }));
    let sample = |subset: usize| {
        let chosen: Vec<usize> = (0..properties.len()).filter(|at| subset >> at & 1 == 1).collect();
        let mut value = json!({ "uses": [{}] });
        for at in &chosen {
            value[properties[*at]] = json!("text");
            value["uses"][0][properties[*at]] = json!(at);
        }
        (value, if let [only] = chosen.as_slice() { variant(*only) } else { "Several".to_owned() })
    };
    (1..8).map(sample).collect()
}
