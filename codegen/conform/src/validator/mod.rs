//! Checks JSON values against types of the model, and explains the first violation.

mod assertion;
mod scalar;
mod violation;

use std::cell::{Cell, RefCell};
use std::collections::{HashMap, HashSet};

use counterpart_model::{
    Additional, Array, Definition, Map, Member, Object, OneWay, Pattern, Presence, Shape, TaggedUnion, Text, Tuple,
    Type, TypeId, Types, UnionRule, UntaggedUnion,
};
use regex::Regex;
use serde_json::{Map as Members, Value};

use scalar::{integer, key, number, one_of, within};
pub use violation::Violation;
use violation::{Checked, list, wrong_type};

/// The message that contains a value. Properties can be `readOnly` or `writeOnly`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Side {
    /// The value is sent to the server.
    Request,
    /// The value is sent by the server.
    Response,
}

/// Maximum nesting of definitions. Deeper values are not checked.
const MAX_DEPTH: usize = 300;

/// Maximum number of definitions that are compared for one value, because unions of unions can need very many.
const MAX_STEPS: usize = 300_000;

/// Checks values against the types of a contract.
#[derive(Debug)]
pub struct Validator<'c> {
    types: &'c Types,
    side: Side,
    /// Compiled patterns. `None` if the crate `regex` does not support one; it then matches everything.
    patterns: RefCell<HashMap<String, Option<Regex>>>,
    depth: Cell<usize>,
    steps: Cell<usize>,
}

impl<'c> Validator<'c> {
    /// Creates a validator for values in requests or in responses.
    pub fn new(types: &'c Types, side: Side) -> Self {
        Self { types, side, patterns: RefCell::default(), depth: Cell::new(0), steps: Cell::new(0) }
    }

