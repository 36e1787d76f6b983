//! Derives values from a valid one, each with one change: limits, enumerations and optional parts,
//! and a fault for each keyword.
//!
//! The type proposes the changes, and the validator decides later which results are valid.

mod number;
mod supplier;
mod text;

use counterpart_model::{
    Additional, Array, Format, Literal, Map, Object, Presence, Shape, Text, Tuple, Type, TypeId,
    Types,
};
use serde_json::{Value, json};

use crate::cases;
use crate::json::{constant, step};
use crate::union::{tag_property, variant_of};
pub use supplier::Supplier;

/// Maximum nesting of the definitions that are varied.
const MAX_DEPTH: usize = 8;
/// No further parts of a value are visited after this many changes.
const MAX_CHANGES: usize = 3_000;
/// Maximum number of properties of other variants that are added to a variant of a union.
const MAX_MIXED: usize = 8;
/// Longer arrays are not generated.
const MAX_ITEMS: u64 = 1_000;

/// The purpose of a change. The first three require a valid result, and are dropped otherwise.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Intent {
    /// The document promises this value.
    Promised,
    /// The value is only valid because the document sets no limit.
    Implied,
    /// The server may refuse the value, but must not fail.
    Unusual,
    /// Adds or removes a part. The result may be valid or invalid.
    Structure,
    /// Breaks a rule, unless another alternative allows the value.
    Fault,
    /// A fault that many frameworks correct by themselves, such as `"7"` for a number.
    Convertible,
    /// Beyond a limit of the model that the document may not have.
    Beyond,
}

/// How a value is sent. This decides which other types can take its place.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Encoding {
    /// The value shows its type.
    Json,
    /// Has no `null`, and does not distinguish `7` from `"7"`.
    Text,
    /// A file, whose valid contents the document does not describe.
    Bytes,
}

/// A value that differs from a valid one in one part.
#[derive(Debug, Clone)]
pub struct Change {
    /// The whole value after the change.
    pub value: Value,
    /// The part that has changed.
    pub pointer: String,
    /// The purpose, which decides what is expected of the server.
    pub intent: Intent,
    /// Whether the server's data decides if the value is accepted, as for an id.
    pub is_opaque: bool,
}

impl Change {
    /// A change of the whole value.
    pub fn new(intent: Intent, value: impl Into<Value>) -> Self {
        Self { value: value.into(), pointer: String::new(), intent, is_opaque: false }
    }

    /// The same change in a value that contains this one.
    fn within(self, whole: &Value, name: &str) -> Self {
        let mut value = whole.clone();
        match &mut value {
            Value::Object(members) => drop(members.insert(name.to_owned(), self.value)),
            other => other
                .pointer_mut(&step(name))
                .into_iter()
                .zip([self.value])
                .for_each(|(item, new)| *item = new),
        }
        Self { value, pointer: step(name) + &self.pointer, ..self }
    }
}

/// Proposes the changes of a value.
pub struct Variator<'v, 'c> {
    supplier: &'v mut dyn Supplier<'c>,
    encoding: Encoding,
    /// Maximum length of a string.
    longest: u64,
    /// The definitions that are being visited.
    stack: Vec<TypeId>,
    count: usize,
}

impl<'v, 'c> Variator<'v, 'c> {
    /// Creates a variator whose strings have at most `longest` characters.
    pub fn new(supplier: &'v mut dyn Supplier<'c>, encoding: Encoding, longest: u64) -> Self {
        Self { supplier, encoding, longest, stack: Vec::new(), count: 0 }
    }

