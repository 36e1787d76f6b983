//! Reads and writes the properties of a struct, and keeps what its fields cannot hold.

use std::fmt;
use std::ops::{Deref, DerefMut};

use serde_json::{Map, Value};

use crate::Violation;
use crate::merge::merge;
use crate::part::{Part, Read};

/// The parts of an object that don't fit its struct's fields. They're preserved on serialization.
///
/// It acts as a map of unknown properties, plus optional properties whose field is `None` because
/// the value was `null` or had the wrong type. Insert entries to write such properties yourself. A
/// field that's set takes precedence over a map entry.
///
/// It also records the original form of known fields: whether a required field was missing, or a
/// k8s-openapi type had unknown properties. Assign `Unrecognized::default()` to clear everything.
///
/// A required property that's missing or has the wrong type is read as an empty value. For example,
/// if the required string `bucket` is `7` in the cluster, the field is `""`. If you leave the field
/// unchanged, `7` is written back. If you assign a different string, that's written instead.
///
/// If a k8s-openapi type has unknown properties, your changes are applied to its original JSON.
/// When you modify a list inside such a value, the serializer has to match each item to its
/// original. It first looks for an equal item, then for one with the same key, such as `name`.
/// Failing that, it matches by position, provided you haven't added or removed any items. A
/// positional match also requires some of the item's properties to be unchanged. Unmatched items
/// are treated as new and don't inherit any unknown properties.
#[derive(Clone, Default)]
pub struct Unrecognized {
    properties: Map<String, Value>,
    /// In a box, because it is rare and every struct has this field.
    memory: Option<Box<Memory>>,
}

#[derive(Debug, Clone, Default)]
struct Memory {
    originals: Vec<Original>,
    /// Those that the object had when it was read. Only the struct of a kind has any.
    violations: Vec<Violation>,
    /// The object as it was read, if its kind has rules in CEL. As text, it takes a fraction of the
    /// memory.
    as_read: Option<String>,
    /// Set if the struct stands for an optional `spec` that the program has not assigned.
    is_placeholder: bool,
}

/// A property that its field would not write as it was read.
#[derive(Debug, Clone)]
struct Original {
    name: &'static str,
    /// `None` if a required property was missing.
    value: Option<Value>,
    /// What the field would have written at that time.
    understood: Value,
}

impl Unrecognized {
    pub(crate) fn known_violations(&self) -> &[Violation] {
        self.memory.as_ref().map_or(&[], |memory| &memory.violations)
    }

    pub(crate) fn remember_violations(&mut self, violations: Vec<Violation>) {
        if !violations.is_empty() {
            self.memory.get_or_insert_default().violations = violations;
        }
    }

    pub(crate) fn as_read(&self) -> Option<Value> {
        self.memory.as_ref()?.as_read.as_ref()?.parse().ok()
    }

    pub(crate) fn remember_as_read(&mut self, object: &Value) {
        self.memory.get_or_insert_default().as_read = Some(object.to_string());
    }

    #[doc(hidden)]
    pub fn mark_as_placeholder(&mut self) {
        self.memory.get_or_insert_default().is_placeholder = true;
    }

    #[doc(hidden)]
    pub fn is_placeholder(&self) -> bool {
        self.memory.as_ref().is_some_and(|memory| memory.is_placeholder)
    }

    fn originals(&self) -> &[Original] {
        self.memory.as_ref().map_or(&[], |memory| &memory.originals)
    }
}

impl Deref for Unrecognized {
    type Target = Map<String, Value>;

    fn deref(&self) -> &Self::Target {
        &self.properties
    }
}

impl DerefMut for Unrecognized {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.properties
    }
}

impl fmt::Debug for Unrecognized {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(&self.properties).finish()
    }
}

/// Reads the fields of a struct.
#[derive(Debug)]
pub struct Reader<'v> {
    object: &'v Map<String, Value>,
    /// The properties that are in a field.
    taken: Vec<&'static str>,
    rest: Unrecognized,
}

impl<'v> Reader<'v> {
    /// Returns `None` if the value is not an object.
    pub fn new(value: &'v Value) -> Option<Self> {
        Some(Self { object: value.as_object()?, taken: Vec::new(), rest: Unrecognized::default() })
    }

    /// Reads a field that always has a value.
    pub fn required<T: Part>(&mut self, name: &'static str) -> T {
        let read = Read::or_zero(self.object.get(name));
        self.take(name, read)
    }

    /// Reads an optional field.
    pub fn optional<T: Part>(&mut self, name: &'static str) -> Option<T> {
        let read = T::read(self.object.get(name)?)?;
        Some(self.take(name, read))
    }

    fn take<T: Part>(&mut self, name: &'static str, Read { part, is_exact }: Read<T>) -> T {
        self.taken.push(name);
        if !is_exact {
            self.remember(name, part.write());
        }
        part
    }

    fn remember(&mut self, name: &'static str, understood: Value) {
        let original = Original { name, value: self.object.get(name).cloned(), understood };
        self.rest.memory.get_or_insert_default().originals.push(original);
    }

    /// Everything that is not in a field.
    pub fn finish(&mut self) -> Unrecognized {
        let others = self.object.iter().filter(|(name, _)| !self.taken.contains(&name.as_str()));
        self.rest.properties.extend(others.map(|(name, value)| (name.clone(), value.clone())));
        std::mem::take(&mut self.rest)
    }
}

/// Writes the fields of a struct.
#[derive(Debug)]
pub struct Writer<'s> {
    object: Map<String, Value>,
    originals: &'s [Original],
}

impl<'s> Writer<'s> {
    /// Begins with the properties that are not in a field.
    pub fn new(rest: &'s Unrecognized) -> Self {
        Self { object: rest.properties.clone(), originals: rest.originals() }
    }

    /// Writes a field that always has a value.
    pub fn required<T: Part>(&mut self, name: &str, field: &T) {
        let now = field.write();
        let is_unset = field.is_placeholder() && now == T::zero().write();
        if !is_unset {
            self.insert(name, now);
        }
    }

    /// Writes an optional field.
    pub fn optional<T: Part>(&mut self, name: &str, field: &Option<T>) {
        if let Some(field) = field {
            self.insert(name, field.write());
        }
    }

    fn insert(&mut self, name: &str, now: Value) {
        let value = match self.originals.iter().find(|original| original.name == name) {
            Some(Original { value: Some(original), understood, .. }) => {
                merge(original, understood, now)
            }
            Some(Original { value: None, understood, .. }) if *understood == now => return,
            _ => now,
        };
        self.object.insert(name.to_owned(), value);
    }

    /// The object.
    pub fn finish(&mut self) -> Value {
        Value::Object(std::mem::take(&mut self.object))
    }
}
