//! Random schemas, and random edits of schemas.
//!
//! Names, limits and values come from short lists, so that keywords and variants often overlap.

use counterpart_core::formats::json_pointer;
use counterpart_test_support::random::Random;
use serde_json::{Map, Value, json};

pub(super) const NAMES: [&str; 4] = ["a", "b", "c", "d"];
const PATTERNS: [&str; 4] = ["^[a-z]*$", "^[a-z0-9]+$", "^a", "^.{2}$"];
const FORMATS: [&str; 4] = ["date", "uuid", "uri", "uri-reference"];
const WORDS: [&str; 5] = ["a", "b", "abc", "A1", ""];
const SCALARS: [&str; 4] = ["string", "integer", "number", "boolean"];

/// The component that a schema can refer to.
pub(super) const SHARED: &str = "#/components/schemas/Shared";

pub(super) fn schema(random: &mut Random, depth: usize) -> Value {
    let mut schema = match random.below(if depth == 0 { 4 } else { 12 }) {
        0..4 => return scalar(random),
        4 => json!({ "type": "array", "items": schema(random, depth - 1) }),
        5 => json!({ "type": "object", "additionalProperties": schema(random, depth - 1) }),
        6 | 7 => {
            json!({ random.one_of(&["oneOf", "anyOf", "anyOf", "allOf"]): [schema(random, depth - 1), schema(random, depth - 1)] })
        }
        8 => return json!({ "$ref": SHARED }),
        _ => object(random, depth),
    };
    (0..random.below(3)).for_each(|_| edit(&mut schema, random));
    schema
}

pub(super) fn object(random: &mut Random, depth: usize) -> Value {
    let names = NAMES.iter().take(1 + random.below(3));
    let properties: Map<_, _> =
        names.map(|name| ((*name).to_owned(), schema(random, depth - 1))).collect();
    json!({ "type": "object", "properties": properties })
}

pub(super) fn scalar(random: &mut Random) -> Value {
    let mut schema = json!({ "type": random.one_of(&SCALARS) });
    (0..random.below(4)).for_each(|_| edit_scalar(&mut schema, random));
    schema
}

/// The JSON pointers of a schema and of those inside it.
pub(super) fn places(schema: &Value, at: &str) -> Vec<String> {
    let mut found =
        Vec::from_iter((schema.is_object() && schema.get("$ref").is_none()).then(|| at.to_owned()));
    for (name, inner) in schema["properties"].as_object().into_iter().flatten() {
        found.extend(places(inner, &format!("{at}/properties/{}", json_pointer::escape(name))));
    }
    for keyword in
        ["items", "additionalProperties"].into_iter().filter(|keyword| schema[keyword].is_object())
    {
        found.extend(places(&schema[keyword], &format!("{at}/{keyword}")));
    }
    for keyword in ["oneOf", "anyOf", "allOf"] {
        for (index, inner) in schema[keyword].as_array().into_iter().flatten().enumerate() {
            found.extend(places(inner, &format!("{at}/{keyword}/{index}")));
        }
    }
    found
}

/// Changes one keyword, in either direction.
pub(super) fn edit(schema: &mut Value, random: &mut Random) {
    let union = ["oneOf", "anyOf", "allOf"].into_iter().find(|keyword| schema[keyword].is_array());
    match (union, type_of(schema).as_str()) {
        (Some(keyword), _) => edit_union(schema, keyword, random),
        _ if random.percent(4) => {
            *schema =
                json!({ random.one_of(&["oneOf", "anyOf"]): [schema.clone(), scalar(random)] });
        }
        _ if random.percent(4) => {
            // A variant that shares most of its values with another one.
            let mut similar = schema.clone();
            edit(&mut similar, random);
            *schema =
                json!({ random.one_of(&["oneOf", "anyOf", "anyOf"]): [schema.clone(), similar] });
        }
        _ if random.percent(3) => {
            *schema = if random.percent(70) { scalar(random) } else { json!({}) }
        }
        (_, ty @ ("array" | "object")) if random.percent(8) => toggle_null(schema, ty),
        (_, "array") => match random.below(3) {
            0 => set(schema, "uniqueItems", json!(true), random),
            _ => set(
                schema,
                random.one_of(&["minItems", "maxItems"]),
                json!(random.below(4)),
                random,
            ),
        },
        (_, "object") => edit_object(schema, random),
        _ => edit_scalar(schema, random),
    }
}

