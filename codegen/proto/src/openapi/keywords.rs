//! Validation rules as keywords of JSON Schema. Those of integers and enums are in `integers`.

use counterpart_model::rpc::{Literal, Rule, RuleGroup, Scalar, ValueRules};
use serde_json::{Value, json};

use super::described;
use super::integers::number;

/// Adds a keyword to a schema, next to an earlier one of the same name.
pub(super) fn add(schema: &mut Value, keyword: &str, value: Value) {
    if schema.get(keyword).is_none() {
        schema[keyword] = value;
    } else if let Some(all) = schema.get_mut("allOf").and_then(Value::as_array_mut) {
        all.push(json!({ keyword: value }));
    } else {
        schema["allOf"] = json!([{ keyword: value }]);
    }
}

/// Adds the keywords of rules to a schema. Its description lists the rules that keywords cannot
/// express in full.
pub(super) fn restricted(mut schema: Value, rules: &ValueRules) -> Value {
    let zero = match schema.get("type").and_then(Value::as_str) {
        Some("string") => json!(""),
        Some("array") => json!([]),
        Some("object") => json!({}),
        Some("boolean") => json!(false),
        _ => json!(0),
    };
    let spares_zero = rules.skip_zero && !rules.rules.iter().all(accepts_zero);
    let mut unless_zero = json!({});
    let mut further = Vec::new();
    for rule in &rules.rules {
        let keywords = keywords(rule);
        if keywords.is_empty()
            || rule.group == RuleGroup::Scalar(Scalar::Bytes)
            || rule.name.ends_with("_bytes")
        {
            further.push(rule);
        }
        for (keyword, value) in keywords {
            add(if spares_zero { &mut unless_zero } else { &mut schema }, keyword, value);
        }
    }
    if unless_zero != json!({}) {
        schema["if"] = json!({ "const": zero });
        schema["else"] = unless_zero;
    }
    described(schema, listed("The server also checks", further).as_deref())
}

/// Returns rules as a list in Markdown, or `None` if there are none.
pub(super) fn listed<'r>(
    heading: &str,
    rules: impl IntoIterator<Item = &'r Rule>,
) -> Option<String> {
    let line = |rule: &Rule| {
        let arguments = rule
            .arguments
            .iter()
            .fold(String::new(), |text, argument| format!("{text} {argument:#}"));
        format!("- `` {}.{}{arguments} ``", rule.group.word(), rule.name)
    };
    let lines: Vec<String> = rules.into_iter().map(line).collect();
    (!lines.is_empty()).then(|| format!("{heading}:\n\n{}", lines.join("\n")))
}

/// Returns true if a rule accepts zero, the empty string or the empty list.
pub(super) fn accepts_zero(rule: &Rule) -> bool {
    match (rule.name, rule.arguments.as_slice()) {
        ("uri_ref" | "header_value" | "loose_header_value", _) => true,
        (_, [Literal::Pattern { translated, .. }]) => regex_syntax::parse(translated)
            .is_ok_and(|pattern| pattern.properties().minimum_len() == Some(0)),
        _ => crate::diff::accepts_zero(rule),
    }
}

fn keywords(rule: &Rule) -> Vec<(&'static str, Value)> {
    let Some(arguments) = rule.arguments.iter().map(value).collect::<Option<Vec<_>>>() else {
        return Vec::new();
    };
    let first = arguments.first().cloned().unwrap_or_default();
    let keyword = match (rule.group, rule.name) {
        (RuleGroup::Repeated, "min_items") => ("minItems", first),
        (RuleGroup::Repeated, "max_items") => ("maxItems", first),
        (RuleGroup::Repeated, "unique") => ("uniqueItems", json!(true)),
        (RuleGroup::Map, "min_pairs") => ("minProperties", first),
        (RuleGroup::Map, "max_pairs") => ("maxProperties", first),
        (RuleGroup::Scalar(Scalar::Bytes), "len" | "min_len") if first != 0 => {
            ("minLength", json!(1))
        }
        (RuleGroup::Scalar(Scalar::Bytes), _) => return Vec::new(),
        (RuleGroup::Scalar(_), "const") => ("const", first),
        (RuleGroup::Scalar(_), "in") => ("enum", first),
        (RuleGroup::Scalar(_), "not_in") => ("not", json!({ "enum": first })),
        (RuleGroup::Scalar(Scalar::String), "len") => {
            return vec![("minLength", first.clone()), ("maxLength", first)];
        }
        (RuleGroup::Scalar(Scalar::String), name) => {
            return text_keyword(name, first).into_iter().collect();
        }
        (RuleGroup::Scalar(_), name) => return bounds(name, arguments),
        _ => return Vec::new(),
    };
    vec![keyword]
}

