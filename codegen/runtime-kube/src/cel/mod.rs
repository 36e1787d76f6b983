//! Checks the rules in CEL of a definition.
//!
//! Each rule holds, is violated, or is named in a warning. kube's own check is not used: it pairs
//! old and new items by their index, and its older interpreter misjudges many expressions.

mod functions;
mod input;
mod library;
mod program;
#[cfg(test)]
mod tests;
mod unordered;

use std::collections::BTreeMap;
use std::sync::{Once, OnceLock};

use cel::ExecutionError;
use cel::common::types::CelOptional;
use serde_json::Value;

use self::program::{CONTEXT, Outcome, Program, on_large_stack};
use crate::kind::Kind;
use crate::violation::{Step, Violation};

/// The rules of one version of a kind. They are compiled when they are first needed.
#[derive(Debug, Default)]
pub struct Rules {
    are_present: OnceLock<bool>,
    compiled: OnceLock<Option<Compiled>>,
}

impl Rules {
    /// Returns false if the schema certainly has no rule. It is cheap enough for each object
    /// that is read.
    pub(crate) fn are_present<K: Kind>(&self) -> bool {
        *self.are_present.get_or_init(|| K::whole_schema().contains("x-kubernetes-validations"))
    }

    /// The objects have their defaults. `old` is the one that `new` replaces, if that is known.
    pub(crate) fn violations<K: Kind>(&self, new: &Value, old: Option<&Value>) -> Vec<Violation> {
        let compile = || Compiled::new(crate::definition::schema::<K>());
        let compiled = self.compiled.get_or_init(compile);
        compiled.as_ref().map_or_default(|compiled| compiled.violations(new, old))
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
        on_large_stack(move || Place::new(&schema).map(|root| Self { schema, root }))
    }

    fn violations(&self, new: &Value, old: Option<&Value>) -> Vec<Violation> {
        let is_created = new.pointer("/metadata/resourceVersion").is_none_or(|text| text == "");
        let mut walk = Walk { knows_past: old.is_some() || is_created, ..Walk::default() };
        walk.visit(&self.root, &self.schema, new, old);
        walk.found
    }
}

/// A schema that has rules, or contains one that has.
#[derive(Debug)]
struct Place {
    rules: Vec<Rule>,
    properties: BTreeMap<String, Place>,
    /// The items of a list, or the values of a map.
    elements: Option<Box<Place>>,
}

impl Place {
    fn new(schema: &Value) -> Option<Self> {
        let rules = schema["x-kubernetes-validations"].as_array().into_iter().flatten();
        let properties = schema["properties"].as_object().into_iter().flatten();
        let place = Self {
            rules: rules.filter_map(Rule::new).collect(),
            properties: properties
                .filter_map(|(name, inner)| Some((name.clone(), Self::new(inner)?)))
                .collect(),
            elements: input::elements(schema).and_then(Self::new).map(Box::new),
        };
        let has_inner = !place.properties.is_empty() || place.elements.is_some();
        (has_inner || !place.rules.is_empty()).then_some(place)
    }
}

#[derive(Debug)]
struct Rule {
    text: String,
    /// The text of a violation.
    message: String,
    /// `None` if the rule cannot be parsed.
    program: Option<Program>,
    reads_old: bool,
    /// If set, the rule also applies without an old value.
    is_old_optional: bool,
    warning: Once,
}

impl Rule {
    fn new(rule: &Value) -> Option<Self> {
        let text = rule["rule"].as_str()?.trim();
        // `messageExpression` is not used, because it can show a value, which could be a secret.
        let message = match rule["message"].as_str() {
            Some(message) => format!("must satisfy the rule \"{}\"", message.trim()),
            None => format!("must satisfy `{text}`"),
        };
        Some(Self {
            text: text.to_owned(),
            message,
            program: Program::compile(text),
            reads_old: text.contains("oldSelf"),
            is_old_optional: rule["optionalOldSelf"] == true,
            warning: Once::new(),
        })
    }

    /// Such a rule may be false merely because the object is a partial one for server-side apply.
    fn needs_whole_object(&self) -> bool {
        self.is_old_optional || self.program.as_ref().is_some_and(|program| program.inspects_keys)
    }

    /// Returns true for an outcome that the API server may not get.
    fn doubts(&self, outcome: &Outcome) -> bool {
        let has = |part| self.text.contains(part);
        match outcome {
            // For the API server, `1.5Gi` and `2000m` are no integers.
            Outcome::Holds => has("isInteger") || has("asInteger"),
            // The API server can generate a name before it checks the rules.
            Outcome::Fails(ExecutionError::NoSuchKey(key)) => {
                has("metadata.name") && ["metadata", "name"].contains(&key.as_str())
            }
            // The sum of an empty list is an integer here, whatever the type of the items is.
            Outcome::Fails(
                ExecutionError::NoSuchOverload(_) | ExecutionError::UnsupportedBinaryOperator(..),
            ) => has(".sum()"),
            Outcome::IsFalse | Outcome::Fails(_) => false,
        }
    }
}

#[derive(Default)]
struct Walk<'v> {
    path: Vec<Step<'v>>,
    found: Vec<Violation>,
    /// False if the object replaces one that is unknown.
    knows_past: bool,
}

impl<'v> Walk<'v> {
    fn visit(&mut self, place: &Place, schema: &Value, new: &'v Value, old: Option<&Value>) {
        if new.is_null() {
            return;
        }
        let old = old.filter(|old| !old.is_null());
        self.evaluate(&place.rules, schema, new, old);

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

    fn evaluate(&mut self, rules: &[Rule], schema: &Value, new: &Value, old: Option<&Value>) {
        let knows_past = self.knows_past;
        let applies =
            |rule: &&Rule| !rule.reads_old || old.is_some() || rule.is_old_optional && knows_past;
        let mut rules = rules.iter().filter(applies).peekable();
        if rules.peek().is_none() {
            return;
        }

        let mut context = CONTEXT.new_inner_scope();
        context.add_variable_as_val("self", input::value(schema, new));
        for rule in rules {
            if rule.reads_old {
                let old = match old.map(|old| input::value(schema, old)) {
                    Some(old) if !rule.is_old_optional => old,
                    optional => Box::new(CelOptional::from(optional)),
                };
                context.add_variable_as_val("oldSelf", old);
            }

            let outcome = rule.program.as_ref().and_then(|program| program.run(&context));
            let (message, stops_writing) = match outcome.filter(|outcome| !rule.doubts(outcome)) {
                Some(Outcome::Holds) => continue,
                Some(Outcome::IsFalse) => (rule.message.clone(), !rule.needs_whole_object()),
                Some(Outcome::Fails(_)) => {
                    (format!("has a missing or invalid value for `{}`", rule.text), false)
                }
                None => {
                    rule.warning.call_once(|| {
                        tracing::warn!(rule = rule.text, "only the API server can check this rule");
                    });
                    continue;
                }
            };
            self.found
                .push(Violation::new(&self.path, message, new).stop_writing_if(stops_writing));
        }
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
