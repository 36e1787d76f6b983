//! Generates valid values for types of the model.

use std::collections::HashMap;

use counterpart_model::{
    Array, Format, Integer, Literal, Map, Member, Number, Pattern, Text, Type, TypeId, Types,
    UnionVariant,
};
use serde_json::{Value, json};

use crate::budget::Budget;
use crate::build::{self, Place, Policy, least, most, walk};
use crate::json::{constant, exact, literal, plain, times};
use crate::{Random, Regular, Side, Validator};

/// Attempts to find a value that also satisfies the keywords that a type cannot express.
const TRIES: usize = 40;

/// Maximum number of types that are visited for one value.
const MAX_STEPS: usize = 20_000;

/// Maximum length of strings and arrays.
pub const LONGEST: u64 = 10_000;

/// Generates valid values, by default for requests. The same seed yields the same values.
#[derive(Debug)]
pub struct Sampler<'c> {
    validator: Validator<'c>,
    patterns: HashMap<String, Option<Regular>>,
    random: Random,
    steps: usize,
}

impl<'c> Sampler<'c> {
    /// Creates a generator for the types of a contract.
    pub fn new(types: &'c Types, seed: u64) -> Self {
        Self::for_side(types, Side::Request, seed)
    }

    /// Creates a generator of values in requests or in responses.
    pub fn for_side(types: &'c Types, side: Side, seed: u64) -> Self {
        let validator = Validator::new(types, side);
        let random = Random::new(seed);
        Self { validator, patterns: HashMap::new(), random, steps: 0 }
    }

    pub(crate) fn with_budget(self, budget: &Budget) -> Self {
        Self { validator: self.validator.with_budget(budget), ..self }
    }

    /// The validator that checks the values.
    pub fn validator(&self) -> &Validator<'c> {
        &self.validator
    }

    /// The random numbers, for other decisions that depend on the seed.
    pub fn random(&mut self) -> &mut Random {
        &mut self.random
    }

    /// A valid value, or `None` if none is found.
    pub fn value(&mut self, ty: &Type) -> Option<Value> {
        self.steps = MAX_STEPS;
        (0..TRIES).find_map(|_| {
            let value = constant(&Policy::value(self, ty, Place::default())?)?;
            self.validator.check(ty, &value).is_ok().then_some(value)
        })
    }

    /// A count at or just above a lower limit.
    fn count(&mut self, min: Option<u64>, max: Option<u64>, more: usize) -> usize {
        let min = least(min).min(build::LONGEST);
        self.random.within(min, most(max).min(min.max(1) + more))
    }

    fn integer(&mut self, limits: &Integer) -> Option<Value> {
        let near = i128::try_from(self.random.within(1, 100)).ok()?;
        let factor = limits.multiple_of.map_or(1, i128::from).max(1);
        let number = near.clamp(limits.minimum, limits.maximum).div_euclid(factor) * factor;
        let number = if number < limits.minimum { number + factor } else { number };
        exact(number)
    }

    /// A number without a fraction if possible.
    fn number(&mut self, limits: &Number) -> Option<Value> {
        let min = limits.minimum.as_ref();
        let max = limits.maximum.as_ref();
        let low = min.map(|bound| bound.value);
        let high = max.map(|bound| bound.value);
        let middle = match (low, high) {
            (Some(low), Some(high)) => f64::midpoint(low, high),
            (Some(low), None) => low + 1.0,
            (None, Some(high)) => high - 1.0,
            (None, None) => 1.0,
        };
        let factor = limits.multiple_of.as_ref().and_then(|factor| factor.parse::<f64>().ok());
        let candidates = [
            middle.floor(),
            middle,
            factor.map_or(middle, |factor| times((middle / factor).ceil(), factor)),
        ];
        let ty = Type::Number(limits.clone());
        candidates
            .iter()
            .map(|number| plain(*number))
            .find(|value| self.validator.check(&ty, value).is_ok())
    }

    fn text(&mut self, limits: &Text, position: usize) -> Option<String> {
        if limits.patterns.len() + usize::from(limits.format.is_some()) < 2 {
            return self.simple_text(limits, position);
        }
        // A text for one pattern rarely has the format too, or matches the other patterns. A
        // pattern next to a format usually describes that format, and further patterns come from
        // look-ahead, such as "contains a digit".
        let ty = Type::Text(limits.clone());
        (0..TRIES).find_map(|_| {
            let formatted = limits.format.map(|format| example(format, position, &mut self.random));
            let only =
                |pattern: &Pattern| Text { patterns: vec![pattern.clone()], ..Text::default() };
            let parts: Vec<String> = limits
                .patterns
                .iter()
                .filter_map(|one| self.simple_text(&only(one), position))
                .collect();
            let mut candidates = formatted
                .into_iter()
                .chain(self.simple_text(limits, position))
                .chain([parts.concat()]);
            candidates.find(|text| self.validator.check(&ty, &text.as_str().into()).is_ok())
        })
    }

    /// A text for the length and the first pattern, or else for the format.
    fn simple_text(&mut self, limits: &Text, position: usize) -> Option<String> {
        let min = limits.min_length.unwrap_or(0);
        let max = limits.max_length.unwrap_or(u64::MAX);
        if min > LONGEST {
            return None;
        }
        let clamp = |length: usize| {
            usize::try_from((length as u64).clamp(min, max.max(min))).unwrap_or(length)
        };
        if let Some(pattern) = limits.patterns.first() {
            let regular = self
                .patterns
                .entry(pattern.rust.clone())
                .or_insert_with(|| Regular::new(&pattern.rust));
            let regular = regular.as_ref()?;
            let text = regular.text(&mut self.random);
            let length = text.chars().count();
            return if clamp(length) == length {
                Some(text)
            } else {
                regular.of_length(clamp(length), &mut self.random)
            };
        }
        if let Some(format) = limits.format {
            return Some(example(format, position, &mut self.random));
        }
        // The number makes names unique, so it remains if the text is too long.
        let text = format!("text-{:05}", self.random.below(100_000));
        let length = clamp(text.len());
        let start = text.len().saturating_sub(length);
        Some(format!("{}{}", "a".repeat(length.saturating_sub(text.len())), text.get(start..)?))
    }
}

