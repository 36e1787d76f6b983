//! Checks JSON values against types of the model, and explains the first violation.

mod assertion;
mod kinds;
mod memory;
mod scalar;
mod union;
mod violation;

use std::cell::{Cell, RefCell};
use std::collections::{HashMap, HashSet};

use counterpart_model::{
    Additional, Array, Definition, Direction, JsonType, Literal, Map, Member, Object, OneWay,
    Pattern, Presence, Shape, Text, Tuple, Type, TypeId, Types,
};
use regex::Regex;
use serde_json::Value;

use crate::budget::Budget;
use crate::fault::{Fault, Rule, Unit, type_of};
use crate::json::constant;
use memory::{Memory, Question, address};
use scalar::{integer, key, number, one_of, within};
use union::{HiddenTag, Members};
pub use violation::Violation;

/// The result of a check.
type Checked<T = ()> = Result<T, Fault>;

/// The message that contains a value. Properties can be `readOnly` or `writeOnly`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Side {
    /// The value is sent to the server.
    Request,
    /// The value is sent by the server.
    Response,
}

/// Maximum nesting of definitions: three for each of the 128 levels that JSON can have here, and
/// some to spare.
const MAX_DEPTH: usize = 400;

/// Checks values against the types of a contract.
#[derive(Debug)]
pub struct Validator<'c> {
    types: &'c Types,
    side: Side,
    /// Compiled patterns. `None` if the crate `regex` does not support one; it then matches
    /// everything.
    patterns: RefCell<HashMap<String, Option<Regex>>>,
    depth: Cell<usize>,
    /// Set once a check has reached [`MAX_DEPTH`]. A violation alone would count as a success under
    /// `not`.
    is_too_deep: Cell<bool>,
    memory: RefCell<Memory>,
    hidden: RefCell<Vec<HiddenTag>>,
    /// The budget of the search that this validator works for.
    pub(crate) budget: Budget,
}

impl<'c> Validator<'c> {
    /// Creates a validator for values in requests or in responses.
    pub fn new(types: &'c Types, side: Side) -> Self {
        Self {
            types,
            side,
            patterns: RefCell::default(),
            depth: Cell::new(0),
            is_too_deep: Cell::new(false),
            memory: RefCell::default(),
            hidden: RefCell::default(),
            budget: Budget::default(),
        }
    }

    pub(crate) fn with_budget(self, budget: &Budget) -> Self {
        Self { budget: budget.clone(), ..self }
    }

