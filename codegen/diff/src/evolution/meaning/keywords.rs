//! Keywords without a schema inside. Each becomes a fact for the sentences, and a constraint for
//! the verdicts.

use std::fmt::Display;

use counterpart_core::formats::decimal::Decimal;
use counterpart_model::{Bound, Format, Integer, IntegerRepr, Literal, Number, Pattern, Text};

use super::super::data::Kind;
use super::super::graph::{Fact, Node};
use super::super::topic::Topic;
use crate::constraints::{Constraint, Keyword, Limit, ValueFormat};

/// Adds a constraint, with its value as sentences show it.
pub(super) fn constrain(node: &mut Node, constraint: Constraint, shown: impl Display) {
    node.value(constraint.keyword(), Some(shown));
    node.data.constraints.push(constraint);
}

pub(super) fn kind(node: &mut Node, kind: Kind) {
    node.data.kind = Some(kind);
    constrain(node, Constraint::Type(kind.types()), kind.words());
}

/// A closed set of values, with the type that they have in common.
pub(super) fn values<'l>(node: &mut Node, literals: impl IntoIterator<Item = &'l Literal> + Clone) {
    kind(node, kind_of(literals.clone()).unwrap_or(Kind::Any));
    add_values(node, literals);
}

pub(super) fn add_values<'l>(
    node: &mut Node,
    literals: impl IntoIterator<Item = &'l Literal> + Clone,
) {
    node.fact(Topic::ENUM, Fact::Allowed(literals.clone().into_iter().map(json).collect()));
    node.data.constraints.push(Constraint::listed(literals));
}

/// The type that all values have.
pub(super) fn kind_of<'l>(literals: impl IntoIterator<Item = &'l Literal>) -> Option<Kind> {
    let mut kinds = literals.into_iter().map(|literal| match literal {
        Literal::Null => Kind::Null,
        Literal::Boolean(_) => Kind::Boolean,
        Literal::Integer(_) => Kind::Integer,
        Literal::Number(_) => Kind::Number,
        Literal::String(_) => Kind::String,
        Literal::Array(_) => Kind::Array,
        Literal::Object(_) => Kind::Object,
    });
    let first = kinds.next()?;
    kinds.all(|other| other == first).then_some(first)
}

/// The text of a value, in which the order of an object's members makes no difference.
pub(super) fn json(value: &Literal) -> String {
    value.sorted().to_json()
}

/// The limits of a number of characters, items or properties.
pub(super) fn range(
    node: &mut Node,
    min: Option<u64>,
    max: Option<u64>,
    [least, most]: [fn(u64) -> Constraint; 2],
) {
    if let Some(min @ 1..) = min {
        constrain(node, least(min), min);
    }
    if let Some(max) = max {
        constrain(node, most(max), max);
    }
}

pub(super) fn unique_items(node: &mut Node) {
    node.state(Keyword::UniqueItems, true);
    node.data.constraints.push(Constraint::UniqueItems);
}

pub(super) fn text(node: &mut Node, text: &Text) {
    let Text { format, min_length, max_length, patterns, trim, secret, own: _ } = text;
    format.iter().for_each(|format| self::format(node, *format));
    range(node, *min_length, *max_length, [Constraint::MinLength, Constraint::MaxLength]);
    patterns.iter().for_each(|one| pattern(node, one));
    node.state(Topic::Trimmed, *trim);
    node.state(Topic::Secret, *secret);
}

pub(super) fn format(node: &mut Node, format: Format) {
    constrain(
        node,
        Constraint::Format(ValueFormat::OpenApi(format)),
        format_args!("`{}`", format.name()),
    );
}

pub(super) fn pattern(node: &mut Node, pattern: &Pattern) {
    constrain(node, Constraint::pattern(&pattern.rust), format_args!("`{}`", pattern.ecma));
}

/// The format of an integer has no constraint of its own, since the limits include it.
pub(super) fn integer(node: &mut Node, integer: &Integer) {
    let Integer { repr, minimum, maximum, multiple_of, quoted, own: _ } = integer;
    node.state(Topic::Quoted, *quoted);
    kind(node, Kind::Integer);
    let (format, least, greatest) = match repr {
        IntegerRepr::I32 | IntegerRepr::U32 => {
            (Some("int32"), i128::from(i32::MIN), i128::from(i32::MAX))
        }
        IntegerRepr::I64 | IntegerRepr::U64 => (None, i128::from(i64::MIN), i128::from(i64::MAX)),
    };
    node.value(Keyword::Format, format);
    // Limits that every integer of the format has are not worth a sentence.
    node.value(Keyword::Minimum, Some(minimum).filter(|minimum| **minimum != least));
    node.value(Keyword::Maximum, Some(maximum).filter(|maximum| **maximum != greatest));
    node.data.constraints.push(Constraint::Minimum(Limit::inclusive(*minimum)));
    node.data.constraints.push(Constraint::Maximum(Limit::inclusive(*maximum)));
    if let Some(step) = multiple_of {
        constrain(node, Constraint::MultipleOf(i128::from(*step).into()), step);
    }
}

pub(super) fn number(node: &mut Node, number: &Number) {
    let Number { is_float, single: _, minimum, maximum, multiple_of, quoted, own: _ } = number;
    node.state(Topic::Quoted, *quoted);
    kind(node, Kind::Number);
    if *is_float {
        constrain(node, Constraint::Format(ValueFormat::Float), "float");
    }
    minimum.iter().for_each(|limit| bound(node, limit, Constraint::Minimum));
    maximum.iter().for_each(|limit| bound(node, limit, Constraint::Maximum));
    multiple_of.iter().for_each(|step| self::multiple_of(node, step));
}

pub(super) fn multiple_of(node: &mut Node, step: &str) {
    constrain(node, Constraint::MultipleOf(Decimal::parse(step)), step);
}

pub(super) fn bound(node: &mut Node, bound: &Bound, end: fn(Limit) -> Constraint) {
    let Bound { value, exclusive, digits } = bound;
    let text = digits.clone().unwrap_or_else(|| value.clamp(f64::MIN, f64::MAX).to_string());
    let suffix = if *exclusive { " (exclusive)" } else { "" };
    let rounded = format!("{value}{suffix}");
    let shown = if digits.is_some() { format!("{text}{suffix}") } else { rounded.clone() };
    if shown != rounded {
        node.id_texts.push((shown.clone(), rounded));
    }
    constrain(node, end(Limit { value: Decimal::parse(&text), is_exclusive: *exclusive }), shown);
}
