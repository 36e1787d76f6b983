//! Unions, with or without a discriminator.

use counterpart_model::{
    Definition, Selector, TaggedUnion, UnionRule, UnionVariant, UntaggedUnion,
};

use super::decoding::decode_value;
use super::{assertion, definition_docs, variant_docs};
use crate::arrange::{Discriminator, discriminator_of};
use crate::context::scope::Scope;
use crate::custom_types::Declared;
use crate::options::Enums;
use crate::print::declaration::{Declaration, Entry};
use crate::print::free_name::with_suffix;
use crate::print::literal::{list, string, string_list};

/// Declares a union whose variant is chosen by the value of one property.
pub(crate) fn declare_tagged_union(
    definition: &Definition,
    union: &TaggedUnion,
    enums: Enums,
    scope: &mut Scope<'_>,
) -> Declaration {
    let rules = assertion::rules(&definition.assertions, scope);
    let open = open_clause(definition, &union.variants, enums);
    let entries = union.variants.iter().map(|variant| {
        let tags: Vec<String> = variant.tags.iter().map(|tag| string(tag)).collect();
        let left = format!("{}({})", variant.rust, scope.ty(&variant.ty));
        let joint = match discriminator_of(&scope.contract.types, union, variant) {
            _ if variant.requires_tag => "adds",
            _ if !variant.carries_tag => "implies",
            Some(Discriminator::Free) => "sets",
            _ => "=",
        };
        Entry { joint, ..Entry::new(variant_docs(variant), left, tags.join(" | ")) }
    });
    let entries = entries.collect();
    Declaration {
        keyword: "tagged_union",
        docs: definition_docs(definition, scope),
        head: format!("pub enum {} by {}{open}", definition.name.rust, string(&union.tag)),
        rules,
        entries: Some(entries),
        ..Declaration::default()
    }
}

/// Declares a union whose variant is found by decoding.
pub(crate) fn declare_untagged_union(
    definition: &Definition,
    union: &UntaggedUnion,
    enums: Enums,
    scope: &mut Scope<'_>,
) -> Declaration {
    let rules = assertion::rules(&definition.assertions, scope);
    let rule = match union.rule {
        UnionRule::OneOf => "one_of",
        UnionRule::AnyOf => "any_of",
    };
    let clause = match &union.selector {
        Some(selector) => format!(" by({})", selector_literal(selector, union)),
        None if scope.contract.types.has_overlapping_variants(union) => {
            format!(" or {}", free_name("Several", "Schemas", &union.variants))
        }
        None => String::new(),
    };
    let open = open_clause(definition, &union.variants, enums);
    let entries = union.variants.iter().map(|variant| {
        let left = format!("{}({})", variant.rust, Declared::hiding(&variant.ty, scope));
        Entry::new(variant_docs(variant), left, decode_value(&variant.ty, scope).declared())
    });
    let entries = entries.collect();
    Declaration {
        keyword: "untagged_union",
        docs: definition_docs(definition, scope),
        head: format!("pub enum {} {rule}{clause}{open}", definition.name.rust),
        rules,
        entries: Some(entries),
        ..Declaration::default()
    }
}

/// `counterpart::Selector::closed("op", &[&["all"], &["any"]])`
fn selector_literal(selector: &Selector, union: &UntaggedUnion) -> String {
    let values = list(union.variants.iter().map(|variant| string_list(&variant.tags)));
    let constructor = if selector.is_closed { "closed" } else { "open" };
    format!("counterpart::Selector::{constructor}({}, {values})", string(&selector.property))
}

/// ` else Unrecognized`, if the union keeps values of variants that are not listed.
fn open_clause(definition: &Definition, variants: &[UnionVariant], enums: Enums) -> String {
    let is_open = enums == Enums::Open && definition.direction.response;
    if is_open {
        format!(" else {}", free_name("Unrecognized", "Value", variants))
    } else {
        String::new()
    }
}

/// The name of an added variant. It gets the suffix as long as a variant of the contract has it.
pub(super) fn free_name(name: &str, suffix: &str, variants: &[UnionVariant]) -> String {
    with_suffix(name, suffix, |name| variants.iter().any(|variant| variant.rust == name))
}
