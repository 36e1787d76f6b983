//! Checks the rules in CEL of a definition, with kube's library.
//!
//! A rule is violated if it is evaluated to `false`, or to an error that the object causes. The
//! library evaluates the rules of one place at a time here, because its own walk pairs old and new
//! items by their index, and evaluates rules for `null`.

mod input;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::error::Error as _;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::OnceLock;

use kube::core::cel::cel::ExecutionError;
use kube::core::cel::{
    CompiledSchema, ErrorKind, ValidationError, compile_schema, validate_compiled,
};
use serde_json::{Value, json};

use self::input::Order;
use crate::kind::Kind;
use crate::violation::{Step, Violation};

/// Without optimisations, the parser needs more than the stack of an ordinary thread for long
/// rules.
const PARSER_STACK_BYTES: usize = 64 << 20;

/// The functions that fail for a malformed text.
const CONVERSIONS: &[&str] =
    &["cidr", "double", "duration", "int", "ip", "quantity", "semver", "timestamp", "uint", "url"];

/// The rules of one version of a kind. They are compiled when they are first needed.
#[derive(Debug, Default)]
pub struct Rules {
    are_present: OnceLock<bool>,
    compiled: OnceLock<Option<Compiled>>,
}

impl Rules {
    /// Returns false if the definition certainly has no rule. It is cheap enough for each object
    /// that is read.
    pub(crate) fn are_present<K: Kind>(&self) -> bool {
        *self.are_present.get_or_init(|| K::definition().contains("x-kubernetes-validations"))
    }

    /// The objects have their defaults. Without `old`, rules with `oldSelf` are skipped.
    pub(crate) fn violations<K: Kind>(&self, new: &Value, old: Option<&Value>) -> Vec<Violation> {
        let compile =
            || Compiled::new(crate::definition::schema(K::definition(), &K::version(&())));
        let compiled = self.compiled.get_or_init(compile);
        compiled.as_ref().map(|compiled| compiled.violations(new, old)).unwrap_or_default()
    }
}

#[derive(Debug)]
struct Compiled {
    schema: Value,
    root: Place,
}

impl Compiled {
    /// Returns `None` if there are no rules.
    fn new(schema: Value) -> Option<Self> {
        let compile = move || Place::new(&schema).map(|root| Self { schema, root });
        std::thread::Builder::new()
            .stack_size(PARSER_STACK_BYTES)
            .spawn(compile)
            .ok()?
            .join()
            .ok()?
    }

    fn violations(&self, new: &Value, old: Option<&Value>) -> Vec<Violation> {
        let mut walk = Walk::default();
        walk.visit(&self.root, &self.schema, new, old);
        walk.found
    }
}

/// A schema that has rules, or contains one that has.
#[derive(Debug)]
struct Place {
    rules: Option<CompiledSchema>,
    /// The rules with `oldSelf`.
    transitions: Option<CompiledSchema>,
    properties: BTreeMap<String, Place>,
    /// The items of a list, or the values of a map.
    elements: Option<Box<Place>>,
}

impl Place {
    fn new(schema: &Value) -> Option<Self> {
        let all = schema["x-kubernetes-validations"].as_array().into_iter().flatten();
        // The library does not make `oldSelf` an optional value, so it would misjudge these.
        let supported = all.filter(|rule| rule["optionalOldSelf"] != true);
        let is_transition =
            |rule: &&Value| rule["rule"].as_str().is_some_and(|text| text.contains("oldSelf"));
        let (transitions, rules): (Vec<&Value>, Vec<&Value>) = supported.partition(is_transition);
        let properties = schema["properties"].as_object().into_iter().flatten();
        let place = Self {
            rules: compile(schema, &rules),
            transitions: compile(schema, &transitions),
            properties: properties
                .filter_map(|(name, inner)| Some((name.clone(), Self::new(inner)?)))
                .collect(),
            elements: input::elements(schema).and_then(Self::new).map(Box::new),
        };
        let has_own = place.rules.is_some() || place.transitions.is_some();
        (has_own || !place.properties.is_empty() || place.elements.is_some()).then_some(place)
    }
}

