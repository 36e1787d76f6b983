//! Small values that are valid under the old version.
//!
//! They have no optional properties and the shortest strings, so that the changed part is easy to see. The
//! [`Sampler`] takes over where keywords such as `not` reject them.

use std::collections::HashMap;

use counterpart_model::{Object, OneWay, Shape, Text, Type, TypeId, Types};
use serde_json::{Map as Members, Value, json};

use super::alternative::{Alternative, Key, alternatives};
use super::route::Hop;
use crate::json::{constant, exact};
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
    /// `None` while the value of a definition is being built, which ends the recursion of one that contains itself.
    smallest: HashMap<TypeId, Option<Value>>,
    patterns: HashMap<String, Option<Regular>>,
}

impl<'c> Values<'c> {
    pub(super) fn new(types: &'c Types) -> Self {
        let (validator, sampler) = (Validator::new(types, Side::Request), Sampler::new(types, 0));
        Self { validator, sampler, smallest: HashMap::new(), patterns: HashMap::new() }
    }

    pub(super) fn types(&self) -> &'c Types {
        self.validator.types()
    }

    pub(super) fn is_valid(&self, ty: &Type, value: &Value) -> bool {
        self.validator.check(ty, value).is_ok()
    }

    /// Puts a value into the objects and arrays of a route.
    pub(super) fn surround(&mut self, hops: &[Hop], value: Value) -> Option<Value> {
        hops.iter().rev().try_fold(value, |inner, hop| {
            let bare = match hop.key {
                Key::Index(index) => self.with_items(&hop.container, (index + 1).max(least_items(&hop.container.ty))),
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
        let (Type::Named(id) | Type::Boxed(id)) = ty else { return self.first_valid(ty) };
        if let Some(known) = self.smallest.get(id) {
            return known.clone();
        }
        self.smallest.insert(*id, None);
        let found = self.first_valid(ty);
        self.smallest.insert(*id, found.clone());
        found
    }

    fn first_valid(&mut self, ty: &Type) -> Option<Value> {
        let all = alternatives(self.types(), ty);
        let bare = all.iter().find_map(|one| self.bare(one).filter(|value| self.is_valid(ty, value)));
        let larger =
            |values: &mut Self, one| values.with_one_more(one).into_iter().find(|value| values.is_valid(ty, value));
        bare.or_else(|| all.iter().find_map(|one| larger(self, one))).or_else(|| self.sampler.value(ty))
    }

    /// A value with only the parts that the type requires. It may break the assertions of a definition.
    pub(super) fn bare(&mut self, alternative: &Alternative) -> Option<Value> {
        let value = match (&alternative.ty, alternative.shape(self.types())) {
            (_, Some(Shape::Object(object))) => self.required_properties(object)?,
            (_, Some(Shape::Enum(values))) => constant(&values.variants.first()?.value)?,
            (Type::Array(_) | Type::Tuple(_), _) => self.with_items(alternative, least_items(&alternative.ty))?,
            (Type::Map(map), _) => self.with_properties(alternative, size(map.min_members))?,
            (Type::Text(text), _) => self.text(text, 0)?.into(),
            (Type::Boolean, _) => true.into(),
            (ty @ (Type::Integer(_) | Type::Number(_) | Type::Json), _) => {
                Some(json!(1)).filter(|one| self.is_valid(ty, one)).or_else(|| self.sampler.value(ty))?
            }
            (ty, _) => self.sampler.value(ty)?,
        };
        Some(alternative.tagged(value))
    }

    fn required_properties(&mut self, object: &Object) -> Option<Value> {
        let mut members = Members::new();
        for pin in object.pins.iter().filter(|pin| pin.required) {
            members.insert(pin.wire.clone(), constant(&pin.value)?);
        }
        for member in &object.members {
            if self.validator.requires(member) {
                members.insert(member.name.wire.clone(), self.smallest(&member.ty)?);
            }
        }
        Some(members.into())
    }

    /// The bare object with each of its other properties in turn.
    pub(super) fn with_one_more(&mut self, alternative: &Alternative) -> Vec<Value> {
        let Some(Value::Object(bare)) = self.bare(alternative) else { return Vec::new() };
        let mut names = self.named_properties(alternative);
        names.extend(self.unnamed_properties(alternative));
        names.retain(|name| !bare.contains_key(name));
        let larger = names.into_iter().filter_map(|name| {
            let mut members = bare.clone();
            members.insert(name.clone(), self.child(alternative, &Key::Name(name))?);
            Some(members.into())
        });
        larger.collect()
    }

    /// An object with at least this many properties.
    pub(super) fn with_properties(&mut self, alternative: &Alternative, count: usize) -> Option<Value> {
        let mut members = match alternative.object(self.types()) {
            Some(object) => alternative.tagged(self.required_properties(object)?).as_object()?.clone(),
            None => Members::new(),
        };
        let mut named = self.named_properties(alternative).into_iter();
        for number in 0..2 * count.min(MAX_ITEMS) + named.len() {
            if members.len() >= count {
                break;
            }
            let name = named.next().or_else(|| self.property_name(alternative, number))?;
            let value = self.child(alternative, &Key::Name(name.clone()))?;
            members.entry(name).or_insert(value);
        }
        (members.len() >= count).then(|| members.into())
    }

    /// An array with this many items, which differ if they have to.
    pub(super) fn with_items(&mut self, alternative: &Alternative, count: usize) -> Option<Value> {
        if count > MAX_ITEMS {
            return None;
        }
        match &alternative.ty {
            Type::Array(array) if count > 1 && (array.unique || !array.unique_by.is_empty()) => {
                self.distinct(&array.items, count).map(Value::Array)
            }
            Type::Array(array) if count > 1 => Some(vec![self.smallest(&array.items)?; count].into()),
            _ => (0..count).map(|index| self.child(alternative, &Key::Index(index))).collect(),
        }
    }

    fn distinct(&mut self, ty: &Type, count: usize) -> Option<Vec<Value>> {
        let all = alternatives(self.types(), ty);
        let mut items: Vec<Value> = Vec::new();
        for number in 0..3 * count + SAMPLES {
            let alternative = all.get(number.checked_rem(all.len())?)?;
            let item = match (&alternative.ty, alternative.shape(self.types())) {
                (Type::Text(text), _) => self.text(text, number).map(Value::String),
                (Type::Integer(limits), _) => exact(limits.minimum.max(0) + number as i128),
                (Type::Number(_) | Type::Json, _) => Some(number.into()),
                (_, Some(Shape::Enum(values))) => values.variants.get(number).and_then(|one| constant(&one.value)),
                _ => None,
            };
            let item = item.filter(|item| self.is_valid(ty, item)).or_else(|| self.sampler.value(ty));
            items.extend(item.filter(|item| !items.contains(item)));
            if items.len() == count {
                return Some(items);
            }
        }
        None
    }

    pub(super) fn samples(&mut self, alternative: &Alternative) -> Vec<Value> {
        let found = (0..SAMPLES).map_while(|_| self.sampler.value(&alternative.ty));
        found.map(|value| alternative.tagged(value)).collect()
    }

    fn child(&mut self, alternative: &Alternative, key: &Key) -> Option<Value> {
        self.smallest(&alternative.child(self.types(), key)?)
    }

    fn named_properties(&self, alternative: &Alternative) -> Vec<String> {
        let Some(object) = alternative.object(self.types()) else { return Vec::new() };
        let sent = object.members.iter().filter(|member| member.one_way != Some(OneWay::ReadOnly));
        sent.map(|member| &member.name.wire).chain(object.pins.iter().map(|pin| &pin.wire)).cloned().collect()
    }

    /// A name that the schema does not list, and one for each of its `patternProperties`.
    pub(super) fn unnamed_properties(&mut self, alternative: &Alternative) -> Vec<String> {
        let patterns = alternative.object(self.types()).into_iter().flat_map(|object| &object.patterns);
        let mut names = Vec::from_iter(self.property_name(alternative, 0));
        names.extend(
            patterns.filter_map(|members| {
                self.text(&Text { patterns: vec![members.pattern.clone()], ..Text::default() }, 0)
            }),
        );
        names
    }

    fn property_name(&mut self, alternative: &Alternative, number: usize) -> Option<String> {
        if let Type::Map(map) = &alternative.ty
            && let Some(keys) = &map.keys
        {
            return self.text(keys, number);
        }
        let taken = self.named_properties(alternative);
        let name = |number| if number == 0 { "other".to_owned() } else { format!("other{number}") };
        (number..=number + taken.len()).map(name).find(|name| !taken.contains(name))
    }

    /// A short valid string. Those of different numbers mostly differ.
    fn text(&mut self, limits: &Text, number: usize) -> Option<String> {
        let ty = Type::Text(limits.clone());
        let plain = if number == 0 { "a".to_owned() } else { format!("a{number}") };
        let plain = format!("{plain:a>width$}", width = size(limits.min_length).min(usize::from(u16::MAX)));
        if limits.format.is_none() && self.is_valid(&ty, &plain.as_str().into()) {
            return Some(plain);
        }
        let found = (0..if number == 0 { SAMPLES } else { 1 }).map_while(|_| self.sampler.value(&ty));
        let found = found.filter_map(|value| value.as_str().map(str::to_owned));
        found.min_by_key(|text| (text.is_empty(), !text.bytes().all(|byte| byte.is_ascii_graphic()), text.len()))
    }

    /// Strings of a length that may be valid.
    pub(super) fn texts_of_length(&mut self, limits: &Text, length: usize) -> Vec<String> {
        let mut found = vec!["a".repeat(length)];
        if let Some(pattern) = limits.patterns.first() {
            let regular = self.patterns.entry(pattern.rust.clone()).or_insert_with(|| Regular::new(&pattern.rust));
            found.extend(regular.as_ref().and_then(|regular| regular.of_length(length, self.sampler.random())));
        } else if let Some(text) = limits.format.and_then(|_| self.text(limits, 0)) {
            found.extend((0..SAMPLES).filter_map(|_| stretched(&text, length, self.sampler.random())));
        }
        found
    }
}

fn least_items(ty: &Type) -> usize {
    match ty {
        Type::Array(array) => size(array.min_items),
        Type::Tuple(tuple) => tuple.required,
        _ => 0,
    }
}

fn size(limit: Option<u64>) -> usize {
    usize::try_from(limit.unwrap_or(0)).unwrap_or(usize::MAX)
}