fn text_keyword(name: &str, argument: Value) -> Option<(&'static str, Value)> {
    let text = argument.as_str().unwrap_or_default();
    Some(match name {
        "min_len" => ("minLength", argument),
        "max_len" | "max_bytes" | "len_bytes" => ("maxLength", argument),
        // A character has at most four bytes.
        "min_bytes" => ("minLength", argument.as_u64()?.div_ceil(4).into()),
        "pattern" if is_portable(text) => ("pattern", argument),
        "prefix" => ("pattern", format!("^{}", escaped(text)).into()),
        "suffix" => ("pattern", format!("{}$", escaped(text)).into()),
        "contains" => ("pattern", escaped(text).into()),
        "not_contains" => ("not", json!({ "pattern": escaped(text) })),
        "tuuid" => ("pattern", "^[0-9A-Fa-f]{32}$".into()),
        "email" | "hostname" | "ipv4" | "ipv6" | "uri" | "uuid" => ("format", name.into()),
        "uri_ref" => ("format", "uri-reference".into()),
        _ => return None,
    })
}

fn bounds(name: &str, limits: Vec<Value>) -> Vec<(&'static str, Value)> {
    let is_swapped = !limits.iter().map(Value::as_f64).is_sorted();
    let bounds = name.split('_').zip(limits).map(|(bound, limit)| match bound {
        "gt" => ("exclusiveMinimum", limit),
        "gte" => ("minimum", limit),
        "lt" => ("exclusiveMaximum", limit),
        _ => ("maximum", limit),
    });
    if is_swapped {
        vec![("anyOf", bounds.map(|(keyword, limit)| json!({ keyword: limit })).collect())]
    } else {
        bounds.collect()
    }
}

fn value(literal: &Literal) -> Option<Value> {
    match literal {
        Literal::Bool(value) => Some((*value).into()),
        Literal::Integer(value) => Some(number(*value)),
        // The digits of an `f32` are those that callers write, unlike the digits of the equal
        // `f64`.
        Literal::Float(_) | Literal::Double(_) => {
            literal.to_string().parse().ok().map(Value::Number)
        }
        Literal::Text(text) | Literal::Pattern { original: text, .. } => Some(text.as_str().into()),
        Literal::List(items) => items.iter().map(value).collect(),
        Literal::Bytes(_) | Literal::Duration { .. } | Literal::Timestamp { .. } => None,
    }
}

/// Returns false if a pattern has syntax of RE2 that ECMA-262 lacks, or that many validators do not
/// know.
fn is_portable(pattern: &str) -> bool {
    let plain = pattern.replace(r"\\", "").replace("(?:", "");
    let own_syntax = [
        "(?", "[:", "[]", "[^]", "{,", r"\A", r"\C", r"\P", r"\Q", r"\a", r"\p", r"\x{", r"\z",
        r"\0", r"\1",
    ];
    !own_syntax.iter().any(|syntax| plain.contains(syntax))
}

fn escaped(text: &str) -> String {
    let escape = |letter: char| {
        r"\^$.*+?()[]{}|".contains(letter).then_some('\\').into_iter().chain([letter])
    };
    text.chars().flat_map(escape).collect()
}
