//! What an `apply` would change and put at risk. `plan --out` saves that, and `apply` asks about
//! it.

use counterpart_clients::console::{Agreement, AllowedLosses, Failure, Risk, RiskFlags};
use counterpart_plugin_launcher::internal::HostRequest;
use plugin::client::Client;
use plugin::method::PREVIEW;
use plugin::types::progress::Action;
use plugin::types::{ChangeCounts, ChangeReport, ResourceChange};

use super::consent::{self, Subject};
use super::missing::Search;
use super::preview::Preview;
use crate::arguments::Limit;
use crate::host::Project;
use crate::saved_plan::{Proposal, SavedPlan};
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
    pub(super) upgrades_modules: bool,
    pub(super) allowed_losses: &'r AllowedLosses,
}

/// A preview for a saved plan also asks for the provider's fingerprint.
#[derive(Clone, Copy)]
pub(super) enum Purpose<'p> {
    Apply,
    Save,
    ApplySaved(&'p SavedPlan),
}

impl Review<'_> {
    /// Shows the description of the changes. Returns nothing if the provider has no preview.
    pub(super) async fn preview(&self, purpose: Purpose<'_>) -> Result<Option<Preview>, Failure> {
        let Self { session, planned, .. } = *self;
        let mut metadata = preview_metadata(session, self.upgrades_modules)?;
        if !session.offers(&PREVIEW) {
            return Ok(None);
        }
        match purpose {
            Purpose::Apply => {}
            Purpose::Save => metadata.push(HostRequest::Fingerprint { saved: None }),
            Purpose::ApplySaved(saved) => {
                metadata.push(HostRequest::Fingerprint { saved: saved.fingerprint() });
            }
        }

        let client = session.client_for(&metadata, self.limit.timeout);
        let preview = Preview::read(session, &client, planned).await?;
        for line in &preview.description {
            session.reporter.note(line);
        }
        for warning in &preview.warnings {
            session.reporter.note(&format!("warning: {warning}"));
        }
        for resource in preview.words.forgotten() {
            session.reporter.note(&format!(
                "warning: `apply` will forget `{resource}`: it will still exist, but will no \
                 longer be managed or protected"
            ));
        }
        Ok(Some(preview))
    }

    /// Shows how the changes may lose data.
    pub(super) async fn risks(&self, preview: Option<&Preview>) -> Vec<Risk> {
        let Self { project, session, client, stack, .. } = *self;
        let Some(preview) = preview.filter(|preview| is_conclusive(&preview.changes)) else {
            return self.without_preview().into_iter().collect();
        };
        let mut risks: Vec<Risk> = self.show_losses(preview).into_iter().collect();
        if let Some(record) = stack.record {
            let search = Search { project, session, client, record };
            risks.extend(Box::pin(search.before_apply(preview)).await);
        }
        risks
    }

    /// Returns the agreement that the risks require, unless protection refuses one.
    pub(super) fn judge(
        &self,
        preview: Option<&Preview>,
        risks: &[Risk],
        flags: RiskFlags,
    ) -> Result<Agreement, Failure> {
        let forgets = preview.is_some_and(|preview| !preview.words.forgotten().is_empty());
        let mut agreement = if forgets { Agreement::OnTerminal } else { Agreement::Needless };
        for risk in risks {
            let mut others = preview.and_then(|preview| resources_at(*risk, preview));
            if let Some(others) = &mut others {
                others.retain(|resource| !self.allowed_losses.covers(resource));
            }
            let needed = match others {
                Some(others) if others.is_empty() => Agreement::OnTerminal,
                others => consent::judge(self.project, self.stack, flags, *risk)
                    .map_err(|refusal| with_flags(self.project, refusal, others.as_deref()))?,
            };
            agreement = agreement.max(needed);
        }
        Ok(agreement)
    }

    /// Returns the parts of this review that a saved plan stores.
    pub(super) fn proposal<'p>(
        &'p self,
        preview: Option<&'p Preview>,
        risks: &'p [Risk],
        for_names: Agreement,
    ) -> Proposal<'p> {
        Proposal {
            stack: self.stack.name,
            record: self.stack.record,
            changes: preview.map(|preview| &preview.changes),
            fingerprint: preview.and_then(|preview| preview.fingerprint.as_deref()),
            credentials: preview.map_or_default(|preview| preview.credentials.as_slice()),
            risks,
            for_names,
            upgrades_modules: self.upgrades_modules,
        }
    }

    fn show_losses(&self, preview: &Preview) -> Option<Risk> {
        let changes = &preview.changes;
        let count = announced_losses(changes);
        let reporter = self.session.reporter;
        if count == 0 {
            return None;
        }
        reporter.note(&format!(
            "`apply` will delete or replace resources in `{}`, and their data will be lost:",
            self.stack.name
        ));
        let listed: Vec<&ResourceChange> =
            changes.changes.iter().filter(|change| is_loss(change)).collect();
        for change in &listed {
            let ResourceChange { resource, r#type, changed_paths, .. } = change;
            let cause = if changed_paths.is_empty() {
                String::new()
            } else {
                format!(", due to changes in {}", changed_paths.join(", "))
            };
            reporter.note(&format!(
                "  {} `{resource}`{cause}",
                format!("{} {type}", preview.words.for_change(change)).trim_end()
            ));
        }
        if count > listed.len() {
            reporter.note(&format!("  {} not listed by the provider", count - listed.len()));
        }
        if !is_complete(changes) {
            reporter.note("  and possibly more, since the provider truncated this list");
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
            "warning: this change may delete data: without a complete preview, there's no way to \
             tell what `apply` will do",
        );
        let Some(moved) =
            self.stack.record.filter(|record| !is_same_place(&record.plan, &self.planned.plan))
        else {
            return Some(Risk::Unknown);
        };
        let from = place(&moved.plan);
        let to = place(&self.planned.plan);
        reporter.note(&format!(
            "`{name}` will move from {from} to {to}; assume that all of its data will be lost"
        ));
        Some(Risk::Loss)
    }
}

/// The requests of each preview that people read.
pub(super) fn preview_metadata<'v>(
    session: &Session<'_>,
    upgrades_modules: bool,
) -> Result<Vec<HostRequest<'v>>, Failure> {
    let mut metadata = vec![HostRequest::Description];
    if upgrades_modules {
        session.require_capability(HostRequest::UpgradeModules, "`--upgrade-modules`")?;
        metadata.push(HostRequest::UpgradeModules);
    }
    Ok(metadata)
}

/// The names of the resources that cause a risk, if the preview names all of them.
fn resources_at(risk: Risk, preview: &Preview) -> Option<Vec<&str>> {
    let changes = &preview.changes;
    let names: Vec<&str> = match risk {
        Risk::Loss if is_complete(changes) => {
            let lost = changes.changes.iter().filter(|change| is_loss(change));
            let names: Vec<&str> = lost.map(|change| change.resource.as_str()).collect();
            if names.len() < announced_losses(changes) {
                return None;
            }
            names
        }
        Risk::Missing => preview.missing.iter().map(String::as_str).collect(),
        Risk::Loss | Risk::Unknown | Risk::Suspected => return None,
    };
    (!names.is_empty()).then_some(names)
}

fn with_flags(project: &Project, refusal: Failure, resources: Option<&[&str]>) -> Failure {
    let Some(resources) = resources else { return refusal };
    let flags = project.host.reporter.secrets().allow_loss_flags(resources);
    Failure::work(format!("{refusal}\nto accept only this loss, pass `{flags}`"))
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
