//! What an `apply` would change and put at risk. `plan --out` saves that, and `apply` asks about
//! it.

use counterpart_clients::console::{Agreement, Failure, Risk, RiskFlags};
use plugin::client::Client;
use plugin::method::PREVIEW;
use plugin::types::progress::Action;
use plugin::types::{ChangeCounts, ChangeReport, ResourceChange};

use super::consent::{self, Subject};
use super::missing::Search;
use super::preview::Preview;
use crate::arguments::Limit;
use crate::event::action;
use crate::host::Project;
use crate::saved_plan::SavedPlan;
use crate::session::Session;
use crate::store::record::{Record, is_same_place, place};

#[derive(Clone, Copy)]
pub(super) struct Review<'r> {
    pub(super) project: &'r Project,
    pub(super) session: &'r Session<'r>,
    pub(super) client: &'r Client,
    pub(super) limit: Limit,
    pub(super) stack: Subject<'r>,
    /// The record with the new plan.
    pub(super) planned: &'r Record,
}

/// A preview for a saved plan also asks for the provider's fingerprint.
#[derive(Clone, Copy)]
pub(super) enum Purpose<'p> {
    Apply,
    Save,
    ApplySaved(&'p SavedPlan),
}

impl Review<'_> {
    /// Returns nothing if the provider has no preview.
    pub(super) async fn preview(&self, purpose: Purpose<'_>) -> Result<Option<Preview>, Failure> {
        let Self { session, client, planned, .. } = *self;
        if !session.offers(&PREVIEW) {
            return Ok(None);
        }
        let saved = match purpose {
            Purpose::Apply => return Preview::read(session, client, planned).await.map(Some),
            Purpose::Save => None,
            Purpose::ApplySaved(saved) => saved.fingerprint(),
        };

        let mut client = session.provider.fingerprint_client(saved);
        if let Some(timeout) = self.limit.timeout {
            client = client.with_timeout(timeout);
        }
        Preview::read(session, &client, planned).await.map(Some)
    }

    /// Shows how the changes may lose data.
    pub(super) async fn risks(&self, preview: Option<&Preview>) -> Vec<Risk> {
        let Self { project, session, client, stack, .. } = *self;
        let Some(preview) = preview.filter(|preview| is_conclusive(&preview.changes)) else {
            return self.without_preview().into_iter().collect();
        };
        let mut risks: Vec<Risk> = self.show_losses(&preview.changes).into_iter().collect();
        if let Some(record) = stack.record {
            let search = Search { project, session, client, record };
            risks.extend(Box::pin(search.before_apply(preview)).await);
        }
        risks
    }

    /// Returns the agreement that the risks require, unless protection refuses one.
    pub(super) fn judge(&self, risks: &[Risk], flags: RiskFlags) -> Result<Agreement, Failure> {
        let mut agreement = Agreement::Needless;
        for risk in risks {
            agreement = agreement.max(consent::judge(self.project, self.stack, flags, *risk)?);
        }
        Ok(agreement)
    }

    fn show_losses(&self, changes: &ChangeReport) -> Option<Risk> {
        let count = announced_losses(changes);
        let reporter = self.session.reporter;
        if count == 0 {
            return None;
        }
        reporter.note(&format!(
            "`apply` will delete or replace resources of `{}`, and their data will be lost:",
            self.stack.name
        ));
        let listed: Vec<&ResourceChange> =
            changes.changes.iter().filter(|change| is_loss(change)).collect();
        for change in &listed {
            let ResourceChange { resource, r#type, changed_paths, .. } = change;
            let cause = if changed_paths.is_empty() {
                String::new()
            } else {
                format!(", because of {}", changed_paths.join(", "))
            };
            reporter.note(&format!(
                "  {} `{resource}`{cause}",
                format!("{} {type}", action(change.action())).trim_end()
            ));
        }
        if count > listed.len() {
            reporter.note(&format!("  {} that the provider does not name", count - listed.len()));
        }
        if !is_complete(changes) {
            reporter.note("  and possibly more, since the provider has truncated this list");
        }
        if let Some(record) = self.stack.record {
            reporter.note(&consent::backup_line(record));
        }
        Some(Risk::Loss)
    }

    /// Even a stack that is new to the state may exist, since only a preview would find it.
    fn without_preview(&self) -> Option<Risk> {
        if self.stack.record.is_some_and(|record| record.facts.is_destroyed) {
            return None;
        }
        let name = self.stack.name;
        let reporter = self.session.reporter;
        reporter.note(
            "warning: this change may delete data: without a complete preview, it is unknown \
             whether `apply` deletes any",
        );
        let Some(moved) =
            self.stack.record.filter(|record| !is_same_place(&record.plan, &self.planned.plan))
        else {
            return Some(Risk::Unknown);
        };
        let from = place(&moved.plan);
        let to = place(&self.planned.plan);
        reporter.note(&format!(
            "`{name}` moves from {from} to {to}; expect that all its data will be lost"
        ));
        Some(Risk::Loss)
    }
}

/// An incomplete preview can show a loss, but cannot rule one out.
pub(super) fn is_conclusive(changes: &ChangeReport) -> bool {
    is_complete(changes) || announced_losses(changes) > 0
}

/// Returns true if a preview has counts, or lists every change with its action.
pub(super) fn is_complete(changes: &ChangeReport) -> bool {
    let has_action = |change: &ResourceChange| change.action() != Action::Unspecified;
    changes.counts.is_some() || !changes.truncated && changes.changes.iter().all(has_action)
}

fn is_loss(change: &ResourceChange) -> bool {
    matches!(change.action(), Action::Delete | Action::Replace)
}

pub(super) fn losses(counts: Option<ChangeCounts>) -> usize {
    counts.map_or(0, |counts| counts.delete.saturating_add(counts.replace) as usize)
}

/// The list can be truncated, and the counts can be missing.
pub(super) fn announced_losses(changes: &ChangeReport) -> usize {
    losses(changes.counts).max(changes.changes.iter().filter(|change| is_loss(change)).count())
}
