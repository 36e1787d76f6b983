//! Small values that are valid under the old version.
//!
//! They have no optional properties and the shortest strings, so that the changed part is easy to
//! see. The [`Sampler`] takes over where keywords such as `not` reject them.

use std::collections::HashMap;

use counterpart_model::{Array, Literal, Map, Member, OneWay, Shape, Text, Type, TypeId, Types};
use serde_json::Value;

use super::alternative::{Alternative, Key, alternatives};
use super::route::Hop;
use crate::budget::Budget;
use crate::build::{Place, Policy, least, walk};
use crate::json::{constant, literal};
use crate::{Regular, Sampler, Side, Validator, stretched};

/// Longer strings are not generated.
pub(super) const MAX_CHARACTERS: usize = 100_000;

/// Larger arrays and objects are not generated.
const MAX_ITEMS: usize = 2_000;

/// The number of random values that are tried where no constructed one fits.
const SAMPLES: usize = 12;

#[derive(Debug)]
pub(super) struct Values<'c> {
    validator: Validator<'c>,
    sampler: Sampler<'c>,
    /// `None` while the value of a definition is being built, which ends the recursion of one that
    /// contains itself.
    smallest: HashMap<TypeId, Option<Literal>>,
    patterns: HashMap<String, Option<Regular>>,
    /// Set when a route is given up because of its length.
    pub(super) is_too_deep: bool,
}

impl<'c> Values<'c> {
    pub(super) fn new(types: &'c Types, budget: &Budget) -> Self {
        let validator = Validator::new(types, Side::Request).with_budget(budget);
        let sampler = Sampler::new(types, 0).with_budget(budget);
        Self {
            validator,
            sampler,
            smallest: HashMap::new(),
            patterns: HashMap::new(),
            is_too_deep: false,
        }
    }

