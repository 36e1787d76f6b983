//! A proposal as text.

use std::collections::BTreeMap;

use control_plane::{
    Difference, Effect, Move, PlannedChange, Presence, Proposal, ProtectionChange, Reason, Rename,
};
use provisioner::types::Action;

use super::{full_name, values};

pub(crate) fn plan(proposal: &Proposal) -> String {
    let mut text = String::new();
    for Move { from, to, .. } in &proposal.moves {
        text.push_str(&format!("> move {from} to {to} ({}), keeping its data\n", to.pair));
    }
    for ProtectionChange { resource, protected, .. } in &proposal.protections {
        let verb = if *protected { "protect" } else { "unprotect" };
        text.push_str(&format!("! {verb} {resource} ({})\n", resource.pair));
    }
    let changes = &proposal.plan.changes;
    let mut summaries: BTreeMap<&str, usize> = BTreeMap::new();
    changes.iter().for_each(|change| *summaries.entry(&change.summary).or_default() += 1);
    for change in changes {
        text.push_str(&planned_change(
            change,
            summaries.get(&*change.summary).copied().unwrap_or_default(),
        ));
    }
    for note in notes(proposal) {
        text.push_str(&format!("note: {note}\n"));
    }
    text + &total(proposal) + "\n"
}

/// Why a plan looks like a rename, and what to do. Nothing if it does not.
pub(crate) fn renames(renames: &[Rename]) -> Option<String> {
    let Rename { removed, created, .. } = renames.first()?;
    let mut parts = Vec::new();
    if removed.id != created.id {
        parts.push(format!("from: {}, to: {}", removed.id, created.id));
    }
    if let (Some(from), Some(to)) = (&removed.environment, &created.environment)
        && from != to
    {
        parts.push(format!("from-environment: {from}, to-environment: {to}"));
    }
    let others = if renames.len() > 1 {
        format!(" (and {} more like it)", renames.len() - 1)
    } else {
        String::new()
    };
    Some(format!(
        "this looks like a rename: `{removed}` would be removed with all its data, and `{created}` \
         would be empty{others}. To keep the data, add `{{{}}}` to the `moved` list in the \
         application file; to delete it, pass `--allow-delete` to `apply`",
        parts.join(", ")
    ))
}

fn notes(proposal: &Proposal) -> Vec<String> {
    let mut notes = proposal.plan.notes.clone();
    for other in &proposal.similar_applications {
        notes.push(format!(
            "the state already has these resources under application `{other}`; did you change the \
             `id` by mistake?"
        ));
    }
    notes.extend(renames(&proposal.renames));
    if proposal.has_errors() && proposal.plan.changes.iter().any(|change| change.deletes_data) {
        notes.push(
            "nothing will be removed until every change is possible and every resource's state is \
             known"
                .to_owned(),
        );
    }
    notes
}

fn total(proposal: &Proposal) -> String {
    let count =
        |action| proposal.plan.changes.iter().filter(|change| change.action == action).count();
    let [created, updated, removed] =
        [Action::Created, Action::Updated, Action::Removed].map(count);
    let is_empty = proposal.plan.changes.is_empty()
        && proposal.moves.is_empty()
        && proposal.protections.is_empty();
    if is_empty && proposal.unknown.is_empty() && proposal.unchecked.is_empty() {
        return "no changes; everything is up to date".to_owned();
    }
    let mut total = format!("{created} to create, {updated} to update, {removed} to remove");
    let others = [
        (", ", proposal.moves.len(), "to move"),
        ("; ", proposal.unknown.len(), "resource(s) in an unknown state"),
        (
            "; ",
            proposal.unchecked.len(),
            "resource(s) not checked, because inspection isn't supported",
        ),
    ];
    for (separator, count, what) in others.into_iter().filter(|(_, count, _)| *count > 0) {
        total.push_str(&format!("{separator}{count} {what}"));
    }
    total
}

/// `sharers` is the number of changes with the same summary.
fn planned_change(change: &PlannedChange, sharers: usize) -> String {
    let mut lines = vec![headline(change)];
    lines.extend(change.damage.iter().map(|damage| format!("drift: {damage}")));
    for difference in &change.differences {
        let note = if change.unresolved.contains(&difference.setting) {
            " (known during apply)"
        } else {
            ""
        };
        lines.push(format!("{}{note}", self::difference(difference)));
    }
    // The summary of many changes is rarely more than their number.
    let is_telling = sharers == 1
        || change.description.is_empty()
        || change.effect != Effect::KeepData && change.action != Action::Removed;
    let texts =
        [Some(&change.description), is_telling.then_some(&change.summary)].into_iter().flatten();
    let texts = texts.filter(|text| !text.is_empty() && change.objection.as_ref() != Some(text));
    lines.extend(texts.map(|text| format!("provisioner: {text}")));
    let details = &change.details;
    lines.extend(details.text.lines().map(|line| format!("| {line}").trim_end().to_owned()));
    lines.extend(details.warnings.iter().map(|warning| format!("warning: {warning}")));
    lines.extend(change.objection.iter().map(|objection| format!("not possible: {objection}")));
    lines.join("\n    ") + "\n"
}

fn headline(change: &PlannedChange) -> String {
    let verb = match change.action {
        Action::Created => "+ create",
        Action::Updated => "~ update",
        Action::Removed => "- remove",
    };
    let reason = match (change.reason, change.presence) {
        (Reason::Unwanted, Presence::Vanished) => {
            ", and delete all its data; the provisioner can't find it"
        }
        (Reason::Unwanted, _) if !change.details.forgotten.is_empty() => {
            ", and delete its data except for the forgotten parts"
        }
        (Reason::Unwanted, _) => ", and delete all its data",
        (Reason::Missing, _) | (_, Presence::Vanished) => {
            ", which no longer exists; it will be empty"
        }
        (_, Presence::Unrecorded) => ", which already exists and will be taken over",
        (_, Presence::Imported) => ", which was imported",
        (Reason::Unfinished, _) => ", whose last change didn't finish",
        (Reason::Different, _) if change.differences.is_empty() && change.damage.is_none() => {
            ", to refresh its outputs"
        }
        (Reason::New | Reason::Different, _) => "",
    };
    let loss = match change.effect {
        Effect::Unknown => ", which may delete data (effect unknown)",
        _ if change.deletes_data && change.action != Action::Removed => {
            ", which may delete its data"
        }
        _ if change.creates_missing => ", whose missing parts will be empty",
        _ => "",
    };
    format!("{verb} {}{reason}{loss}", full_name(&change.key, &change.known_as))
}

fn difference(difference: &Difference) -> String {
    let Difference { setting, from, to, drifted_from } = difference;
    let change = match (from, to) {
        (Some(from), Some(to)) => values::change(from, to),
        (Some(from), None) => format!("{} → (not set)", values::value(from)),
        (None, to) => to.as_ref().map_or_default(values::value),
    };
    let drift = drifted_from
        .as_ref()
        .map(|applied| format!(" (drift: {} was applied)", values::value(applied)));
    format!("{}: {change}{}", values::name(setting), drift.unwrap_or_default())
}
