//! Applies the rule for changes that may lose data, which the plugin host shares, to the changes of
//! a plan.

use counterpart_clients::console::{Agreement, Refusal, Risk, RiskFlags, Safeguards};
use provisioner::types::Action;

use crate::files::Lifecycle;
use crate::inspect::Inspection;
use crate::loss::Effect;
use crate::plan::{Knowledge, PlannedChange, Presence};
use crate::proposal::Proposal;
use crate::protection::Protection;
use crate::state::Record;

impl Lifecycle {
    /// Sets the agreement that a change needs, or objects to it.
    pub(crate) fn guard(
        &self,
        change: &mut PlannedChange,
        knowledge: &Knowledge<'_>,
        flags: RiskFlags,
    ) {
        let is_uninspected =
            knowledge.inspections.get(&change.key).is_some_and(Inspection::has_failed);
        if is_uninspected {
            // Whatever is stated about updates: the resource may be gone, or belong to another
            // state.
            change.raise_effect(Effect::Unknown);
            if change.presence == Presence::Unconfirmed && !flags.allow_unknown_effect {
                let objection = "it may exist already, and its inspection has failed; try again \
                                 when the provisioner can inspect it, or pass \
                                 `--allow-unknown-effect`";
                change.objection.get_or_insert_with(|| objection.to_owned());
                return;
            }
        }
        let is_protected = self.is_protected(change, knowledge.records.get(&change.key));
        let safeguards = Safeguards { is_protected, unknown_effects: self.unknown_effects, flags };
        let risks = [change.effect.risk(), change.replaces_vanished().then_some(Risk::Missing)];
        for risk in risks.into_iter().flatten() {
            match safeguards.judge(risk) {
                Ok(agreement) => change.agreement = change.agreement.max(agreement),
                Err(refusal @ Refusal(Risk::Loss)) => {
                    let remedy =
                        "to delete its data, first apply it unchanged with `protected: false`";
                    change.objection = Some(format!("{refusal}; {remedy}"));
                }
                // The provisioner's objection comes first, since no flag overcomes it.
                Err(_) if change.objection.is_some() => {}
                Err(refusal @ Refusal(Risk::Missing)) => {
                    change.objection = Some(refusal.to_string());
                }
                Err(refusal) => {
                    let remedy = if is_uninspected {
                        "its inspection has failed, so first try again"
                    } else {
                        "if no update of its type does, set `updates: keep-data` in the catalogue"
                    };
                    change.objection = Some(format!("{refusal}; {remedy}"));
                }
            }
        }
    }

    fn is_protected(&self, change: &PlannedChange, record: Option<&Record>) -> bool {
        let file = &self.protections;
        let recorded = record.map(|record| record.protection).unwrap_or_default();
        let is_covered = |record: &Record| {
            file.covers(&record.key, recorded)
                || file.covers(&self.moves.destination(record), recorded)
        };
        recorded == Protection::Protected
            || file.of(&change.key) == Protection::Protected
            || change.action == Action::Removed && record.is_some_and(is_covered)
    }
}

/// A proposal with an error makes no change that needs agreement because it may delete data.
pub(crate) fn hold_back_losses(proposal: &mut Proposal) {
    let refused = proposal.plan.changes.iter().find(|change| change.objection.is_some());
    let cause = match (refused, proposal.unknown.first()) {
        (Some(change), _) => format!("the change of `{}` was not made", change.key),
        (None, Some(key)) => format!("the state of `{key}` is unknown"),
        (None, None) => return,
    };
    for change in &mut proposal.plan.changes {
        if change.effect == Effect::KeepData || change.agreement != Agreement::Required {
            continue;
        }
        let effect = if change.action == Action::Removed {
            "nothing is removed"
        } else {
            "no data is deleted"
        };
        let remedy = if change.deletes_data {
            ""
        } else {
            "; `--allow-unknown-effect` makes the change nevertheless"
        };
        change.hindrance = Some(format!("{effect}, because {cause}{remedy}"));
    }
}