    /// The definitions of the contract.
    pub fn types(&self) -> &'c Types {
        self.types
    }

    /// Checks a value. The error is the first violation that is found.
    ///
    /// The time grows with the size of the value. A value within more than 400 nested definitions
    /// is not judged: the error then [says so](Violation::is_limit).
    pub fn check(&self, ty: &Type, value: &Value) -> Result<(), Violation> {
        self.find_fault(ty, value).map_err(|fault| fault.violation())
    }

    /// Checks a value, with the broken rule as data.
    #[doc(hidden)]
    pub fn find_fault(&self, ty: &Type, value: &Value) -> Result<(), Fault> {
        let checked = self.ty(ty, value);
        self.memory.take();
        if self.is_too_deep.take() { Err(Fault::new(Rule::TooDeep)) } else { checked }
    }

    /// Whether a literal is valid.
    pub fn allows(&self, ty: &Type, literal: &Literal) -> bool {
        constant(literal).is_some_and(|value| self.check(ty, &value).is_ok())
    }

    fn ty(&self, ty: &Type, value: &Value) -> Checked {
        self.budget.spend(1);
        match ty {
            Type::Json => Ok(()),
            Type::Null if value.is_null() => Ok(()),
            Type::Null => Err(Fault::wrong_type(&[JsonType::Null], value)),
            Type::Boolean if value.is_boolean() => Ok(()),
            Type::Boolean => Err(Fault::new(Rule::Boolean { found: type_of(value) })),
            Type::Integer(limits) => integer(limits, value),
            Type::Number(limits) => number(limits, value),
            Type::Text(text) => self.string(text, value),
            Type::Literal(literal) => one_of([literal], &self.visible(value)),
            Type::Array(array) => self.array(array, items_of(value)?),
            Type::Tuple(tuple) => self.tuple(tuple, items_of(value)?),
            Type::Map(map) => self.map(map, &self.members(value)?),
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
        let definition = self.types.get(id);
        let question = can_branch(definition).then(|| Question {
            definition: id,
            part: address(value),
            hidden: self.hidden_tags(value),
        });
        if let Some(known) =
            question.as_ref().and_then(|question| self.memory.borrow_mut().recall_or_open(question))
        {
            return known;
        }
        let checked = self.within_depth(definition, value);
        if let Some(question) = question {
            self.memory.borrow_mut().close(question, checked.clone());
        }
        checked
    }

    fn within_depth(&self, definition: &Definition, value: &Value) -> Checked {
        let depth = self.depth.get();
        if depth == MAX_DEPTH || self.is_too_deep.get() {
            self.is_too_deep.set(true);
            return Err(Fault::new(Rule::TooDeep));
        }
        self.depth.set(depth + 1);
        let mut checked = self.shape(&definition.shape, value);
        if checked.is_ok() && !definition.assertions.is_empty() {
            let request = self.side == Side::Request;
            let direction = Direction { request, response: !request };
            let assertions = self.types().directed_assertions(definition, direction);
            checked = self.assertions(&assertions, value).map(drop);
        }
        self.depth.set(depth);
        checked
    }

    /// Checks the name of a property. Its address is soon that of another name, so it gets a memory
    /// of its own.
    fn name<T>(&self, name: &str, check: impl FnOnce(&Value) -> Checked<T>) -> Checked<T> {
        let outer = self.memory.take();
        let checked = check(&name.into());
        self.memory.replace(outer);
        checked.map_err(|fault| fault.about_name(name))
    }

    fn shape(&self, shape: &Shape, value: &Value) -> Checked {
        match shape {
            Shape::Object(object) => self.object(object, &self.members(value)?),
            Shape::Enum(values) => {
                self.budget.scan(values.variants.len());
                one_of(values.variants.iter().map(|variant| &variant.value), &self.visible(value))
            }
            Shape::Tagged(union) => self.tagged(union, value),
            Shape::Untagged(union) => self.untagged(union, value),
            Shape::Newtype(ty) | Shape::Alias(ty) => self.ty(ty, value),
        }
    }

    fn string(&self, limits: &Text, value: &Value) -> Checked {
        let text = value.as_str().ok_or_else(|| Fault::wrong_type(&[JsonType::String], value))?;
        let text = if limits.trim { text.trim() } else { text };
        within(text.chars().count(), limits.min_length, limits.max_length, Unit::Character)?;
        if let Some(format) = limits.format.filter(|format| !format.is_match(text)) {
            return Err(Fault::new(Rule::Format(format)));
        }
        limits.patterns.iter().try_for_each(|pattern| self.matches(pattern, text))
    }

    fn matches(&self, pattern: &Pattern, text: &str) -> Checked {
        self.budget.scan(text.len());
        let mut patterns = self.patterns.borrow_mut();
        let compiled = patterns
            .entry(pattern.rust.clone())
            .or_insert_with(|| crate::regular::compile(&pattern.rust));
        if compiled.as_ref().is_none_or(|regex| regex.is_match(text)) {
            return Ok(());
        }
        Err(Fault::new(Rule::Pattern(pattern.ecma.clone())))
    }

    fn array(&self, array: &Array, items: &[Value]) -> Checked {
        within(items.len(), array.min_items, array.max_items, Unit::Item)?;
        if array.unique {
            unique(items.iter().map(key), || Rule::Unique)?;
        }
        if !array.unique_by.is_empty() {
            unique_by(&array.unique_by, items)?;
        }
        each(items, |_, item| self.ty(&array.items, item))
    }

    fn tuple(&self, tuple: &Tuple, items: &[Value]) -> Checked {
        let last = tuple.rest.is_none().then_some(tuple.prefix.len() as u64);
        let most = last.into_iter().chain(tuple.max_items).min();
        within(items.len(), Some(tuple.required as u64), most, Unit::Item)?;
        each(items, |at, item| match tuple.prefix.get(at).or(tuple.rest.as_ref()) {
            Some(ty) => self.ty(ty, item),
            None => Ok(()),
        })
    }

    fn map(&self, map: &Map, members: &Members<'_>) -> Checked {
        within(members.len(), map.min_members, map.max_members, Unit::Property)?;
        for (name, value) in members.entries() {
            if let Some(keys) = &map.keys {
                self.name(name, |name| self.string(keys, name))?;
            }
            self.ty(&map.values, value).map_err(|fault| fault.below(name))?;
        }
        Ok(())
    }

    fn object(&self, object: &Object, members: &Members<'_>) -> Checked {
        self.budget.scan(object.members.len() * (1 + members.len()));
        let pins = object.pins.iter().filter(|pin| pin.required).map(|pin| &pin.wire);
        let fields = object
            .members
            .iter()
            .filter(|member| self.requires(member))
            .map(|member| &member.name.wire);
        let missing: Vec<&String> = pins.chain(fields).filter(|name| !members.has(name)).collect();
        if !missing.is_empty() {
            return Err(Fault::missing(&missing));
        }
        self.known_names(object, members)?;
        within(members.len(), object.min_members, object.max_members, Unit::Property)?;
        for (name, value) in members.entries() {
            self.member(object, name, value).map_err(|fault| fault.below(name))?;
        }
        Ok(())
    }

    fn known_names(&self, object: &Object, members: &Members<'_>) -> Checked {
        let unknown: Vec<String> =
            members.names().filter(|name| !accepts_name(self, object, name)).cloned().collect();
        if unknown.is_empty() { Ok(()) } else { Err(Fault::new(Rule::Unknown(unknown))) }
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
        for patterned in
            object.patterns.iter().filter(|members| self.matches(&members.pattern, name).is_ok())
        {
            self.ty(&patterned.values, value)?;
        }
        if let Some(pin) = object.pin(name) {
            return one_of([&pin.value], value);
        }
        match (object.member(name), &object.additional) {
            (Some(member), _) if self.is_forbidden(member) => Err(Fault::new(Rule::WriteOnly)),
            (Some(member), _) => self.ty(&member.ty, value),
            (None, Additional::Kept { values, .. }) if !self.is_patterned(object, name) => {
                self.ty(values, value)
            }
            (None, _) => Ok(()),
        }
    }

    fn is_forbidden(&self, member: &Member) -> bool {
        self.side == Side::Response && !self.is_sent(member)
    }

    fn is_patterned(&self, object: &Object, name: &str) -> bool {
        object.patterns.iter().any(|members| self.matches(&members.pattern, name).is_ok())
    }
}

