//! Generates valid values for types of the model.

use std::collections::HashMap;

use counterpart_model::{
    Array, Format, Integer, Map, Number, Object, Pattern, Shape, TaggedUnion, Text, Tuple, Type, TypeId, Types,
    UntaggedUnion,
};
use serde_json::{Map as Members, Value, json};

use crate::json::{constant, exact, plain, times};
use crate::{Random, Regular, Side, Validator};

/// Attempts to find a value that also satisfies the keywords that a type cannot express.
const TRIES: usize = 40;

/// Maximum number of types that are visited for one value.
const MAX_STEPS: usize = 20_000;

/// Maximum nesting. Optional properties are only generated in the upper half.
const MAX_DEPTH: usize = 12;

/// Maximum length of strings and arrays.
pub const LONGEST: u64 = 10_000;

/// Generates valid values, by default for requests. The same seed yields the same values.
#[derive(Debug)]
pub struct Sampler<'c> {
    validator: Validator<'c>,
    patterns: HashMap<String, Option<Regular>>,
    random: Random,
    steps: usize,
    /// The index of the current item in an array whose items must differ. It varies the examples of formats.
    position: usize,
}

impl<'c> Sampler<'c> {
    /// Creates a generator for the types of a contract.
    pub fn new(types: &'c Types, seed: u64) -> Self {
        Self::for_side(types, Side::Request, seed)
    }

    /// Creates a generator of values in requests or in responses.
    pub fn for_side(types: &'c Types, side: Side, seed: u64) -> Self {
        let (validator, random) = (Validator::new(types, side), Random::new(seed));
        Self { validator, patterns: HashMap::new(), random, steps: 0, position: 0 }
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
        self.attempt(ty, 0)
    }

    fn attempt(&mut self, ty: &Type, depth: usize) -> Option<Value> {
        (0..TRIES).find_map(|_| {
            let value = self.propose(ty, depth)?;
            self.validator.check(ty, &value).is_ok().then_some(value)
        })
    }

    /// A value that is valid except for keywords that a type cannot express.
    fn propose(&mut self, ty: &Type, depth: usize) -> Option<Value> {
        self.steps = self.steps.checked_sub(1)?;
        if depth > MAX_DEPTH {
            return None;
        }
        match ty {
            Type::Json => self.random.pick(&[json!("text"), json!(1), json!({}), json!([]), json!(true)]).cloned(),
            Type::Null => Some(Value::Null),
            Type::Boolean => Some(self.random.once_in(2).into()),
            Type::Integer(limits) => self.integer(limits),
            Type::Number(limits) => self.number(limits),
            Type::Text(limits) => self.text(limits).map(Value::String),
            Type::Literal(literal) => constant(literal),
            Type::Array(array) => self.array(array, depth),
            Type::Tuple(tuple) => self.tuple(tuple, depth),
            Type::Map(map) => self.map(map, depth),
            Type::Named(id) | Type::Boxed(id) => self.definition(*id, depth),
            Type::Nullable(_) if self.random.once_in(4) => Some(Value::Null),
            Type::Nullable(inner) => Some(self.propose(inner, depth).unwrap_or_default()),
            // Only the server knows valid cursors.
            Type::Cursor(_) => None,
        }
    }

    fn definition(&mut self, id: TypeId, depth: usize) -> Option<Value> {
        let definition = self.validator.types().get(id);
        if !definition.assertions.is_empty() && depth > 0 {
            // Each part is completed before the whole is tried again.
            return (0..TRIES).find_map(|_| {
                let value = self.shape(&definition.shape, depth)?;
                self.validator.check(&Type::Named(id), &value).is_ok().then_some(value)
            });
        }
        self.shape(&definition.shape, depth)
    }

