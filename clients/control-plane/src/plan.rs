//! The changes that turn the present state of an application into the one that its file declares.

use std::collections::{BTreeMap, BTreeSet};

use provisioner::types::Action;
use serde::Serialize;
use serde_json::Value;

use crate::inspect::Inspection;
use crate::reference::{Reference, has_reference, references, resolve, visit_texts};
use crate::resource::{Resource, ResourceKey, Settings};
use crate::state::{Progress, Record};

/// A change that `apply` would make.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct PlannedChange {
    #[serde(flatten)]
    pub key: ResourceKey,
    pub action: Action,
    pub reason: Reason,
    pub differences: Vec<Difference>,
    /// Why the provisioner cannot make the change.
    pub objection: Option<String>,
    /// Settings as in the application file; the last ones for a resource that is removed.
    #[serde(skip)]
    pub(crate) settings: Settings,
    /// The same settings with the values of references that are known already.
    #[serde(skip)]
    pub(crate) resolved: Settings,
    /// The settings whose references have no value yet.
    pub unresolved: Vec<String>,
    /// The resources that the settings refer to.
    #[serde(skip)]
    pub(crate) uses: BTreeSet<ResourceKey>,
    /// The changes that have to be made before.
    #[serde(skip)]
    pub(crate) after: BTreeSet<ResourceKey>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Reason {
    /// The resource was added to the application.
    New,
    /// The resource does not exist any more, although the application still declares it.
    Missing,
    /// The last change failed, or its outcome is unknown.
    Unfinished,
    /// Settings differ.
    Different,
    /// The resource is not in the application any more.
    Unwanted,
}

/// A setting that a change sets, replaces or removes.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Difference {
    pub setting: String,
    pub from: Option<Value>,
    pub to: Option<Value>,
    /// The value that was applied last, if the present one differs from it.
    pub drifted_from: Option<Value>,
}

/// Compares resources, which are in the order of their references, with what is known about them.
pub(crate) fn compare(
    resources: &[Resource],
    records: &BTreeMap<ResourceKey, Record>,
    inspections: &BTreeMap<ResourceKey, Inspection>,
) -> Vec<PlannedChange> {
    let mut changes: BTreeMap<ResourceKey, PlannedChange> = BTreeMap::new();
    let mut order = Vec::new();
    for resource in resources {
        let mut change = begin(resource, &|reference| {
            let output = output(&resource.uses, records, reference)?;
            (!changes.contains_key(output.0)).then(|| output.1.clone())
        });
        let is_needed = match records.get(&resource.key) {
            Some(record) => complete(&mut change, record, inspections.get(&resource.key)),
            None => true,
        };
        if is_needed {
            change.after = resource.uses.iter().filter(|key| changes.contains_key(key)).cloned().collect();
            order.push(resource.key.clone());
            changes.insert(resource.key.clone(), change);
        }
    }
    let wanted: BTreeSet<&ResourceKey> = resources.iter().map(|resource| &resource.key).collect();
    for record in records.values().filter(|record| !wanted.contains(&record.key)) {
        order.push(record.key.clone());
        changes.insert(record.key.clone(), removal(record));
    }
    remove_after_dependents(&mut changes, records);
    order.iter().filter_map(|key| changes.remove(key)).collect()
}

/// The value of a reference, and the resource that it belongs to.
pub(crate) fn output<'r>(
    uses: &'r BTreeSet<ResourceKey>,
    records: &'r BTreeMap<ResourceKey, Record>,
    reference: Reference<'_>,
) -> Option<(&'r ResourceKey, &'r Value)> {
    let key = uses.iter().find(|key| key.id == reference.id)?;
    Some((key, records.get(key)?.outputs.get(reference.output)?))
}

