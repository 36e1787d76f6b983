//! Computes a proposal: moves records, inspects, compares, consults the provisioners, and applies
//! the safeguards.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_clients::console::printable;
use counterpart_clients::journal::{Entry, JournalError};
use counterpart_secret_names::UNEXPANDED_SECRET;
use provisioner::types::Action;
use tokio::task::JoinSet;

use crate::control_plane::{ControlPlane, next};
use crate::error::ControlError;
use crate::moves::{self, Move};
use crate::planning::plan::{Knowledge, PlannedChange, Presence};
use crate::planning::proposal::{Plan, Proposal, ProtectionChange, Rename, Scope};
use crate::planning::safeguards::hold_back_losses;
use crate::planning::saved_plan::Basis;
use crate::protection::Protection;
use crate::protocol::inspect::{Inspection, Subject};
use crate::reference::{references, visit_texts};
use crate::resource::{Pair, Resource, ResourceKey};
use crate::state::{Amendment, Event, Records};

type Inspections = BTreeMap<ResourceKey, Inspection>;

impl ControlPlane {
    /// Inspects the resources, finds the changes that are necessary, and asks the provisioners
    /// whether they can make them. Nothing is changed.
    ///
    /// # Errors
    ///
    /// [`ControlError::Refused`] if the scope is unknown, a secret is not available, or `moved`
    /// does not fit the state.
    pub async fn propose(&self, scope: &Scope) -> Result<Proposal, ControlError> {
        self.require_secrets(scope).await?;
        let stored = self.state.lock().await.records().await?;
        let sealed = self.sealed(stored.clone());
        let includes = self.selection(scope, &sealed)?;
        let all_moves = self
            .lifecycle
            .moves
            .resolve(&sealed, &self.resources)
            .map_err(ControlError::Refused)?;
        let all_records = self.lifecycle.moves.perform(&sealed, &all_moves);
        let moves = moves::select(all_moves, &includes);
        let mut next_records = self.lifecycle.moves.perform(&sealed, &moves);
        let records: Records =
            next_records.clone().into_iter().filter(|(key, _)| includes(key)).collect();
        let resources: Vec<&Resource> =
            self.resources.iter().filter(|resource| includes(&resource.key)).collect();

        let mut new_names = moves::name_new(&self.unrecorded(&all_records), &all_records);
        let mut inspections =
            self.inspect_subjects(subjects(&resources, &records, &new_names)).await;
        self.find_under_former_names(&resources, &all_records, &mut new_names, &mut inspections)
            .await;
        self.confirm_missing_inspection(&resources, &records, &mut inspections).await;
        if scope.is_legacy {
            inspections.values_mut().for_each(Inspection::ignore_edit);
        }
        let seal = |key: &ResourceKey, settings: &_| self.seal(key, settings);
        let knowledge = Knowledge {
            records: &records,
            inspections: &inspections,
            new_names: &new_names,
            seal: &seal,
            is_refresh: scope.refresh,
        };
        let mut changes = self.find_changes(&resources, &knowledge, scope).await;
        for change in &mut changes {
            change.damage = change.damage.take().map(|text| self.secrets.redact_known(&text));
            self.check_secret_addresses(change);
            self.check_look_alikes(change);
            self.lifecycle.guard(change, &knowledge, scope);
        }

        let (relevant, latest) = match &scope.environment {
            Some(name) if !scope.is_legacy => (&records, self.latest_in(name, &resources).await?),
            _ => (&sealed, self.history(1).await?.pop()),
        };
        let basis = Basis::new(&self.files_digest, relevant, latest.as_ref(), &knowledge)
            .bound_to(&self.state_name, &resources)
            .take_fingerprints(&mut changes);
        if scope.is_saved {
            basis.bind(&mut changes);
        }

        let protections = self.follow_file(&resources, &changes, &mut next_records);
        let Gaps { notes, unknown, unchecked } = Gaps::new(&records, &inspections);
        let mut proposal = Proposal {
            renames: self.renames(&changes, &all_records),
            plan: Plan { changes, notes },
            amendment: Amendment {
                events: events(&moves, &protections),
                ..Amendment::between(&stored, &next_records)
            },
            moves,
            protections,
            unknown,
            unchecked,
            similar_applications: self.similar_applications(&stored).await?,
            scope: scope.clone(),
            basis,
        };
        hold_back_losses(&mut proposal);
        Ok(proposal)
    }

