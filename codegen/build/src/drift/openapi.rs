//! Finds the changes between two versions of a crate's `openapi.json`.

use std::collections::{BTreeMap, HashSet};

use counterpart_diagnostic::{Diagnostics, LossKind, Span};
use counterpart_diff::verdict::{Change, NotCompared, Report, Side};
use counterpart_emit::Sides;
use counterpart_model::{Content, Contract, MemberSource, Operation, Type};

use super::advice::{ERROR_PROPERTY_ADDED, NOT_COMPARED, SECRECY_CHANGED, STATUS_MISSING};
use super::{Crate, Damaged, arguments, credentials, foreign_types, reassigned, respelled};
use crate::lint::missing_statuses;
use crate::read::openapi::Document;
use crate::read::{Language, Model, Reading, Subject, read};
use crate::settings::Settings;

const COPY: &str = "openapi.json";

/// Rules whose changes usually come in large numbers, and one sentence for all of them.
const SUMMARIES: [(&str, &str); 5] = [
    ("operation-added", "operation was added"),
    ("operation-moved", "first tag changed"),
    ("refusal-changed", "rejected requests get a different error"),
    ("response-error-codes-introduced", "error responses now have codes"),
    ("response-error-codes-dropped", "error responses no longer have codes"),
];

/// The two versions of a crate's `openapi.json`.
struct Copies {
    old: Document,
    new: Document,
    old_diagnostics: Diagnostics,
}

pub(super) fn changes(settings: &Settings, generated: &Crate<'_>) -> Result<Vec<Change>, Damaged> {
    let Some(copies) = load(settings, generated)? else { return Ok(Vec::new()) };
    let Report { mut changes, not_compared, .. } = copies.new.judge_since(&copies.old);
    let (old, new) = (&copies.old.contract, &copies.new.contract);
    remove_multipart_duplicates(&mut changes);
    let mut changes = respelled::merge(changes);
    mark_skipped(&mut changes, &copies, &not_compared);

    let versions = [old, new].map(|contract| (contract, by_name(contract)));
    let mut changes = credentials::refine(changes, &versions);
    let error_properties = error_properties(new);
    for change in &mut changes {
        let span = change.position.map(|position| position.span);
        if let Some((_, summary)) = SUMMARIES.iter().find(|(rule, _)| *rule == change.rule.id) {
            (change.sentence, change.edit_key) = ((*summary).to_owned(), None);
        }
        match change.rule.id {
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

    foreign_types::refine(&mut changes, settings, generated, [old, new]);
    changes.extend(reassigned::changes(old, new));
    changes.extend(arguments::changes(settings, old, new));
    if settings.sides != Sides::Client {
        changes.extend(new_gaps(old, new));
    }
    Ok(changes)
}

/// Lowers the old and the new `openapi.json`, unless one is missing or they're identical.
fn load(settings: &Settings, generated: &Crate<'_>) -> Result<Option<Copies>, Damaged> {
    let Some(file) = generated.new_file(COPY) else { return Ok(None) };
    // The contract itself may be stored there, and is never replaced.
    let path = generated.folder.join(COPY).canonicalize().ok();
    if generated.product.documents.iter().any(|input| input.canonicalize().ok() == path) {
        return Ok(None);
    }
    let Some(old) = generated.old_text(COPY)?.filter(|old| *old != file.text) else {
        return Ok(None);
    };

    let mut old = read(settings, Language::OpenApi, Subject::Copy(&old), &mut |_| ());
    let mut new = old.read_another(settings, Subject::Copy(&file.text));
    let Some(new) = take_document(&mut new) else { return Ok(None) };
    let document = take_document(&mut old).ok_or_else(|| generated.damaged(COPY))?;
    Ok(Some(Copies { old: document, new, old_diagnostics: old.diagnostics }))
}

/// Returns a valid copy's model, with only the operations that the crate has code for.
fn take_document(reading: &mut Reading) -> Option<Document> {
    let Some(Model::OpenApi(mut document)) = reading.model.take() else { return None };
    document.remainder.skipped.clear();
    (!reading.has_errors()).then_some(*document)
}

/// Removes the changes to multipart bodies that another media type of the same operations has too.
fn remove_multipart_duplicates(changes: &mut Vec<Change>) {
    fn edits(change: &Change) -> impl Iterator<Item = (&'static str, String, String)> {
        let pairs = change.operations.iter().zip(change.edit_key.iter().cycle());
        pairs.map(|(operation, key)| (change.rule.id, key.clone(), operation.clone()))
    }

    let others = changes.iter().filter(|change| !change.context.is_in_multipart);
    let known: HashSet<_> = others.flat_map(edits).collect();
    changes.retain(|change| {
        !change.context.is_in_multipart
            || change.edit_key.is_none()
            || !edits(change).all(|edit| known.contains(&edit))
    });
}

/// Rewords the changes that only restore what the old copy skipped, such as after a typo.
fn mark_skipped(changes: &mut Vec<Change>, copies: &Copies, gaps: &[NotCompared]) {
    const CONSEQUENCE: &str = "so its changes weren't compared";

    let old = &copies.old_diagnostics;
    let lost = old.lost_parts().filter(|loss| loss.kind == LossKind::Operation);
    let lost: HashSet<&String> = lost.map(|loss| &loss.name).collect();
    // A loss is named by its ID, or else by its route, or by its path if all of that was skipped.
    let restored = copies.new.contract.all_operations().filter(|operation| {
        let route = format!("{} {}", operation.method.as_str(), operation.path.text);
        [&operation.names.wire, &route, &operation.path.text].iter().any(|name| lost.contains(name))
    });
    let restored: HashSet<&String> = restored.map(|operation| &operation.names.wire).collect();
    for change in changes.iter_mut() {
        let is_new = ["operation-added", "webhook-added"].contains(&change.rule.id);
        if is_new && change.operations.iter().any(|name| restored.contains(name)) {
            change.sentence = format!("operation was skipped last time, {CONSEQUENCE}");
        } else if change.context.was_untyped && old.losses().types > 0 {
            change.sentence += &format!(" (it was `Json` last time, {CONSEQUENCE})");
        } else {
            continue;
        }
        (change.rule, change.edit_key) = (&NOT_COMPARED, None);
    }

    // A part of a schema, such as an entry of `allOf`, can be skipped without changing its type.
    if changes.iter().all(|change| change.rule != &NOT_COMPARED) {
        let [before, after] = [Side::Old, Side::New].map(|side| {
            let own = gaps.iter().filter(|gap| gap.position.is_some_and(|at| at.side == side));
            own.map(|gap| &gap.sentence).collect::<HashSet<_>>()
        });
        let has_gap = |cause: &String| old.iter().any(|found| found.message == *cause);
        for cause in before.difference(&after).filter(|cause| has_gap(cause)) {
            let sentence = format!("a part was skipped last time ({cause}), {CONSEQUENCE}");
            changes.push(Change::new(&NOT_COMPARED, "", sentence));
        }
    }
}

/// A contract's operations, by their name in the document.
pub(super) type Operations<'c> = BTreeMap<&'c String, &'c Operation>;

/// If several operations share a name, the first one counts.
fn by_name(contract: &Contract) -> Operations<'_> {
    let all = contract.operations.iter().chain(&contract.webhooks.operations);
    all.rev().map(|operation| (&operation.names.wire, operation)).collect()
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
        for media in case.kind.media() {
            if let Content::Json(body @ Type::Named(_)) = &media.content {
                let members = contract.types.members_of(body);
                spans.extend(members.iter().map(|member| member.origin.span));
            }
        }
    }
    spans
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