    fn shape(&mut self, shape: &Shape, depth: usize) -> Option<Value> {
        match shape {
            Shape::Object(object) => self.object(object, depth + 1),
            Shape::Enum(values) => self.random.pick(&values.variants).and_then(|variant| constant(&variant.value)),
            Shape::Tagged(union) => self.tagged(union, depth + 1),
            Shape::Untagged(union) => self.untagged(union, depth + 1),
            Shape::Newtype(ty) | Shape::Alias(ty) => self.propose(ty, depth + 1),
        }
    }

    fn object(&mut self, object: &Object, depth: usize) -> Option<Value> {
        let mut members = Members::new();
        for pin in &object.pins {
            members.insert(pin.wire.clone(), constant(&pin.value)?);
        }
        for member in &object.members {
            if !self.validator.is_sent(member) {
                continue;
            }
            let required = self.validator.requires(member);
            if !required && (depth > MAX_DEPTH / 2 || self.random.once_in(2)) {
                continue;
            }
            match self.propose(&member.ty, depth) {
                Some(value) => members.insert(member.name.wire.clone(), value),
                None if required => return None,
                None => None,
            };
        }
        Some(Value::Object(members))
    }

    fn tagged(&mut self, union: &TaggedUnion, depth: usize) -> Option<Value> {
        let variant = self.random.pick(&union.variants)?;
        let tag = self.random.pick(&variant.tags)?;
        let mut value = self.propose(&variant.ty, depth)?;
        value.as_object_mut()?.insert(union.tag.clone(), tag.as_str().into());
        Some(value)
    }

    fn untagged(&mut self, union: &UntaggedUnion, depth: usize) -> Option<Value> {
        let variant = self.random.pick(&union.variants)?;
        let mut value = self.propose(&variant.ty, depth)?;
        if let Some(selector) = &union.selector
            && let Some(property) = value.get_mut(&selector.property)
            && let Some(tag) = self.random.pick(&variant.tags)
        {
            *property = if property.is_string() { tag.as_str().into() } else { serde_json::from_str(tag).ok()? };
        }
        Some(value)
    }

    fn array(&mut self, array: &Array, depth: usize) -> Option<Value> {
        let (min, max) = (array.min_items.unwrap_or(0), array.max_items.unwrap_or(LONGEST));
        let count = self.within(min, max.min(min.max(1) + 1))?;
        let (outer, must_differ) = (self.position, array.unique && min > 1);
        let item = |index| {
            self.position = if must_differ { outer + index } else { outer };
            self.propose(&array.items, depth + 1)
        };
        let items: Option<Vec<Value>> = (0..count).map(item).collect();
        self.position = outer;
        items.or_else(|| (min == 0).then(Vec::new)).map(Value::Array)
    }

    fn tuple(&mut self, tuple: &Tuple, depth: usize) -> Option<Value> {
        let further = tuple.required.saturating_sub(tuple.prefix.len());
        let rest = tuple.rest.iter().cycle().take(further);
        tuple.prefix.iter().chain(rest).map(|ty| self.propose(ty, depth + 1)).collect()
    }

    fn map(&mut self, map: &Map, depth: usize) -> Option<Value> {
        let (min, max) = (map.min_members.unwrap_or(0), map.max_members.unwrap_or(LONGEST));
        let mut members = Members::new();
        for _ in 0..self.within(min, max.min(min.max(1)))? {
            let name = self.text(map.keys.as_ref().unwrap_or(&Text::default()))?;
            match self.propose(&map.values, depth + 1) {
                Some(value) => members.insert(name, value),
                None if min > 0 => return None,
                None => None,
            };
        }
        Some(Value::Object(members))
    }