    /// Call it when a person has agreed to a proposal. It checks that what only the provisioners
    /// read, such as a module, has not changed in the meantime, and has
    /// [`execute`](Self::execute) insist on that.
    ///
    /// # Errors
    ///
    /// If it has changed, or for the reasons of [`propose`](Self::propose).
    pub async fn confirm(&self, proposal: &mut Proposal) -> Result<(), ControlError> {
        if !proposal.basis.has_fingerprints() {
            return Ok(());
        }

        let present = self.propose(&proposal.scope).await?;
        if let Some(cause) = proposal.basis.changed_fingerprint(&present.basis) {
            return Err(ControlError::Refused(format!(
                "the plan is stale: {cause}; nothing was changed, so plan again"
            )));
        }
        proposal.basis.bind(&mut proposal.plan.changes);
        Ok(())
    }

    /// Tells which resources are in a scope.
    pub(crate) fn selection(
        &self,
        scope: &Scope,
        records: &Records,
    ) -> Result<impl Fn(&ResourceKey) -> bool + use<>, ControlError> {
        let environment = scope.environment.clone();
        let mut keys = self.resources.iter().map(|resource| &resource.key).chain(records.keys());
        if let Some(name) = &environment
            && !self.lifecycle.environments.contains(name)
            && !keys.any(|key| key.environment == environment)
        {
            return Err(ControlError::Refused(format!(
                "the application doesn't define the environment `{name}`"
            )));
        }
        // Each resource comes after those that it uses.
        let mut used = BTreeSet::new();
        for resource in self.resources.iter().rev() {
            if environment.is_some() && resource.key.environment == environment
                || used.contains(&resource.key)
            {
                used.extend(resource.uses.iter().cloned());
            }
        }
        Ok(move |key: &ResourceKey| {
            environment.is_none() || key.environment == environment || used.contains(key)
        })
    }

    /// The latest entry about an environment, one of its `resources`, which include tools, or the
    /// state as a whole.
    async fn latest_in(
        &self,
        environment: &str,
        resources: &[&Resource],
    ) -> Result<Option<Entry>, JournalError> {
        let prefix = format!("{environment}/");
        let names: BTreeSet<String> = resources.iter().map(|it| it.key.to_string()).collect();
        // The detail is the type and the name of a resource.
        let is_relevant = |entry: &Entry| {
            let name = entry.detail.split_once(' ').map(|(_, name)| name);
            name.is_none_or(|name| name.starts_with(&prefix) || names.contains(name))
        };
        Ok(self.history(u32::MAX).await?.into_iter().find(is_relevant))
    }

    fn unrecorded(&self, records: &Records) -> Vec<&ResourceKey> {
        self.resources
            .iter()
            .map(|resource| &resource.key)
            .filter(|key| !records.contains_key(key))
            .collect()
    }

    /// A state that is lost or wrong does not know the name under which a provisioner keeps a moved
    /// resource. Unless it is found there, an empty one would take its place without a question.
    async fn find_under_former_names(
        &self,
        resources: &[&Resource],
        records: &Records,
        new_names: &mut BTreeMap<ResourceKey, ResourceKey>,
        found: &mut Inspections,
    ) {
        let used: BTreeSet<&ResourceKey> =
            records.values().map(|it| &it.known_as).chain(new_names.values()).collect();
        let mut subjects = Vec::new();
        let mut successors = BTreeMap::new();
        for Resource { key, settings, .. } in resources {
            if new_names.contains_key(key) && found.get(key) == Some(&Inspection::Absent) {
                for name in self
                    .lifecycle
                    .moves
                    .former_names(key)
                    .into_iter()
                    .filter(|name| !used.contains(name))
                {
                    subjects.push(Subject {
                        key: name.clone(),
                        known_as: name.clone(),
                        settings: settings.clone(),
                    });
                    successors.insert(name, key);
                }
            }
        }
        for (name, inspection) in self.inspect_subjects(subjects).await {
            let Some(&key) = successors.get(&name) else { continue };
            if matches!(inspection, Inspection::Present(_)) {
                new_names.insert(key.clone(), name);
                found.insert(key.clone(), inspection);
            } else if inspection.has_failed() && found.get(key) == Some(&Inspection::Absent) {
                found.insert(key.clone(), inspection);
            }
        }
    }

    /// A wrong address responds with 404 as a provisioner without `inspect` does, but it does so
    /// for `plan` too.
    async fn confirm_missing_inspection(
        &self,
        resources: &[&Resource],
        records: &Records,
        found: &mut Inspections,
    ) {
        let mut probed = BTreeSet::new();
        for resource in resources {
            let pair = &resource.key.pair;
            if let (Some(record), Ok(provisioner)) =
                (records.get(&resource.key), self.provisioner(pair))
                && found.get(&resource.key).is_some_and(Inspection::is_not_implemented)
                && probed.insert(pair)
                && let Err(reason) = provisioner.probe(PlannedChange::probe(resource, record)).await
            {
                let own = found.iter_mut().filter(|(key, _)| key.pair == *pair);
                own.for_each(|(_, inspection)| *inspection = Inspection::Unknown(reason.clone()));
            }
        }
    }