fn compile(schema: &Value, rules: &[&Value]) -> Option<CompiledSchema> {
    // `messageExpression` is not used, because it can show a value, which could be a secret.
    let with_message = |rule: &&Value| {
        let expression = rule["rule"].as_str().unwrap_or_default().trim();
        let message = match rule["message"].as_str() {
            Some(message) => format!("must satisfy the rule \"{}\"", message.trim()),
            None => format!("must satisfy `{expression}`"),
        };
        json!({ "rule": expression, "message": message })
    };
    (!rules.is_empty()).then(|| {
        let mut compiled = compile_schema(&input::types(schema));
        for rule in rules.iter().map(with_message) {
            // If the parser panics, only this rule is lost.
            let alone = json!({ "x-kubernetes-validations": [rule] });
            compiled
                .validations
                .extend(catch_unwind(|| compile_schema(&alone).validations).unwrap_or_default());
        }
        compiled
    })
}

#[derive(Default)]
struct Walk<'v> {
    path: Vec<Step<'v>>,
    found: Vec<Violation>,
}

impl<'v> Walk<'v> {
    fn visit(&mut self, place: &Place, schema: &Value, new: &'v Value, old: Option<&Value>) {
        if new.is_null() {
            return;
        }
        let old = old.filter(|old| !old.is_null());
        if let Some(rules) = &place.rules {
            self.evaluate(rules, &input::value(schema, new, Order::AsWritten), None);
        }
        if let (Some(rules), Some(old)) = (&place.transitions, old) {
            let [new, old] = [new, old].map(|value| input::value(schema, value, Order::Comparable));
            self.evaluate(rules, &new, Some(&old));
        }
        let elements = place.elements.as_deref().zip(input::elements(schema));
        for (name, inner) in new.as_object().into_iter().flatten() {
            let property = place.properties.get(name).zip(schema["properties"].get(name));
            let Some((place, schema)) = property.or(elements) else { continue };
            self.path.push(Step::Property(name));
            self.visit(place, schema, inner, old.and_then(|old| old.get(name)));
            self.path.pop();
        }
        let (Some((place, item_schema)), Some(items)) = (elements, new.as_array()) else { return };
        for (index, item) in items.iter().enumerate() {
            self.path.push(Step::Item(index));
            self.visit(
                place,
                item_schema,
                item,
                old.and_then(|old| earlier_item(schema, old, item)),
            );
            self.path.pop();
        }
    }

    fn evaluate(&mut self, rules: &CompiledSchema, new: &Value, old: Option<&Value>) {
        // The library panics on some expressions that it does not support.
        let Ok(Err(errors)) = catch_unwind(AssertUnwindSafe(|| validate_compiled(rules, new, old)))
        else {
            return;
        };
        for error in errors {
            // Its `size` counts the bytes of a string, and that of the API server counts
            // characters.
            if error.rule.contains("size") && !old.into_iter().chain([new]).all(is_ascii) {
                continue;
            }
            if error.kind == ErrorKind::ValidationFailure {
                self.found.push(Violation::new(&self.path, error.message, new));
            } else if is_caused_by_object(&error) {
                let message = format!("has a missing or invalid value for `{}`", error.rule.trim());
                let mut violation = Violation::new(&self.path, message, new);
                violation.is_failed_evaluation = true;
                self.found.push(violation);
            }
        }
    }
}

/// Returns true for an error that the API server gets too. Others show what the library lacks.
fn is_caused_by_object(error: &ValidationError) -> bool {
    // The library's `exists` stops at an error, although a later item can make it true. And the API
    // server may generate `metadata.name` before it checks the rules.
    if [".exists(", "metadata.name"].iter().any(|part| error.rule.contains(part)) {
        return false;
    }
    match error.source().and_then(|source| source.downcast_ref::<ExecutionError>()) {
        Some(ExecutionError::FunctionError { function, message }) => {
            // The library lacks some types of arguments, and the sign for micro in a duration.
            let is_unsupported = message.starts_with("cannot convert") || !message.is_ascii();
            CONVERSIONS.contains(&function.as_str()) && !is_unsupported
        }
        Some(
            ExecutionError::NoSuchKey(_)
            | ExecutionError::IndexOutOfBounds(_)
            | ExecutionError::DivisionByZero(_)
            | ExecutionError::RemainderByZero(_)
            | ExecutionError::Overflow(..),
        ) => true,
        _ => false,
    }
}

/// Only the items of a list with keys have an old value.
fn earlier_item<'o>(list_schema: &Value, old_list: &'o Value, item: &Value) -> Option<&'o Value> {
    let keys = list_schema["x-kubernetes-list-map-keys"].as_array()?;
    let has_same_keys = |old: &&Value| {
        keys.iter().filter_map(Value::as_str).all(|key| old.get(key) == item.get(key))
    };
    old_list.as_array()?.iter().find(has_same_keys)
}

fn is_ascii(value: &Value) -> bool {
    value.to_string().is_ascii()
}