/// Whether a definition can apply several schemas to one part of a value. Only then can a question
/// come up twice.
fn can_branch(definition: &Definition) -> bool {
    let has_several = match &definition.shape {
        Shape::Tagged(_) | Shape::Untagged(_) => true,
        Shape::Object(object) => !object.patterns.is_empty(),
        Shape::Enum(_) | Shape::Newtype(_) | Shape::Alias(_) => false,
    };
    has_several || !definition.assertions.is_empty()
}

fn accepts_name(validator: &Validator<'_>, object: &Object, name: &str) -> bool {
    object.additional != Additional::Closed
        || object.declares(name)
        || validator.is_patterned(object, name)
}

fn items_of(value: &Value) -> Checked<&[Value]> {
    value.as_array().map(Vec::as_slice).ok_or_else(|| Fault::wrong_type(&[JsonType::Array], value))
}

fn each(items: &[Value], check: impl Fn(usize, &Value) -> Checked) -> Checked {
    let mut items = items.iter().enumerate();
    items.try_for_each(|(at, item)| check(at, item).map_err(|fault| fault.below(&at.to_string())))
}

fn unique(mut keys: impl Iterator<Item = String>, rule: impl FnOnce() -> Rule) -> Checked {
    let mut seen = HashSet::new();
    if keys.all(|key| seen.insert(key)) { Ok(()) } else { Err(Fault::new(rule())) }
}

fn unique_by(names: &[String], items: &[Value]) -> Checked {
    let part = |item: &Value, name: &String| item.get(name).map_or_default(key);
    let whole = |item: &Value| names.iter().map(|name| part(item, name) + "\n").collect::<String>();
    unique(items.iter().map(whole), || Rule::UniqueBy(names.to_vec()))
}
