//! Rules that compare: those for numbers, booleans, enums, durations and timestamps.

use std::fmt::Display;

use prost_types::field_descriptor_proto::Type;

use super::checker::Checker;
use super::rule::{Group, RuleField, list};
use super::violations::Violation;

/// A rule with values of the field's type.
///
/// A lower and an upper bound form one rule. If the upper one is the smaller, the value must be
/// outside of the range.
#[derive(Debug, Clone, Copy)]
pub enum Compare<'r, T> {
    Const(T),
    Lt(T),
    Lte(T),
    Gt(T),
    Gte(T),
    GtLt(T, T),
    GtLte(T, T),
    GteLt(T, T),
    GteLte(T, T),
    In(&'r [T]),
    NotIn(&'r [T]),
}

impl Checker {
    #[inline]
    pub fn compare<T: Copy + PartialOrd + Display>(
        &mut self,
        group: Group,
        value: T,
        rule: Compare<'_, T>,
    ) {
        if !rule.holds(value) {
            self.report(|| rule.violation(group));
        }
    }

    pub fn finite(&mut self, group: Group, value: impl Into<f64>) {
        if !value.into().is_finite() {
            self.report(|| group.typed(8, "finite", Type::Bool).violation("must be finite"));
        }
    }

    /// `defined` is sorted.
    #[inline]
    pub fn defined_only(&mut self, value: i32, defined: &[i32]) {
        if defined.binary_search(&value).is_err() {
            let rule = Group::Enum.typed(2, "defined_only", Type::Bool);
            self.report(|| rule.violation("value must be one of the defined enum values"));
        }
    }
}

/// One side of a range.
struct Bound {
    name: &'static str,
    words: &'static str,
}

const LT: Bound = Bound { name: "lt", words: "less than" };
const LTE: Bound = Bound { name: "lte", words: "less than or equal to" };
const GT: Bound = Bound { name: "gt", words: "greater than" };
const GTE: Bound = Bound { name: "gte", words: "greater than or equal to" };

impl<T: Copy + PartialOrd + Display> Compare<'_, T> {
    /// NaN compares as false with everything, so it violates every bound.
    #[inline]
    fn holds(self, value: T) -> bool {
        let range = |lower: T, upper: T, above, below| {
            if upper < lower { above || below } else { above && below }
        };
        match self {
            Self::Const(other) => value == other,
            Self::Lt(upper) => value < upper,
            Self::Lte(upper) => value <= upper,
            Self::Gt(lower) => value > lower,
            Self::Gte(lower) => value >= lower,
            Self::GtLt(lower, upper) => range(lower, upper, value > lower, value < upper),
            Self::GtLte(lower, upper) => range(lower, upper, value > lower, value <= upper),
            Self::GteLt(lower, upper) => range(lower, upper, value >= lower, value < upper),
            Self::GteLte(lower, upper) => range(lower, upper, value >= lower, value <= upper),
            Self::In(all) => all.contains(&value),
            Self::NotIn(all) => !all.contains(&value),
        }
    }

    fn violation(self, group: Group) -> Violation {
        let bound = |Bound { name, words }, limit: T| {
            rule(group, name).violation(format!("must be {words} {limit}"))
        };
        let range = |above: Bound, lower: T, below: Bound, upper: T| {
            let (suffix, conjunction) =
                if upper < lower { ("_exclusive", "or") } else { ("", "and") };
            let message =
                format!("must be {} {lower} {conjunction} {} {upper}", above.words, below.words);
            rule(group, above.name)
                .violation_with_id(&format!("{}_{}{suffix}", above.name, below.name), message)
        };
        match self {
            Self::Const(other) => rule(group, "const").violation(format!("must equal {other}")),
            Self::Lt(upper) => bound(LT, upper),
            Self::Lte(upper) => bound(LTE, upper),
            Self::Gt(lower) => bound(GT, lower),
            Self::Gte(lower) => bound(GTE, lower),
            Self::GtLt(lower, upper) => range(GT, lower, LT, upper),
            Self::GtLte(lower, upper) => range(GT, lower, LTE, upper),
            Self::GteLt(lower, upper) => range(GTE, lower, LT, upper),
            Self::GteLte(lower, upper) => range(GTE, lower, LTE, upper),
            Self::In(all) => rule(group, "in").violation(format!("must be in list {}", list(all))),
            Self::NotIn(all) => {
                rule(group, "not_in").violation(format!("must not be in list {}", list(all)))
            }
        }
    }
}

/// Finds a rule among the first fields of its group, which are listed by number.
fn rule(group: Group, name: &'static str) -> RuleField {
    let fields: &[&str] = match group {
        Group::Enum => &["const", "defined_only", "in", "not_in"],
        Group::Duration | Group::Timestamp => {
            &["", "const", "lt", "lte", "gt", "gte", "in", "not_in"]
        }
        _ => &["const", "lt", "lte", "gt", "gte", "in", "not_in"],
    };
    let number = (1..).zip(fields).find_map(|(number, field)| (*field == name).then_some(number));
    group.rule(number.unwrap_or_default(), name)
}
