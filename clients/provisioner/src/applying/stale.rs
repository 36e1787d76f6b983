//! Finds the resources that an apply has left with outdated values of their references.
//!
//! A plan skips a resource if the provisioner predicts that the outputs it uses won't change.
//! That prediction can be wrong, for example if a module reads a file that an earlier change in the
//! same run rewrites.

use std::collections::BTreeMap;

use counterpart_clients::journal::JournalError;

use super::apply::ChangeOutcome;
use crate::control_plane::ControlPlane;
use crate::planning::plan::output;
use crate::reference::{Reference, has_reference, resolve};
use crate::resource::{Resource, ResourceKey, Settings};
use crate::state::Records;

impl ControlPlane {
    /// Returns the resources that weren't part of an apply, but use an output that it changed.
    ///
    /// `outcomes` is the result of [`execute`](Self::execute). The next plan that includes these
    /// resources updates them.
    pub async fn stale_resources(
        &self,
        outcomes: &BTreeMap<ResourceKey, ChangeOutcome>,
    ) -> Result<Vec<ResourceKey>, JournalError> {
        let records = self.records().await?;
        let was_changed = |key| outcomes.get(key) == Some(&ChangeOutcome::Succeeded);
        let stale = self.resources.iter().filter(|resource| {
            !outcomes.contains_key(&resource.key)
                && resource.uses.iter().any(was_changed)
                && self.has_outdated_reference(resource, &records)
        });
        Ok(stale.map(|resource| resource.key.clone()).collect())
    }

    /// Returns true if a setting's references no longer resolve to the value that was last sent.
    fn has_outdated_reference(&self, resource: &Resource, records: &Records) -> bool {
        let Some(record) = records.get(&resource.key) else { return false };
        let current_output = |reference: Reference<'_>| {
            output(&resource.uses, records, reference).map(|(_, value)| value.clone())
        };

        let mut resolved = Settings::new();
        for (name, value) in resource.settings.iter().filter(|(_, value)| has_reference(value)) {
            // The output no longer exists.
            let Ok(value) = resolve(value, &current_output) else { return true };
            resolved.insert(name.clone(), value);
        }

        let sealed = self.seal(&resource.key, &resolved);
        sealed.iter().any(|(name, value)| record.sent.get(name) != Some(value))
    }
}
