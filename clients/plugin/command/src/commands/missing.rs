//! Resources that the state knows, and that the provider does not find.
//!
//! The contract has no mark for them: a preview creates them like new ones. But whatever a preview
//! of the *stored* plan creates has existed before. That does not show what only the new settings
//! fail to find, as on another server, so a provider can also name the missing resources in each
//! preview.

use counterpart_clients::console::Risk;
use counterpart_plugin_launcher::preview::NAMES_MISSING;
use plugin::client::Client;
use plugin::method::PREVIEW;
use plugin::types::progress::Action;
use plugin::types::{ChangeCounts, ChangeReport};

use super::consent::{self, Protection};
use super::preview::Preview;
use super::renames::existing_resources;
use crate::call_failure::CallFailure;
use crate::host::Project;
use crate::session::Session;
use crate::store::record::{Expectation, Record, envelope};

/// The type of resources that hold no data, and are gone after each reboot.
const PROCESS: &str = "process";

/// Looks for the missing resources of a stack, and warns about them.
pub(super) struct Search<'s> {
    pub(super) project: &'s Project,
    pub(super) session: &'s Session<'s>,
    pub(super) client: &'s Client,
    /// The record before the command.
    pub(super) record: &'s Record,
}

impl Search<'_> {
    /// The risk that an `apply` with this preview creates resources again without their data, or
    /// forgets them.
    pub(super) async fn before_apply(&self, preview: &Preview) -> Option<Risk> {
        const CONSEQUENCE: &str = "`apply` will create a second, empty stack";
        let changes = &preview.changes;
        if !preview.missing.is_empty() && self.relies_on_provider() {
            if existing_resources(changes) == 0 {
                return Some(self.all_missing(CONSEQUENCE));
            }
            return self.some_missing(
                &Missing::named_in(preview),
                "`apply` will recreate them without their data, or remove them from the state",
            );
        }

        let expectation = self.record.expectation();
        if expectation == Expectation::Nothing || Missing::created_in(changes).with_data == 0 {
            return None;
        }
        let finds_nothing = existing_resources(changes) == 0;
        if expectation == Expectation::Part {
            return finds_nothing.then(|| self.all_missing(CONSEQUENCE));
        }
        match self.stored_preview().await.map(|stored| stored.changes) {
            // The stack has no resources yet.
            Ok(stored)
                if existing_resources(&stored) == 0
                    && Missing::created_in(&stored).with_data == 0 =>
            {
                None
            }
            // The new settings may lead to another account, even if the stored ones find
            // everything.
            _ if finds_nothing => Some(self.all_missing(CONSEQUENCE)),
            Ok(stored) => self.some_missing(
                &Missing::created_in(&stored),
                "`apply` will recreate them without their data",
            ),
            // The stored plan may have credentials that this `apply` is meant to renew.
            Err(failure) => {
                self.session.reporter.note(&format!(
                    "warning: failed to check for missing resources, so `apply` may recreate some \
                     without their data: {}",
                    failure.to_text()
                ));
                Some(Risk::Unknown)
            }
        }
    }

    /// The risk that the state forgets resources after a `refresh` with this result.
    pub(super) async fn after_refresh(&self, counts: ChangeCounts) -> Option<Risk> {
        const CONSEQUENCE: &str = "resources that still exist will be removed from the state";
        let finds_nothing = [counts.create, counts.update, counts.replace, counts.same] == [0; 4];
        let forgets_all = finds_nothing && counts.delete > 0;
        let expectation = if counts.delete > 0 && self.relies_on_provider() {
            Expectation::All
        } else {
            self.record.expectation()
        };
        match expectation {
            Expectation::Nothing => return None,
            _ if forgets_all => return Some(self.all_missing(CONSEQUENCE)),
            // The incomplete `apply` may have deleted some.
            Expectation::Part => return None,
            Expectation::All if counts.delete == 0 && !finds_nothing => return None,
            Expectation::All => {}
        }
        // The counts name no resources, and a provider need not send any.
        let mut stored = Preview::default();
        if self.session.offers(&PREVIEW) {
            stored = self.stored_preview().await.unwrap_or_default();
        }
        let mut missing = if stored.missing.is_empty() {
            Missing::created_in(&stored.changes)
        } else {
            Missing::named_in(&stored)
        };
        missing.with_data =
            missing.with_data.max((counts.delete as usize).saturating_sub(missing.processes));
        self.some_missing(&missing, CONSEQUENCE)
    }

    /// Whether the provider tells what is missing, which it also knows after an incomplete `apply`.
    /// A stack of which nothing is expected may be half destroyed, unless it is protected.
    fn relies_on_provider(&self) -> bool {
        let stack = envelope(&self.record.plan).stack;
        let is_protected = Protection::of(self.project, &stack, Some(self.record)).is_some();
        let is_expected = is_protected || self.record.expectation() != Expectation::Nothing;
        is_expected && self.session.has_capability(NAMES_MISSING)
    }

    async fn stored_preview(&self) -> Result<Preview, CallFailure> {
        Preview::try_read(self.session, self.client, self.record).await
    }

    fn all_missing(&self, consequence: &str) -> Risk {
        consent::note_missing(self.session, &envelope(&self.record.plan).stack, consequence);
        Risk::Missing
    }

    fn some_missing(&self, missing: &Missing<'_>, consequence: &str) -> Option<Risk> {
        if missing.with_data == 0 {
            return None;
        }
        let reporter = self.session.reporter;
        let stack = envelope(&self.record.plan).stack;
        reporter.note(&format!(
            "warning: the provider can't find {} of the resources recorded for `{stack}`; \
             {consequence}",
            missing.with_data
        ));
        for (r#type, resource) in &missing.listed {
            reporter.note(&format!("  {} `{resource}`", format!("missing {type}").trim_end()));
        }
        Some(Risk::Missing)
    }
}

/// The resources that are missing, according to a preview.
struct Missing<'r> {
    /// The number of those that may hold data.
    with_data: usize,
    /// The types and names of those of them that the preview names.
    listed: Vec<(&'r str, &'r str)>,
    processes: usize,
}

impl<'r> Missing<'r> {
    fn created_in(changes: &'r ChangeReport) -> Self {
        let created = changes.changes.iter().filter(|change| change.action() == Action::Create);
        let (processes, listed): (Vec<_>, Vec<_>) = created
            .map(|change| (change.r#type.as_str(), change.resource.as_str()))
            .partition(|(r#type, _)| *r#type == PROCESS);
        let counted =
            changes.counts.map(|counts| (counts.create as usize).saturating_sub(processes.len()));
        Self { with_data: counted.unwrap_or(listed.len()), listed, processes: processes.len() }
    }

    fn named_in(preview: &'r Preview) -> Self {
        // A resource that is not created again has no change, which would tell its type.
        let with_type = |name: &'r String| {
            let change = preview.changes.changes.iter().find(|change| change.resource == *name);
            (change.map_or("", |change| change.r#type.as_str()), name.as_str())
        };
        let listed: Vec<_> = preview.missing.iter().map(with_type).collect();
        Self { with_data: listed.len(), listed, processes: 0 }
    }
}
