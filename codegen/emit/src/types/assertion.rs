//! Assertions as values of the runtime's `Assertion`, which evaluates them.

use counterpart_model::{Assertion, Bound, Literal, Pattern, Type};

use super::decoding::{decode_value, length_limit, length_range};
use crate::context::scope::Scope;
use crate::custom_types::needs_view;
use crate::print::literal::{list, string, string_list};

/// The rules of a definition. Most assertions of the model are one of the runtime, some are
/// several.
pub(crate) fn rules(assertions: &[Assertion], scope: &mut Scope<'_>) -> Vec<String> {
    assertions.iter().flat_map(|assertion| variants(assertion, scope)).collect()
}

fn rule_list(assertions: &[Assertion], scope: &mut Scope<'_>) -> String {
    list(rules(assertions, scope))
}

fn rule_lists(lists: &[Vec<Assertion>], scope: &mut Scope<'_>) -> String {
    list(lists.iter().map(|assertions| rule_list(assertions, scope)).collect::<Vec<_>>())
}

fn pattern(pattern: &Pattern, scope: &mut Scope<'_>) -> String {
    format!("&{}", scope.pattern(pattern))
}

fn variants(assertion: &Assertion, scope: &mut Scope<'_>) -> Vec<String> {
    let name = scope.import("counterpart::Assertion");
    let variants = match assertion {
        Assertion::Items { prefix, rest } => items(prefix, rest, scope),
        Assertion::Members { named, patterns, additional } => {
            members(named, patterns, additional, scope)
        }
        _ => vec![with_rules(assertion, scope)],
    };
    variants.into_iter().map(|variant| format!("{name}::{variant}")).collect()
}

/// An assertion that holds other assertions, patterns or types.
fn with_rules(assertion: &Assertion, scope: &mut Scope<'_>) -> String {
    let (variant, content) = match assertion {
        Assertion::Contains { items, min, max } => {
            let [min, max] = length_range(Some(*min), *max);
            return format!(
                "Contains {{ rules: {}, min: {min}, max: {max} }}",
                rule_list(items, scope)
            );
        }
        Assertion::If { condition, then, otherwise } => {
            let [condition, then, otherwise] =
                [condition, then, otherwise].map(|rules| rule_list(rules, scope));
            return format!(
                "If {{ condition: {condition}, then: {then}, otherwise: {otherwise} }}"
            );
        }
        Assertion::Dependent(name, rules) => {
            ("DependentSchemas", format!("&[({}, {})]", string(name), rule_list(rules, scope)))
        }
        Assertion::MemberNames(rules) => ("PropertyNames", rule_list(rules, scope)),
        Assertion::Not(rules) => ("Not", rule_list(rules, scope)),
        Assertion::AnyOf(lists) => ("Any", rule_lists(lists, scope)),
        Assertion::OneOf(lists) => ("One", rule_lists(lists, scope)),
        Assertion::UnevaluatedMembers(rules) => ("UnevaluatedProperties", rule_list(rules, scope)),
        Assertion::UnevaluatedItems(rules) => ("UnevaluatedItems", rule_list(rules, scope)),
        Assertion::Pattern(pattern) => ("Pattern", self::pattern(pattern, scope)),
        Assertion::Named(id) => ("Type", test_of(&Type::Named(*id), scope)),
        _ => return with_values(assertion, scope),
    };
    format!("{variant}({content})")
}

/// A function that returns true for the values of a type.
fn test_of(ty: &Type, scope: &mut Scope<'_>) -> String {
    let rust = scope.ty(ty);
    if needs_view(&scope.contract.types, ty) {
        return format!("{}.is_some()", decode_value(ty, scope).closure_of(&rust));
    }
    format!("counterpart::__private::reads::<{rust}>")
}

fn items(prefix: &[Vec<Assertion>], rest: &[Assertion], scope: &mut Scope<'_>) -> Vec<String> {
    let mut variants = Vec::new();
    if !prefix.is_empty() {
        variants.push(format!("PrefixItems({})", rule_lists(prefix, scope)));
    }
    if !rest.is_empty() || prefix.is_empty() {
        variants.push(format!("Items({}, {})", prefix.len(), rule_list(rest, scope)));
    }
    variants
}

fn members(
    named: &[(String, Vec<Assertion>)],
    patterns: &[(Pattern, Vec<Assertion>)],
    additional: &[Assertion],
    scope: &mut Scope<'_>,
) -> Vec<String> {
    let mut variants = Vec::new();
    if !named.is_empty() {
        let pairs: Vec<String> = named
            .iter()
            .map(|(name, rules)| format!("({}, {})", string(name), rule_list(rules, scope)))
            .collect();
        variants.push(format!("Properties({})", list(pairs)));
    }
    let statics: Vec<String> =
        patterns.iter().map(|(pattern, _)| self::pattern(pattern, scope)).collect();
    if !patterns.is_empty() {
        let rules = patterns.iter().map(|(_, rules)| rule_list(rules, scope)).collect::<Vec<_>>();
        let pairs =
            statics.iter().zip(rules).map(|(pattern, rules)| format!("({pattern}, {rules})"));
        variants.push(format!("PatternProperties({})", list(pairs)));
    }
    if !additional.is_empty() {
        let named = list(named.iter().map(|(name, _)| string(name)));
        let rules = rule_list(additional, scope);
        let patterns = list(statics);
        variants.push(format!(
            "AdditionalProperties {{ named: {named}, patterns: {patterns}, rules: {rules} }}"
        ));
    }
    variants
}

/// An assertion that holds nothing but values.
fn with_values(assertion: &Assertion, scope: &mut Scope<'_>) -> String {
    let (variant, content) = match assertion {
        Assertion::Types(types) => {
            let name = scope.import("counterpart::JsonType");
            ("Types", list(types.iter().map(|ty| format!("{name}::{ty:?}"))))
        }
        Assertion::Const(value) => ("Const", string(&value.to_json())),
        Assertion::Enum(values) => ("Enum", string_list(values.iter().map(Literal::to_json))),
        Assertion::Minimum(bound) => return number_limit("Minimum", bound),
        Assertion::Maximum(bound) => return number_limit("Maximum", bound),
        Assertion::MultipleOf(text) => ("MultipleOf", string(text)),
        Assertion::Format(format) => {
            ("Format", format!("{}::{}", scope.import("counterpart::Format"), format.rust_name()))
        }
        Assertion::UniqueItems => return "UniqueItems".to_owned(),
        Assertion::UniqueBy(members) => ("UniqueBy", string_list(members)),
        Assertion::Required(members) => ("Required", string_list(members)),
        Assertion::DependentRequired(name, others) => {
            ("DependentRequired", format!("&[({}, {})]", string(name), string_list(others)))
        }
        other => return length(other),
    };
    format!("{variant}({content})")
}

fn length(assertion: &Assertion) -> String {
    let (variant, limit) = match assertion {
        Assertion::MinLength(limit) => ("MinLength", limit),
        Assertion::MaxLength(limit) => ("MaxLength", limit),
        Assertion::MinItems(limit) => ("MinItems", limit),
        Assertion::MaxItems(limit) => ("MaxItems", limit),
        Assertion::MinMembers(limit) => ("MinProperties", limit),
        Assertion::MaxMembers(limit) => ("MaxProperties", limit),
        _ => return "Never".to_owned(),
    };
    format!("{variant}({})", length_limit(*limit))
}

fn number_limit(variant: &str, bound: &Bound) -> String {
    let exclusive = if bound.exclusive { "Exclusive" } else { "" };
    format!("{exclusive}{variant}({})", string(&bound.to_json()))
}
