//! The schema that generated code checks objects with: JSON without descriptions, and with patterns
//! for `regex`.

use counterpart_model::Literal;
use itertools::Itertools;

use crate::schema::{Flag, Schema};

/// The JSON text, with a line for each property.
pub(super) fn text(schema: &Schema) -> String {
    ascii(&object(schema, 2))
}

fn object(schema: &Schema, depth: usize) -> String {
    let mut keywords: Vec<String> = values(schema)
        .into_iter()
        .map(|(keyword, value)| format!("\"{keyword}\":{}", value.to_json()))
        .collect();
    for (keyword, schemas) in &schema.conditions {
        let schemas = schemas.iter().map(|one| object(one, depth)).join(",");
        keywords.push(format!("\"{keyword}\":[{schemas}]"));
    }
    for (keyword, inner) in [("items", &schema.items), ("additionalProperties", &schema.others)] {
        keywords
            .extend(inner.iter().map(|inner| format!("\"{keyword}\":{}", object(inner, depth))));
    }
    if !schema.properties.is_empty() {
        let line = |(name, inner): &(String, Schema)| {
            format!(
                "\n{}{}:{}",
                "  ".repeat(depth + 1),
                string(name).to_json(),
                object(inner, depth + 1)
            )
        };
        keywords
            .push(format!("\"properties\":{{{}}}", schema.properties.iter().map(line).join(",")));
    }
    format!("{{{}}}", keywords.join(","))
}

/// The keywords that contain no schema.
fn values(schema: &Schema) -> Vec<(&'static str, Literal)> {
    let mut values = Vec::new();
    values.extend(schema.ty.map(|ty| ("type", string(ty))));
    values.extend(schema.format.as_deref().map(|format| ("format", string(format))));
    values.extend(schema.default.clone().map(|default| ("default", default)));
    // `uniqueItems` has two spellings, and a schema can have both.
    let checked = [
        Flag::Nullable,
        Flag::IntOrString,
        Flag::ExclusiveMinimum,
        Flag::ExclusiveMaximum,
        Flag::UniqueItems,
        Flag::EmbeddedResource,
    ];
    values.extend(
        checked
            .into_iter()
            .filter(|flag| schema.is(*flag))
            .map(|flag| (flag.keyword(), Literal::Boolean(true))),
    );
    values.extend(schema.limits.iter().cloned());
    if let Some(pattern) = &schema.pattern {
        values.push(("pattern", string(&pattern.ecma)));
        values.extend((pattern.rust != pattern.ecma).then(|| ("regex", string(&pattern.rust))));
    }
    let strings = |names: &[String]| names.iter().map(|name| string(name)).collect::<Vec<_>>();
    let lists = [
        ("enum", schema.values.clone()),
        ("required", strings(&schema.required)),
        ("keys", strings(&schema.keys)),
    ];
    values.extend(
        lists
            .into_iter()
            .filter(|(_, list)| !list.is_empty())
            .map(|(keyword, list)| (keyword, Literal::Array(list))),
    );
    values
}

fn string(text: &str) -> Literal {
    Literal::String(text.to_owned())
}

/// Escapes all other characters in JSON text. The compiler rejects some of them even in literals.
pub(super) fn ascii(json: &str) -> String {
    let mut out = String::with_capacity(json.len());
    for character in json.chars() {
        if character.is_ascii() {
            out.push(character);
        } else {
            character
                .encode_utf16(&mut [0; 2])
                .iter()
                .for_each(|unit| out.push_str(&format!("\\u{unit:04x}")));
        }
    }
    out
}