pub(super) fn edit_scalar(schema: &mut Value, random: &mut Random) {
    let ty = type_of(schema);
    let (keyword, value) = match (ty.as_str(), random.below(10)) {
        ("", _) => return schema["type"] = json!(random.one_of(&SCALARS)),
        (_, 0) => return toggle_null(schema, &ty),
        ("string", 1 | 2) => {
            let word = json!(random.one_of(&WORDS));
            return toggle(schema, "enum", word, random);
        }
        ("string", 3) => ("pattern", json!(random.one_of(&PATTERNS))),
        ("string", 4) => ("format", json!(random.one_of(&FORMATS))),
        ("string", 5) if random.percent(30) => ("not", json!({ "const": random.one_of(&WORDS) })),
        ("string", _) => (random.one_of(&["minLength", "maxLength"]), json!(random.below(6))),
        ("integer", 1) => {
            let number = json!(random.below(4));
            return toggle(schema, "enum", number, random);
        }
        ("integer", 2) => ("format", json!(random.one_of(&["int32", "int64"]))),
        ("integer" | "number", 3) => {
            return schema["type"] = json!(if ty == "integer" { "number" } else { "integer" });
        }
        ("integer" | "number", 4) => {
            ("multipleOf", random.one(&[json!(2), json!(3), json!(4), json!(0.5)]).clone())
        }
        ("integer" | "number", _) => {
            let keyword =
                random.one_of(&["minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum"]);
            (
                keyword,
                random
                    .one(&[json!(-1), json!(0), json!(1.5), json!(4), json!(6), json!(10)])
                    .clone(),
            )
        }
        _ => ("const", json!(random.percent(50))),
    };
    set(schema, keyword, value, random);
}

fn edit_object(schema: &mut Value, random: &mut Random) {
    let declared: Vec<String> = schema["properties"]
        .as_object()
        .into_iter()
        .flatten()
        .map(|(name, _)| name.clone())
        .collect();
    let name = random.pick(&declared).map_or("a", String::as_str);
    match random.below(12) {
        0..3 => toggle(schema, "required", json!(name), random),
        3 | 4 => schema["properties"][random.one_of(&NAMES)] = scalar(random),
        5 | 6 if !declared.is_empty() => {
            drop(schema["properties"].as_object_mut().unwrap().remove(name));
        }
        7 | 8 => set(schema, "additionalProperties", json!(false), random),
        9 => set(schema, "additionalProperties", scalar(random), random),
        10 => set(schema, "dependentRequired", json!({ name: [random.one_of(&NAMES)] }), random),
        _ => set(
            schema,
            random.one_of(&["minProperties", "maxProperties"]),
            json!(random.below(3)),
            random,
        ),
    }
}

fn edit_union(schema: &mut Value, keyword: &str, random: &mut Random) {
    let mut variants =
        schema.as_object_mut().unwrap().remove(keyword).unwrap().as_array().unwrap().clone();
    let mut keyword = keyword;
    match random.below(6) {
        0 | 1 if variants.len() > 1 => drop(variants.remove(random.below(variants.len()))),
        2 => variants.reverse(),
        3 => keyword = random.one_of(&["oneOf", "anyOf"]),
        _ => variants.push(self::schema(random, 1)),
    }
    schema[keyword] = variants.into();
}

/// Sets a keyword, or removes one that is there.
fn set(schema: &mut Value, keyword: &str, value: Value, random: &mut Random) {
    if schema
        .as_object_mut()
        .unwrap()
        .remove(keyword)
        .is_none_or(|old| old != value && random.percent(60))
    {
        schema[keyword] = value;
    }
}

/// Adds an item to a list, or removes one.
fn toggle(schema: &mut Value, keyword: &str, item: Value, random: &mut Random) {
    let mut items = schema[keyword].as_array().cloned().unwrap_or_default();
    if items.contains(&item) {
        items.retain(|other| *other != item);
    } else if items.len() > 1 && random.percent(50) {
        items.remove(random.below(items.len()));
    } else {
        items.push(item);
    }
    schema.as_object_mut().unwrap().remove(keyword);
    if !items.is_empty() {
        schema[keyword] = items.into();
    }
}

fn toggle_null(schema: &mut Value, ty: &str) {
    schema["type"] = if schema["type"].is_array() { json!(ty) } else { json!([ty, "null"]) };
}

pub(super) fn type_of(schema: &Value) -> String {
    schema["type"].as_str().or(schema["type"][0].as_str()).unwrap_or_default().to_owned()
}