    /// The changes of a valid value of a parameter or property.
    pub fn changes(&mut self, name: &str, ty: &Type, value: &Value) -> Vec<Change> {
        if self.encoding == Encoding::Bytes {
            let contents = [String::new(), "\0\u{1}\r\n--ÿ".to_owned(), "a".repeat(70_000)];
            return contents
                .into_iter()
                .map(|content| Change::new(Intent::Unusual, content))
                .collect();
        }
        if self.count > MAX_CHANGES {
            return Vec::new();
        }
        let mut changes = self.of_type(name, ty, value);
        let ty = self.types().behind(ty);
        let is_time = matches!(
            ty,
            Type::Text(Text { format: Some(Format::Date | Format::DateTime | Format::Time), .. })
        );
        // Many frameworks read a number as a time in seconds.
        changes.extend(self.other_types(value).into_iter().map(|change| match change.value {
            Value::Number(_) if is_time => Change { intent: Intent::Convertible, ..change },
            _ => change,
        }));
        changes
    }

    fn types(&self) -> &'c Types {
        self.supplier.validator().types()
    }

    fn of_type(&mut self, name: &str, ty: &Type, value: &Value) -> Vec<Change> {
        let mut changes = match (ty, value) {
            (Type::Boolean, _) => {
                [true, false].map(|value| Change::new(Intent::Promised, value)).into()
            }
            (Type::Integer(limits), _) => number::integers(limits, value),
            (Type::Number(limits), _) => number::numbers(limits, value),
            (Type::Text(limits), Value::String(text)) => {
                let substitute = self.supplier.substitute(name, ty);
                let text = substitute.as_ref().and_then(Value::as_str).unwrap_or(text);
                let mut changes =
                    text::texts(limits, text, self.longest, self.supplier.sampler().random());
                if self.supplier.holds_number(name) {
                    text::retain_numbers(limits, &mut changes);
                }
                changes
            }
            (Type::Cursor(_), _) => vec![Change::new(Intent::Unusual, "unknown")],
            (Type::Json, _) => [json!({ "a": [1] }), json!([]), json!(1.5), json!(true)]
                .map(|value| Change::new(Intent::Unusual, value))
                .into(),
            (Type::Literal(literal), _) => enumeration(&[literal]),
            (Type::Nullable(inner), _) => {
                let inner =
                    if value.is_null() { Vec::new() } else { self.of_type(name, inner, value) };
                return [Change::new(Intent::Promised, Value::Null)]
                    .into_iter()
                    .chain(inner)
                    .collect();
            }
            (Type::Array(array), Value::Array(items)) => return self.array(name, array, items),
            (Type::Tuple(tuple), Value::Array(items)) => return self.tuple(name, tuple, items),
            (Type::Map(map), Value::Object(_)) => return self.map(map, value),
            (Type::Named(id) | Type::Boxed(id), _) => return self.definition(name, *id, value),
            _ => Vec::new(),
        };
        let has_ids = matches!(ty, Type::Text(_) | Type::Integer(_) | Type::Cursor(_));
        if has_ids && self.supplier.refers_to_data(name, ty) {
            changes.extend(
                self.supplier
                    .unknown(name, ty)
                    .map(|unknown| Change::new(Intent::Unusual, unknown)),
            );
            changes.iter_mut().for_each(|change| change.is_opaque = true);
        } else if has_ids {
            // A filter with a value from a response has results.
            let seen = self.supplier.seen(name, ty);
            changes.extend(seen.map(|value| Change::new(Intent::Unusual, value)));
        }
        self.count += changes.len();
        changes
    }

    fn other_types(&self, value: &Value) -> Vec<Change> {
        let (faults, convertible) = match (self.encoding, value) {
            (Encoding::Json, Value::String(text)) => {
                (vec![json!(7), json!(true), json!({ text: null }), json!([text])], vec![])
            }
            (Encoding::Json, Value::Number(_)) => {
                (vec![json!("text"), json!([value])], vec![json!(value.to_string()), json!(true)])
            }
            (Encoding::Json, Value::Bool(_)) => {
                (vec![json!("text"), json!({})], vec![json!("true"), json!(1)])
            }
            (Encoding::Json, Value::Array(_)) => (vec![json!({}), json!("text")], vec![]),
            (Encoding::Json, Value::Object(members)) => {
                (vec![members.values().cloned().collect(), json!("text")], vec![])
            }
            (_, Value::Number(_)) => (vec![json!("not-a-number-0")], vec![json!("NaN")]),
            (_, Value::Bool(_)) => (vec![json!("maybe")], vec![]),
            _ => (vec![], vec![]),
        };
        let faults =
            faults.into_iter().chain([Value::Null]).map(|value| Change::new(Intent::Fault, value));
        faults
            .chain(convertible.into_iter().map(|value| Change::new(Intent::Convertible, value)))
            .collect()
    }

    fn definition(&mut self, name: &str, id: TypeId, value: &Value) -> Vec<Change> {
        if self.stack.contains(&id) || self.stack.len() > MAX_DEPTH {
            return Vec::new();
        }
        self.stack.push(id);
        let definition = self.types().get(id);
        let mut changes = match &definition.shape {
            Shape::Object(object) => self.object(object, value),
            Shape::Enum(values) => enumeration(
                &values.variants.iter().map(|variant| &variant.value).collect::<Vec<_>>(),
            ),
            Shape::Newtype(ty) | Shape::Alias(ty) => self.of_type(name, ty, value),
            union => self.union(name, union, value),
        };
        self.stack.pop();
        // Keywords such as `not` and `if` have no type that could propose changes, so their limits
        // are searched for.
        if !definition.assertions.is_empty() && self.encoding == Encoding::Json {
            let ty = Type::Named(id);
            let found = cases(self.supplier.validator(), &ty, value).into_iter();
            changes.extend(found.map(|case| {
                let pointer = case.fault.map_or_default(|fault| fault.pointer);
                Change { pointer, ..Change::new(Intent::Fault, case.value) }
            }));
            changes.extend(
                (0..4)
                    .filter_map(|_| self.supplier.sampler().value(&ty))
                    .map(|value| Change::new(Intent::Unusual, value)),
            );
        }
        changes
    }

    /// A new part, which is opaque if it contains an id.
    fn built(
        &mut self,
        build: impl FnOnce(&mut dyn Supplier<'c>) -> Option<Value>,
    ) -> Option<Change> {
        let before = self.supplier.opaque_count();
        let value = build(&mut *self.supplier)?;
        Some(Change {
            is_opaque: self.supplier.opaque_count() > before,
            ..Change::new(Intent::Structure, value)
        })
    }

    fn object(&mut self, object: &Object, value: &Value) -> Vec<Change> {
        let Some(members) = value.as_object() else { return Vec::new() };
        let mut changes = Vec::new();
        for name in members.keys() {
            let mut fewer = members.clone();
            fewer.remove(name);
            // Many servers refuse an update without any property.
            let is_opaque = fewer.is_empty();
            changes.push(Change {
                pointer: step(name),
                is_opaque,
                ..Change::new(Intent::Structure, fewer)
            });
        }
        for pin in &object.pins {
            changes.extend(
                enumeration(&[&pin.value])
                    .into_iter()
                    .map(|change| change.within(value, &pin.wire)),
            );
        }
        for member in &object.members {
            if !self.supplier.sends(member) || self.count > MAX_CHANGES {
                continue;
            }
            let name = &member.name.wire;
            let added = if members.contains_key(name) {
                None
            } else {
                self.built(|supplier| supplier.property(member))
            };
            let Some(part) =
                members.get(name).or(added.as_ref().map(|added| &added.value)).cloned()
            else {
                continue;
            };
            let default = if let Presence::Defaulted(literal) = &member.presence {
                constant(literal)
            } else {
                None
            };
            let own = added
                .into_iter()
                .chain(default.map(|default| Change::new(Intent::Promised, default)));
            changes.extend(
                own.chain(self.changes(name, &member.ty, &part))
                    .map(|change| change.within(value, name)),
            );
        }
        changes.extend(
            self.unknown_property(object)
                .into_iter()
                .map(|change| change.within(value, "unknownProperty")),
        );
        changes
    }

    fn unknown_property(&mut self, object: &Object) -> Vec<Change> {
        let Additional::Kept { values: ty, .. } = &object.additional else {
            let intent = if object.additional == Additional::Closed {
                Intent::Fault
            } else {
                Intent::Implied
            };
            return vec![Change::new(intent, "text")];
        };
        let Some(added) = self.built(|supplier| supplier.entry(ty)) else { return Vec::new() };
        let others = self.other_types(&added.value);
        [added].into_iter().chain(others).collect()
    }

    fn union(&mut self, name: &str, union: &Shape, value: &Value) -> Vec<Change> {
        let present = variant_of(self.supplier.validator(), union, value);
        let mut changes = Vec::new();
        for variant in union.variants() {
            let is_present = present.is_some_and(|present| std::ptr::eq(present, variant));
            let other = if is_present {
                None
            } else {
                self.built(|supplier| supplier.usual_variant(name, union, variant))
            };
            let Some(value) =
                other.as_ref().map(|other| &other.value).or(is_present.then_some(value)).cloned()
            else {
                continue;
            };
            let has_id = other.as_ref().is_some_and(|other| other.is_opaque);
            changes.extend(other.map(|other| Change { intent: Intent::Promised, ..other }));
            let inner = self.of_type(name, &variant.ty, &value).into_iter();
            // OpenAPI lets a server require the discriminator, even if the schema of the variant
            // does not.
            let lacks_tag = |change: &Change| {
                tag_property(union).is_some_and(|tag| change.value.get(tag).is_none())
            };
            changes.extend(inner.map(|change| Change {
                is_opaque: change.is_opaque || has_id || lacks_tag(&change),
                ..change
            }));
            changes.extend(self.mixed(union, &value));
        }
        changes.extend(
            tag_property(union)
                .filter(|_| value.is_object())
                .map(|tag| Change::new(Intent::Fault, "undeclared").within(value, tag)),
        );
        changes
    }

    /// A variant of a union with one property of another.
    fn mixed(&mut self, union: &Shape, value: &Value) -> Vec<Change> {
        let Some(members) = value.as_object() else { return Vec::new() };
        let others = union.variants().iter().take(MAX_MIXED);
        let others: Vec<Value> =
            others.filter_map(|other| self.supplier.full_variant(union, other)).collect();
        let foreign = others
            .iter()
            .filter_map(Value::as_object)
            .flatten()
            .filter(|(name, _)| !members.contains_key(*name));
        foreign
            .take(MAX_MIXED)
            .map(|(name, part)| Change::new(Intent::Fault, part.clone()).within(value, name))
            .collect()
    }

    fn array(&mut self, name: &str, array: &Array, items: &[Value]) -> Vec<Change> {
        let min = array.min_items.unwrap_or(0);
        let max = array.max_items;
        let is_limited = array.min_items.is_some() || max.is_some();
        let mut counts = vec![
            (min, if is_limited { Intent::Promised } else { Intent::Implied }),
            (2, Intent::Promised),
        ];
        counts.extend(min.checked_sub(1).map(|count| (count, Intent::Fault)));
        match max {
            Some(max) => {
                counts.extend([(max, Intent::Promised), (max.saturating_add(1), Intent::Fault)]);
            }
            None => counts.push((30, Intent::Unusual)),
        }
        let mut changes = Vec::new();
        for (count, intent) in counts.into_iter().filter(|(count, _)| *count <= MAX_ITEMS + 1) {
            let built = self.built(|supplier| supplier.array(name, array, count));
            changes.extend(built.map(|change| Change { intent, ..change }));
        }
        let Some(first) = items.first() else { return changes };
        let mut twice = items.to_vec();
        twice.truncate(items.len().max(2) - 1);
        twice.push(first.clone());
        changes.push(Change::new(Intent::Fault, twice));
        let whole = Value::from(items);
        let of_item = self.changes(name, &array.items, first);
        // A server may check only the first item.
        let late = of_item.iter().find(|change| {
            change.intent == Intent::Fault
                && self.supplier.validator().check(&array.items, &change.value).is_err()
        });
        if let Some(late) = late.filter(|_| max.is_none_or(|max| max > items.len() as u64)) {
            let longer: Value = items.iter().chain([first]).cloned().collect();
            changes.push(late.clone().within(&longer, &items.len().to_string()));
        }
        changes.extend(of_item.into_iter().map(|change| change.within(&whole, "0")));
        changes
    }

    fn tuple(&mut self, name: &str, tuple: &Tuple, items: &[Value]) -> Vec<Change> {
        let shorter: Value = items.iter().take(tuple.required.saturating_sub(1)).cloned().collect();
        let longer: Value = items.iter().chain(items.last()).cloned().collect();
        let whole = Value::from(items);
        let mut changes =
            vec![Change::new(Intent::Fault, shorter), Change::new(Intent::Fault, longer)];
        for (at, (ty, item)) in tuple.prefix.iter().zip(items).enumerate() {
            changes.extend(
                self.changes(name, ty, item)
                    .into_iter()
                    .map(|change| change.within(&whole, &at.to_string())),
            );
        }
        changes
    }

    fn map(&mut self, map: &Map, value: &Value) -> Vec<Change> {
        let keys = Type::Text(map.keys.clone().unwrap_or_default());
        let Some(part) = self.supplier.entry(&map.values) else { return Vec::new() };
        let mut changes = Vec::new();
        let min = map.min_members.unwrap_or(0);
        let counts = [
            Some(min),
            min.checked_sub(1),
            map.max_members,
            map.max_members.map(|max| max.saturating_add(1)),
        ];
        for count in counts.into_iter().flatten().filter(|count| *count <= MAX_ITEMS) {
            let names = (0..count)
                .filter_map(|_| self.supplier.unknown("", &keys)?.as_str().map(str::to_owned));
            changes.push(Change::new(
                Intent::Structure,
                names.map(|name| (name, part.clone())).collect::<serde_json::Map<_, _>>(),
            ));
        }
        let known =
            value.as_object().and_then(|members| members.keys().next()).map(|name| json!(name));
        let Some(Value::String(key)) = known.or_else(|| self.supplier.unknown("", &keys)) else {
            return changes;
        };
        changes.extend(
            self.changes("", &map.values, &part)
                .into_iter()
                .map(|change| change.within(value, &key)),
        );
        for Change { value: key, intent, .. } in self.of_type("", &keys, &json!(key)) {
            let intent = if intent == Intent::Fault { intent } else { Intent::Unusual };
            changes.extend(
                key.as_str().map(|key| Change::new(intent, part.clone()).within(&json!({}), key)),
            );
        }
        changes
    }
}

