//! Applies the rule for changes that may lose data, which the plugin host shares, to the changes of
//! a plan.

use counterpart_clients::console::{Agreement, AllowedLosses, Refusal, Risk, Safeguards};
use provisioner::types::Action;

use super::details::not_allowed;
use super::loss::Effect;
use super::plan::{Knowledge, PlannedChange, Presence};
use super::proposal::{Proposal, Scope};
use crate::files::Lifecycle;
use crate::protection::Protection;
use crate::protocol::inspect::Inspection;
use crate::state::Record;

impl Lifecycle {
    /// Sets the agreement that a change needs, or objects to it.
    pub(crate) fn guard(
        &self,
        change: &mut PlannedChange,
        knowledge: &Knowledge<'_>,
        scope: &Scope,
    ) {
        let flags = scope.flags;
        let is_uninspected =
            knowledge.inspections.get(&change.key).is_some_and(Inspection::has_failed);
        if is_uninspected {
            // Whatever is stated about updates: the resource may be gone, or belong to another
            // state.
            change.raise_effect(Effect::Unknown);
            if change.presence == Presence::Unconfirmed && !flags.allow_unknown_effect {
                let objection = "failed to check whether it already exists; try again once the \
                                 provisioner can inspect it, or pass `--allow-unknown-effect`";
                change.objection.get_or_insert_with(|| objection.to_owned());
                return;
            }
        }
        let is_protected = self.is_protected(change, knowledge.records.get(&change.key));
        let safeguards = Safeguards { is_protected, unknown_effects: self.unknown_effects, flags };
        let mut risks = allow_named_parts(change, &scope.allowed_losses);
        if is_uninspected && !change.allowed_losses.is_empty() {
            // The named loss has hidden this risk, which is the lesser one.
            risks.push(Risk::Unknown);
        }
        let way_out = name_parts(change, &scope.allowed_losses);

        for risk in risks {
            match safeguards.judge(risk) {
                Ok(agreement) => change.agreement = change.agreement.max(agreement),
                Err(refusal @ Refusal(Risk::Loss)) => {
                    let remedy =
                        "to delete its data, first apply it unchanged with `protected: false`";
                    change.objection = Some(format!("{refusal}; {remedy}{way_out}"));
                }
                // The provisioner's objection comes first, since no flag overcomes it.
                Err(_) if change.objection.is_some() => {}
                Err(refusal @ Refusal(Risk::Missing)) => {
                    change.objection = Some(format!("{refusal}{way_out}"));
                }
                Err(refusal) => {
                    let remedy = if is_uninspected {
                        "it couldn't be inspected, so try again first"
                    } else {
                        "if updates to this type never delete data, set `updates: keep-data` in \
                         the catalog"
                    };
                    change.objection = Some(format!("{refusal}; {remedy}"));
                }
            }
        }
    }

    fn is_protected(&self, change: &PlannedChange, record: Option<&Record>) -> bool {
        let file = &self.protections;
        let recorded = record.map_or_default(|record| record.protection);
        let is_covered = |record: &Record| {
            file.covers(&record.key, recorded)
                || file.covers(&self.moves.destination(record), recorded)
        };
        recorded == Protection::Protected
            || file.of(&change.key) == Protection::Protected
            || change.action == Action::Removed && record.is_some_and(is_covered)
    }
}

/// Notes the parts that the operator has named, and returns the risks that are left. A risk is gone
/// if all its parts are named.
fn allow_named_parts(change: &mut PlannedChange, allowed: &AllowedLosses) -> Vec<Risk> {
    let mut loss = change.effect.risk();
    let mut missing = change.replaces_vanished().then_some(Risk::Missing);
    let details = &change.details;
    let are_named = |parts: &[String]| {
        change.lists_all_losses
            && !parts.is_empty()
            && not_allowed(parts, &change.key, allowed).is_empty()
    };

    let mut named = Vec::new();
    if loss == Some(Risk::Loss) && are_named(&details.losses) {
        named.extend(details.losses.iter().cloned());
        loss = None;
        // The stated effect is only the worst one.
        missing = missing.or((!details.missing.is_empty()).then_some(Risk::Missing));
    }
    if missing.is_some() && change.presence != Presence::Vanished && are_named(&details.missing) {
        named.extend(details.missing.iter().cloned());
        missing = None;
    }

    if !named.is_empty() || !details.forgotten.is_empty() || change.malformed.forgotten {
        change.agreement = change.agreement.max(Agreement::OnTerminal);
    }
    change.allowed_losses = named;
    [loss, missing].into_iter().flatten().collect()
}

/// The end of a refusal, with the flags that name the remaining parts.
fn name_parts(change: &PlannedChange, allowed: &AllowedLosses) -> String {
    let key = &change.key;
    let parts = [&change.details.losses, &change.details.missing];
    let remaining = parts.into_iter().flat_map(|parts| not_allowed(parts, key, allowed));
    let flags = AllowedLosses::flags_for(remaining.map(|address| format!("{key}:{address}")));
    if flags.is_empty() || !change.lists_all_losses {
        return String::new();
    }
    format!("; if you don't need the data in these parts, pass `{flags}`")
}

/// A proposal with an error makes no change that needs agreement because it may delete data.
pub(crate) fn hold_back_losses(proposal: &mut Proposal) {
    let refused = proposal.plan.changes.iter().find(|change| change.objection.is_some());
    let cause = match (refused, proposal.unknown.first()) {
        (Some(change), _) => format!("the change to `{}` wasn't applied", change.key),
        (None, Some(key)) => format!("the state of `{key}` is unknown"),
        (None, None) => return,
    };
    for change in &mut proposal.plan.changes {
        if change.effect == Effect::KeepData || change.agreement != Agreement::Required {
            continue;
        }
        let effect = if change.action == Action::Removed {
            "removals were skipped"
        } else {
            "changes that may delete data were skipped"
        };
        let remedy = if change.deletes_data {
            ""
        } else {
            "; pass `--allow-unknown-effect` to apply this change anyway"
        };
        change.hindrance = Some(format!("{effect} because {cause}{remedy}"));
    }
}