    /// Has the provisioners check and describe the changes.
    pub(crate) async fn consult(&self, changes: Vec<PlannedChange>) -> Vec<PlannedChange> {
        let order: Vec<ResourceKey> = changes.iter().map(|change| change.key.clone()).collect();
        // Removals get their own requests, so that a text about their losses does not seem to
        // concern the updates.
        let mut groups: BTreeMap<Pair, [Vec<PlannedChange>; 2]> = BTreeMap::new();
        for change in changes {
            let [others, removals] = groups.entry(change.key.pair.clone()).or_default();
            if change.action == Action::Removed { removals } else { others }.push(change);
        }
        let mut calls = JoinSet::new();
        for (pair, mut parts) in groups {
            let provisioner = self.provisioner(&pair).cloned();
            calls.spawn(async move {
                for changes in &mut parts {
                    match &provisioner {
                        Ok(provisioner) => provisioner.plan(changes).await,
                        Err(reason) => changes
                            .iter_mut()
                            .for_each(|change| change.objection = Some(reason.clone())),
                    }
                }
                parts
            });
        }
        let mut consulted = BTreeMap::new();
        while let Some(parts) = next(&mut calls).await {
            consulted
                .extend(parts.into_iter().flatten().map(|change| (change.key.clone(), change)));
        }
        order.iter().filter_map(|key| consulted.remove(key)).collect()
    }

    /// A sensitive output is the address of a secret. Only the catalogue tells that before the
    /// output has a value, and only the provisioner knows whether it would fetch the secret.
    fn check_secret_addresses(&self, change: &mut PlannedChange) {
        let Some(found) = change.details.secret_addresses.take() else { return };
        for (name, value) in &change.settings {
            let mut has_address = found.contains(name);
            visit_texts(value, "", &mut |_, text| {
                for reference in references(text).unwrap_or_default() {
                    let source = change.uses.iter().find(|key| key.id == reference.id);
                    let source = source.and_then(|key| self.provisioner(&key.pair).ok());
                    has_address |=
                        source.is_some_and(|it| it.known.has_sensitive_output(reference.output));
                }
            });

            let message = format!(
                "`{}` would receive a secret's URL, not its value; to pass the value, use `!env` \
                 or `!file`",
                printable(name, 255)
            );
            if has_address && change.marked.contains(name) {
                change.objection.get_or_insert(message);
            } else if has_address {
                change.details.warnings.push(message);
            }
        }
    }

    /// Refuses a text such as `${PASSWORD}` if the plan hides it from its reviewer.
    fn check_look_alikes(&self, change: &mut PlannedChange) {
        let Ok(provisioner) = self.provisioner(&change.key.pair) else { return };
        let sensitive = &provisioner.known.sensitive;
        // A resource that's removed isn't in the file, so it has none.
        let hidden = self.lifecycle.look_alikes.get(&change.key).into_iter().flatten().find(|it| {
            it.is_url_password
                || sensitive.has_secret_name(&it.pointer)
                || sensitive.contains(&change.key, &it.setting)
                || change.sensitive.contains(&it.setting)
        });
        if let Some(hidden) = hidden {
            let name = printable(&hidden.setting, 255);
            change.objection.get_or_insert_with(|| format!("`{name}`: {UNEXPANDED_SECRET}"));
        }
    }

    /// Updates the parts of records that no provisioner sees: the protection, and the spelling of
    /// references.
    fn follow_file(
        &self,
        resources: &[&Resource],
        changes: &[PlannedChange],
        records: &mut Records,
    ) -> Vec<ProtectionChange> {
        let pending: BTreeSet<&ResourceKey> = changes.iter().map(|change| &change.key).collect();
        let mut protections = Vec::new();
        for Resource { key, settings, .. } in resources {
            let declared = self.lifecycle.protections.of(key);
            let recorded = records.get(key).map_or_default(|record| record.protection);
            let next = if declared == Protection::Unset { recorded } else { declared };
            let protected = next == Protection::Protected;
            if protected != (recorded == Protection::Protected) {
                protections.push(ProtectionChange { resource: key.clone(), protected });
            }
            if let Some(record) = records.get_mut(key) {
                record.protection = next;
                if !pending.contains(key) {
                    record.settings = self.seal(key, settings);
                }
            }
        }
        protections
    }