/// Proposes values that are valid except for keywords that a type cannot express.
/// [`Sampler::value`] checks the whole value, and starts again.
impl<'c> Policy<'c> for Sampler<'c> {
    type Source = ();

    /// Optional properties are only generated in the upper half.
    const MAX_DEPTH: usize = 12;

    fn validator(&self) -> &Validator<'c> {
        &self.validator
    }

    fn value(&mut self, ty: &Type, place: Place<'_>) -> Option<Literal> {
        self.steps = self.steps.checked_sub(1)?;
        walk::value(self, ty, place)
    }

    fn scalar(&mut self, ty: &Type, place: Place<'_>) -> Option<Literal> {
        let value = match ty {
            Type::Json => self
                .random
                .pick(&[json!("text"), json!(1), json!({}), json!([]), json!(true)])
                .cloned(),
            Type::Boolean => Some(self.random.once_in(2).into()),
            Type::Integer(limits) => self.integer(limits),
            Type::Number(limits) => self.number(limits),
            Type::Text(limits) => self.text(limits, place.variation).map(Value::String),
            // Only the server knows valid cursors.
            _ => None,
        };
        value.map(literal)
    }

    fn wants(&mut self, _: &Member, _: usize, place: Place<'_>) -> bool {
        place.depth <= Self::MAX_DEPTH / 2 && !self.random.once_in(2)
    }

    fn item_count(&mut self, array: &Array, _: Place<'_>) -> usize {
        self.count(array.min_items, array.max_items, 1)
    }

    fn entry_count(&mut self, map: &Map, _: Place<'_>) -> usize {
        self.count(map.min_members, map.max_members, 0)
    }

    fn fallback(&mut self, _: &Type) -> Option<Literal> {
        None
    }

    fn choose(&mut self, count: usize, _: Place<'_>) -> usize {
        self.random.below(count)
    }

    fn is_null(&mut self, _: &Type, _: Place<'_>) -> bool {
        self.random.once_in(4)
    }

    fn accepts(&self, _: &Type, _: &Literal) -> bool {
        true
    }

    fn definition(&mut self, id: TypeId, place: Place<'_>) -> Option<Literal> {
        if place.depth == 0 || self.validator.types().get(id).assertions.is_empty() {
            return walk::definition(self, id, place);
        }
        // Each part is completed before the whole is tried again.
        (0..TRIES).find_map(|_| {
            walk::definition(self, id, place)
                .filter(|value| self.validator.allows(&Type::Named(id), value))
        })
    }

    fn order(&self, variants: &mut Vec<&UnionVariant>, _: Option<&str>, _: Place<'_>) {
        variants.truncate(1);
    }
}

/// A value of a format. Those for different positions differ.
fn example(format: Format, position: usize, random: &mut Random) -> String {
    let suffix = if position == 0 { String::new() } else { position.to_string() };
    let date = match position {
        0 => "2026-01-31".to_owned(),
        _ => format!(
            "{}-{:02}-{:02}",
            2026 + position / (12 * 28),
            position / 28 % 12 + 1,
            position % 28 + 1
        ),
    };
    match format {
        Format::Uuid => uuid(random),
        Format::DateTime => format!("{date}T12:30:00Z"),
        Format::Date => date,
        Format::Time => format!("12:{:02}:{:02}Z", (30 + position / 60) % 60, position % 60),
        Format::Duration => format!("PT{}S", 30 + position),
        Format::Uri
        | Format::Iri
        | Format::UriReference
        | Format::IriReference
        | Format::UriTemplate => {
            format!("https://example.com/a{suffix}")
        }
        Format::Ipv4 => format!("192.0.2.{}", position % 254 + 1),
        Format::Ipv6 => format!("2001:db8::{:x}", position + 1),
        Format::Base64 if position == 0 => "YQ==".to_owned(),
        Format::Base64 => format!("{position:04}"),
        Format::Email | Format::IdnEmail => format!("user-{}@example.com", random.below(100_000)),
        Format::Hostname if position == 0 => "example.com".to_owned(),
        Format::Hostname => format!("host{position}.example.com"),
        Format::JsonPointer => format!("/a{suffix}"),
        Format::RelativeJsonPointer => format!("0/a{suffix}"),
        Format::Regex => format!("^a{suffix}$"),
    }
}

/// A random UUID of version 4.
pub fn uuid(random: &mut Random) -> String {
    let high = random.number();
    let low = random.number();
    format!(
        "{:08x}-{:04x}-4{:03x}-a{:03x}-{:012x}",
        high >> 32,
        (high >> 16) & 0xFFFF,
        high & 0xFFF,
        (low >> 48) & 0xFFF,
        low & 0xFFFF_FFFF_FFFF
    )
}
