//! Asks provisioners for the present state of resources.

use std::collections::BTreeSet;
use std::time::Duration;

use counterpart::{Json, JsonObject};
use counterpart_clients::console::printable;
use counterpart_provisioner_protocol::types::Preference;
use counterpart_provisioner_protocol::{inspection_limit, is_same};
use http::StatusCode;
use provisioner::client::Error;
use provisioner::operations::InspectError;
use provisioner::types::{
    self, ApplicationId, InspectResource, InspectResult, Name, ResourceState,
};
use serde::Serialize;

use super::call::{explain, rejected_body};
use super::extension::take_damage;
use super::remote::Provisioner;
use crate::batch::{batches, json_bytes};
use crate::reference::has_reference;
use crate::resource::{ResourceKey, Settings};
use crate::secrets::is_sealed;

/// A property with which a provisioner reports a defect that no setting describes, and that an
/// update repairs.
pub const DAMAGE: &str = counterpart_provisioner_protocol::DAMAGE;

/// The [`DAMAGE`] with which `counterpart-provisioner` asks for an update that changes no resource.
const EDITED: &str = "the module has changed since the last apply";

const NOT_IMPLEMENTED: &str = "the provisioner does not implement inspection";

/// The contract's limit for resources in a request.
const MOST_RESOURCES: usize = 1000;

/// The most time that a slow provisioner can ask for.
const LONGEST_TIME_LIMIT: Duration = Duration::from_hours(24);
/// The time for a response to arrive after the provisioner's limit.
const TIME_MARGIN: Duration = Duration::from_secs(10);

/// The present state of a resource.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(rename_all = "lowercase", tag = "state", content = "detail")]
pub enum Inspection {
    /// The settings that the provisioner could read.
    Present(Settings),
    Absent,
    /// The reason why the state is unknown.
    Unknown(String),
}

impl Inspection {
    pub(crate) fn is_not_implemented(&self) -> bool {
        matches!(self, Self::Unknown(reason) if reason == NOT_IMPLEMENTED)
    }

    /// Drops the damage that provisioners up to the release 0.1.4 have not reported.
    pub(crate) fn ignore_edit(&mut self) {
        if let Self::Present(actual) = self
            && actual.get(DAMAGE).is_some_and(|damage| damage == EDITED)
        {
            actual.remove(DAMAGE);
        }
    }

    /// Whether the state is unknown, although the provisioner implements inspections.
    pub(crate) fn has_failed(&self) -> bool {
        matches!(self, Self::Unknown(reason) if reason != NOT_IMPLEMENTED)
    }
}

/// A resource to inspect.
#[derive(Debug)]
pub(crate) struct Subject {
    pub(crate) key: ResourceKey,
    pub(crate) known_as: ResourceKey,
    pub(crate) settings: Settings,
}

impl Provisioner {
    /// Inspects resources that it knows in one environment. The result has the same order.
    pub(crate) async fn inspect(
        &self,
        environment: &str,
        mut subjects: Vec<Subject>,
    ) -> Vec<Inspection> {
        let mut sealed_names: Vec<BTreeSet<String>> = Vec::new();
        for subject in &mut subjects {
            let sealed = subject.settings.iter().filter(|(_, value)| is_sealed(value));
            sealed_names.push(sealed.map(|(name, _)| name.clone()).collect());
            // The value behind a reference may be a secret, and may have changed.
            let known = subject.settings.iter().filter(|(_, value)| !has_reference(value));
            let known =
                known.filter_map(|(name, value)| Some((name.clone(), self.secrets.reveal(value)?)));
            subject.settings = known.collect();
        }
        let mut inspections = Vec::new();
        for subjects in batches(&subjects, MOST_RESOURCES, |subject| json_bytes(&subject.settings))
        {
            match request(self.application, environment, subjects) {
                Ok(body) => inspections.extend(self.request_inspection(subjects, body).await),
                Err(reason) => {
                    inspections
                        .extend(subjects.iter().map(|_| Inspection::Unknown(reason.clone())));
                }
            }
        }
        let results = subjects.iter().zip(&sealed_names).zip(inspections);
        results
            .map(|((subject, sealed), inspection)| self.hide_secrets(subject, sealed, inspection))
            .collect()
    }

    async fn request_inspection(
        &self,
        subjects: &[Subject],
        body: types::InspectRequest,
    ) -> Vec<Inspection> {
        let preference = Preference::XInspectionLimit.as_str();
        let mut response =
            self.client.inspect(body.clone()).with_header("prefer", preference).await;
        if let Ok(outcome) = &response
            && let Some(limit) = outcome.results.first().and_then(announced_limit)
        {
            response = self.client.inspect(body).with_timeout(limit + TIME_MARGIN).await;
        }

        match response {
            Ok(outcome) => assign(subjects, &outcome.results),
            Err(error) => judge_error(subjects, &error),
        }
    }