    /// Pairs each removal with a creation of its type. `records` are those of all environments.
    ///
    /// This includes plans with errors and the halves of a renamed environment: once the successor
    /// exists, the next plan would contain an ordinary removal.
    fn renames(&self, changes: &[PlannedChange], records: &Records) -> Vec<Rename> {
        let planned: BTreeMap<&ResourceKey, &PlannedChange> =
            changes.iter().map(|it| (&it.key, it)).collect();
        let declared: BTreeSet<&ResourceKey> =
            self.resources.iter().map(|resource| &resource.key).collect();
        let is_created = |key: &&ResourceKey| match planned.get(key) {
            Some(change) => {
                change.action == Action::Created
                    && change.objection.is_none()
                    && change.presence != Presence::Vanished
            }
            None => !records.contains_key(key),
        };
        let mut created: Vec<&ResourceKey> = declared.iter().copied().filter(is_created).collect();
        let mut renames = Vec::new();
        for removed in records.keys().filter(|key| !declared.contains(key)) {
            let is_candidate = |created: &ResourceKey| {
                created.pair == removed.pair
                    && match (planned.contains_key(removed), planned.contains_key(created)) {
                        (true, true) => true,
                        (false, false) => false,
                        _ => created.id == removed.id,
                    }
            };
            let distance =
                |key: &ResourceKey| (key.id != removed.id, key.environment != removed.environment);
            let candidates = created.iter().enumerate().filter(|(_, key)| is_candidate(key));
            if let Some((index, _)) = candidates.min_by_key(|(_, key)| distance(key)) {
                renames.push(Rename {
                    removed: removed.clone(),
                    created: created.remove(index).clone(),
                });
            }
        }
        renames
    }

    async fn similar_applications(&self, records: &Records) -> Result<Vec<String>, JournalError> {
        if !records.is_empty() {
            return Ok(Vec::new());
        }
        let declared: BTreeSet<&ResourceKey> =
            self.resources.iter().map(|resource| &resource.key).collect();
        let neighbours = self.state.lock().await.neighbours().await?.into_iter();
        Ok(neighbours
            .filter(|(_, keys)| keys.iter().any(|key| declared.contains(key)))
            .map(|(id, _)| id)
            .collect())
    }
}

/// The recorded resources, and the new ones, since another state may have created them.
fn subjects(
    resources: &[&Resource],
    records: &Records,
    names: &BTreeMap<ResourceKey, ResourceKey>,
) -> Vec<Subject> {
    let new = resources.iter().filter_map(|Resource { key, settings, .. }| {
        Some(Subject {
            key: key.clone(),
            known_as: names.get(key)?.clone(),
            settings: settings.clone(),
        })
    });
    records.values().map(Subject::from).chain(new).collect()
}

/// The resources whose present state is not known.
struct Gaps {
    notes: Vec<String>,
    unknown: Vec<ResourceKey>,
    unchecked: Vec<ResourceKey>,
}

impl Gaps {
    fn new(records: &Records, inspections: &Inspections) -> Self {
        let mut unknown = Vec::new();
        let mut unchecked = Vec::new();
        let mut reasons: BTreeMap<(&Pair, &str), usize> = BTreeMap::new();
        let new = inspections
            .iter()
            .filter(|(key, inspection)| inspection.has_failed() && !records.contains_key(key));
        for key in records.keys().chain(new.map(|(key, _)| key)) {
            match inspections.get(key) {
                Some(inspection @ Inspection::Unknown(reason)) => {
                    *reasons.entry((&key.pair, reason)).or_default() += 1;
                    if inspection.is_not_implemented() { &mut unchecked } else { &mut unknown }
                        .push(key.clone());
                }
                Some(_) => {}
                None => unchecked.push(key.clone()),
            }
        }
        let note = |((pair, reason), count): ((&Pair, &str), usize)| {
            format!(
                "{pair}: couldn't inspect {count} resource(s), so the plan uses their recorded \
                 state: {reason}"
            )
        };
        Self { notes: reasons.into_iter().map(note).collect(), unknown, unchecked }
    }
}

fn events(moves: &[Move], protections: &[ProtectionChange]) -> Vec<Event> {
    let renamed =
        moves.iter().map(|Move { from, to }| Event::succeeded(to, "moved", format!("from {from}")));
    let protected = protections.iter().map(|ProtectionChange { resource, protected }| {
        Event::succeeded(
            resource,
            if *protected { "protected" } else { "unprotected" },
            String::new(),
        )
    });
    renamed.chain(protected).collect()
}
