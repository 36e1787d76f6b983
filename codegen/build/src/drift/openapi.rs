//! Finds the changes between two versions of a crate's `openapi.json`.

use std::cell::LazyCell;
use std::collections::{BTreeMap, HashSet};

use counterpart_check::lint::missing_statuses;
use counterpart_check::verdict::Change;
use counterpart_diagnostic::Span;
use counterpart_emit::Sides;
use counterpart_model::interface::Difference;
use counterpart_model::{
    Content, Contract, ErrorKind, MemberSource, Operation, Place, Presence, Shape, Type,
};

use super::advice::{ARGUMENTS_CHANGED, ERROR_PROPERTY_ADDED, SECRECY_CHANGED, STATUS_MISSING};
use super::{Crate, reassigned};
use crate::build::Build;
use crate::language::DocumentModel;
use crate::product::Product;

/// Rules whose changes usually come in large numbers, and one sentence for all of them.
const SUMMARIES: [(&str, &str); 5] = [
    ("operation-added", "operation was added"),
    ("operation-moved", "first tag changed"),
    ("refusal-changed", "rejected requests get a different error"),
    ("response-error-codes-introduced", "error responses now have codes"),
    ("response-error-codes-dropped", "error responses no longer have codes"),
];

/// Returns `None` if the document is unchanged or unreadable.
pub(super) fn changes(build: &Build, generated: &Crate<'_>) -> Option<Vec<Change>> {
    let [old, new] = load(build, generated)?;
    let mut changes = new.judge_since(&old).changes;
    let (old, new) = (&old.contract, &new.contract);

    let versions = [old, new].map(|contract| (contract, by_name(contract)));
    let error_properties = error_properties(new);
    for change in &mut changes {
        let span = change.position.map(|position| position.span);
        if let Some((_, summary)) = SUMMARIES.iter().find(|(rule, _)| *rule == change.rule.id) {
            (change.sentence, change.edit_key) = ((*summary).to_owned(), None);
        }
        match change.rule.id {
            "security-tightened" => change.rust_name = Some(new_credentials(change, &versions)),
            "response-required-property-added"
                if span.is_some_and(|span| error_properties.contains(&span)) =>
            {
                change.rule = &ERROR_PROPERTY_ADDED;
            }
            "rust-type-changed"
                if change.values.as_ref().is_some_and(|key| key.starts_with("secret\n")) =>
            {
                change.rule = &SECRECY_CHANGED;
            }
            _ => {}
        }
    }

    changes.extend(reassigned::changes(old, new));
    if build.interface.has(Difference::Setters) {
        changes.extend(changed_arguments(old, new, generated));
    }
    if build.sides != Sides::Client {
        changes.extend(new_gaps(old, new));
    }
    Some(changes)
}

/// Lowers the old and the new `openapi.json`, unless they're identical.
pub(super) fn load(build: &Build, generated: &Crate<'_>) -> Option<[DocumentModel; 2]> {
    let file = generated.files.iter().find(|file| file.path == "openapi.json")?;
    let old = generated.old_text(file).filter(|old| *old != file.text)?;

    let mut product = Product::default();
    let old = DocumentModel::of_copy(build, &old, &mut product)?;
    Some([old, DocumentModel::of_copy(build, &file.text, &mut product)?])
}

/// A contract's operations, by their name in the document.
type Operations<'c> = BTreeMap<&'c String, &'c Operation>;

/// If several operations share a name, the first one counts.
fn by_name(contract: &Contract) -> Operations<'_> {
    contract.operations.iter().rev().map(|operation| (&operation.names.wire, operation)).collect()
}

