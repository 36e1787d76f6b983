//! The module `types`: a declaration for each named schema.
//!
//! | File | Prints |
//! |---|---|
//! | `object.rs`, `union.rs`, `enumeration.rs`, `events.rs`, `newtype.rs` | The declarations |
//! | `building.rs`, `named_arguments.rs` | A struct's `new` function and setters |
//! | `traits.rs` | Derives and trait implementations |
//! | `decoding.rs`, `assertion.rs`, `asserted.rs` | How a value is decoded and validated |
//! | `default.rs` | Defaults and constants, as expressions |
//! | `limits.rs` | Doc comment sentences about limits, formats and defaults |

mod asserted;
mod assertion;
pub(crate) mod building;
pub(crate) mod decoding;
mod default;
mod enumeration;
mod events;
pub(crate) mod limits;
pub(crate) mod named_arguments;
mod newtype;
mod object;
mod traits;
mod union;

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::{
    Contract, Definition, Docs, Literal, Name, Presence, Shape, Type, UnionVariant,
};

use crate::arrange::lists_strings;
use crate::context::features::{Features, Grouping, print_groups};
use crate::context::layout::Modules;
use crate::context::outline::Outline;
use crate::context::scope::Scope;
use crate::options::{Enums, File};
use crate::print::Sheet;
use crate::print::declaration::Declaration;
use crate::print::docs::Paragraphs;
use crate::print::free_name::with_suffix;
use crate::print::literal::joined;
use traits::Implementations;

pub(crate) use default::{owned_value, pinned_value, typed_value};
pub(crate) use object::property;
pub(crate) use traits::always_has_serde;

/// Types, properties and variants in a file. With more of them the module is split: long files are
/// slow in editors and in reviews.
const MOST_ENTRIES: usize = 1_000;

const LEAD: &str = "Types for the `{}` contract's schemas.";

/// `types.rs`, and the files below it if there are many types. There are none if the contract names
/// no type.
pub(crate) fn type_files(
    contract: &Contract,
    modules: &Modules<'_>,
    outline: &mut Outline,
) -> Vec<File> {
    let definitions: Vec<&Definition> =
        contract.types.iter().map(|(_, definition)| definition).collect();
    if definitions.is_empty() {
        return Vec::new();
    }

    let scope = Scope::within_types(contract);
    if let Some(features) = modules.features {
        return grouped_files(&scope, modules, features, outline);
    }
    if definitions.iter().map(|definition| entries(definition)).sum::<usize>() > MOST_ENTRIES {
        return split_files(&scope, modules, &definitions, outline);
    }
    let text = file_text(&scope, modules, &definitions, outline);
    vec![File { path: "types.rs".to_owned(), text }]
}

/// The length of a declaration: one for the type, and one for each property or variant.
fn entries(definition: &Definition) -> usize {
    1 + match &definition.shape {
        Shape::Object(object) => object.members.len(),
        Shape::Enum(set) => set.variants.len(),
        Shape::Tagged(union) => union.variants.len(),
        Shape::Untagged(union) => union.variants.len(),
        Shape::Newtype(_) | Shape::Alias(_) => 0,
    }
}

fn file_text(
    module: &Scope<'_>,
    modules: &Modules<'_>,
    definitions: &[&Definition],
    outline: &mut Outline,
) -> String {
    let mut scope = module.for_another_file();
    scope.sides = modules.options.sides;
    scope.is_sdk = modules.options.is_sdk;
    let mut sheet = Sheet::default();
    let (clashing, others) = partition_clashing_newtypes(definitions);
    print_definitions(&others, modules, &mut scope, &mut sheet);
    if !clashing.is_empty() {
        sheet.blank();
        sheet.line("pub use self::newtypes::*;");
        sheet.open("mod newtypes {");
        sheet.line("use super::*;");
        print_definitions(&clashing, modules, &mut scope, &mut sheet);
        sheet.close("}");
    }
    outline.add_types("types", &mut sheet);

    let own: BTreeSet<&str> =
        definitions.iter().map(|definition| definition.name.rust.as_str()).collect();
    if scope.names().any(|name| !own.contains(name)) {
        scope.glob("super");
    }
    scope.file_text(&modules.file_docs(LEAD), sheet)
}

