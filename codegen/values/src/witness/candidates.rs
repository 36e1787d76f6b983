//! Values for the schema that changed. Many are invalid, and the validator removes those later.

use std::collections::{BTreeSet, HashSet};

use counterpart_model::{Assertion, Shape, Text, Type, Types};
use serde_json::{Value, json};

use super::alternative::{Alternative, alternatives};
use super::values::{MAX_CHARACTERS, Values};
use crate::build::Policy;
use crate::json::{constant, exact};

/// Characters of the classes that patterns usually distinguish.
const CHARACTERS: [&str; 10] = ["a", "A", "0", "z", "9", "-", "_", ".", " ", "é"];

/// Values of formats in other forms than the usual one, which a new pattern or a narrower format
/// may exclude.
const FORMATTED: [&str; 8] = [
    "http://example.com",
    "mailto:a@example.com",
    "https://example.com/a?b=c#d",
    "A+b@example.org",
    "é@example.com",
    "2026-01-31T12:30:00.5+01:00",
    "12:30:00.5+01:00",
    "123E4567-E89B-12D3-A456-426614174000",
];

/// Values for the alternatives of the old version, near their limits and those of their successors.
/// The shortest is first.
pub(super) fn propose(
    values: &mut Values<'_>,
    targets: &[Alternative],
    new: &Types,
    successors: &[Alternative],
) -> Vec<Value> {
    let mut limits = Limits::default();
    targets.iter().for_each(|target| limits.add(values.types(), target));
    successors.iter().for_each(|successor| limits.add(new, successor));

    let mut all = Vec::new();
    let mut seen = HashSet::new();
    for target in targets {
        if values.budget().is_exhausted() {
            return Vec::new();
        }
        for value in of_alternative(values, target, &limits) {
            let text = value.to_string();
            values.budget().scan(text.len());
            if seen.insert(text) {
                all.push(value);
            }
        }
    }
    all.sort_by_cached_key(|value| {
        let text = value.to_string();
        // Empty strings and unusual characters make poor examples, so they come last.
        (value == "" || !text.is_ascii() || text.contains("\\u"), text.len())
    });
    all
}

fn of_alternative(values: &mut Values<'_>, target: &Alternative, limits: &Limits) -> Vec<Value> {
    let mut found = Vec::from_iter(values.bare(target));
    match (&target.ty, target.shape(values.types())) {
        (_, Some(Shape::Enum(listed))) => {
            found.extend(listed.variants.iter().filter_map(|one| constant(&one.value)));
        }
        (Type::Boolean, _) => found.push(false.into()),
        (Type::Integer(_) | Type::Number(_), _) => found.extend(limits.numbers()),
        (Type::Text(text), _) => {
            found.extend(texts(values, text, limits).into_iter().map(Value::String));
        }
        (Type::Array(_) | Type::Tuple(_), _) => found.extend(arrays(values, target, limits)),
        (Type::Map(_), _) | (_, Some(_)) => found.extend(objects(values, target, limits)),
        (Type::Json, _) => {
            found.extend([json!(true), Value::Null]);
            found.extend(limits.numbers());
            found.extend(texts(values, &Text::default(), limits).into_iter().map(Value::String));
            found.extend(arrays(values, target, limits));
            found.extend(objects(values, target, limits));
        }
        _ => {}
    }
    found.extend(limits.constants.iter().cloned());
    found.extend(values.samples(target));
    found
}

fn texts(values: &mut Values<'_>, text: &Text, limits: &Limits) -> Vec<String> {
    let lengths = || limits.sizes.iter().copied().filter(|length| *length <= MAX_CHARACTERS);
    let mut found: Vec<String> =
        lengths().flat_map(|length| values.texts_of_length(text, length)).collect();
    // A pattern can also limit the length.
    for length in [1, 2, 3, 10, 70, 300]
        .into_iter()
        .chain(lengths().filter(|length| (1..300).contains(length)))
    {
        found.extend(CHARACTERS.map(|character| character.repeat(length)));
        found.extend(CHARACTERS.map(|character| "a".repeat(length - 1) + character));
    }
    match text.format {
        Some(_) => found.extend(FORMATTED.map(str::to_owned)),
        None => found.extend(
            [10, 70, 300].into_iter().flat_map(|length| values.texts_of_length(text, length)),
        ),
    }
    found
}

fn arrays(values: &mut Values<'_>, target: &Alternative, limits: &Limits) -> Vec<Value> {
    let counts = limits.sizes.iter().copied().chain([0, 1, 2]);
    let mut found: Vec<Value> =
        counts.filter_map(|count| values.with_items(target, count)).collect();
    // Items can be in any variant of a union, and meet or break a condition such as `contains`.
    if let Type::Array(array) = &target.ty {
        let mut items = limits.constants.clone();
        items.extend(
            alternatives(values.validator(), &array.items)
                .iter()
                .filter_map(|item| values.bare(item)),
        );
        for count in limits.sizes.iter().copied().filter(|count| *count < 20).chain([1]) {
            found.extend(items.iter().map(|item| Value::from(vec![item.clone(); count])));
        }
    }
    found
}

