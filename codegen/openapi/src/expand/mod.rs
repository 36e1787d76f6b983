//! The expanded document: the same contract in one file of standard OpenAPI, which services publish
//! and other tools read.
//!
//! References to other files are bundled, and `x-counterpart` is replaced by what it means: each
//! problem code becomes a schema below the responses of the operations that use it. Lowering the
//! result gives the same problems again.
//!
//! Operations outside the selection are omitted. An exclusion is meant to keep a part of the API
//! private, so it also omits `webhooks`, and the `components` and `tags` that only this part uses.

mod bundle;
mod components;
mod json;
mod problems;
mod tags;
mod webhooks;

pub(crate) use webhooks::Exclusion;

use crate::lower::Lowered;
use bundle::Bundle;
use counterpart_document::load::place::ADDITIONAL_OPERATIONS;
use counterpart_model::{Contract, Literal, Method};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Returns the expanded document as JSON.
pub fn expand(lowered: &Lowered<'_>) -> String {
    let bundle = || Bundle::new(lowered.resolver).with_entries(lowered);
    let exclusion = lowered.exclusion.as_ref();
    // A reference can point into an excluded operation. A draft shows which targets are left.
    let draft = exclusion.map(|exclusion| {
        let mut draft = copy(lowered, &mut bundle(), None);
        webhooks::remove_excluded(&mut draft, exclusion);
        Rc::new(draft)
    });
    let bundle = || bundle().with_draft(draft.clone());

    let mut first = bundle();
    let document = copy(lowered, &mut first, exclusion);
    // A variant's name is only known when everything has been copied.
    let mappings = first.mappings(&lowered.families);
    if mappings.is_empty() {
        return json::pretty(&document);
    }
    json::pretty(&copy(lowered, &mut bundle().with_mappings(mappings), exclusion))
}

/// Like [`expand`], but adds no `mapping` and keeps all components, since they decide which types
/// progenitor generates.
pub fn expand_for_progenitor(lowered: &Lowered<'_>) -> String {
    json::pretty(&copy(lowered, &mut Bundle::new(lowered.resolver), None))
}

fn copy<'w>(
    lowered: &Lowered<'w>,
    bundle: &mut Bundle<'w>,
    exclusion: Option<&Exclusion>,
) -> Literal {
    let mut document = bundle.document();
    let used = exclusion.map(|_| components::used_directly(&document));
    remove_unselected(&mut document, &lowered.unselected, &lowered.contract);
    if let Some(registry) = &lowered.registry {
        let source = problems::Source {
            registry,
            contract: &lowered.contract,
            version: lowered.resolver.version(),
            is_for_progenitor: lowered.is_for_progenitor,
        };
        problems::write(&source, bundle, &mut document);
    }
    bundle.finish(&mut document);

    let Some((exclusion, mut used)) = exclusion.zip(used) else { return document };
    // This comes last, so that the components of excluded problems take no name from the others.
    if let Some(registry) = &lowered.registry {
        used.extend(problems::parts(registry, bundle).iter().flat_map(components::used_by));
        bundle.finish(&mut document);
    }
    let formerly_used = components::used_indirectly(&document, used);
    webhooks::remove_excluded(&mut document, exclusion);
    components::remove_unused(&mut document, &formerly_used);
    document
}

/// Removes operations, and the paths that have no other.
fn remove_unselected(document: &mut Literal, unselected: &[(&str, Method)], contract: &Contract) {
    let mut methods: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    unselected
        .iter()
        .for_each(|(path, method)| methods.entry(path).or_default().push(method.as_str()));
    let Literal::Object(sections) = document else { return };
    for (name, section) in sections {
        if let ("paths" | "x-ms-paths", Literal::Object(paths)) = (name.as_str(), section) {
            remove_methods(paths, &methods, contract);
        }
    }
}

fn remove_methods(
    paths: &mut Vec<(String, Literal)>,
    methods: &BTreeMap<&str, Vec<&str>>,
    contract: &Contract,
) {
    paths.retain_mut(|(path, item)| {
        let (Some(removed), Literal::Object(members)) = (methods.get(path.as_str()), item) else {
            return true;
        };
        let is_kept = |name: &str| !removed.iter().any(|method| method.eq_ignore_ascii_case(name));
        members.retain_mut(|(name, value)| match value {
            Literal::Object(list) if ADDITIONAL_OPERATIONS.contains(&name.as_str()) => {
                list.retain(|(method, _)| is_kept(method));
                !list.is_empty()
            }
            _ => is_kept(name),
        });

        // A skipped `QUERY` operation wasn't selected, so it's no reason to publish its path.
        members.iter().any(|(name, _)| Method::KEYS.contains(&name.as_str()))
            || problems::operations_of(contract, path).iter().any(|one| one.method == Method::Query)
    });
}
