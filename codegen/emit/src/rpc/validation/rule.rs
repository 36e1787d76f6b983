//! The runtime call that checks `value` against one rule.

use std::collections::BTreeSet;
use std::fmt::Debug;

use counterpart_model::Pattern;
use counterpart_model::rpc::{Literal, Rule, RuleGroup, Scalar};

use crate::context::patterns::Patterns;
use crate::print::literal;

/// Returns a statement such as `at.string(value, Text::MinLen(3));` or
/// `at.min_items(value.len(), 1);`.
pub(super) fn check_statement(rule: &Rule, patterns: &mut Patterns) -> String {
    let name = rule.name;
    let group = pascal(rule.group.word());
    let value = checked_value(rule);
    // A rule's operands either go in an enum variant or follow the value.
    let mut variant = pascal(name);
    let mut arguments = value.to_owned();
    if !rule.arguments.is_empty() {
        let operands = literal::joined(rule.arguments.iter().map(|one| expression(one, patterns)));
        variant = format!("{variant}({operands})");
        arguments = format!("{value}, {operands}");
    }

    match (rule.group, name) {
        (RuleGroup::Scalar(Scalar::String), _) => format!("at.string({value}, Text::{variant});"),
        (RuleGroup::Scalar(Scalar::Bytes), _) => format!("at.bytes({value}, Bytes::{variant});"),
        (RuleGroup::Scalar(_), "finite") => format!("at.finite(Group::{group}, {value});"),
        (RuleGroup::Enum, "defined_only")
        | (RuleGroup::Timestamp, "lt_now" | "gt_now" | "within")
        | (RuleGroup::Repeated | RuleGroup::Map, _) => format!("at.{name}({arguments});"),
        (RuleGroup::Any, _) => format!("at.any_{name}({arguments});"),
        (RuleGroup::FieldMask, _) => format!("at.field_mask_{name}({arguments});"),
        (
            RuleGroup::Scalar(_) | RuleGroup::Enum | RuleGroup::Duration | RuleGroup::Timestamp,
            _,
        ) => {
            format!("at.compare(Group::{group}, {value}, Compare::{variant});")
        }
    }
}

/// `min_len` → `MinLen`
pub(super) fn pascal(name: &str) -> String {
    let words = name.split('_').filter_map(|word| word.split_at_checked(1));
    words.map(|(first, rest)| first.to_uppercase() + rest).collect()
}

/// Returns the expression that passes `value` to the runtime in the form that the rule needs.
fn checked_value(rule: &Rule) -> &'static str {
    match rule.group {
        RuleGroup::Scalar(Scalar::String | Scalar::Bytes) => "value",
        RuleGroup::Scalar(_) | RuleGroup::Enum => "*value",
        RuleGroup::Duration => "Span::new(value.seconds, value.nanos)",
        RuleGroup::Timestamp => "Time::new(value.seconds, value.nanos)",
        RuleGroup::Repeated if rule.name == "unique" => "value",
        RuleGroup::Repeated | RuleGroup::Map => "value.len()",
        RuleGroup::Any => "&value.type_url",
        RuleGroup::FieldMask => "&value.paths",
    }
}

fn expression(value: &Literal, patterns: &mut Patterns) -> String {
    match value {
        Literal::Bool(value) => value.to_string(),
        Literal::Integer(value) => literal::integer(*value),
        Literal::Float(value) => float("f32", *value),
        Literal::Double(value) => float("f64", *value),
        Literal::Text(text) => literal::string(text),
        Literal::Bytes(bytes) => {
            let escaped = bytes.escape_ascii();
            format!("b\"{escaped}\"")
        }
        Literal::Duration { seconds, nanos } => format!("Span::new({seconds}, {nanos})"),
        Literal::Timestamp { seconds, nanos } => format!("Time::new({seconds}, {nanos})"),
        Literal::Pattern { original, translated } => {
            let pattern = Pattern { ecma: original.clone(), rust: translated.clone() };
            let name = patterns.name(&pattern, &BTreeSet::new());
            format!("&{name}")
        }
        Literal::List(items) => literal::list(items.iter().map(|item| expression(item, patterns))),
    }
}

fn float(ty: &str, value: impl Into<f64> + Copy + Debug) -> String {
    match value.into() {
        f64::INFINITY => format!("{ty}::INFINITY"),
        f64::NEG_INFINITY => format!("{ty}::NEG_INFINITY"),
        number if number.is_nan() => format!("{ty}::NAN"),
        _ => format!("{value:?}"),
    }
}