fn objects(values: &mut Values<'_>, target: &Alternative, limits: &Limits) -> Vec<Value> {
    let counts = limits.sizes.iter().copied().chain([0, 1, 2]);
    let mut found: Vec<Value> =
        counts.filter_map(|count| values.with_properties(target, count)).collect();
    found.extend(values.with_one_more(target));
    // The names of a map have limits too.
    if let Type::Map(map) = &target.ty
        && let Some(value) = values.smallest(&map.values)
    {
        let names = texts(values, &map.keys.clone().unwrap_or_default(), limits);
        found.extend(names.into_iter().map(|name| json!({ name: value })));
    }
    found
}

/// The numbers and constants that the schemas at a place mention.
#[derive(Debug, Default)]
struct Limits {
    /// Numbers of characters, items or properties, each with its two neighbours.
    sizes: BTreeSet<usize>,
    integers: BTreeSet<i128>,
    fractions: Vec<f64>,
    constants: Vec<Value>,
}

impl Limits {
    fn add(&mut self, types: &Types, alternative: &Alternative) {
        match &alternative.ty {
            Type::Integer(integer) => {
                self.integers.extend([integer.minimum, integer.maximum]);
                self.integers.extend(integer.multiple_of.map(i128::from));
            }
            Type::Number(number) => {
                number
                    .minimum
                    .iter()
                    .chain(&number.maximum)
                    .for_each(|bound| self.number(bound.value));
                for factor in number.multiple_of.iter().flat_map(|factor| factor.parse::<f64>()) {
                    self.number(factor);
                    // The other candidates, such as 0.25, can all be multiples of a small factor.
                    self.fractions.push(factor / 2.0);
                }
            }
            Type::Text(text) => self.size([text.min_length, text.max_length]),
            Type::Array(array) => self.size([array.min_items, array.max_items]),
            Type::Tuple(tuple) => {
                self.size([
                    Some(tuple.required as u64),
                    Some(tuple.prefix.len() as u64),
                    tuple.max_items,
                ]);
            }
            Type::Map(map) => {
                self.size([map.min_members, map.max_members]);
                map.keys.iter().for_each(|keys| self.size([keys.min_length, keys.max_length]));
            }
            _ => alternative
                .object(types)
                .into_iter()
                .for_each(|object| self.size([object.min_members, object.max_members])),
        }
        alternative.assertions(types).for_each(|assertion| self.assertion(assertion));
    }

    fn assertion(&mut self, assertion: &Assertion) {
        use Assertion::{MaxItems, MaxLength, MaxMembers, MinItems, MinLength, MinMembers};
        match assertion {
            MinLength(size) | MaxLength(size) | MinItems(size) | MaxItems(size)
            | MinMembers(size) | MaxMembers(size) => {
                self.size([Some(*size)]);
            }
            Assertion::Minimum(bound) | Assertion::Maximum(bound) => self.number(bound.value),
            Assertion::Contains { items, min, max } => {
                self.size([Some(*min), *max]);
                items.iter().for_each(|inner| self.assertion(inner));
            }
            Assertion::Const(literal) => self.constants.extend(constant(literal)),
            Assertion::Enum(literals) => {
                self.constants.extend(literals.iter().filter_map(constant));
            }
            Assertion::Not(inner) | Assertion::MemberNames(inner) => {
                inner.iter().for_each(|inner| self.assertion(inner));
            }
            Assertion::AnyOf(all) | Assertion::OneOf(all) => {
                all.iter().flatten().for_each(|inner| self.assertion(inner));
            }
            Assertion::If { condition, then, otherwise } => {
                condition
                    .iter()
                    .chain(then)
                    .chain(otherwise)
                    .for_each(|inner| self.assertion(inner));
            }
            _ => {}
        }
    }

    fn size(&mut self, limits: impl IntoIterator<Item = Option<u64>>) {
        let limits = limits.into_iter().flatten().filter_map(|limit| usize::try_from(limit).ok());
        self.sizes.extend(
            limits.flat_map(|limit| [limit.saturating_sub(1), limit, limit.saturating_add(1)]),
        );
    }

    fn number(&mut self, number: f64) {
        self.fractions.push(number);
        self.integers.extend(format!("{number:.0}").parse::<i64>().map(i128::from));
    }

    /// Numbers at and next to each limit, multiples next to it, and numbers between two limits; the
    /// nearest to 0 first.
    fn numbers(&self) -> Vec<Value> {
        let factors: Vec<i128> = self
            .integers
            .iter()
            .copied()
            .filter(|factor| (1..1 << 30).contains(factor))
            .chain([1])
            .collect();
        let mut integers = BTreeSet::new();
        for limit in self.integers.iter().chain(&[0]) {
            for factor in &factors {
                integers.extend(
                    [-1, 0, 1, 2].map(|steps| (limit.div_euclid(*factor) + steps) * factor),
                );
            }
        }
        let mut found: Vec<Value> = integers.into_iter().filter_map(exact).collect();
        let mut fractions = self.fractions.clone();
        fractions.extend(
            found.iter().filter_map(Value::as_f64).flat_map(|whole| [whole + 0.5, whole + 0.25]),
        );
        for left in &self.fractions {
            fractions.extend(
                self.fractions
                    .iter()
                    .flat_map(|right| [f64::midpoint(*left, *right), left + right, left - right]),
            );
        }
        found.extend(fractions.into_iter().filter(|number| number.is_finite()).map(Value::from));
        let distance = |value: &Value| value.as_f64().unwrap_or_default().abs();
        found.sort_by(|left, right| distance(left).total_cmp(&distance(right)));
        found
    }
}
