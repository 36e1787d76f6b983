//! Checks the rules in CEL of a definition, with kube's library.
//!
//! A rule is violated if it is evaluated to `false`, or to an error that the object causes. Only
//! the library's interpreter and functions are used, because its own walk pairs old and new items
//! by their index, and evaluates rules for `null`.

mod functions;
mod input;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::OnceLock;

use kube::core::cel::cel::{self, Context, ExecutionError, Program};
use serde_json::Value;

use self::input::Order;
use crate::kind::Kind;
use crate::violation::{Step, Violation};

/// Without optimisations, the parser needs more than the stack of an ordinary thread for long
/// rules.
const PARSER_STACK_BYTES: usize = 64 << 20;

/// The functions that fail for some values of the right type, such as a malformed text.
const PARTIAL_FUNCTIONS: &str = "asInteger charAt cidr containsCIDR containsIP double duration int \
                                 ip max min quantity semver slice substring timestamp uint url";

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
    rules: Vec<Rule>,
    /// The rules with `oldSelf`.
    transitions: Vec<Rule>,
    properties: BTreeMap<String, Place>,
    /// The items of a list, or the values of a map.
    elements: Option<Box<Place>>,
}

impl Place {
    fn new(schema: &Value) -> Option<Self> {
        let all = schema["x-kubernetes-validations"].as_array().into_iter().flatten();
        // The library does not make `oldSelf` an optional value, so it would misjudge these.
        let supported = all.filter(|rule| rule["optionalOldSelf"] != true);
        let (transitions, rules): (Vec<_>, Vec<_>) =
            supported.filter_map(Rule::new).partition(|rule| rule.text.contains("oldSelf"));
        let properties = schema["properties"].as_object().into_iter().flatten();
        let place = Self {
            rules,
            transitions,
            properties: properties
                .filter_map(|(name, inner)| Some((name.clone(), Self::new(inner)?)))
                .collect(),
            elements: input::elements(schema).and_then(Self::new).map(Box::new),
        };
        let has_own = !place.rules.is_empty() || !place.transitions.is_empty();
        (has_own || !place.properties.is_empty() || place.elements.is_some()).then_some(place)
    }
}

#[derive(Debug)]
struct Rule {
    text: String,
    /// The text of a violation.
    message: String,
    program: Program,
}

impl Rule {
    /// Returns `None` if the library cannot parse the rule.
    fn new(rule: &Value) -> Option<Self> {
        let text = rule["rule"].as_str()?.trim();
        // `messageExpression` is not used, because it can show a value, which could be a secret.
        let message = match rule["message"].as_str() {
            Some(message) => format!("must satisfy the rule \"{}\"", message.trim()),
            None => format!("must satisfy `{text}`"),
        };
        // If the parser panics, only this rule is lost.
        let program = catch_unwind(|| Program::compile(text).ok()).ok()??;
        Some(Self { text: text.to_owned(), message, program })
    }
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
        if !place.rules.is_empty() {
            let mut context = functions::CONTEXT.new_inner_scope();
            context.add_variable_from_value("self", input::value(schema, new, Order::AsWritten));
            self.evaluate(&place.rules, &context, new);
        }
        if let Some(old) = old.filter(|_| !place.transitions.is_empty()) {
            let mut context = functions::CONTEXT.new_inner_scope();
            for (name, value) in [("self", new), ("oldSelf", old)] {
                context
                    .add_variable_from_value(name, input::value(schema, value, Order::Comparable));
            }
            self.evaluate(&place.transitions, &context, new);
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

    fn evaluate(&mut self, rules: &[Rule], context: &Context<'_>, value: &Value) {
        for rule in rules {
            // The library panics on some expressions that it does not support.
            match catch_unwind(AssertUnwindSafe(|| rule.program.execute(context))) {
                Ok(Ok(cel::Value::Bool(false))) => {
                    self.found.push(Violation::new(&self.path, rule.message.clone(), value));
                }
                Ok(Err(error)) if is_caused_by_object(&error, &rule.text) => {
                    let message = format!("has a missing or invalid value for `{}`", rule.text);
                    let mut violation = Violation::new(&self.path, message, value);
                    violation.is_failed_evaluation = true;
                    self.found.push(violation);
                }
                _ => {}
            }
        }
    }
}

/// Returns true for an error that the API server gets too. Others show what the library lacks.
fn is_caused_by_object(error: &ExecutionError, rule: &str) -> bool {
    // The library's `exists` stops at an error, although a later item can make it true. And the API
    // server may generate `metadata.name` before it checks the rules.
    if [".exists(", "metadata.name"].iter().any(|part| rule.contains(part)) {
        return false;
    }
    match error {
        ExecutionError::FunctionError { function, message } => {
            // The library lacks some types of arguments.
            let gaps = ["cannot convert", "expected"];
            PARTIAL_FUNCTIONS.split(' ').any(|name| name == function)
                && !gaps.iter().any(|gap| message.starts_with(gap))
        }
        ExecutionError::NoSuchKey(_)
        | ExecutionError::IndexOutOfBounds(_)
        | ExecutionError::DivisionByZero(_)
        | ExecutionError::RemainderByZero(_)
        | ExecutionError::Overflow(..) => true,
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