    /// The definitions of the contract.
    pub fn types(&self) -> &'c Types {
        self.types
    }

    /// Checks a value. The error is the first violation that is found.
    pub fn check(&self, ty: &Type, value: &Value) -> Result<(), Violation> {
        self.steps.set(MAX_STEPS);
        self.ty(ty, value)
    }

    fn ty(&self, ty: &Type, value: &Value) -> Checked {
        let require = |holds: bool, expected: &str| if holds { Ok(()) } else { Err(wrong_type(expected, value)) };
        match ty {
            Type::Json => Ok(()),
            Type::Null => require(value.is_null(), "null"),
            Type::Boolean => require(value.is_boolean(), "true or false"),
            Type::Integer(limits) => integer(limits, value),
            Type::Number(limits) => number(limits, value),
            Type::Text(text) => self.string(text, value),
            Type::Literal(literal) => one_of([literal], value),
            Type::Array(array) => self.array(array, items_of(value)?),
            Type::Tuple(tuple) => self.tuple(tuple, items_of(value)?),
            Type::Map(map) => self.map(map, members_of(value)?),
            Type::Named(id) | Type::Boxed(id) => self.definition(*id, value),
            Type::Nullable(inner) => {
                if value.is_null() {
                    Ok(())
                } else {
                    self.ty(inner, value)
                }
            }
            Type::Cursor(cursor) => self.string(&cursor.text, value),
        }
    }

    fn definition(&self, id: TypeId, value: &Value) -> Checked {
        let (depth, steps) = (self.depth.get(), self.steps.get());
        if depth == MAX_DEPTH || steps == 0 {
            return Ok(());
        }
        self.depth.set(depth + 1);
        self.steps.set(steps - 1);
        let Definition { shape, assertions, .. } = self.types.get(id);
        let checked = self.shape(shape, value).and_then(|()| self.assertions(assertions, value).map(drop));
        self.depth.set(depth);
        checked
    }

    fn shape(&self, shape: &Shape, value: &Value) -> Checked {
        match shape {
            Shape::Object(object) => self.object(object, members_of(value)?),
            Shape::Enum(values) => one_of(values.variants.iter().map(|variant| &variant.value), value),
            Shape::Tagged(union) => self.tagged(union, value),
            Shape::Untagged(union) => self.untagged(union, value),
            Shape::Newtype(ty) | Shape::Alias(ty) => self.ty(ty, value),
        }
    }

    fn string(&self, limits: &Text, value: &Value) -> Checked {
        let text = value.as_str().ok_or_else(|| wrong_type("a string", value))?;
        let text = if limits.trim { text.trim() } else { text };
        within(text.chars().count(), limits.min_length, limits.max_length, "character")?;
        if let Some(format) = limits.format.filter(|format| !format.is_match(text)) {
            return Err(Violation::new(format.message()));
        }
        limits.patterns.iter().try_for_each(|pattern| self.matches(pattern, text))
    }

    fn matches(&self, pattern: &Pattern, text: &str) -> Checked {
        let mut patterns = self.patterns.borrow_mut();
        let compiled = patterns.entry(pattern.rust.clone()).or_insert_with(|| Regex::new(&pattern.rust).ok());
        if compiled.as_ref().is_none_or(|regex| regex.is_match(text)) {
            return Ok(());
        }
        Err(Violation::new(format!("must match the pattern `{}`", pattern.ecma)))
    }

    fn array(&self, array: &Array, items: &[Value]) -> Checked {
        within(items.len(), array.min_items, array.max_items, "item")?;
        if array.unique {
            unique(items.iter().map(key), "must not contain equal items")?;
        }
        if !array.unique_by.is_empty() {
            unique_by(&array.unique_by, items)?;
        }
        each(items, |_, item| self.ty(&array.items, item))
    }

    fn tuple(&self, tuple: &Tuple, items: &[Value]) -> Checked {
        let last = tuple.rest.is_none().then_some(tuple.prefix.len() as u64);
        let most = last.into_iter().chain(tuple.max_items).min();
        within(items.len(), Some(tuple.required as u64), most, "item")?;
        each(items, |at, item| match tuple.prefix.get(at).or(tuple.rest.as_ref()) {
            Some(ty) => self.ty(ty, item),
            None => Ok(()),
        })
    }

    fn map(&self, map: &Map, members: &Members<String, Value>) -> Checked {
        within(members.len(), map.min_members, map.max_members, "property")?;
        for (name, value) in members {
            if let Some(keys) = &map.keys {
                let named = self.string(keys, &Value::String(name.clone()));
                named.map_err(|violation| violation.about_name(name))?;
            }
            self.ty(&map.values, value).map_err(|violation| violation.below(name))?;
        }
        Ok(())
    }

    fn object(&self, object: &Object, members: &Members<String, Value>) -> Checked {
        let pins = object.pins.iter().filter(|pin| pin.required).map(|pin| &pin.wire);
        let fields = object.members.iter().filter(|member| self.requires(member)).map(|member| &member.name.wire);
        let missing: Vec<&String> = pins.chain(fields).filter(|name| !members.contains_key(*name)).collect();
        if !missing.is_empty() {
            return Err(Violation::new(format!("lacks the required {}", list("property", &missing))));
        }
        let unknown: Vec<&String> = members.keys().filter(|name| !accepts_name(self, object, name)).collect();
        if !unknown.is_empty() {
            return Err(Violation::new(format!("has the unknown {}", list("property", &unknown))));
        }
        within(members.len(), object.min_members, object.max_members, "property")?;
        for (name, value) in members {
            self.member(object, name, value).map_err(|violation| violation.below(name))?;
        }
        Ok(())
    }

    /// Whether a property belongs into the messages of this side.
    pub fn is_sent(&self, member: &Member) -> bool {
        match member.one_way {
            None => true,
            Some(OneWay::ReadOnly) => self.side == Side::Response,
            Some(OneWay::WriteOnly { .. }) => self.side == Side::Request,
        }
    }

    /// Whether the messages of this side must have a property.
    pub fn requires(&self, member: &Member) -> bool {
        match member.one_way {
            None => member.presence == Presence::Required,
            Some(OneWay::ReadOnly) => self.side == Side::Response,
            Some(OneWay::WriteOnly { required }) => required && self.side == Side::Request,
        }
    }

    fn member(&self, object: &Object, name: &str, value: &Value) -> Checked {
        for patterned in object.patterns.iter().filter(|members| self.matches(&members.pattern, name).is_ok()) {
            self.ty(&patterned.values, value)?;
        }
        if let Some(pin) = object.pins.iter().find(|pin| pin.wire == name) {
            return one_of([&pin.value], value);
        }
        match (object.members.iter().find(|member| member.name.wire == name), &object.additional) {
            (Some(Member { one_way: Some(OneWay::WriteOnly { .. }), .. }), _) if self.side == Side::Response => {
                Err(Violation::new("must not be in a response, because it is `writeOnly`"))
            }
            (Some(member), _) => self.ty(&member.ty, value),
            (None, Additional::Kept { values, .. }) if !self.is_patterned(object, name) => self.ty(values, value),
            (None, _) => Ok(()),
        }
    }

    fn is_patterned(&self, object: &Object, name: &str) -> bool {
        object.patterns.iter().any(|members| self.matches(&members.pattern, name).is_ok())
    }

    fn tagged(&self, union: &TaggedUnion, value: &Value) -> Checked {
        let members = members_of(value)?;
        let Some(tag) = members.get(&union.tag) else {
            return Err(Violation::new(format!("lacks the required property `{}`", union.tag)));
        };
        let has_tag = |known: &String| tag.as_str() == Some(known);
        let Some(variant) = union.variants.iter().find(|variant| variant.tags.iter().any(has_tag)) else {
            let tags: Vec<&String> = union.variants.iter().flat_map(|variant| &variant.tags).collect();
            return Err(Violation::new(format!("must be one of {}", list("", &tags))).below(&union.tag));
        };
        if variant.carries_tag {
            return self.ty(&variant.ty, value);
        }
        let mut rest = members.clone();
        rest.remove(&union.tag);
        self.ty(&variant.ty, &Value::Object(rest))
    }

    fn untagged(&self, union: &UntaggedUnion, value: &Value) -> Checked {
        if let Some(selector) = &union.selector
            && let Some(tag) = value.get(&selector.property)
        {
            let tag = tag.as_str().map_or_else(|| tag.to_string(), str::to_owned);
            if let Some(variant) = union.variants.iter().find(|variant| variant.tags.contains(&tag)) {
                return self.ty(&variant.ty, value);
            }
            if selector.is_closed {
                let tags: Vec<&String> = union.variants.iter().flat_map(|variant| &variant.tags).collect();
                return Err(Violation::new(format!("must be one of {}", list("", &tags))).below(&selector.property));
            }
        }
        let checked: Vec<Checked> = union.variants.iter().map(|variant| self.ty(&variant.ty, value)).collect();
        alternatives(checked, union.rule).map(drop)
    }
}

