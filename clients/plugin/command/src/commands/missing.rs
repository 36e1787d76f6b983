//! Resources that the state knows, and that the provider does not find.
//!
//! The contract has no mark for them: a preview creates them like new ones. But whatever a preview
//! of the *stored* plan creates has existed before.

use counterpart_clients::console::Risk;
use plugin::client::Client;
use plugin::method::PREVIEW;
use plugin::types::progress::Action;
use plugin::types::{ChangeCounts, ChangeReport, ResourceChange};

use super::consent;
use super::renames::existing_resources;
use crate::session::Session;
use crate::store::record::{Expectation, Record, envelope};

/// The type of resources that hold no data, and are gone after each reboot.
const PROCESS: &str = "process";

/// Looks for the missing resources of a stack, and warns about them.
pub(super) struct Search<'s> {
    pub(super) session: &'s Session<'s>,
    pub(super) client: &'s Client,
    /// The record before the command.
    pub(super) record: &'s Record,
}

impl Search<'_> {
    /// The risk that an `apply` with this preview creates resources again, without their data.
    pub(super) async fn before_apply(&self, changes: &ChangeReport) -> Option<Risk> {
        const CONSEQUENCE: &str = "`apply` creates a second stack without its data";
        let expectation = self.record.expectation();
        if expectation == Expectation::Nothing || Creations::of(changes).with_data == 0 {
            return None;
        }
        let finds_nothing = existing_resources(changes) == 0;
        if expectation == Expectation::Part {
            return finds_nothing.then(|| self.all_missing(CONSEQUENCE));
        }
        match consent::try_preview(self.session, self.client, self.record).await {
            // The stack has no resources yet.
            Ok(stored)
                if existing_resources(&stored) == 0 && Creations::of(&stored).with_data == 0 =>
            {
                None
            }
            // The new settings may lead to another account, even if the stored ones find
            // everything.
            _ if finds_nothing => Some(self.all_missing(CONSEQUENCE)),
            Ok(stored) => self.some_missing(
                &Creations::of(&stored),
                "`apply` creates them again without their data",
            ),
            // The stored plan may have credentials that this `apply` is meant to renew.
            Err(failure) => {
                self.session.reporter.note(&format!(
                    "warning: it is unknown whether `apply` creates lost resources again, which \
                     may delete data: {}",
                    failure.to_text()
                ));
                Some(Risk::Unknown)
            }
        }
    }

    /// The risk that the state forgets resources after a `refresh` with this result.
    pub(super) async fn after_refresh(&self, counts: ChangeCounts) -> Option<Risk> {
        const CONSEQUENCE: &str = "the state would forget resources that still exist";
        let finds_nothing = [counts.create, counts.update, counts.replace, counts.same] == [0; 4];
        let forgets_all = finds_nothing && counts.delete > 0;
        match self.record.expectation() {
            Expectation::Nothing => return None,
            _ if forgets_all => return Some(self.all_missing(CONSEQUENCE)),
            // The incomplete `apply` may have deleted some.
            Expectation::Part => return None,
            Expectation::All if counts.delete == 0 && !finds_nothing => return None,
            Expectation::All => {}
        }
        // The counts name no resources, and a provider need not send any.
        let mut stored = ChangeReport::default();
        if self.session.offers(&PREVIEW) {
            stored = consent::try_preview(self.session, self.client, self.record)
                .await
                .unwrap_or_default();
        }
        let mut missing = Creations::of(&stored);
        missing.with_data =
            missing.with_data.max((counts.delete as usize).saturating_sub(missing.processes));
        self.some_missing(&missing, CONSEQUENCE)
    }

    fn all_missing(&self, consequence: &str) -> Risk {
        consent::note_missing(self.session, &envelope(&self.record.plan).stack, consequence);
        Risk::Missing
    }

    fn some_missing(&self, missing: &Creations<'_>, consequence: &str) -> Option<Risk> {
        if missing.with_data == 0 {
            return None;
        }
        let reporter = self.session.reporter;
        let stack = envelope(&self.record.plan).stack;
        reporter.note(&format!(
            "warning: the provider does not find {} of the resources that the state knows of \
             `{stack}`; {consequence}",
            missing.with_data
        ));
        for ResourceChange { resource, r#type, .. } in &missing.listed {
            reporter.note(&format!("  {} `{resource}`", format!("missing {type}").trim_end()));
        }
        Some(Risk::Missing)
    }
}

/// The resources that a preview creates.
struct Creations<'r> {
    /// The number of those that may hold data.
    with_data: usize,
    /// Those of them that the preview names.
    listed: Vec<&'r ResourceChange>,
    processes: usize,
}

impl<'r> Creations<'r> {
    fn of(changes: &'r ChangeReport) -> Self {
        let created = changes.changes.iter().filter(|change| change.action() == Action::Create);
        let (processes, listed): (Vec<_>, Vec<_>) =
            created.partition(|change| change.r#type == PROCESS);
        let counted =
            changes.counts.map(|counts| (counts.create as usize).saturating_sub(processes.len()));
        Self { with_data: counted.unwrap_or(listed.len()), listed, processes: processes.len() }
    }
}
