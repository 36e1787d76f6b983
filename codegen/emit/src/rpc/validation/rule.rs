//! The call of the runtime that checks one rule on `value`.

use counterpart_model::rpc::{Literal, Rule, RuleGroup, Scalar};

use crate::print::{Sheet, literal};

/// The distinct patterns of a contract, as arguments of `Pattern::new`. Each is compiled once.
#[derive(Default)]
pub(super) struct Patterns(Vec<String>);

impl Patterns {
    pub(super) fn print(&self, sheet: &mut Sheet) {
        for (index, arguments) in self.0.iter().enumerate() {
            sheet.code(format!("static PATTERN_{index}: Pattern = Pattern::new({arguments});"));
        }
    }

    fn reference(&mut self, original: &str, translated: &str) -> String {
        let arguments = literal::joined([original, translated].map(literal::string));
        let index = self.0.iter().position(|known| *known == arguments).unwrap_or_else(|| {
            self.0.push(arguments);
            self.0.len() - 1
        });
        format!("&PATTERN_{index}")
    }
}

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
        Literal::Pattern { original, translated } => patterns.reference(original, translated),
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