/// Separates the newtypes that have the same name as a field from the other definitions.
///
/// This happens in scripts without case: `状态: 状态`. Macros and derives name variables after
/// fields, and a variable can't shadow a tuple struct's constructor (E0530). The constructor is
/// private, so declaring the newtype in a submodule takes it out of scope.
fn partition_clashing_newtypes<'d>(
    definitions: &[&'d Definition],
) -> (Vec<&'d Definition>, Vec<&'d Definition>) {
    let mut fields = BTreeSet::new();
    for definition in definitions {
        if let Shape::Object(object) = &definition.shape {
            fields.extend(object.members.iter().map(|member| &member.name.rust));
        }
    }

    definitions.iter().partition(|definition| {
        matches!(definition.shape, Shape::Newtype(_) | Shape::Alias(_))
            && !is_alias(definition)
            && definition.choices.import.is_none()
            && fields.contains(&definition.name.rust)
    })
}

fn print_definitions(
    definitions: &[&Definition],
    modules: &Modules<'_>,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let mut implementations = Implementations::default();
    for definition in definitions {
        if let Some(import) = &definition.choices.import {
            crate::extern_types::shared::print_import(import, &definition.name.rust, sheet);
            continue;
        }
        scope.name_patterns_after(&definition.name.rust);
        let Some(mut declaration) = declare(definition, modules.options.enums, scope) else {
            newtype::print_alias(definition, scope, sheet);
            continue;
        };
        implementations.add(definition, &mut declaration, scope);
        scope.import_macro(declaration.keyword);
        declaration.print(sheet);
    }
    implementations.print(sheet);
    // Included modules have no features, so there a type only has serde if it derives it.
    if modules.has_features() {
        implementations.print_serde(sheet);
    }
}

/// Returns true if a definition becomes a type alias. One with assertions needs a type of its own,
/// which checks them.
pub(crate) fn is_alias(definition: &Definition) -> bool {
    let is_alias = matches!(&definition.shape, Shape::Alias(ty) if !matches!(ty, Type::Tuple(_)));
    is_alias && definition.assertions.is_empty()
}

/// A file for each first letter, or several if there are many types. Within a file types are in the
/// order of the contract, so that a new type moves few others.
fn split_files(
    scope: &Scope<'_>,
    modules: &Modules<'_>,
    definitions: &[&Definition],
    outline: &mut Outline,
) -> Vec<File> {
    let mut parts: BTreeMap<String, Vec<&Definition>> = BTreeMap::new();
    // The last module of each letter: its number, and the entries in it.
    let mut filled: BTreeMap<String, (usize, usize)> = BTreeMap::new();
    for definition in definitions {
        let letter = first_letter(&definition.name.rust);
        let (part, held) = filled.entry(letter.clone()).or_insert((1, 0));
        if *held > 0 && *held + entries(definition) > MOST_ENTRIES {
            (*part, *held) = (*part + 1, 0);
        }
        *held += entries(definition);
        let module = if *part == 1 { letter } else { format!("{letter}_{part}") };
        parts.entry(module).or_default().push(definition);
    }
    let mut sheet = modules.new_sheet(LEAD);
    parts.keys().for_each(|module| sheet.line(format!("mod {module};")));
    sheet.blank();
    parts.keys().for_each(|module| sheet.line(format!("pub use self::{module}::*;")));
    let root = File { path: "types.rs".to_owned(), text: sheet.finish() };
    let files = parts.iter().map(|(module, definitions)| File {
        path: format!("types/{module}.rs"),
        text: file_text(scope, modules, definitions, outline),
    });
    std::iter::once(root).chain(files).collect()
}

/// A file for the types that the same features enable, or several if there are many.
fn grouped_files(
    scope: &Scope<'_>,
    modules: &Modules<'_>,
    features: &Features,
    outline: &mut Outline,
) -> Vec<File> {
    let contract = scope.contract;
    let grouping: Grouping<&Definition> =
        Grouping { most: MOST_ENTRIES, size: |one| entries(one), name: |one| &one.name.rust };
    let groups =
        grouping.groups(contract.types.iter().map(|(id, one)| (features.of_type(id), one)));

    let mut sheet = modules.new_sheet(LEAD);
    print_groups(&groups, |definition| vec![&definition.name.rust], &mut sheet);
    let root = File { path: "types.rs".to_owned(), text: sheet.finish() };

    let files = groups.iter().map(|group| File {
        path: format!("types/{}.rs", group.module),
        text: file_text(scope, modules, &group.items, outline),
    });
    std::iter::once(root).chain(files).collect()
}