    pub(super) fn types(&self) -> &'c Types {
        self.validator.types()
    }

    pub(super) fn budget(&self) -> &Budget {
        &self.validator.budget
    }

    /// Returns true if the value is valid, and the budget allowed checking it.
    pub(super) fn is_valid(&self, ty: &Type, value: &Value) -> bool {
        !self.budget().is_exhausted() && self.validator.check(ty, value).is_ok()
    }

    /// Puts a value into the objects and arrays of a route.
    pub(super) fn surround(&mut self, hops: &[Hop], value: Value) -> Option<Value> {
        hops.iter().rev().try_fold(value, |inner, hop| {
            let bare = match hop.key {
                Key::Index(index) => {
                    self.with_items(&hop.container, (index + 1).max(least_items(&hop.container.ty)))
                }
                Key::Name(_) => self.bare(&hop.container),
            };
            self.filled(hop, bare, &inner).or_else(|| {
                let mut larger = self.with_one_more(&hop.container);
                larger.extend(self.samples(&hop.container));
                larger.into_iter().find_map(|outer| self.filled(hop, Some(outer), &inner))
            })
        })
    }

    fn filled(&self, hop: &Hop, outer: Option<Value>, inner: &Value) -> Option<Value> {
        let mut outer = outer?;
        match &hop.key {
            Key::Name(name) => drop(outer.as_object_mut()?.insert(name.clone(), inner.clone())),
            Key::Index(index) => outer.get_mut(index)?.clone_from(inner),
        }
        self.is_valid(&hop.ty, &outer).then_some(outer)
    }

    /// A small valid value.
    pub(super) fn smallest(&mut self, ty: &Type) -> Option<Value> {
        constant(&self.value(ty, Place::default())?)
    }

    /// A value with only the parts that the type requires. It may break the assertions of a
    /// definition.
    pub(super) fn bare(&mut self, alternative: &Alternative) -> Option<Value> {
        match (&alternative.ty, alternative.shape(self.types())) {
            (_, Some(Shape::Object(_))) => self.with_properties(alternative, 0),
            (_, Some(Shape::Enum(values))) => constant(&values.variants.first()?.value),
            (Type::Array(_) | Type::Tuple(_), _) => {
                self.with_items(alternative, least_items(&alternative.ty))
            }
            (Type::Map(map), _) => self.with_properties(alternative, least(map.min_members)),
            (ty, _) => self.smallest(ty),
        }
    }

    /// The bare object with each of its other properties in turn.
    pub(super) fn with_one_more(&mut self, alternative: &Alternative) -> Vec<Value> {
        let Some(Value::Object(bare)) = self.bare(alternative) else { return Vec::new() };
        let mut names = self.named_properties(alternative);
        names.extend(self.unnamed_properties(alternative));
        names.retain(|name| !bare.contains_key(name));
        let larger = names.into_iter().filter_map(|name| {
            let child = self.child(alternative, &Key::Name(name.clone()))?;
            self.budget().spend(bare.len());
            let mut members = bare.clone();
            members.insert(name, child);
            Some(members.into())
        });
        larger.collect()
    }

    /// An object with at least this many properties.
    pub(super) fn with_properties(
        &mut self,
        alternative: &Alternative,
        count: usize,
    ) -> Option<Value> {
        if count > MAX_ITEMS {
            return None;
        }
        let any = Map { values: Type::Json, keys: None, min_members: None, max_members: None };
        let built = match (&alternative.ty, alternative.object(self.types())) {
            (_, Some(object)) => {
                Literal::Object(walk::properties(self, object, count, Place::default())?)
            }
            (Type::Map(map), _) => walk::entries(self, map, count, Place::default()),
            _ => walk::entries(self, &any, count, Place::default()),
        };
        alternative
            .tagged(built)
            .filter(|value| value.as_object().is_some_and(|members| members.len() >= count))
    }

    /// An array with this many items, which differ if they have to.
    pub(super) fn with_items(&mut self, alternative: &Alternative, count: usize) -> Option<Value> {
        let any = Array {
            items: Type::Json,
            min_items: None,
            max_items: None,
            unique: false,
            unique_by: Vec::new(),
        };
        constant(&match &alternative.ty {
            _ if count > MAX_ITEMS => None,
            Type::Array(array) => walk::items(self, array, count..=count, Place::default()),
            Type::Tuple(tuple) => walk::positions(self, tuple, count, Place::default()),
            _ => walk::items(self, &any, count..=count, Place::default()),
        }?)
    }

    pub(super) fn samples(&mut self, alternative: &Alternative) -> Vec<Value> {
        let found = (0..SAMPLES).map_while(|_| self.sampler.value(&alternative.ty));
        found.filter_map(|value| alternative.tagged(literal(value))).collect()
    }

    fn child(&mut self, alternative: &Alternative, key: &Key) -> Option<Value> {
        self.smallest(&self.child_type(alternative, key)?)
    }

    /// Like [`Alternative::child`], within the budget.
    pub(super) fn child_type(&self, alternative: &Alternative, key: &Key) -> Option<Type> {
        self.budget().step()?;
        self.budget().scan(alternative.object(self.types()).map_or(0, |one| one.members.len()));
        alternative.child(self.types(), key)
    }

    fn named_properties(&self, alternative: &Alternative) -> Vec<String> {
        let Some(object) = alternative.object(self.types()) else { return Vec::new() };
        let sent = object.members.iter().filter(|member| member.one_way != Some(OneWay::ReadOnly));
        sent.map(|member| &member.name.wire)
            .chain(object.pins.iter().map(|pin| &pin.wire))
            .cloned()
            .collect()
    }

    /// A name that the schema does not list, and one for each of its `patternProperties`.
    pub(super) fn unnamed_properties(&mut self, alternative: &Alternative) -> Vec<String> {
        let patterns =
            alternative.object(self.types()).into_iter().flat_map(|object| &object.patterns);
        let mut names = Vec::from_iter(self.property_name(alternative));
        names.extend(patterns.filter_map(|members| {
            self.text(&Text { patterns: vec![members.pattern.clone()], ..Text::default() }, 0)
        }));
        names
    }

    fn property_name(&mut self, alternative: &Alternative) -> Option<String> {
        if let Type::Map(map) = &alternative.ty
            && let Some(keys) = &map.keys
        {
            return self.text(keys, 0);
        }
        let taken = self.named_properties(alternative);
        let name = |number| if number == 0 { "other".to_owned() } else { format!("other{number}") };
        (0..=taken.len()).map(name).find(|name| !taken.contains(name))
    }

    /// A short valid string. Those of different numbers mostly differ.
    fn text(&mut self, limits: &Text, number: usize) -> Option<String> {
        let ty = Type::Text(limits.clone());
        let plain = if number == 0 { "a".to_owned() } else { format!("a{number}") };
        let plain = format!(
            "{plain:a>width$}",
            width = least(limits.min_length).min(usize::from(u16::MAX))
        );
        if limits.format.is_none() && self.is_valid(&ty, &plain.as_str().into()) {
            return Some(plain);
        }
        let found =
            (0..if number == 0 { SAMPLES } else { 1 }).map_while(|_| self.sampler.value(&ty));
        let found = found.filter_map(|value| value.as_str().map(str::to_owned));
        found.min_by_key(|text| {
            (text.is_empty(), !text.bytes().all(|byte| byte.is_ascii_graphic()), text.len())
        })
    }

    /// Strings of a length that may be valid.
    pub(super) fn texts_of_length(&mut self, limits: &Text, length: usize) -> Vec<String> {
        self.budget().scan(length);
        let mut found = vec!["a".repeat(length)];
        if let Some(pattern) = limits.patterns.first() {
            let regular = self
                .patterns
                .entry(pattern.rust.clone())
                .or_insert_with(|| Regular::new(&pattern.rust));
            found.extend(
                regular
                    .as_ref()
                    .and_then(|regular| regular.of_length(length, self.sampler.random())),
            );
        } else if let Some(text) = limits.format.and_then(|_| self.text(limits, 0)) {
            found.extend(
                (0..SAMPLES).filter_map(|_| stretched(&text, length, self.sampler.random())),
            );
        }
        found
    }
}

