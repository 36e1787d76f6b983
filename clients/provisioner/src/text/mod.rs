//! Results as text for people.

mod plan;
mod values;

pub(crate) use self::plan::{plan, renames};

use std::collections::BTreeMap;
use std::time::SystemTime;

use control_plane::{
    ChangeOutcome, DAMAGE, Inspected, Inspection, Progress, Protection, Record, ResourceKey,
};
use counterpart_clients::console::printable;
use counterpart_clients::journal::{Author, Entry, EntryId, Version};
use serde::{Serialize, Serializer};
use serde_json::json;

/// The latest changes.
pub(crate) struct History {
    pub(crate) entries: Vec<Entry>,
    pub(crate) authors: BTreeMap<EntryId, Author>,
}

/// The earlier states.
pub(crate) struct Versions(pub(crate) Vec<Version>);

pub(crate) fn resumed(outcomes: &BTreeMap<ResourceKey, ChangeOutcome>) -> String {
    if outcomes.is_empty() {
        String::new()
    } else {
        format!("resumed from an earlier run:\n{}\n", self::outcomes(outcomes))
    }
}

pub(crate) fn outcomes(outcomes: &BTreeMap<ResourceKey, ChangeOutcome>) -> String {
    let line = |(key, outcome): (&ResourceKey, &ChangeOutcome)| match outcome {
        ChangeOutcome::Succeeded => format!("{key}: succeeded\n"),
        ChangeOutcome::Unchanged => format!("{key}: already up to date\n"),
        ChangeOutcome::Failed(reason) => format!("{key}: failed: {reason}\n"),
        ChangeOutcome::Blocked(reason) => format!("{key}: not changed: {reason}\n"),
    };
    outcomes.iter().map(line).collect()
}

/// `tools` is the number of resources that cannot be inspected.
pub(crate) fn drift(inspected: &[Inspected], tools: usize) -> String {
    let mut text = String::new();
    let mut drifted = 0;
    let mut unknown = 0;
    let mut unfinished = 0;
    for Inspected { record, inspection, drift } in inspected {
        let (count, sentence) = match inspection {
            Inspection::Unknown(reason) => {
                (&mut unknown, format!("couldn't be inspected: {reason}"))
            }
            Inspection::Absent if record.should_exist() => {
                (&mut drifted, "no longer exists".to_owned())
            }
            Inspection::Present(_) if !drift.is_empty() => (&mut drifted, "has changed".to_owned()),
            _ if record.progress == Progress::Applied => continue,
            _ => {
                (&mut unfinished, "has an unfinished change; run `history` for details".to_owned())
            }
        };
        *count += 1;
        text.push_str(&format!("{} ({}) {sentence}\n", record.key, record.key.pair));
        for (name, present) in drift {
            let line = match record.applied_settings().and_then(|applied| applied.get(name)) {
                Some(applied) if name != DAMAGE => {
                    format!("{}: {}", values::name(name), values::change(applied, present))
                }
                _ => present.as_str().unwrap_or_default().to_owned(),
            };
            text.push_str(&format!("    {line}\n"));
        }
    }
    text.push_str(&format!("{drifted} of {} resources have drifted", inspected.len() - unknown));
    let others = [
        (unknown, "more couldn't be inspected"),
        (unfinished, "with an unfinished change"),
        (tools, "tool(s) can't be inspected"),
    ];
    for (count, what) in others.into_iter().filter(|(count, _)| *count > 0) {
        text.push_str(&format!("; {count} {what}"));
    }
    text + "\n"
}

pub(crate) fn status(records: &[Record]) -> String {
    let mut text = String::new();
    for record in records {
        let progress = match record.progress {
            Progress::Applied if record.imported => "imported; run `apply` to fetch its outputs",
            Progress::Applied => "applied",
            Progress::Running => "a change is running or was interrupted; run `apply` to resume it",
            Progress::Failed => "the last change failed",
        };
        let protection =
            if record.protection == Protection::Protected { ", protected" } else { "" };
        let name = full_name(&record.key, &record.known_as);
        text.push_str(&format!("{name}: {progress}{protection}\n"));
        for (name, output) in &record.outputs {
            text.push_str(&format!(
                "    {}: {}\n",
                values::name(name),
                printable(&output.to_string(), usize::MAX)
            ));
        }
    }
    text + &format!("{} resources\n", records.len())
}

fn full_name(key: &ResourceKey, known_as: &ResourceKey) -> String {
    if key == known_as {
        format!("{key} ({})", key.pair)
    } else {
        format!("{key} ({}, known as {known_as})", key.pair)
    }
}

pub(crate) fn history(history: &History) -> String {
    let mut text = String::new();
    for entry in &history.entries {
        let (outcome, detail) = entry
            .end
            .as_ref()
            .map_or(("running", ""), |end| (end.outcome.as_str(), end.detail.as_str()));
        let separator = if detail.is_empty() { "" } else { ": " };
        let at = time(entry.begun_at);
        let by = history.authors.get(&entry.id).map_or_default(|author| format!(" (by {author})"));
        text.push_str(&format!(
            "{at} {} {}: {outcome}{separator}{detail}{by}\n",
            entry.action, entry.detail
        ));
    }
    text
}

impl Serialize for History {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let entry = |entry: &Entry| {
            json!({
                "action": entry.action,
                "resource": entry.detail,
                "author": self.authors.get(&entry.id),
                "begunAt": time(entry.begun_at),
                "endedAt": entry.end.as_ref().map(|end| time(end.at)),
                "outcome": entry.end.as_ref().map(|end| &end.outcome),
                "reason": entry.end.as_ref().map(|end| &end.detail),
            })
        };
        serializer.collect_seq(self.entries.iter().map(entry))
    }
}

pub(crate) fn versions(versions: &Versions) -> String {
    let mut text = String::new();
    for Version { number, kept_at, action } in &versions.0 {
        text.push_str(&format!("{number}: the state before `{action}` at {}\n", time(*kept_at)));
    }
    text + &format!("{} earlier states\n", versions.0.len())
}

impl Serialize for Versions {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let version = |it: &Version| json!({ "version": it.number, "keptAt": time(it.kept_at), "before": it.action });
        serializer.collect_seq(self.0.iter().map(version))
    }
}

fn time(time: SystemTime) -> String {
    humantime::format_rfc3339_seconds(time).to_string()
}
