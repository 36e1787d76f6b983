//! Sends planned changes to their provisioner, and adds what it declares to each change.

use counterpart_provisioner_protocol::fingerprint;
use provisioner::types::{Action, Change, ChangeSet, Description, Name};

use super::plan::{Difference, PlannedChange};
use crate::batch::{MOST_CHANGES, batches};
use crate::files::Updates;
use crate::protocol::call::{self, Outcome, PlanFailure, Response};
use crate::protocol::extension::{Details, PlanExtensions, Sensitive, remove_sensitive_lists};
use crate::protocol::inspect::object;
use crate::protocol::judge::judge;
use crate::protocol::remote::Provisioner;
use crate::resource::ResourceKey;
use crate::secrets::{is_sealed, withhold};

impl Provisioner {
    /// Adds the provisioner's texts and objections to changes.
    pub(crate) async fn plan(&self, changes: &mut [PlannedChange]) {
        let lengths: Vec<usize> = batches(changes, MOST_CHANGES, |change| change.bytes)
            .iter()
            .map(|batch| batch.len())
            .collect();
        let mut rest = changes;
        for length in lengths {
            let (batch, after) = rest.split_at_mut(length);
            self.plan_batch(batch).await;
            rest = after;
        }
    }

    /// Whether the provisioner responds to `plan`. The outcome does not matter.
    pub(crate) async fn probe(&self, change: PlannedChange) -> Result<(), String> {
        let response = call::plan(&self.client, self.change_set(&[change])?).await;
        response.map(drop).map_err(|failure| self.secrets.redact(&failure.into_reason()))
    }

    pub(crate) fn change_set(&self, changes: &[PlannedChange]) -> Result<ChangeSet, String> {
        let invalid = |error: counterpart::Invalid| error.to_string();
        let change = |change: &PlannedChange| {
            let description = format!("{} {}", verb(change.action), change.key);
            Ok(Change {
                id: Name::new(&*change.known_as.id).map_err(invalid)?,
                environment: change.known_as.environment.clone(),
                action: change.action,
                description: Description::new(description).map_err(invalid)?,
                spec: if change.action == Action::Removed {
                    None
                } else {
                    Some(object(&change.resolved)?)
                },
                unresolved_fields: change.unresolved.clone(),
            })
        };
        if changes.is_empty() {
            return Err("there are no changes".to_owned());
        }
        Ok(ChangeSet {
            application_id: self.application,
            kind: self.pair.kind,
            resource_type: Name::new(&*self.pair.resource_type).map_err(invalid)?,
            changes: changes.iter().map(change).collect::<Result<_, String>>()?,
        })
    }

    async fn request_plan(&self, changes: &[PlannedChange]) -> Result<Outcome, PlanFailure> {
        let body = self.change_set(changes).map_err(PlanFailure::Other)?;
        match call::plan(&self.client, body).await? {
            Response::Finished(outcome) => Ok(outcome),
            Response::Accepted(operation) => self.wait(operation).await.map_err(PlanFailure::Other),
        }
    }

    async fn plan_batch(&self, batch: &mut [PlannedChange]) {
        let mut outcome = self.request_plan(batch).await;

        // Any text may quote any change's secrets, so they must all be known before redacting.
        let mut declared = Vec::new();
        for change in &mut *batch {
            let extensions = PlanExtensions::decode(&outcome, &change.known_as);
            self.hide_sensitive(change, &extensions.sensitive);
            let Details { losses, missing, forgotten, .. } = &extensions.details;
            for addresses in [losses, missing, forgotten] {
                self.secrets.learn_addresses(addresses);
            }
            declared.push(extensions);
        }
        if let Ok(outcome) = &mut outcome {
            remove_sensitive_lists(outcome);
            for (change, extensions) in batch.iter_mut().zip(declared) {
                let texts = outcome.texts(&change.known_as);
                self.describe(change, texts, extensions);
            }
        }

        let keys: Vec<&ResourceKey> = batch.iter().map(|change| &change.known_as).collect();
        let outcome = outcome.map_err(PlanFailure::into_reason);
        let results = judge(self.redact(outcome), &keys).results;
        for (change, result) in batch.iter_mut().zip(results) {
            let usable = change.fingerprint.as_deref().map_or(Ok(()), fingerprint::check);
            change.objection = result.and(usable).err();
        }
    }

    /// Hides the values that this plan or an earlier one marked as sensitive, and suspected
    /// secrets.
    fn hide_sensitive(&self, change: &mut PlannedChange, sensitive: &Sensitive) {
        change.marked = sensitive.names.iter().cloned().collect();
        change.sensitive.extend(sensitive.names.iter().cloned());
        for Difference { setting, from, to, drifted_from } in &mut change.differences {
            let values = [from, to, drifted_from].into_iter().flatten();
            for value in values.filter(|value| !is_sealed(value)) {
                if change.sensitive.contains(setting) {
                    *value = self.secrets.seal_value(value);
                } else if sensitive.is_incomplete {
                    withhold(value);
                } else {
                    self.secrets.mask_suspected(&self.known.sensitive, setting, value);
                }
            }
        }
    }

    fn describe(&self, change: &mut PlannedChange, texts: [&str; 2], extensions: PlanExtensions) {
        change.creates_missing = extensions.creates_missing;
        change.fingerprint = extensions.fingerprint;
        change.raise_effect(self.known.updates.effect(change, extensions.effect, texts));
        [change.description, change.summary] = texts.map(|text| self.printable(text));

        change.details = self.redact_details(change, extensions.details);
        change.details.warnings.extend(extensions.warnings);
        change.malformed = extensions.malformed;
        change.has_strictly_valid_details = extensions.has_strictly_valid_details;
        change.lists_all_losses = change.action != Action::Removed
            && change.unresolved.is_empty()
            && !change.malformed.losses_or_missing
            && self.known.updates != Updates::MayDeleteData;
    }
}

fn verb(action: Action) -> &'static str {
    match action {
        Action::Created => "create",
        Action::Updated => "update",
        Action::Removed => "remove",
    }
}
