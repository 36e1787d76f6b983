//! Asks provisioners for the present state of recorded resources.

use counterpart::client::CallError;
use counterpart::{Json, JsonObject};
use counterpart_console::printable;
use http::StatusCode;
use provisioner::client::Client;
use provisioner::operations::{InspectRequest, InspectResponse};
use provisioner::types::{self, ApplicationId, InspectResource, InspectResult, Name, ResourceState};
use serde::Serialize;

use crate::call::explain;
use crate::reference::has_reference;
use crate::resource::Settings;
use crate::state::Record;

/// The contract's limit for resources in a request.
const MOST_RESOURCES: usize = 1000;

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

/// Inspects resources of one pair in one environment. The result has the same order.
pub(crate) async fn inspect(
    client: &Client,
    application_id: ApplicationId,
    environment: &str,
    records: &[Record],
) -> Vec<Inspection> {
    let mut inspections = Vec::new();
    for records in records.chunks(MOST_RESOURCES) {
        match request(application_id, environment, records) {
            Ok(body) => match client.inspect(&InspectRequest { body }).await {
                Ok(InspectResponse::Ok(outcome)) => inspections.extend(assign(records, &outcome.results)),
                Err(error) => inspections.extend(judge_error(records, &error)),
            },
            Err(reason) => inspections.extend(records.iter().map(|_| Inspection::Unknown(reason.clone()))),
        }
    }
    inspections
}

fn request(
    application_id: ApplicationId,
    environment: &str,
    records: &[Record],
) -> Result<types::InspectRequest, String> {
    let name = |text: &str| Name::new(text).map_err(|error| error.to_string());
    let resource = |record: &Record| {
        // The value behind a reference may be a secret, and may have changed.
        let known = record.settings.iter().filter(|(_, value)| !has_reference(value));
        Ok(InspectResource {
            kind: name(record.key.pair.kind.as_str())?,
            resource_type: name(&record.key.pair.resource_type)?,
            id: name(&record.key.id)?,
            spec: object(&known.map(|(name, value)| (name.clone(), value.clone())).collect())?,
        })
    };
    let resources = records.iter().map(resource).collect::<Result<_, String>>()?;
    Ok(types::InspectRequest { application_id, environment: name(environment)?, resources })
}

/// Converts settings for a request.
pub(crate) fn object(settings: &Settings) -> Result<JsonObject, String> {
    let text = serde_json::to_vec(settings).map_err(|error| error.to_string())?;
    counterpart::decode(&text).map_err(|error| format!("the settings cannot be sent: {error}"))
}

/// A resource with no result or with several is unknown.
fn assign(records: &[Record], results: &[InspectResult]) -> Vec<Inspection> {
    let judge = |record: &Record| {
        let mut own = results.iter().filter(|result| result.id.as_str() == record.key.id);
        match (own.next(), own.next()) {
            (Some(result), None) => judge_result(result),
            (None, _) => Inspection::Unknown("the provisioner returned no valid result for it".to_owned()),
            (Some(_), Some(_)) => Inspection::Unknown("the provisioner returned several results for it".to_owned()),
        }
    };
    records.iter().map(judge).collect()
}

fn judge_result(result: &InspectResult) -> Inspection {
    match (result.state, &result.spec) {
        (ResourceState::Present, Some(spec)) => serde_json::from_str(spec.as_json().as_raw())
            .map_or_else(|_| Inspection::Unknown("its settings cannot be read".to_owned()), Inspection::Present),
        (ResourceState::Absent, _) => Inspection::Absent,
        _ => Inspection::Unknown(printable(result.reason.as_deref().unwrap_or_default(), 512)),
    }
}

fn judge_error<E: std::fmt::Display>(records: &[Record], error: &CallError<E>) -> Vec<Inspection> {
    let reason = match error {
        CallError::Decode(failure) if failure.status == StatusCode::OK => match valid_results(&failure.body) {
            Some(results) => return assign(records, &results),
            None => explain(error),
        },
        CallError::Undocumented(response) if is_not_implemented(response.status) => {
            "the provisioner does not implement inspection".to_owned()
        }
        error => explain(error),
    };
    vec![Inspection::Unknown(reason); records.len()]
}

fn is_not_implemented(status: StatusCode) -> bool {
    [StatusCode::NOT_FOUND, StatusCode::METHOD_NOT_ALLOWED, StatusCode::NOT_IMPLEMENTED].contains(&status)
}

/// The valid results of a response with invalid ones. `None` if it has no list of results, or anything else.
fn valid_results(body: &[u8]) -> Option<Vec<InspectResult>> {
    let members = counterpart::decode::<JsonObject>(body).ok()?.members();
    let [(name, results)] = members.as_slice() else { return None };
    let results = if name == "results" { results.items() } else { return None };
    (results.len() <= MOST_RESOURCES).then(|| results.iter().filter_map(|result| Json::read(result).ok()).collect())
}
