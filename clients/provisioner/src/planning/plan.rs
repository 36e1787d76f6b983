//! The changes that turn the present state of an application into the one that its file declares.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_clients::console::Agreement;
use counterpart_provisioner_protocol::is_same;
use provisioner::types::Action;
use serde::Serialize;
use serde_json::Value;

use super::loss::Effect;
use crate::batch::json_bytes;
use crate::protocol::extension::{Details, Malformed};
use crate::protocol::inspect::{DAMAGE, Inspection};
use crate::reference::{Reference, has_reference, references, resolve, visit_texts};
use crate::resource::{Resource, ResourceKey, Settings};
use crate::state::{Progress, Record, Records};

/// A change that `apply` would make.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub struct PlannedChange {
    #[serde(flatten)]
    pub key: ResourceKey,
    /// The name in requests. It differs from the key if a resource was moved.
    pub known_as: ResourceKey,
    pub action: Action,
    pub reason: Reason,
    pub differences: Vec<Difference>,
    /// Why the change cannot be made.
    pub objection: Option<String>,
    pub presence: Presence,
    /// What the provisioner has found broken, apart from the settings.
    pub damage: Option<String>,
    /// The provisioner's text about this change.
    pub description: String,
    /// The provisioner's text about all changes of the request, unless it is the same.
    pub summary: String,
    pub effect: Effect,
    /// Whether a loss is stated or suspected. It is false for [`Effect::Unknown`], which may delete
    /// data too.
    pub deletes_data: bool,
    /// True if the provisioner reports that it will recreate missing parts of the resource, without
    /// their data.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub creates_missing: bool,
    #[serde(skip_serializing_if = "Details::is_empty")]
    pub details: Details,
    /// The extension values in the provisioner's plan that couldn't be decoded.
    #[serde(skip)]
    pub(crate) malformed: Malformed,
    /// Whether releases up to 0.1.7 could read the details.
    #[serde(skip)]
    pub(crate) has_strictly_valid_details: bool,
    /// The settings that the provisioner calls sensitive, or has called so before.
    #[serde(skip)]
    pub(crate) sensitive: BTreeSet<String>,
    /// The settings that the provisioner's latest plan calls sensitive.
    #[serde(skip)]
    pub(crate) marked: BTreeSet<String>,
    /// Whether only the parts in the details can lose data.
    #[serde(skip)]
    pub(crate) lists_all_losses: bool,
    /// The parts whose loss the operator has agreed to by their names.
    #[serde(skip)]
    pub(crate) allowed_losses: Vec<String>,
    /// The provisioner's fingerprint of its plan. Only a plan that was reviewed keeps it.
    #[serde(skip)]
    pub(crate) fingerprint: Option<String>,
    /// What the effect needs from the operator, or the absence of a resource that has vanished.
    #[serde(skip)]
    pub(crate) agreement: Agreement,
    /// Why the change waits for a plan without errors.
    #[serde(skip)]
    pub(crate) hindrance: Option<String>,
    /// Whether the change is sent even if its settings turn out to be the recorded ones.
    #[serde(skip)]
    pub(crate) is_forced: bool,
    /// Whether the provisioner is asked again before the change is sent.
    #[serde(skip)]
    pub(crate) needs_second_plan: bool,
    /// The size of the settings in a request.
    #[serde(skip)]
    pub(crate) bytes: usize,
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

/// How the inspection of a resource relates to its record.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Presence {
    /// The resource is recorded and exists.
    Present,
    /// The resource is recorded, and may exist.
    Unknown,
    /// The resource has no data that anybody expects.
    Absent,
    /// The resource has existed and is gone, or the provisioner looks in another place now.
    Vanished,
    /// The resource exists without a record.
    Unrecorded,
    /// The resource was imported, and not applied since.
    Imported,
    /// The resource has no record and could not be inspected. Another state may have created it.
    Unconfirmed,
}

impl Presence {
    pub(crate) fn may_have_data(self) -> bool {
        !matches!(self, Self::Absent | Self::Vanished)
    }

    fn new(record: Option<&Record>, inspection: Option<&Inspection>) -> Self {
        match (record, inspection) {
            (None, Some(Inspection::Present(_))) => Self::Unrecorded,
            (Some(record), Some(Inspection::Absent)) if record.should_exist() => Self::Vanished,
            (_, Some(Inspection::Absent)) => Self::Absent,
            (None, _) => Self::Unconfirmed,
            (Some(record), _) if record.imported => Self::Imported,
            (Some(_), Some(Inspection::Present(_))) => Self::Present,
            (Some(_), _) => Self::Unknown,
        }
    }
}

