//! Plans the resources that refer to outputs which an update leaves as they are.
//!
//! The outputs of a resource with a change are unknown at first, so each resource that refers to
//! one has a change too. The [details](crate::Details) of a plan can then list outputs that keep
//! their values. With these, such a resource turns out to need no change, or gets a complete plan,
//! which can list outputs in turn.

use std::collections::{BTreeMap, BTreeSet};

use provisioner::types::Action;

use crate::control_plane::ControlPlane;
use crate::planning::loss::Effect;
use crate::planning::plan::{Knowledge, PlannedChange, compare};
use crate::planning::proposal::Scope;
use crate::resource::{Resource, ResourceKey, Settings};

impl ControlPlane {
    /// Finds the necessary changes, and has their provisioners check and describe them.
    pub(crate) async fn find_changes(
        &self,
        resources: &[&Resource],
        knowledge: &Knowledge<'_>,
        scope: &Scope,
    ) -> Vec<PlannedChange> {
        let mut unchanged = BTreeMap::new();
        let mut changes = self.consult(compare(resources, knowledge, &unchanged)).await;
        loop {
            let stated: Vec<_> = changes
                .iter_mut()
                .filter_map(|change| take_unchanged_outputs(change, scope))
                .collect();
            if stated.is_empty() || scope.ignores_unchanged_outputs {
                return changes;
            }
            unchanged.extend(stated);
            changes = self.revise(changes, &compare(resources, knowledge, &unchanged)).await;
        }
    }

    /// Keeps the changes that are still `needed`, and plans those again that know more settings.
    async fn revise(
        &self,
        changes: Vec<PlannedChange>,
        needed: &[PlannedChange],
    ) -> Vec<PlannedChange> {
        let needed: BTreeMap<_, _> = needed.iter().map(|change| (&change.key, change)).collect();
        // A creation risks no data by waiting for the update, whose work it may need.
        let is_outdated = |change: &&PlannedChange| {
            needed.get(&change.key).is_none_or(|next| {
                next.unresolved != change.unresolved && next.presence.may_have_data()
            })
        };
        let outdated: Vec<&PlannedChange> = changes.iter().filter(is_outdated).collect();
        let outdated_pairs: BTreeSet<_> = outdated.iter().map(|it| it.key.pair.clone()).collect();
        let again = outdated.iter().filter_map(|change| needed.get(&change.key).copied().cloned());
        let plans = self.consult(again.collect()).await;
        let mut plans: BTreeMap<_, _> = plans.into_iter().map(|it| (it.key.clone(), it)).collect();

        let revised = changes.into_iter().filter_map(|mut change| {
            change.after.clone_from(&needed.get(&change.key)?.after);
            if outdated_pairs.contains(&change.key.pair) {
                drop_summary(&mut change);
            }
            Some(match plans.remove(&change.key) {
                Some(plan) => better_plan(change, plan),
                None => change,
            })
        });
        revised.collect()
    }
}

/// Only a successful plan of an update with all its settings can tell which outputs stay.
fn take_unchanged_outputs(
    change: &mut PlannedChange,
    scope: &Scope,
) -> Option<(ResourceKey, Settings)> {
    let outputs = std::mem::take(&mut change.details.unchanged_outputs);
    let is_reliable = change.action == Action::Updated
        && change.unresolved.is_empty()
        && change.objection.is_none()
        && (change.has_strictly_valid_details || !scope.predates_extension_checks);
    (is_reliable && !outputs.is_empty()).then(|| (change.key.clone(), outputs))
}

/// Drops the text about a request whose other changes are outdated, unless the reader needs it.
fn drop_summary(change: &mut PlannedChange) {
    if change.effect != Effect::SuspectedLoss && !change.description.is_empty() {
        change.summary.clear();
    }
}

/// Chooses between the plans without and with the unchanged outputs. The second can fail for lack
/// of what the update has yet to create, such as a role, and then the change waits for that.
fn better_plan(mut waiting: PlannedChange, complete: PlannedChange) -> PlannedChange {
    let (Some(objection), None) = (&complete.objection, &waiting.objection) else {
        return complete;
    };
    let warning = format!(
        "it can't be fully planned until the changes it depends on are applied: {objection}"
    );
    if !waiting.details.warnings.contains(&warning) {
        waiting.details.warnings.push(warning);
    }
    waiting
}
