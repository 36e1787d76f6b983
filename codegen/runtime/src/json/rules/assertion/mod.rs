//! JSON Schema keywords that Rust types cannot express, as a tree that is evaluated over a value.

mod arrays;
mod combinators;
mod objects;
mod scalars;

use crate::json::decoding::union::SchemaId;
use crate::json::{JsonType, Pattern, Value, error_text};
use counterpart_core::formats::Format;
use std::collections::BTreeSet;

/// The assertions of a schema, all of which must hold.
pub type Rules = &'static [Assertion];

/// A keyword of JSON Schema 2020-12. As the standard defines, each keyword only applies to values
/// of its own type.
#[derive(Debug, Clone, Copy)]
pub enum Assertion {
    /// The schema `false`.
    Never,
    /// `type`
    Types(&'static [JsonType]),
    /// `const`, as JSON text.
    Const(&'static str),
    /// `enum`, as JSON texts.
    Enum(&'static [&'static str]),
    /// Whether the value can be decoded as a generated type.
    Type(fn(Value<'_>) -> bool),
    /// `$ref`, as a function, so that schemas can be recursive.
    Refer(fn() -> Rules),

    /// `not`
    Not(Rules),
    /// `allOf`
    All(&'static [Rules]),
    /// `anyOf`
    Any(&'static [Rules]),
    /// `oneOf`
    One(&'static [Rules]),
    /// `if`, `then` and `else`
    If {
        /// The schema of `if`.
        condition: Rules,
        /// The schema of `then`.
        then: Rules,
        /// The schema of `else`.
        otherwise: Rules,
    },

    /// `minimum`, as written in the contract.
    Minimum(&'static str),
    /// `maximum`, as written in the contract.
    Maximum(&'static str),
    /// `exclusiveMinimum`, as written in the contract.
    ExclusiveMinimum(&'static str),
    /// `exclusiveMaximum`, as written in the contract.
    ExclusiveMaximum(&'static str),
    /// `multipleOf`, as written in the contract.
    MultipleOf(&'static str),

    /// `minLength`
    MinLength(usize),
    /// `maxLength`
    MaxLength(usize),
    /// `pattern`
    Pattern(&'static Pattern),
    /// `format`
    Format(Format),

    /// `minItems`
    MinItems(usize),
    /// `maxItems`
    MaxItems(usize),
    /// `uniqueItems`
    UniqueItems,
    /// `unique-by` of a contract: no two items have equal values for all these properties.
    UniqueBy(&'static [&'static str]),
    /// `prefixItems`
    PrefixItems(&'static [Rules]),
    /// `items`, after the number of items that `prefixItems` covers.
    Items(usize, Rules),
    /// `contains` with `minContains` and `maxContains`
    Contains {
        /// The schema that is counted.
        rules: Rules,
        /// `minContains`
        min: usize,
        /// `maxContains`
        max: usize,
    },
    /// `unevaluatedItems`
    UnevaluatedItems(Rules),

    /// `minProperties`
    MinProperties(usize),
    /// `maxProperties`
    MaxProperties(usize),
    /// `required`
    Required(&'static [&'static str]),
    /// `properties`
    Properties(&'static [(&'static str, Rules)]),
    /// `patternProperties`
    PatternProperties(&'static [(&'static Pattern, Rules)]),
    /// `additionalProperties`
    AdditionalProperties {
        /// The names in `properties`.
        named: &'static [&'static str],
        /// The patterns in `patternProperties`.
        patterns: &'static [&'static Pattern],
        /// The schema of all other properties.
        rules: Rules,
    },
    /// `propertyNames`
    PropertyNames(Rules),
    /// `dependentRequired`
    DependentRequired(&'static [(&'static str, &'static [&'static str])]),
    /// `dependentSchemas`
    DependentSchemas(&'static [(&'static str, Rules)]),
    /// `unevaluatedProperties`
    UnevaluatedProperties(Rules),
}

impl Value<'_> {
    /// Evaluates a schema and records its violations.
    pub fn assert(self, rules: Rules) -> bool {
        let mode = self.tape.mode.get();
        if mode.is_exact() {
            return all(self, rules, None);
        }
        // More values match if a `oneOf` may overlap, which could break a rule that counts matches.
        if mode.is_lenient() {
            return combinators::holds_strictly(self, rules) || all(self, rules, None);
        }
        // The outcome only matters for the choice between the variants of a union.
        if self.tape.notes.is_quiet() {
            let _excuse = self.excuse();
            all(self, rules, None);
        }
        true
    }
}

