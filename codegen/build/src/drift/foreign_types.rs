//! Refines the changes to schemas whose Rust types the crate doesn't declare.
//!
//! A type from another crate is usually passed on whole, so a new property travels with it. A
//! custom type doesn't change with its schema at all.

use std::collections::HashSet;

use counterpart_diagnostic::Span;
use counterpart_diff::verdict::Change;
use counterpart_model::{Contract, Definition};

use super::Crate;
use super::advice::{BORROWED_INPUT_ADDED, BORROWED_OUTPUT_ADDED, CUSTOM_TYPE_CHANGED};
use crate::settings::Settings;

pub(super) fn refine(
    changes: &mut [Change],
    settings: &Settings,
    generated: &Crate<'_>,
    copies @ [_, new]: [&Contract; 2],
) {
    let borrowed = borrowed_properties(settings, generated, new).unwrap_or_default();
    let custom: HashSet<Span> =
        copies.iter().flat_map(|copy| custom_parts(settings, copy)).collect();
    for change in changes {
        let Some(span) = change.position.map(|position| position.span) else { continue };
        let id = change.rule.id;
        let is_request = id.starts_with("request-");
        if custom.contains(&span) && (is_request || id.starts_with("response-")) {
            change.rule = &CUSTOM_TYPE_CHANGED;
        } else if borrowed.contains(&span) && id.ends_with("-property-added") {
            change.rule = if is_request { &BORROWED_INPUT_ADDED } else { &BORROWED_OUTPUT_ADDED };
        }
    }
}

/// Returns the positions in `copy` of the properties whose structs come from other crates.
fn borrowed_properties(
    settings: &Settings,
    generated: &Crate<'_>,
    copy: &Contract,
) -> Option<HashSet<Span>> {
    let contract = generated.product.contract.as_ref()?;
    let options = generated.options.filter(|_| !settings.extern_schemas.is_empty())?;
    let arranged = counterpart_emit::arranged(contract, options);
    let imported = definitions(&arranged).filter(|one| one.choices.import.is_some());
    let imported: HashSet<Span> = imported.map(|one| one.origin.span).collect();

    // The copy may rename a schema from another file, so it's recognized by its properties.
    let names =
        |one| Definition::members(one).iter().map(|member| &member.name.wire).collect::<Vec<_>>();
    let borrowed = definitions(contract).filter(|one| imported.contains(&one.origin.span));
    let borrowed: HashSet<_> = borrowed.map(names).collect();
    let copied = definitions(copy).filter(|one| borrowed.contains(&names(one)));
    Some(copied.flat_map(Definition::members).map(|member| member.origin.span).collect())
}

/// Returns the positions of the schemas that custom types replace, and of everything inside them.
fn custom_parts(settings: &Settings, copy: &Contract) -> Vec<Span> {
    let custom = &settings.own.schemas;
    let mut spans = Vec::new();
    for schema in definitions(copy).filter(|one| custom.contains_key(&one.name.wire)) {
        let inside = format!("{}/", schema.origin.pointer);
        let parts = definitions(copy).filter(|one| one.origin.pointer.starts_with(&inside));
        for part in parts.chain([schema]) {
            spans.push(part.origin.span);
            spans.extend(part.members().iter().map(|member| member.origin.span));
        }
    }
    spans
}

fn definitions(contract: &Contract) -> impl Iterator<Item = &Definition> {
    contract.types.iter().map(|(_, definition)| definition)
}
