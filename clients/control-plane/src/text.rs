//! Results as text for people.

use std::collections::BTreeMap;
use std::time::SystemTime;

use control_plane::{
    ChangeOutcome, Difference, Inspected, Inspection, Plan, PlannedChange, Progress, Reason, Record, ResourceKey,
};
use counterpart_console::printable;
use counterpart_journal::Entry;
use provisioner::types::Action;
use serde::{Serialize, Serializer};
use serde_json::{Value, json};

/// The latest changes.
pub(crate) struct Entries(pub(crate) Vec<Entry>);

pub(crate) fn plan(plan: &Plan) -> String {
    let mut text = String::new();
    for change in &plan.changes {
        text.push_str(&planned_change(change));
    }
    for note in &plan.notes {
        text.push_str(&format!("note: {note}\n"));
    }
    let count = |action| plan.changes.iter().filter(|change| change.action == action).count();
    if plan.has_errors() && count(Action::Removed) > 0 {
        text.push_str("note: nothing is removed while a change is not possible\n");
    }
    let counts = [Action::Created, Action::Updated, Action::Removed].map(count);
    match counts {
        [0, 0, 0] => text.push_str("everything is as the application declares it\n"),
        [created, updated, removed] => {
            text.push_str(&format!("{created} to create, {updated} to update, {removed} to remove\n"));
        }
    }
    text
}

fn planned_change(change: &PlannedChange) -> String {
    let verb = match change.action {
        Action::Created => "+ create",
        Action::Updated => "~ update",
        Action::Removed => "- remove",
    };
    let reason = match change.reason {
        Reason::New | Reason::Different => "",
        Reason::Unwanted => ", and delete all its data",
        Reason::Missing => ", which does not exist any more",
        Reason::Unfinished => ", whose last change was not completed",
    };
    let mut text = format!("{verb} {} ({}){reason}\n", change.key, change.key.pair);
    for difference in &change.differences {
        let note = if change.unresolved.contains(&difference.setting) { " (known during apply)" } else { "" };
        text.push_str(&format!("    {}{note}\n", self::difference(difference)));
    }
    if let Some(objection) = &change.objection {
        text.push_str(&format!("    not possible: {objection}\n"));
    }
    text
}

fn difference(difference: &Difference) -> String {
    let Difference { setting, from, to, drifted_from } = difference;
    let mut text = printable(setting, 80) + ": ";
    if let Some(from) = from {
        text.push_str(&format!("{} → ", value(from)));
    }
    text.push_str(&to.as_ref().map_or("(not set)".to_owned(), value));
    if let Some(applied) = drifted_from {
        text.push_str(&format!(" (drift: {} was applied)", value(applied)));
    }
    text
}

fn value(value: &Value) -> String {
    printable(&value.to_string(), 80)
}

pub(crate) fn resumed(outcomes: &BTreeMap<ResourceKey, ChangeOutcome>) -> String {
    if outcomes.is_empty() { String::new() } else { format!("left by an earlier run:\n{}\n", self::outcomes(outcomes)) }
}

pub(crate) fn outcomes(outcomes: &BTreeMap<ResourceKey, ChangeOutcome>) -> String {
    let line = |(key, outcome): (&ResourceKey, &ChangeOutcome)| match outcome {
        ChangeOutcome::Succeeded => format!("{key}: succeeded\n"),
        ChangeOutcome::Unchanged => format!("{key}: no change was necessary\n"),
        ChangeOutcome::Failed(reason) => format!("{key}: failed: {reason}\n"),
        ChangeOutcome::Blocked(reason) => format!("{key}: not changed: {reason}\n"),
    };
    outcomes.iter().map(line).collect()
}

/// At most five names.
pub(crate) fn list(names: &[String]) -> String {
    match names {
        [.., _, _, _, _, _, _] => {
            let shown = names.get(..5).unwrap_or_default();
            format!("{} and {} others", shown.join(", "), names.len() - shown.len())
        }
        names => names.join(", "),
    }
}

pub(crate) fn drift(inspected: &[Inspected]) -> String {
    let mut text = String::new();
    let mut drifted = 0;
    for Inspected { record, inspection, drift } in inspected {
        let sentence = match inspection {
            Inspection::Absent => "does not exist any more".to_owned(),
            Inspection::Unknown(reason) => format!("is unknown: {reason}"),
            Inspection::Present(_) if drift.is_empty() => continue,
            Inspection::Present(_) => "was changed".to_owned(),
        };
        drifted += usize::from(!matches!(inspection, Inspection::Unknown(_)));
        text.push_str(&format!("{} ({}) {sentence}\n", record.key, record.key.pair));
        for (name, present) in drift {
            let applied = record.settings.get(name).map(value).unwrap_or_default();
            text.push_str(&format!("    {}: {applied} → {}\n", printable(name, 80), value(present)));
        }
    }
    text + &format!("{drifted} of {} resources have drifted\n", inspected.len())
}

pub(crate) fn status(records: &[Record]) -> String {
    let mut text = String::new();
    for record in records {
        let progress = match record.progress {
            Progress::Applied => "applied",
            Progress::Running => "a change is running, or was interrupted; `apply` continues it",
            Progress::Failed => "the last change failed",
        };
        text.push_str(&format!("{} ({}): {progress}\n", record.key, record.key.pair));
        for (name, output) in &record.outputs {
            text.push_str(&format!("    {}: {}\n", printable(name, 80), value(output)));
        }
    }
    text + &format!("{} resources\n", records.len())
}

pub(crate) fn history(entries: &Entries) -> String {
    let mut text = String::new();
    for entry in &entries.0 {
        let (outcome, detail) =
            entry.end.as_ref().map_or(("running", ""), |end| (end.outcome.as_str(), end.detail.as_str()));
        let separator = if detail.is_empty() { "" } else { ": " };
        let at = time(entry.begun_at);
        text.push_str(&format!("{at} {} {}: {outcome}{separator}{detail}\n", entry.action, entry.detail));
    }
    text
}

impl Serialize for Entries {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let entry = |entry: &Entry| {
            json!({
                "action": entry.action,
                "resource": entry.detail,
                "begunAt": time(entry.begun_at),
                "endedAt": entry.end.as_ref().map(|end| time(end.at)),
                "outcome": entry.end.as_ref().map(|end| &end.outcome),
                "reason": entry.end.as_ref().map(|end| &end.detail),
            })
        };
        serializer.collect_seq(self.0.iter().map(entry))
    }
}

fn time(time: SystemTime) -> String {
    humantime::format_rfc3339_seconds(time).to_string()
}