    /// A count between inclusive limits, or `None` if even the smallest is too large.
    fn within(&mut self, min: u64, max: u64) -> Option<usize> {
        let (min, max) = (usize::try_from(min).ok()?, usize::try_from(max).ok()?);
        (min as u64 <= LONGEST).then(|| self.random.within(min, max))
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
        let (min, max) = (limits.minimum.as_ref(), limits.maximum.as_ref());
        let (low, high) = (min.map(|bound| bound.value), max.map(|bound| bound.value));
        let middle = match (low, high) {
            (Some(low), Some(high)) => f64::midpoint(low, high),
            (Some(low), None) => low + 1.0,
            (None, Some(high)) => high - 1.0,
            (None, None) => 1.0,
        };
        let factor = limits.multiple_of.as_ref().and_then(|factor| factor.parse::<f64>().ok());
        let candidates =
            [middle.floor(), middle, factor.map_or(middle, |factor| times((middle / factor).ceil(), factor))];
        let ty = Type::Number(limits.clone());
        candidates.iter().map(|number| plain(*number)).find(|value| self.validator.check(&ty, value).is_ok())
    }

    fn text(&mut self, limits: &Text) -> Option<String> {
        if limits.patterns.len() + usize::from(limits.format.is_some()) < 2 {
            return self.simple_text(limits);
        }
        // A text for one pattern rarely has the format too, or matches the other patterns. A pattern next to a format
        // usually describes that format, and further patterns come from look-ahead, such as "contains a digit".
        let ty = Type::Text(limits.clone());
        (0..TRIES).find_map(|_| {
            let formatted = limits.format.map(|format| example(format, self.position, &mut self.random));
            let only = |pattern: &Pattern| Text { patterns: vec![pattern.clone()], ..Text::default() };
            let parts: Vec<String> = limits.patterns.iter().filter_map(|one| self.simple_text(&only(one))).collect();
            let mut candidates = formatted.into_iter().chain(self.simple_text(limits)).chain([parts.concat()]);
            candidates.find(|text| self.validator.check(&ty, &text.as_str().into()).is_ok())
        })
    }

    /// A text for the length and the first pattern, or else for the format.
    fn simple_text(&mut self, limits: &Text) -> Option<String> {
        let (min, max) = (limits.min_length.unwrap_or(0), limits.max_length.unwrap_or(u64::MAX));
        if min > LONGEST {
            return None;
        }
        let clamp = |length: usize| usize::try_from((length as u64).clamp(min, max.max(min))).unwrap_or(length);
        if let Some(pattern) = limits.patterns.first() {
            let regular = self.patterns.entry(pattern.rust.clone()).or_insert_with(|| Regular::new(&pattern.rust));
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
            return Some(example(format, self.position, &mut self.random));
        }
        // The number makes names unique, so it remains if the text is too long.
        let text = format!("text-{:05}", self.random.below(100_000));
        let length = clamp(text.len());
        let start = text.len().saturating_sub(length);
        Some(format!("{}{}", "a".repeat(length.saturating_sub(text.len())), text.get(start..)?))
    }
}

/// A value of a format. Those for different positions differ.
fn example(format: Format, position: usize, random: &mut Random) -> String {
    let suffix = if position == 0 { String::new() } else { position.to_string() };
    let date = match position {
        0 => "2026-01-31".to_owned(),
        _ => format!("{}-{:02}-{:02}", 2026 + position / (12 * 28), position / 28 % 12 + 1, position % 28 + 1),
    };
    match format {
        Format::Uuid => uuid(random),
        Format::DateTime => format!("{date}T12:30:00Z"),
        Format::Date => date,
        Format::Time => format!("12:{:02}:{:02}Z", (30 + position / 60) % 60, position % 60),
        Format::Duration => format!("PT{}S", 30 + position),
        Format::Uri | Format::Iri | Format::UriReference | Format::IriReference | Format::UriTemplate => {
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
    let (high, low) = (random.number(), random.number());
    format!(
        "{:08x}-{:04x}-4{:03x}-a{:03x}-{:012x}",
        high >> 32,
        (high >> 16) & 0xFFFF,
        high & 0xFFF,
        (low >> 48) & 0xFFF,
        low & 0xFFFF_FFFF_FFFF
    )
}