/// The creation of a resource.
fn begin(resource: &Resource, output: &dyn Fn(Reference<'_>) -> Option<Value>) -> PlannedChange {
    let (mut resolved, mut unresolved) = (resource.settings.clone(), Vec::new());
    for (name, value) in &mut resolved {
        match resolve(value, output) {
            Ok(known) => *value = known,
            Err(_) => unresolved.push(name.clone()),
        }
    }
    let added = |(name, value): (&String, &Value)| Difference {
        setting: name.clone(),
        from: None,
        to: Some(value.clone()),
        drifted_from: None,
    };
    PlannedChange {
        key: resource.key.clone(),
        action: Action::Created,
        reason: Reason::New,
        differences: sorted(resolved.iter().map(added)),
        objection: None,
        settings: resource.settings.clone(),
        resolved,
        unresolved,
        uses: resource.uses.clone(),
        after: BTreeSet::new(),
    }
}

/// Takes into account what is known about a resource. Returns `false` if it is as it should be.
fn complete(change: &mut PlannedChange, record: &Record, inspection: Option<&Inspection>) -> bool {
    let is_applied = record.progress == Progress::Applied;
    let is_absent = inspection == Some(&Inspection::Absent);
    change.reason = match (is_applied, is_absent) {
        (false, _) => Reason::Unfinished,
        (true, true) => Reason::Missing,
        (true, false) => Reason::Different,
    };
    if !is_absent && (is_applied || record.action == Action::Updated) {
        change.action = Action::Updated;
        change.differences = differences(change, record, inspection);
    }
    change.reason != Reason::Different || !change.differences.is_empty()
}

fn differences(change: &PlannedChange, record: &Record, inspection: Option<&Inspection>) -> Vec<Difference> {
    let names: BTreeSet<&String> = change.resolved.keys().chain(record.sent.keys()).collect();
    let drift = inspection.map(|inspection| drift(record, inspection)).unwrap_or_default();
    let compare = |name: &String| {
        let (sent, to) = (record.sent.get(name), change.resolved.get(name));
        let actual = drift.get(name);
        (sent != to || actual.is_some()).then(|| Difference {
            setting: name.clone(),
            from: actual.or(sent).cloned(),
            to: to.cloned(),
            drifted_from: sent.filter(|_| actual.is_some()).cloned(),
        })
    };
    names.into_iter().filter_map(compare).collect()
}

/// The settings whose present values differ from those that were applied, with the present values.
pub(crate) fn drift(record: &Record, inspection: &Inspection) -> BTreeMap<String, Value> {
    let Inspection::Present(actual) = inspection else { return BTreeMap::new() };
    // A setting that was left out could not be read, and one with a reference was not asked for.
    let known = record.settings.iter().filter(|(_, value)| !has_reference(value));
    let differing = known.filter_map(|(name, sent)| {
        let actual = actual.get(name)?;
        (!is_same(sent, actual)).then(|| (name.clone(), actual.clone()))
    });
    differing.collect()
}

/// Whether a present value agrees with the one that was sent: `20.0` with `20`, and objects in the members that were sent
/// and could be read.
fn is_same(sent: &Value, actual: &Value) -> bool {
    match (sent, actual) {
        (Value::Number(sent), Value::Number(actual)) => sent == actual || sent.as_f64() == actual.as_f64(),
        (Value::Array(sent), Value::Array(actual)) => {
            sent.len() == actual.len() && sent.iter().zip(actual).all(|(sent, actual)| is_same(sent, actual))
        }
        (Value::Object(sent), Value::Object(actual)) => {
            sent.iter().all(|(name, sent)| actual.get(name).is_none_or(|actual| is_same(sent, actual)))
        }
        _ => sent == actual,
    }
}

fn removal(record: &Record) -> PlannedChange {
    PlannedChange {
        key: record.key.clone(),
        action: Action::Removed,
        reason: Reason::Unwanted,
        differences: Vec::new(),
        objection: None,
        settings: record.settings.clone(),
        resolved: record.sent.clone(),
        unresolved: Vec::new(),
        uses: BTreeSet::new(),
        after: BTreeSet::new(),
    }
}

/// Makes removals wait until no other resource uses the removed one.
fn remove_after_dependents(
    changes: &mut BTreeMap<ResourceKey, PlannedChange>,
    records: &BTreeMap<ResourceKey, Record>,
) {
    let removed: Vec<ResourceKey> =
        changes.values().filter(|change| change.action == Action::Removed).map(|change| change.key.clone()).collect();
    let mut users: BTreeMap<&str, Vec<&ResourceKey>> = BTreeMap::new();
    for record in records.values().filter(|record| changes.contains_key(&record.key)) {
        let mut visit = |_: &str, text: &str| {
            for reference in references(text).unwrap_or_default() {
                let target = removed.iter().find(|key| key.id == reference.id);
                target.into_iter().for_each(|key| users.entry(key.id.as_str()).or_default().push(&record.key));
            }
        };
        record.settings.values().for_each(|value| visit_texts(value, "", &mut visit));
    }
    for key in &removed {
        let users = users.get(key.id.as_str()).into_iter().flatten();
        let users = users.filter(|user| key.environment.is_none() || key.environment == user.environment);
        let users: BTreeSet<ResourceKey> = users.filter(|user| **user != key).map(|user| (*user).clone()).collect();
        if let Some(change) = changes.get_mut(key) {
            change.after = users;
        }
    }
}

fn sorted(differences: impl Iterator<Item = Difference>) -> Vec<Difference> {
    let mut differences: Vec<_> = differences.collect();
    differences.sort_by(|left, right| left.setting.cmp(&right.setting));
    differences
}