fn first_letter(name: &str) -> String {
    let first = name.trim_start_matches("r#").chars().next().filter(char::is_ascii_alphabetic);
    first.map_or_else(|| "others".to_owned(), |first| first.to_ascii_lowercase().to_string())
}

/// `None` for an alias.
pub(crate) fn declare(
    definition: &Definition,
    enums: Enums,
    scope: &mut Scope<'_>,
) -> Option<Declaration> {
    Some(match &definition.shape {
        Shape::Object(object) => object::declare_object(definition, object, scope),
        Shape::Untagged(union) if lists_strings(union) => {
            enumeration::declare_listed_strings(definition, union, scope)
        }
        Shape::Enum(set) => enumeration::declare_enum(definition, set, enums, scope),
        Shape::Untagged(union) if union.is_of_events() => {
            events::declare_events(definition, union, enums, scope)
        }
        Shape::Tagged(union) => union::declare_tagged_union(definition, union, enums, scope),
        Shape::Untagged(union) => union::declare_untagged_union(definition, union, enums, scope),
        Shape::Alias(_) if is_alias(definition) => return None,
        Shape::Newtype(ty) | Shape::Alias(ty) => newtype::declare_newtype(definition, ty, scope),
    })
}

fn definition_docs(definition: &Definition, scope: &Scope<'_>) -> Paragraphs {
    // A variant of a union has no name in the document, and that of an inline schema is a keyword.
    let is_unnamed = definition.name.wire.is_empty() || !definition.has_name();
    let docs = if is_unnamed {
        Paragraphs::of(&definition.docs)
    } else {
        named_docs(&definition.docs, &definition.name)
    };
    match &definition.shape {
        Shape::Newtype(ty) | Shape::Alias(ty) => {
            limits::with_limits(docs, ty, &Presence::Required, scope)
        }
        _ => docs,
    }
}

/// The documentation of the contract. Without any, it is the name on the wire, unless the Rust name
/// only spells it in another case.
pub(crate) fn named_docs(docs: &Docs, name: &Name) -> Paragraphs {
    if spells(&name.rust, &name.wire) {
        Paragraphs::of(docs)
    } else {
        Paragraphs::of_or(docs, code(&name.wire))
    }
}

/// The value of an enumeration's variant, followed by its documentation.
fn value_docs(docs: &Docs, value: &Literal) -> Paragraphs {
    // Without quotes, an empty string, spaces at its ends and line breaks would be invisible.
    let plain = value.as_str().filter(|text| {
        !text.is_empty() && text.trim() == *text && !text.contains(char::is_control)
    });
    Paragraphs::labelled(&plain.map_or_else(|| code(&value.to_json()), code), docs)
}

/// The values that select a variant of a union, followed by its documentation.
fn variant_docs(variant: &UnionVariant) -> Paragraphs {
    let docs = Paragraphs::of(&variant.docs);
    let tags = joined(variant.tags.iter().map(|tag| code(tag)));
    if tags.is_empty() { docs } else { docs.with_label(&tags) }
}

/// Returns true if a Rust name has the letters and digits of a name on the wire, in any case:
/// `ItemCount` and `item_count`.
fn spells(rust: &str, wire: &str) -> bool {
    let letters = |name: &str| {
        name.chars()
            .filter(|c| c.is_alphanumeric())
            .flat_map(char::to_lowercase)
            .collect::<String>()
    };
    letters(rust.trim_start_matches("r#")) == letters(wire)
}

/// Writes a text as Markdown code.
pub(crate) fn code(text: &str) -> String {
    let text: String = text.chars().filter(|character| !character.is_control()).collect();
    let text = text.trim();
    if text.is_empty() {
        "The empty string.".to_owned()
    } else if text.contains('`') {
        let fence = with_suffix("``", "`", |fence| text.contains(fence));
        format!("{fence} {text} {fence}")
    } else {
        format!("`{text}`")
    }
}
