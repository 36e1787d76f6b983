//! Named types with one value: newtypes, tuples and aliases.

use counterpart_model::{Assertion, Definition, Format, OwnType, Shape, Tuple, Type};

use super::decoding::{decode_rest, decode_value};
use super::{assertion, definition_docs};
use crate::context::outline::TypeOutline;
use crate::context::scope::Scope;
use crate::custom_types::{Declared, shows_secret};
use crate::print::Sheet;
use crate::print::declaration::{Declaration, Entry};
use crate::print::docs::Paragraphs;

/// Declares a type whose values are checked when they are made.
pub(crate) fn declare_newtype(
    definition: &Definition,
    ty: &Type,
    scope: &mut Scope<'_>,
) -> Declaration {
    if let Type::Tuple(tuple) = ty {
        return declare_tuple(definition, tuple, scope);
    }
    let rules = assertion::rules(&definition.assertions, scope);
    let name = &definition.name.rust;
    let resolved = scope.resolved(ty).clone();
    let decoding = decode_value(ty, scope).declared();
    let tail = if shows_secret(&scope.contract.types, ty) { ", secret" } else { "" }.to_owned();
    let (keyword, head) = match &resolved {
        Type::Text(text) if text.is_string() => {
            ("text_type", format!("pub struct {name} = {decoding}"))
        }
        _ => ("newtype", format!("pub struct {name}({}) = {decoding}", Declared::new(ty, scope))),
    };
    let attributes = if keyword == "newtype" { derives(&resolved) } else { Vec::new() };
    let mut clauses = Vec::new();
    if keyword == "newtype" {
        clauses.push(format!("deref {};", scope.ty(ty)));
    }

    let docs = definition_docs(definition, scope);
    Declaration { keyword, docs, attributes, head, rules, tail, clauses, ..Declaration::default() }
}

/// Traits of small values, in addition to those that the runtime's macro implements.
fn derives(ty: &Type) -> Vec<String> {
    let derives = match ty {
        _ if ty.own() == Some(&OwnType::decimal()) => "Eq, Hash, PartialOrd, Ord",
        _ if ty.own().is_some() => return Vec::new(),
        Type::Integer(_) | Type::Boolean => "Copy, Eq, Hash, PartialOrd, Ord",
        Type::Text(text) if text.format == Some(Format::Uuid) => "Copy, Eq, Hash, PartialOrd, Ord",
        Type::Number(_) => "Copy, PartialOrd",
        _ => return Vec::new(),
    };
    vec![format!("#[derive({derives})]")]
}

fn declare_tuple(definition: &Definition, tuple: &Tuple, scope: &mut Scope<'_>) -> Declaration {
    let mut assertions = definition.assertions.clone();
    let limit =
        tuple.max_items.filter(|max| tuple.rest.is_some() || *max < tuple.prefix.len() as u64);
    assertions.extend(limit.map(Assertion::MaxItems));
    let rules = assertion::rules(&assertions, scope);
    let end = if tuple.rest.is_some() { "open" } else { "closed" };
    let mut entries: Vec<Entry> = Vec::new();
    for (index, ty) in tuple.prefix.iter().enumerate() {
        let written = Declared::hiding(ty, scope);
        let (presence, written) = if index < tuple.required {
            ("required", written)
        } else {
            ("optional", written.within("Option", scope))
        };
        let decoding = format!("{presence} {}", decode_value(ty, scope).declared());
        entries.push(Entry::new(
            Paragraphs::default(),
            format!("pub item_{index}: {written}"),
            decoding,
        ));
    }
    if let Some(rest) = &tuple.rest {
        let written = Declared::hiding(rest, scope).within("Vec", scope);
        let docs = Paragraphs::sentence("Any remaining items.");
        let entry = Entry::new(docs, format!("pub rest: {written}"), decode_rest(rest, scope));
        entries.push(Entry { rest: true, ..entry });
    }
    Declaration {
        keyword: "tuple",
        struct_name: Some(definition.name.rust.clone()),
        docs: definition_docs(definition, scope),
        head: format!("pub struct {}, {end}", definition.name.rust),
        rules,
        entries: Some(entries),
        ..Declaration::default()
    }
}

pub(crate) fn print_alias(definition: &Definition, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let Shape::Alias(ty) = &definition.shape else { return };
    let target =
        definition.choices.own.as_ref().map_or_else(|| scope.ty(ty), |own| own.path.clone());
    if matches!(ty, Type::Named(_)) {
        sheet.record_type(&definition.name.rust, TypeOutline::Alias(format!("types::{target}")));
    }
    sheet.blank();
    sheet.docs(&definition_docs(definition, scope));
    sheet.code(format!("pub type {} = {target};", definition.name.rust));
}
