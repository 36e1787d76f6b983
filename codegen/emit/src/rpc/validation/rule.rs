//! The call of the runtime that checks one rule on `value`.

use std::collections::BTreeSet;

use counterpart_model::Pattern;
use counterpart_model::rpc::{Literal, Rule, RuleGroup, Scalar};

use crate::patterns::Patterns;
use crate::print::literal;

pub(super) fn call(rule: &Rule, patterns: &mut Patterns) -> String {
    let Rule { group, name, arguments } = rule;
    let arguments =
        literal::joined(arguments.iter().map(|argument| expression(argument, patterns)));
    let variant =
        if arguments.is_empty() { pascal(name) } else { format!("{}({arguments})", pascal(name)) };
    let function = |function: &str, value: &str| {
        let separator = if arguments.is_empty() { "" } else { ", " };
        format!("at.{function}({value}{separator}{arguments});")
    };
    let compare = |value: &str| {
        format!("at.compare(Group::{}, {value}, Compare::{variant});", pascal(group.word()))
    };
    let time = "Time::new(value.seconds, value.nanos)";
    match (group, *name) {
        (RuleGroup::Scalar(Scalar::String), _) => format!("at.string(value, Text::{variant});"),
        (RuleGroup::Scalar(Scalar::Bytes), _) => format!("at.bytes(value, Bytes::{variant});"),
        (RuleGroup::Scalar(scalar), "finite") => {
            format!("at.finite(Group::{}, *value);", pascal(scalar.word()))
        }
        (RuleGroup::Enum, "defined_only") => function(name, "*value"),
        (RuleGroup::Scalar(_) | RuleGroup::Enum, _) => compare("*value"),
        (RuleGroup::Duration, _) => compare("Span::new(value.seconds, value.nanos)"),
        (RuleGroup::Timestamp, "lt_now" | "gt_now" | "within") => function(name, time),
        (RuleGroup::Timestamp, _) => compare(time),
        (RuleGroup::Repeated, "unique") => function(name, "value"),
        (RuleGroup::Repeated | RuleGroup::Map, _) => function(name, "value.len()"),
        (RuleGroup::Any, _) => function(&format!("any_{name}"), "&value.type_url"),
        (RuleGroup::FieldMask, _) => function(&format!("field_mask_{name}"), "&value.paths"),
    }
}

/// `min_len` → `MinLen`
pub(super) fn pascal(name: &str) -> String {
    let words = name.split('_').filter_map(|word| word.split_at_checked(1));
    words.map(|(first, rest)| first.to_uppercase() + rest).collect()
}

fn expression(value: &Literal, patterns: &mut Patterns) -> String {
    match value {
        Literal::Bool(value) => value.to_string(),
        Literal::Integer(value) => literal::integer(*value),
        Literal::Float(value) => float("f32", &format!("{value:?}")),
        Literal::Double(value) => float("f64", &format!("{value:?}")),
        Literal::Text(text) => literal::string(text),
        Literal::Bytes(bytes) => format!("b\"{}\"", bytes.escape_ascii()),
        Literal::Duration { seconds, nanos } => format!("Span::new({seconds}, {nanos})"),
        Literal::Timestamp { seconds, nanos } => format!("Time::new({seconds}, {nanos})"),
        Literal::Pattern { original, translated } => {
            let pattern = Pattern { ecma: original.clone(), rust: translated.clone() };
            format!("&{}", patterns.name(&pattern, &BTreeSet::new()))
        }
        Literal::List(items) => literal::list(items.iter().map(|item| expression(item, patterns))),
    }
}

fn float(rust_type: &str, text: &str) -> String {
    match text {
        "NaN" => format!("{rust_type}::NAN"),
        "inf" => format!("{rust_type}::INFINITY"),
        "-inf" => format!("{rust_type}::NEG_INFINITY"),
        _ => text.to_owned(),
    }
}
