//! The integers that rules allow, as keywords for numbers and as patterns for the strings of 64-bit
//! integers.

use counterpart_model::rpc::{Literal, Rule, ValueRules};
use serde_json::{Value, json};

/// The integers from `low` to `high`, both included.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Span {
    low: i128,
    high: i128,
}

/// A set of integers, as ascending spans without overlap.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Integers(Vec<Span>);

impl Integers {
    pub(super) fn between(low: impl Into<i128>, high: impl Into<i128>) -> Self {
        Self(vec![Span { low: low.into(), high: high.into() }])
    }

    pub(super) fn allowed_by(&self, rules: &ValueRules) -> Self {
        let mut allowed = rules.rules.iter().fold(self.clone(), Self::satisfying);
        if rules.skip_zero && !allowed.contains(0) {
            allowed.0.push(Span { low: 0, high: 0 });
            allowed.0.sort_unstable();
        }
        allowed
    }

    pub(super) fn contains(&self, value: i32) -> bool {
        self.0.iter().any(|span| (span.low..=span.high).contains(&i128::from(value)))
    }

    pub(super) fn number_schema(&self) -> Value {
        let bounds = |low, high| json!({ "minimum": number(low), "maximum": number(high) });
        let Some((first, last)) = self.0.first().zip(self.0.last()) else {
            return json!({ "not": {} });
        };
        let mut schema = bounds(first.low, last.high);
        schema["type"] = "integer".into();
        let gaps = self
            .0
            .iter()
            .zip(self.0.iter().skip(1))
            .filter(|(before, after)| before.high + 1 < after.low);
        let gaps: Vec<Value> =
            gaps.map(|(before, after)| bounds(before.high + 1, after.low - 1)).collect();
        if !gaps.is_empty() {
            schema["not"] = super::any_of(gaps);
        }
        schema
    }

    /// A regular expression without anchors for the decimal numbers.
    pub(super) fn pattern(&self) -> String {
        let mut alternatives = Vec::new();
        for Span { low, high } in self.0.iter().copied() {
            if low < 0 {
                alternatives.push(format!("-({})", digit_patterns((-high).max(1), -low).join("|")));
            }
            alternatives.extend(digit_patterns(low.max(0), high));
        }
        format!("({})", alternatives.join("|"))
    }

    fn satisfying(self, rule: &Rule) -> Self {
        let values = integers(&rule.arguments);
        let from = |low| Span { low, high: i128::MAX };
        let up_to = |high| Span { low: i128::MIN, high };
        match rule.name {
            "const" | "in" | "defined_only" => {
                self.within(values.iter().map(|at| Span { low: *at, high: *at }))
            }
            "not_in" => values
                .iter()
                .fold(self, |rest, at| rest.within([up_to(at - 1), from(at + 1)].into_iter())),
            name => {
                let sides = name.split('_').zip(&values).map(|(bound, limit)| match bound {
                    "gt" => from(limit + 1),
                    "gte" => from(*limit),
                    "lt" => up_to(limit - 1),
                    _ => up_to(*limit),
                });
                // Swapped bounds allow the values outside of them.
                if values.is_sorted() {
                    sides.fold(self, |rest, side| rest.within(std::iter::once(side)))
                } else {
                    self.within(sides)
                }
            }
        }
    }

    fn within(&self, spans: impl Iterator<Item = Span>) -> Self {
        let overlap = |own: &Span, other: Span| Span {
            low: own.low.max(other.low),
            high: own.high.min(other.high),
        };
        let overlaps = spans.flat_map(|other| self.0.iter().map(move |own| overlap(own, other)));
        let mut overlaps: Vec<Span> = overlaps.filter(|span| span.low <= span.high).collect();
        overlaps.sort_unstable();
        overlaps.dedup();
        Self(overlaps)
    }
}

fn integers(literals: &[Literal]) -> Vec<i128> {
    let of_literal = |literal: &Literal| match literal {
        Literal::Integer(value) => vec![*value],
        Literal::List(items) => integers(items),
        _ => Vec::new(),
    };
    literals.iter().flat_map(of_literal).collect()
}

/// Every integer of Protocol Buffers fits into one of the two types.
pub(super) fn number(value: i128) -> Value {
    i64::try_from(value).map_or_else(|_| u64::try_from(value).ok().into(), Value::from)
}

/// Splits a span without negative numbers into blocks such as `12[3-7][0-9]{2}`.
fn digit_patterns(mut low: i128, high: i128) -> Vec<String> {
    let mut patterns = Vec::new();
    while low <= high {
        let fits = |size: i128| low != 0 && low % size == 0 && low + size - 1 <= high;
        let free_digits =
            (1..20).take_while(|digits| fits(10_i128.pow(*digits))).last().unwrap_or(0);
        let size = 10_i128.pow(free_digits);
        let complete_length = (high + 1).ilog10();
        if low == size && complete_length > free_digits {
            patterns.push(format!("[1-9][0-9]{{{free_digits},{}}}", complete_length - 1));
            low = 10_i128.pow(complete_length);
            continue;
        }
        let prefix = low / size / 10;
        let first = low / size % 10;
        let count = ((high - low + 1) / size).min(10 - first);
        let prefix = if prefix == 0 { String::new() } else { prefix.to_string() };
        let digit =
            if count == 1 { first.to_string() } else { format!("[{first}-{}]", first + count - 1) };
        let rest = if free_digits == 0 { String::new() } else { format!("[0-9]{{{free_digits}}}") };
        patterns.push(format!("{prefix}{digit}{rest}"));
        low += count * size;
    }
    patterns
}