/// The items or properties that a schema has evaluated. Only recorded if an `unevaluated` keyword
/// needs it.
#[derive(Default)]
pub(crate) struct Seen(BTreeSet<u32>);

impl Seen {
    fn add(seen: Option<&mut Self>, child: Value<'_>) {
        if let Some(seen) = seen {
            seen.0.insert(child.node);
        }
    }

    fn has(&self, child: Value<'_>) -> bool {
        self.0.contains(&child.node)
    }
}

type Tracking<'s> = Option<&'s mut Seen>;

fn all(value: Value<'_>, rules: Rules, seen: Tracking<'_>) -> bool {
    let late = |rule: &&Assertion| {
        matches!(rule, Assertion::UnevaluatedItems(_) | Assertion::UnevaluatedProperties(_))
    };
    if seen.is_none() && !rules.iter().any(|rule| late(&rule)) {
        return every(value, rules.iter(), None);
    }
    let mut own = Seen::default();
    let mut holds = every(value, rules.iter().filter(|rule| !late(rule)), Some(&mut own));
    // for an invalid value, it is unknown which children a valid one would have had evaluated
    for rule in rules.iter().filter(late) {
        holds = holds && unevaluated(value, rule, &mut own);
    }
    if let (Some(seen), true) = (seen, holds) {
        seen.0.extend(own.0);
    }
    holds
}

/// Evaluates all rules, so that each records its violations, unless violations are not recorded.
fn every(
    value: Value<'_>,
    rules: impl Iterator<Item = &'static Assertion>,
    mut seen: Tracking<'_>,
) -> bool {
    let mut holds = true;
    for rule in rules {
        holds &= one(value, rule, seen.as_deref_mut());
        if !holds && value.tape.notes.is_quiet() {
            return false;
        }
    }
    holds
}

fn one(value: Value<'_>, rule: &Assertion, seen: Tracking<'_>) -> bool {
    match rule {
        Assertion::Type(reads) => value.has_type(SchemaId::of(rule), *reads),
        Assertion::Refer(rules) => refer(value, *rules, seen),
        Assertion::Not(_)
        | Assertion::All(_)
        | Assertion::Any(_)
        | Assertion::One(_)
        | Assertion::If { .. } => combinators::holds(value, rule, seen),
        Assertion::MinItems(_)
        | Assertion::MaxItems(_)
        | Assertion::UniqueItems
        | Assertion::UniqueBy(_)
        | Assertion::PrefixItems(_)
        | Assertion::Items(..)
        | Assertion::Contains { .. } => arrays::holds(value, rule, seen),
        Assertion::MinProperties(_)
        | Assertion::MaxProperties(_)
        | Assertion::Required(_)
        | Assertion::Properties(_)
        | Assertion::PatternProperties(_)
        | Assertion::AdditionalProperties { .. }
        | Assertion::PropertyNames(_)
        | Assertion::DependentRequired(_)
        | Assertion::DependentSchemas(_) => objects::holds(value, rule, seen),
        _ => scalars::holds(value, rule),
    }
}

/// Evaluates a referenced schema. Endless recursion is a violation.
fn refer(value: Value<'_>, rules: fn() -> Rules, seen: Tracking<'_>) -> bool {
    let Some(_level) = value.descend() else { return false };
    value.spend_on_repeating(1).is_some() && all(value, rules(), seen)
}

fn unevaluated(value: Value<'_>, rule: &Assertion, seen: &mut Seen) -> bool {
    let (children, rules, sentence): (Vec<Value<'_>>, Rules, _) = match rule {
        Assertion::UnevaluatedItems(rules) => {
            (value.elements().collect(), rules, error_text::ADDITIONAL_ITEM)
        }
        Assertion::UnevaluatedProperties(rules) => (
            objects::members(value).map(|(_, member)| member).collect(),
            rules,
            error_text::UNDECLARED,
        ),
        _ => return true,
    };
    let mut holds = true;
    for child in children {
        if !seen.has(child) {
            holds &= objects::additional(child, rules, sentence);
            seen.0.insert(child.node);
        }
    }
    holds
}

/// Records a violation.
#[cold]
fn violates(value: Value<'_>, message: &dyn std::fmt::Display) -> bool {
    value.constraint::<()>(message).is_some()
}
