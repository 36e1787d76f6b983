//! Combines schemas that must all be satisfied.

use super::facts::{ArrayFacts, End, Facts, Limits, ObjectFacts, TextFacts, Value};
use super::literal::equal;
use super::type_set::TypeSet;
use counterpart_core::formats::decimal::Decimal;
use counterpart_document::load::Node;
use std::cmp::Ordering;
use std::collections::HashSet;

impl<'a> Facts<'a> {
    /// Adds the restrictions of another schema. Annotations are only added if they are missing.
    pub(crate) fn absorb(&mut self, other: &Self) {
        self.nullable = self.nullable_with(other);
        self.types = self.types.both(other.types);
        self.typed |= other.typed;
        self.values = both_values(self.values.take(), other.values.as_deref());
        extend_new(&mut self.sources, &other.sources);
        extend_new(&mut self.formats, &other.formats);
        self.number.absorb(&other.number);
        self.text.absorb(&other.text);
        self.array.absorb(&other.array);
        self.object.absorb(&other.object);
        for union in &other.unions {
            let is_known = self.unions.iter().any(|known| known.variants == union.variants);
            if !is_known && !self.decided.contains(&union.variants) {
                self.unions.push(*union);
            }
        }
        extend_new(&mut self.asserted, &other.asserted);
        extend_new(&mut self.unevaluated, &other.unevaluated);
        self.notes.default = self.notes.default.or(other.notes.default);
        self.notes.read_only |= other.notes.read_only;
        self.notes.write_only |= other.notes.write_only;
        self.notes.secret |= other.notes.secret;
    }

    /// Restricts the allowed values to this list.
    pub(crate) fn narrow(&mut self, values: Vec<Value<'a>>) {
        self.values = match self.values.take() {
            None => Some(values),
            known => both_values(known, Some(&values)),
        };
    }

    /// Returns `true` if the combination allows `null`, although some keywords may exclude it.
    fn nullable_with(&self, other: &Self) -> bool {
        match (self.nullable, other.nullable) {
            (true, true) => true,
            (false, false) => false,
            (true, false) => other.allows_null(),
            (false, true) => self.allows_null(),
        }
    }

    fn allows_null(&self) -> bool {
        self.types.meets(TypeSet::NULL)
            && self.values.is_none()
            && self.unions.is_empty()
            && self.asserted.is_empty()
    }
}

/// Values that are in both lists.
fn both_values<'a>(
    left: Option<Vec<Value<'a>>>,
    right: Option<&[Value<'a>]>,
) -> Option<Vec<Value<'a>>> {
    match (left, right) {
        (None, right) => right.map(<[Value<'a>]>::to_vec),
        (left, None) => left,
        (Some(mut left), Some(right)) => {
            left.retain(|value| right.iter().any(|other| equal(&value.literal, &other.literal)));
            Some(left)
        }
    }
}

fn extend_new<T: PartialEq + Clone>(into: &mut Vec<T>, from: &[T]) {
    for item in from {
        if !into.contains(item) {
            into.push(item.clone());
        }
    }
}

fn lower(left: Option<u64>, right: Option<u64>) -> Option<u64> {
    match (left, right) {
        (Some(left), Some(right)) => Some(left.min(right)),
        (one, other) => one.or(other),
    }
}

pub(crate) fn compare(left: Node<'_>, right: Node<'_>) -> Ordering {
    if let (Some(left), Some(right)) = (left.as_i128(), right.as_i128()) {
        return left.cmp(&right);
    }
    let number = |node: Node<'_>| Decimal::parse(node.as_number().unwrap_or("0"));
    number(left).cmp(&number(right))
}

impl<'a> Limits<'a> {
    fn absorb(&mut self, other: &Self) {
        if let Some(minimum) = other.minimum {
            self.raise_minimum(minimum);
        }
        if let Some(maximum) = other.maximum {
            self.lower_maximum(maximum);
        }
        extend_new(&mut self.multiples, &other.multiples);
    }

    /// Replaces the minimum if `end` is stricter.
    pub(crate) fn raise_minimum(&mut self, end: End<'a>) {
        let stricter = self.minimum.is_none_or(|known| match compare(end.node, known.node) {
            Ordering::Greater => true,
            Ordering::Equal => end.exclusive,
            Ordering::Less => false,
        });
        if stricter {
            self.minimum = Some(end);
        }
    }

    /// Replaces the maximum if `end` is stricter.
    pub(crate) fn lower_maximum(&mut self, end: End<'a>) {
        let stricter = self.maximum.is_none_or(|known| match compare(end.node, known.node) {
            Ordering::Less => true,
            Ordering::Equal => end.exclusive,
            Ordering::Greater => false,
        });
        if stricter {
            self.maximum = Some(end);
        }
    }
}

impl TextFacts<'_> {
    fn absorb(&mut self, other: &Self) {
        self.min = self.min.max(other.min);
        self.max = lower(self.max, other.max);
        extend_new(&mut self.patterns, &other.patterns);
        self.base64 |= other.base64;
        self.trim |= other.trim;
    }
}

impl ArrayFacts<'_> {
    fn absorb(&mut self, other: &Self) {
        extend_new(&mut self.parts, &other.parts);
        self.min = self.min.max(other.min);
        self.max = lower(self.max, other.max);
        self.unique |= other.unique;
        extend_new(&mut self.unique_by, &other.unique_by);
    }
}

impl ObjectFacts<'_> {
    fn absorb(&mut self, other: &Self) {
        extend_new(&mut self.parts, &other.parts);
        let known: HashSet<Node<'_>> = self.required.iter().copied().collect();
        self.required.extend(other.required.iter().filter(|node| !known.contains(node)));
        self.min = self.min.max(other.min);
        self.max = lower(self.max, other.max);
        extend_new(&mut self.names, &other.names);
    }
}