/// Names the fields of `Credentials` that a change's operations now use.
fn new_credentials(change: &Change, versions: &[(&Contract, Operations<'_>); 2]) -> String {
    let [old, new] = versions.each_ref().map(|(contract, operations)| {
        let operation = change.operations.first().and_then(|name| operations.get(name));
        let alternatives = operation.into_iter().flat_map(|one| &one.security.alternatives);
        let ids = alternatives.flat_map(|one| &one.schemes).map(|(id, _)| id.0 as usize);
        let schemes = ids.filter_map(|id| contract.schemes.get(id));
        schemes.map(|scheme| format!("`{}`", scheme.name.rust)).collect::<HashSet<_>>()
    });

    // Without a new scheme, some that were alternatives are now required together.
    let added = &new - &old;
    let mut names = Vec::from_iter(if added.is_empty() { new } else { added });
    names.sort_unstable();
    if names.is_empty() { "the required credentials".to_owned() } else { names.join(" and ") }
}

/// Returns the positions of the properties of error bodies.
fn error_properties(contract: &Contract) -> HashSet<Span> {
    let mut spans = HashSet::new();
    for member in contract.problems.iter().flat_map(|problem| &problem.members) {
        if let MemberSource::Field(member) = &member.source {
            spans.insert(member.origin.span);
        }
    }

    for case in contract.operations.iter().flat_map(|operation| &operation.errors) {
        let ErrorKind::Codeless { media, .. } = &case.kind else { continue };
        for media in media {
            if let Content::Json(Type::Named(id)) = &media.content
                && let Shape::Object(object) = &contract.types.get(*id).shape
            {
                spans.extend(object.members.iter().map(|member| member.origin.span));
            }
        }
    }
    spans
}

/// Finds the functions whose positional arguments changed, but whose number didn't.
fn changed_arguments(old: &Contract, new: &Contract, generated: &Crate<'_>) -> Vec<Change> {
    let old = signatures(old);
    let structs = LazyCell::new(|| generated.words_after("into "));
    let mut changes = Vec::new();
    for ((function, owner), after) in signatures(new) {
        let Some(before) = old.get(&(function.clone(), owner)) else { continue };
        let Some((was, is)) = before.iter().zip(&after).find(|(was, is)| was != is) else {
            continue;
        };
        // Arguments that could be confused are passed by name, in such a struct.
        let named = format!("{owner}Fields;");
        if before.len() != after.len() || structs.contains(named.as_str()) {
            continue;
        }

        let relation =
            if before.contains(is) && after.contains(was) { "before" } else { "instead of" };
        let sentence = format!("`{function}` now takes `{is}` {relation} `{was}`");
        changes.push(Change::new(&ARGUMENTS_CHANGED, function, sentence));
    }
    changes
}

/// Returns the arguments of each client method and constructor, by its name and the type that it
/// builds.
fn signatures(contract: &Contract) -> BTreeMap<(String, &str), Vec<&str>> {
    let mut all = BTreeMap::new();
    for operation in &contract.operations {
        let mut required: Vec<_> =
            operation.parameters.iter().filter(|one| one.presence == Presence::Required).collect();
        required.sort_by_key(|one| {
            let position = operation.path.text.find(&format!("{{{}}}", one.name.wire));
            let position = position.filter(|_| one.place == Place::Path);
            (position.unwrap_or(usize::MAX), one.name.rust.trim_start_matches("r#"))
        });
        let body = operation.body.iter().filter(|body| body.required).map(|body| &*body.field);
        let arguments = required.iter().map(|one| &*one.name.rust).chain(body);
        all.insert(
            (operation.names.method.clone(), &*operation.names.request),
            arguments.collect(),
        );
    }

    for (_, definition) in contract.types.iter() {
        let Shape::Object(object) = &definition.shape else { continue };
        let required = object.members.iter().filter(|one| one.presence == Presence::Required);
        let mut arguments: Vec<&str> = required.map(|one| &*one.name.rust).collect();
        arguments.sort_by_key(|name| name.trim_start_matches("r#"));
        all.insert((format!("{}::new", definition.name.rust), &definition.name.rust), arguments);
    }
    all
}

/// Finds the statuses that handlers now need but can't send. Warnings already report 400 and 401.
fn new_gaps(old: &Contract, new: &Contract) -> Vec<Change> {
    let known = by_name(old);
    let mut changes = Vec::new();
    for operation in new.operations.iter().filter(|operation| operation.is_served()) {
        let name = &operation.names.wire;
        for gap @ (status, _) in missing_statuses(new, operation) {
            let is_known =
                known.get(name).is_some_and(|one| missing_statuses(old, one).contains(&gap));
            if !is_known && ![400, 401].contains(&status) {
                let cause = if status == 404 { "path parameter" } else { "conditional header" };
                let sentence = format!("there's a {cause}, but no {status} response");
                changes.push(Change::new(&STATUS_MISSING, name, sentence).operations([name]));
            }
        }
    }
    changes
}