impl<'c> Policy<'c> for Values<'c> {
    type Source = ();

    const HAS_FIXED_PARTS: bool = false;
    const KEY: Option<&'static str> = Some("other");

    fn validator(&self) -> &Validator<'c> {
        &self.validator
    }

    fn value(&mut self, ty: &Type, place: Place<'_>) -> Option<Literal> {
        walk::value(self, ty, place)
    }

    fn scalar(&mut self, ty: &Type, place: Place<'_>) -> Option<Literal> {
        let offset = i128::try_from(place.variation).ok()?;
        let number = match ty {
            Type::Text(text) => return self.text(text, place.variation).map(Literal::String),
            Type::Cursor(cursor) => {
                return self.text(&cursor.text, place.variation).map(Literal::String);
            }
            Type::Boolean => return Some(Literal::Boolean(place.variation.is_multiple_of(2))),
            // Counts up from 1, and then down from the maximum.
            Type::Integer(limits) => match limits.minimum.max(1) + offset {
                number if number > limits.maximum => limits.maximum - offset,
                number => number,
            },
            _ => 1 + offset,
        };
        let number =
            Some(Literal::Integer(number)).filter(|number| self.validator.allows(ty, number));
        number.or_else(|| self.sampler.value(ty).map(literal))
    }

    fn wants(&mut self, _: &Member, _: usize, _: Place<'_>) -> bool {
        false
    }

    fn item_count(&mut self, _: &Array, _: Place<'_>) -> usize {
        0
    }

    fn entry_count(&mut self, _: &Map, _: Place<'_>) -> usize {
        0
    }

    fn fallback(&mut self, ty: &Type) -> Option<Literal> {
        let all = alternatives(&self.validator, ty);
        let larger = all.iter().find_map(|one| {
            self.with_one_more(one).into_iter().find(|value| self.is_valid(ty, value))
        });
        larger.or_else(|| self.sampler.value(ty)).map(literal)
    }

    fn definition(&mut self, id: TypeId, place: Place<'_>) -> Option<Literal> {
        if place.variation > 0 {
            // A type with parts may have only one smallest value.
            let ty = Type::Named(id);
            let types = self.types();
            let has_parts = match types.behind(&ty) {
                Type::Named(id) | Type::Boxed(id) => {
                    !matches!(types.get(*id).shape, Shape::Enum(_))
                }
                other => matches!(other, Type::Array(_) | Type::Tuple(_) | Type::Map(_)),
            };
            return if has_parts {
                self.sampler.value(&ty).map(literal)
            } else {
                walk::definition(self, id, place)
            };
        }
        if let Some(known) = self.smallest.get(&id) {
            // Each level of required properties can double the size of the smallest value.
            self.budget().spend(known.as_ref().map_or(0, value_count));
            return known.clone();
        }
        self.smallest.insert(id, None);
        let found = walk::definition(self, id, Place::default());
        self.smallest.insert(id, found.clone());
        found
    }
}

/// The number of values in a literal, including itself.
fn value_count(literal: &Literal) -> usize {
    1 + match literal {
        Literal::Array(items) => items.iter().map(value_count).sum(),
        Literal::Object(members) => members.iter().map(|(_, value)| value_count(value)).sum(),
        _ => 0_usize,
    }
}

fn least_items(ty: &Type) -> usize {
    match ty {
        Type::Array(array) => least(array.min_items),
        Type::Tuple(tuple) => tuple.required,
        _ => 0,
    }
}