    /// The settings that are `sealed` in the record stay secret, even if the files do not have them
    /// any more.
    fn hide_secrets(
        &self,
        subject: &Subject,
        sealed: &BTreeSet<String>,
        inspection: Inspection,
    ) -> Inspection {
        match inspection {
            Inspection::Present(mut actual) => {
                let (damage, warnings) = take_damage(&mut actual);
                warnings.iter().for_each(|warning| self.warn(&subject.key, warning));
                for (name, value) in &mut actual {
                    if sealed.contains(name) || self.known.sensitive.contains(&subject.key, name) {
                        // Digests can only be compared exactly.
                        let sent = subject.settings.get(name).filter(|sent| is_same(sent, value));
                        *value = self.secrets.seal_value(sent.unwrap_or(&*value));
                    } else {
                        self.secrets.learn_named(&self.known.sensitive, name, value);
                    }
                }
                if let Some(damage) = damage {
                    actual.insert(
                        DAMAGE.to_owned(),
                        printable(&self.secrets.redact_sealed(&damage), 1000).into(),
                    );
                }
                Inspection::Present(actual)
            }
            Inspection::Unknown(reason) if reason != NOT_IMPLEMENTED => {
                Inspection::Unknown(self.secrets.redact(&reason))
            }
            inspection => inspection,
        }
    }
}

fn request(
    application_id: ApplicationId,
    environment: &str,
    subjects: &[Subject],
) -> Result<types::InspectRequest, String> {
    let name = |text: &str| Name::new(text).map_err(|error| error.to_string());
    let resource = |Subject { known_as, settings, .. }: &Subject| {
        Ok(InspectResource {
            kind: name(known_as.pair.kind.as_str())?,
            resource_type: name(&known_as.pair.resource_type)?,
            id: name(&known_as.id)?,
            spec: object(settings)?,
        })
    };
    let resources = subjects.iter().map(resource).collect::<Result<_, String>>()?;
    Ok(types::InspectRequest { application_id, environment: name(environment)?, resources })
}

fn announced_limit(result: &InspectResult) -> Option<Duration> {
    let limit = inspection_limit::from_reason(result.reason.as_deref()?)?.ok()?;
    Some(limit.min(LONGEST_TIME_LIMIT))
}

/// Converts settings for a request.
pub(crate) fn object(settings: &Settings) -> Result<JsonObject, String> {
    let text = serde_json::to_vec(settings).map_err(|error| error.to_string())?;
    counterpart::decode(&text).map_err(|error| format!("failed to encode the settings: {error}"))
}

/// A resource with no result or with several is unknown.
fn assign(subjects: &[Subject], results: &[InspectResult]) -> Vec<Inspection> {
    let judge = |subject: &Subject| {
        let mut own = results.iter().filter(|result| result.id.as_str() == subject.known_as.id);
        match (own.next(), own.next()) {
            (Some(result), None) => judge_result(result),
            (None, _) => {
                Inspection::Unknown("the provisioner returned no valid result for it".to_owned())
            }
            (Some(_), Some(_)) => {
                Inspection::Unknown("the provisioner returned several results for it".to_owned())
            }
        }
    };
    subjects.iter().map(judge).collect()
}

fn judge_result(result: &InspectResult) -> Inspection {
    match (result.state, &result.spec) {
        (ResourceState::Present, Some(spec)) => serde_json::from_str(spec.as_json().as_raw())
            .map_or_else(
                |_| Inspection::Unknown("failed to parse its settings".to_owned()),
                Inspection::Present,
            ),
        (ResourceState::Absent, _) => Inspection::Absent,
        _ => Inspection::Unknown(printable(result.reason.as_deref().unwrap_or_default(), 512)),
    }
}

fn judge_error(subjects: &[Subject], error: &Error<InspectError>) -> Vec<Inspection> {
    if let Some(results) = rejected_body(error).and_then(valid_results) {
        return assign(subjects, &results);
    }

    let reason = if error.status().is_some_and(is_not_implemented) {
        NOT_IMPLEMENTED.to_owned()
    } else {
        explain(error)
    };
    vec![Inspection::Unknown(reason); subjects.len()]
}

fn is_not_implemented(status: StatusCode) -> bool {
    [StatusCode::NOT_FOUND, StatusCode::METHOD_NOT_ALLOWED, StatusCode::NOT_IMPLEMENTED]
        .contains(&status)
}

/// The valid results of a response with invalid ones. `None` if it has no list of results, or
/// anything else.
fn valid_results(body: &[u8]) -> Option<Vec<InspectResult>> {
    let members = counterpart::decode::<JsonObject>(body).ok()?.members();
    let [(name, results)] = members.as_slice() else { return None };
    let results = if name == "results" { results.items() } else { return None };
    (results.len() <= MOST_RESOURCES)
        .then(|| results.iter().filter_map(|result| Json::read(result).ok()).collect())
}