/// Each value of an enumeration, and similar ones that it does not have.
fn enumeration(literals: &[&Literal]) -> Vec<Change> {
    let values: Vec<Value> = literals.iter().filter_map(|literal| constant(literal)).collect();
    let mut others = Vec::new();
    match values.first() {
        Some(Value::String(text)) => {
            others.extend(
                ["undeclared".to_owned(), format!("{text}x"), String::new()]
                    .map(|text| Change::new(Intent::Fault, text)),
            );
            others.push(Change::new(Intent::Convertible, text::other_case(text)));
        }
        Some(Value::Bool(value)) => others.push(Change::new(Intent::Fault, !value)),
        _ => {
            let numbers = || values.iter().filter_map(Value::as_i64);
            let beyond = [
                numbers().min().map(|min| min.saturating_sub(1)),
                numbers().max().map(|max| max.saturating_add(1)),
            ];
            let gap = numbers()
                .map(|number| number.saturating_add(1))
                .find(|next| numbers().all(|number| number != *next));
            others.extend(
                beyond
                    .into_iter()
                    .chain([gap])
                    .flatten()
                    .map(|number| Change::new(Intent::Fault, number)),
            );
        }
    }
    values.into_iter().map(|value| Change::new(Intent::Promised, value)).chain(others).collect()
}