/// The results of the alternatives that accept a value. If none does, the error is that of the alternative that comes
/// closest.
fn alternatives<T>(checked: Vec<Checked<T>>, rule: UnionRule) -> Checked<Vec<T>> {
    let (mut accepted, mut closest) = (Vec::new(), None::<Violation>);
    for one in checked {
        match one {
            Ok(accepting) => accepted.push(accepting),
            Err(violation) if closest.as_ref().is_none_or(|best| violation.depth() > best.depth()) => {
                closest = Some(violation);
            }
            Err(_) => {}
        }
    }
    match (accepted.len(), rule) {
        (0, _) => Err(closest.unwrap_or_else(|| Violation::new("is not allowed"))),
        (1, _) | (_, UnionRule::AnyOf) => Ok(accepted),
        (count, UnionRule::OneOf) => {
            Err(Violation::new(format!("must match one alternative of `oneOf`, and matches {count}")))
        }
    }
}

fn accepts_name(validator: &Validator<'_>, object: &Object, name: &str) -> bool {
    object.additional != Additional::Closed
        || object.pins.iter().any(|pin| pin.wire == name)
        || object.members.iter().any(|member| member.name.wire == name)
        || validator.is_patterned(object, name)
}

fn members_of(value: &Value) -> Checked<&Members<String, Value>> {
    value.as_object().ok_or_else(|| wrong_type("an object", value))
}

fn items_of(value: &Value) -> Checked<&[Value]> {
    value.as_array().map(Vec::as_slice).ok_or_else(|| wrong_type("an array", value))
}

fn each(items: &[Value], check: impl Fn(usize, &Value) -> Checked) -> Checked {
    let mut items = items.iter().enumerate();
    items.try_for_each(|(at, item)| check(at, item).map_err(|violation| violation.below(&at.to_string())))
}

fn unique(mut keys: impl Iterator<Item = String>, message: &str) -> Checked {
    let mut seen = HashSet::new();
    if keys.all(|key| seen.insert(key)) { Ok(()) } else { Err(Violation::new(message)) }
}

fn unique_by(names: &[String], items: &[Value]) -> Checked {
    let part = |item: &Value, name: &String| item.get(name).map(key).unwrap_or_default();
    let whole = |item: &Value| names.iter().map(|name| part(item, name) + "\n").collect::<String>();
    let names: Vec<&String> = names.iter().collect();
    unique(items.iter().map(whole), &format!("must not contain two items with the same {}", list("", &names)))
}
