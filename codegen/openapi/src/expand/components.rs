//! Removes the components and tags that only excluded operations use from the expanded document.
//!
//! A component that no operation ever used stays, and so does everything that it refers to.

use super::json::{get, get_mut, items, members};
use super::tags;
use counterpart_core::formats::json_pointer;
use counterpart_model::Literal;
use percent_encoding::percent_decode_str;
use std::collections::{HashMap, HashSet};

/// A section of `components` and a name in it.
type Id = (String, String);

/// Stands for the section in the [`Id`] of a reference such as `#pet`.
const ANCHOR: &str = "$anchor";

/// Stands for the section in the [`Id`] of a tag.
const TAG: &str = "$tag";

/// Returns the components that a document names outside of `components`.
pub(super) fn used_directly(document: &Literal) -> Vec<Id> {
    let sections =
        members(document).iter().filter(|(key, _)| key != "components" && key != tags::GROUPS);
    sections
        .flat_map(|(key, value)| targets(key, value).into_iter().chain(used_by(value)))
        .collect()
}

/// Returns the components that a value names.
pub(super) fn used_by(value: &Literal) -> Vec<Id> {
    let mut ids = Vec::new();
    visit(value, &mut |key, member| ids.extend(targets(key, member)));
    ids
}

/// Returns `roots`, and all the components that they lead to.
pub(super) fn used_indirectly(document: &Literal, mut roots: Vec<Id>) -> HashSet<Id> {
    let edges = edges(document);
    let mut used = HashSet::new();
    while let Some(id) = roots.pop() {
        if used.insert(id.clone()) {
            roots.extend(edges.get(&id).into_iter().flatten().cloned());
        }
    }
    used
}

/// Removes the components and tags in `formerly_used` that the rest of the document no longer uses.
pub(super) fn remove_unused(document: &mut Literal, formerly_used: &HashSet<Id>) {
    // Bundling has inlined each path item, so these are only copies, also of excluded operations.
    let may_be_unused = |id: &Id| formerly_used.contains(id) || id.0 == "pathItems";
    let mut roots = used_directly(document);
    roots.extend(components(document).map(|(id, _)| id).filter(|id| !may_be_unused(id)));
    let used = used_indirectly(document, roots);

    let unused_tags = formerly_used.difference(&used).filter(|(section, _)| section == TAG);
    tags::remove(document, unused_tags.map(|(_, name)| name.as_str()).collect());

    let Some(Literal::Object(sections)) = get_mut(document, "components") else { return };
    for (section, entries) in sections {
        if let Literal::Object(entries) = entries {
            entries.retain(|(name, _)| used.contains(&(section.clone(), name.clone())));
        }
    }
}

fn components(document: &Literal) -> impl Iterator<Item = (Id, &Literal)> {
    let sections = get(document, "components").into_iter().flat_map(members);
    sections.flat_map(|(section, entries)| {
        members(entries).iter().map(|(name, value)| ((section.clone(), name.clone()), value))
    })
}

/// Returns what each component uses. A schema with a discriminator also uses its subtypes.
fn edges(document: &Literal) -> HashMap<Id, Vec<Id>> {
    let all: HashMap<Id, &Literal> = components(document).collect();
    let mut edges = HashMap::<Id, Vec<Id>>::new();
    for (id, component) in &all {
        edges.entry(id.clone()).or_default().extend(used_by(component));
        visit(component, &mut |key, member| {
            if let ("$anchor" | "$dynamicAnchor", Some(name)) = (key, member.as_str()) {
                edges.entry((ANCHOR.to_owned(), name.to_owned())).or_default().push(id.clone());
            }
        });
        for parent in ancestors(component, &all) {
            if all.get(&parent).is_some_and(|schema| has_discriminator(schema)) {
                edges.entry(parent).or_default().push(id.clone());
            }
        }
    }
    edges
}

/// Returns the components that a schema extends, at any distance.
fn ancestors(schema: &Literal, all: &HashMap<Id, &Literal>) -> HashSet<Id> {
    let mut found = HashSet::new();
    let mut waiting = vec![schema];
    while let Some(schema) = waiting.pop() {
        waiting.extend(items(schema, "allOf"));
        if let Some(parent) = get(schema, "$ref").and_then(Literal::as_str).and_then(target)
            && found.insert(parent.clone())
        {
            waiting.extend(all.get(&parent));
        }
    }
    found
}

fn has_discriminator(schema: &Literal) -> bool {
    get(schema, "discriminator").is_some() || items(schema, "allOf").iter().any(has_discriminator)
}

/// Calls `found` with each member of each object in a value.
fn visit(value: &Literal, found: &mut dyn FnMut(&str, &Literal)) {
    for (key, member) in members(value) {
        found(key, member);
        visit(member, found);
    }
    if let Literal::Array(items) = value {
        for item in items {
            visit(item, found);
        }
    }
}

/// Returns the components that one member of an object names. Extensions count too, since other
/// tools follow their references.
fn targets(key: &str, value: &Literal) -> Vec<Id> {
    match (key, value) {
        ("$ref" | "$dynamicRef", Literal::String(reference)) => Vec::from_iter(target(reference)),
        ("security", Literal::Array(requirements)) => {
            let schemes = requirements.iter().flat_map(members);
            schemes.filter_map(|(name, _)| by_name_or_reference("securitySchemes", name)).collect()
        }
        ("tags", Literal::Array(names)) => {
            let names = names.iter().filter_map(Literal::as_str);
            names.map(|name| (TAG.to_owned(), name.to_owned())).collect()
        }
        ("discriminator", _) => {
            let mapping = get(value, "mapping").into_iter().flat_map(members);
            let schemas = mapping.map(|(_, schema)| schema).chain(get(value, "defaultMapping"));
            schemas.filter_map(|name| by_name_or_reference("schemas", name.as_str()?)).collect()
        }
        _ => Vec::new(),
    }
}

fn by_name_or_reference(section: &str, text: &str) -> Option<Id> {
    if text.starts_with('#') { target(text) } else { Some((section.to_owned(), text.to_owned())) }
}

/// Returns the component that a reference points at, or into.
fn target(reference: &str) -> Option<Id> {
    let fragment = percent_decode_str(reference.strip_prefix('#')?).decode_utf8_lossy();
    let Some(pointer) = fragment.strip_prefix("/components/") else {
        return (!fragment.starts_with('/')).then(|| (ANCHOR.to_owned(), fragment.to_string()));
    };
    let mut tokens = pointer.split('/').map(json_pointer::unescape);
    tokens.next().zip(tokens.next())
}