/// What is known about a part of an application.
pub(crate) struct Knowledge<'k> {
    pub(crate) records: &'k Records,
    pub(crate) inspections: &'k BTreeMap<ResourceKey, Inspection>,
    /// The names by which provisioners will know the resources without a record.
    pub(crate) new_names: &'k BTreeMap<ResourceKey, ResourceKey>,
    /// Replaces sensitive values by their digests, as in records.
    pub(crate) seal: &'k dyn Fn(&ResourceKey, &Settings) -> Settings,
    /// Whether resources without a difference are applied too.
    pub(crate) is_refresh: bool,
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
///
/// An output of a resource with a change is only known if `unchanged` has its recorded value.
pub(crate) fn compare(
    resources: &[&Resource],
    knowledge: &Knowledge<'_>,
    unchanged: &BTreeMap<ResourceKey, Settings>,
) -> Vec<PlannedChange> {
    let Knowledge { records, inspections, .. } = *knowledge;
    let mut changes: BTreeMap<ResourceKey, PlannedChange> = BTreeMap::new();
    let mut order = Vec::new();
    // What the users of a resource wait for: its change, or else what it would wait for itself.
    let mut awaited: BTreeMap<&ResourceKey, BTreeSet<ResourceKey>> = BTreeMap::new();
    for resource in resources {
        let mut change = begin(resource, &|reference| {
            let (key, value) = output(&resource.uses, records, reference)?;
            let stated = unchanged.get(key).and_then(|outputs| outputs.get(reference.output));
            (!changes.contains_key(key) || stated == Some(value)).then(|| value.clone())
        });
        change.after =
            resource.uses.iter().filter_map(|key| awaited.get(key)).flatten().cloned().collect();
        if complete(&mut change, knowledge) {
            awaited.insert(&resource.key, BTreeSet::from([resource.key.clone()]));
            order.push(resource.key.clone());
            changes.insert(resource.key.clone(), change);
        } else {
            awaited.insert(&resource.key, change.after);
        }
    }
    let wanted: BTreeSet<&ResourceKey> = resources.iter().map(|resource| &resource.key).collect();
    for record in records.values().filter(|record| !wanted.contains(&record.key)) {
        order.push(record.key.clone());
        changes.insert(record.key.clone(), removal(record, inspections.get(&record.key)));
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
    let mut resolved = resource.settings.clone();
    let mut unresolved = Vec::new();
    for (name, value) in &mut resolved {
        match resolve(value, output) {
            Ok(known) => *value = known,
            Err(_) => unresolved.push(name.clone()),
        }
    }
    PlannedChange {
        settings: resource.settings.clone(),
        bytes: json_bytes(&resolved),
        resolved,
        unresolved,
        uses: resource.uses.clone(),
        ..PlannedChange::new(&resource.key, Action::Created, Reason::New)
    }
}

impl PlannedChange {
    fn new(key: &ResourceKey, action: Action, reason: Reason) -> Self {
        Self {
            key: key.clone(),
            known_as: key.clone(),
            action,
            reason,
            differences: Vec::new(),
            objection: None,
            presence: Presence::Absent,
            damage: None,
            description: String::new(),
            summary: String::new(),
            effect: if action == Action::Removed {
                Effect::MayDeleteData
            } else {
                Effect::KeepData
            },
            deletes_data: action == Action::Removed,
            creates_missing: false,
            details: Details::default(),
            malformed: Malformed::default(),
            has_strictly_valid_details: false,
            sensitive: BTreeSet::new(),
            marked: BTreeSet::new(),
            lists_all_losses: false,
            allowed_losses: Vec::new(),
            fingerprint: None,
            agreement: Agreement::Needless,
            hindrance: None,
            is_forced: false,
            needs_second_plan: false,
            bytes: 0,
            settings: Settings::new(),
            resolved: Settings::new(),
            unresolved: Vec::new(),
            uses: BTreeSet::new(),
            after: BTreeSet::new(),
        }
    }

    /// Returns whether the change recreates a missing resource, or missing parts of one.
    pub(crate) fn replaces_vanished(&self) -> bool {
        self.action != Action::Removed
            && (self.presence == Presence::Vanished || self.creates_missing)
    }

    /// Makes the effect at least this bad.
    pub(crate) fn raise_effect(&mut self, effect: Effect) {
        self.effect = self.effect.max(effect);
        self.deletes_data = self.effect >= Effect::SuspectedLoss;
    }

    /// An update with the settings of a declared resource, to find out whether its provisioner
    /// responds.
    pub(crate) fn probe(resource: &Resource, record: &Record) -> Self {
        Self {
            action: Action::Updated,
            known_as: record.known_as.clone(),
            ..begin(resource, &|_| None)
        }
    }
}

/// Takes into account what is known about a resource. Returns `false` if it is as it should be.
fn complete(change: &mut PlannedChange, knowledge: &Knowledge<'_>) -> bool {
    let record = knowledge.records.get(&change.key);
    let inspection = knowledge.inspections.get(&change.key);
    let wanted = (knowledge.seal)(&change.key, &change.resolved);
    change.presence = Presence::new(record, inspection);
    change.differences = differences(&Settings::new(), &BTreeMap::new(), &wanted);
    let Some(record) = record else {
        change.known_as = knowledge.new_names.get(&change.key).unwrap_or(&change.key).clone();
        return true;
    };
    change.known_as = record.known_as.clone();
    change.sensitive = record.sensitive.clone();
    let is_applied = record.progress == Progress::Applied;
    let is_absent = inspection == Some(&Inspection::Absent);
    change.reason = match (is_applied, is_absent) {
        (false, _) => Reason::Unfinished,
        (true, true) => Reason::Missing,
        (true, false) => Reason::Different,
    };
    if !is_absent && (is_applied || record.action == Action::Updated) {
        let mut drift = inspection.map_or_default(|inspection| drift(record, inspection));
        change.action = Action::Updated;
        change.damage = drift.remove(DAMAGE).and_then(|damage| damage.as_str().map(str::to_owned));
        change.differences =
            differences(&record.applied().unwrap_or_default().sent, &drift, &wanted);
        change.is_forced = knowledge.is_refresh || record.imported || change.damage.is_some();
    }
    change.reason != Reason::Different || change.is_forced || !change.differences.is_empty()
}

fn differences(
    applied: &Settings,
    drift: &BTreeMap<String, Value>,
    wanted: &Settings,
) -> Vec<Difference> {
    let names: BTreeSet<&String> = wanted.keys().chain(applied.keys()).collect();
    let compare = |name: &String| {
        let sent = applied.get(name);
        let actual = drift.get(name);
        let to = wanted.get(name);
        (sent != to || actual.is_some()).then(|| Difference {
            setting: name.clone(),
            from: actual.or(sent).cloned(),
            to: to.cloned(),
            drifted_from: sent.filter(|_| actual.is_some()).cloned(),
        })
    };
    names.into_iter().filter_map(compare).collect()
}

/// The settings whose present values differ from those that were applied, with the present values,
/// and any [`DAMAGE`].
pub(crate) fn drift(record: &Record, inspection: &Inspection) -> BTreeMap<String, Value> {
    let Inspection::Present(actual) = inspection else { return BTreeMap::new() };
    // A setting that was left out could not be read, and one with a reference was not asked for.
    let known =
        record.applied_settings().into_iter().flatten().filter(|(_, value)| !has_reference(value));
    let differing = known.filter_map(|(name, applied)| {
        let actual = actual.get(name)?;
        // A change that failed may have been made in part.
        let is_ours = is_same(applied, actual)
            || record.sent.get(name).is_some_and(|sent| is_same(sent, actual));
        (!is_ours).then(|| (name.clone(), actual.clone()))
    });
    let damage = actual.get(DAMAGE).filter(|damage| damage.is_string());
    differing.chain(damage.map(|damage| (DAMAGE.to_owned(), damage.clone()))).collect()
}

fn removal(record: &Record, inspection: Option<&Inspection>) -> PlannedChange {
    PlannedChange {
        known_as: record.known_as.clone(),
        presence: Presence::new(Some(record), inspection),
        settings: record.settings.clone(),
        resolved: record.sent.clone(),
        sensitive: record.sensitive.clone(),
        ..PlannedChange::new(&record.key, Action::Removed, Reason::Unwanted)
    }
}

/// Makes removals wait until no other resource uses the removed one.
fn remove_after_dependents(
    changes: &mut BTreeMap<ResourceKey, PlannedChange>,
    records: &BTreeMap<ResourceKey, Record>,
) {
    let mut users: BTreeMap<String, Vec<&ResourceKey>> = BTreeMap::new();
    for record in records.values().filter(|record| changes.contains_key(&record.key)) {
        let mut visit = |_: &str, text: &str| {
            for reference in references(text).unwrap_or_default() {
                users.entry(reference.id.to_owned()).or_default().push(&record.key);
            }
        };
        record.settings.values().for_each(|value| visit_texts(value, "", &mut visit));
    }

    for (key, change) in changes.iter_mut().filter(|(_, change)| change.action == Action::Removed) {
        let users = users.get(&key.id).into_iter().flatten();
        let users =
            users.filter(|user| key.environment.is_none() || key.environment == user.environment);
        change.after = users.filter(|user| **user != key).map(|user| (*user).clone()).collect();
    }
}
