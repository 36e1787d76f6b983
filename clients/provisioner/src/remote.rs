//! The provisioner of a pair, as the control plane sees it.

use std::sync::{Arc, OnceLock};

use counterpart::client::ClientOptions;
use counterpart_clients::console::{Line, Progress, printable};
use http::header::AUTHORIZATION;
use provisioner::client::Client;
use provisioner::types::{
    Action, ApplicationId, Change, ChangeSet, Description, Name, OperationId, ResultSchema,
};
use serde_json::Value;

use crate::batch::{MOST_CHANGES, batches};
use crate::call::{self, LONGEST_TEXT, Outcome, PlanFailure, Polling, Response};
use crate::control_plane::Options;
use crate::details::{Details, LOSSES, MISSING};
use crate::files::ResourceType;
use crate::fingerprint::{self, FINGERPRINT};
use crate::inspect::object;
use crate::judge::judge;
use crate::loss::{Updates, creates_missing};
use crate::plan::PlannedChange;
use crate::resource::{Pair, ResourceKey, Settings};
use crate::secrets::Secrets;
use crate::sensitive;

/// The client of a provisioner, and the line that shows its progress.
#[derive(Debug)]
pub(crate) struct Provisioner {
    pub(crate) application: ApplicationId,
    pub(crate) pair: Pair,
    pub(crate) client: Client,
    pub(crate) known: ResourceType,
    pub(crate) secrets: Arc<Secrets>,
    polling: Polling,
    progress: Progress,
    line: OnceLock<Line>,
}

impl Provisioner {
    pub(crate) fn new(
        application: ApplicationId,
        (pair, known): (Pair, ResourceType),
        secrets: Arc<Secrets>,
        options: &Options,
    ) -> Self {
        let mut client = (options.connect)(&known.provisioner);
        let polling = options.polling;
        let progress = options.progress.clone();
        if let Some(Ok(token)) = &known.token {
            // The client follows no redirects, so no other server gets the token. This one could
            // repeat it in a text.
            secrets.seal_value(&token.reveal().into());
            let mut settings = ClientOptions::default();
            settings.headers.extend(token.header().map(|value| (AUTHORIZATION, value)));
            client = client.with_options(settings);
        }
        Self { application, pair, client, known, secrets, polling, progress, line: OnceLock::new() }
    }

    pub(crate) fn show(&self, text: &str) {
        self.line().update(text);
    }

    pub(crate) fn finish(&self, text: &str) {
        self.line().finish(text);
    }

    pub(crate) fn warn(&self, key: &ResourceKey, warning: &str) {
        self.progress.print(&format!("warning: `{key}`: {warning}"));
    }

    pub(crate) fn seal(&self, key: &ResourceKey, settings: &Settings) -> Settings {
        self.secrets.seal(&self.known.sensitive, key, settings)
    }

    /// Adds the provisioner's texts and objections to changes.
    pub(crate) async fn plan(&self, changes: &mut [PlannedChange]) {
        let lengths: Vec<usize> = batches(changes, MOST_CHANGES, |change| change.bytes)
            .iter()
            .map(|batch| batch.len())
            .collect();
        let mut rest = changes;
        for length in lengths {
            let (batch, after) = rest.split_at_mut(length);
            let mut outcome = self.request_plan(batch).await;
            batch.iter_mut().for_each(|change| self.hide_sensitive(change, &outcome));
            if let Ok(outcome) = &mut outcome {
                sensitive::remove_lists(outcome);
                batch.iter_mut().for_each(|change| self.describe(change, outcome));
            }
            let keys: Vec<&ResourceKey> = batch.iter().map(|change| &change.known_as).collect();
            let outcome = outcome.map_err(PlanFailure::into_reason);
            let results = judge(self.redact(outcome), &keys).results;
            for (change, result) in batch.iter_mut().zip(results) {
                let unusable = change.fingerprint.as_deref().and_then(fingerprint::objection);
                change.objection = result.err().or(unusable);
            }
            rest = after;
        }
    }

    /// Whether the provisioner responds to `plan`. The outcome does not matter.
    pub(crate) async fn probe(&self, change: PlannedChange) -> Result<(), String> {
        let response = call::plan(&self.client, self.change_set(&[change])?).await;
        response.map(drop).map_err(|failure| self.secrets.redact(&failure.into_reason()))
    }

    /// Waits for an operation and shows its progress.
    pub(crate) async fn wait(&self, operation: OperationId) -> Result<Outcome, String> {
        let show = |text: &str| self.show(&printable(&self.secrets.redact(text), 200));
        call::wait(&self.client, operation, self.polling, &show).await
    }

    /// Hides sensitive settings in the texts of a response.
    pub(crate) fn redact(&self, outcome: Result<Outcome, String>) -> Result<Outcome, String> {
        let mut outcome = outcome.map_err(|reason| self.secrets.redact(&reason))?;
        outcome.description = self.secrets.redact(&outcome.description);
        for result in &mut outcome.results {
            let text = self.printable(result.description.as_str());
            result.description = Description::new(text).map_err(|error| error.to_string())?;
        }
        Ok(outcome)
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

    fn describe(&self, change: &mut PlannedChange, outcome: &Outcome) {
        let own = own_result(outcome, change);
        let description = own.map_or("", |result| result.description.as_str());
        let is_repeated =
            outcome.results.iter().any(|result| result.description.as_str() == outcome.description);
        let summary = if is_repeated { "" } else { &outcome.description };
        let outputs = outputs_of(own);
        change.creates_missing = creates_missing(&outputs);
        change.fingerprint = change.malformed.decode(&outputs, FINGERPRINT, "a string");
        let stated = Updates::stated_in(&outputs, &mut change.malformed);
        change.raise_effect(self.known.updates.effect(change, stated, [description, summary]));
        change.description = self.printable(description);
        change.summary = self.printable(summary);

        let details = Details::decode(&outputs, &mut change.malformed);
        change.details = self.redact_details(change, details);
        change.details.warnings.extend(change.malformed.warnings());
        change.has_strictly_valid_details = Details::are_strictly_valid(&outputs);
        change.lists_all_losses = change.action != Action::Removed
            && change.unresolved.is_empty()
            && !change.malformed.contains(LOSSES)
            && !change.malformed.contains(MISSING)
            && self.known.updates != Updates::MayDeleteData;
    }

    pub(crate) fn printable(&self, text: &str) -> String {
        printable(&self.secrets.redact(text), LONGEST_TEXT)
    }

    fn line(&self) -> &Line {
        self.line.get_or_init(|| self.progress.line(&self.pair.to_string()))
    }
}

pub(crate) fn own_result<'o>(
    outcome: &'o Outcome,
    change: &PlannedChange,
) -> Option<&'o ResultSchema> {
    let ResourceKey { environment, id, .. } = &change.known_as;
    let mut results = outcome.results.iter();
    results.find(|result| result.id.as_str() == id && result.environment == *environment)
}

pub(crate) fn outputs_of(result: Option<&ResultSchema>) -> Value {
    let outputs = result.and_then(|result| result.outputs.as_ref());
    outputs
        .and_then(|outputs| serde_json::from_str(outputs.as_json().as_raw()).ok())
        .unwrap_or_default()
}

fn verb(action: Action) -> &'static str {
    match action {
        Action::Created => "create",
        Action::Updated => "update",
        Action::Removed => "remove",
    }
}
