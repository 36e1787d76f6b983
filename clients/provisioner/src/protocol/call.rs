//! Calls of one provisioner, and what their responses mean.
//!
//! The generated client checks responses against the contract. Where the contract leaves the
//! judgement to the control plane, a response that the client rejects is corrected and decoded
//! again: texts for people may be too long, and an operation in progress has no results.

use std::error::Error as _;
use std::iter::successors;
use std::time::Duration;

use counterpart::Json;
use counterpart::client::ErrorKind;
use counterpart_clients::console::printable;
use counterpart_provisioner_protocol::fingerprint;
use counterpart_provisioner_protocol::types::Preference;
use http::StatusCode;
use provisioner::client::{Client, Error};
use provisioner::operations::{
    ApplyError, ApplyResponse, GetOperationError, PlanError, PlanResponse,
};
use provisioner::types::{
    ChangeSet, OperationId, OperationOutcome, OperationState, ResultSchema, WorkOutcome,
};
use serde_json::Value;
use tokio::time::{Instant, sleep};

use crate::resource::ResourceKey;

/// The contract's limit for texts.
pub(crate) const LONGEST_TEXT: usize = 4096;

/// When to ask for the progress of an operation.
#[derive(Debug, Clone, Copy)]
pub struct Polling {
    pub interval: Duration,
    /// The longest time that an operation may take.
    pub limit: Duration,
    pub on_failure: OnFailure,
}

/// What a poll without a valid response means.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OnFailure {
    /// The operation has failed, unless the error is transient. Those are tolerated until 30 polls
    /// in a row have failed.
    Fail,
    /// The provisioner may come back, so polling goes on until the time is up.
    Continue,
}

impl Default for Polling {
    fn default() -> Self {
        Self {
            interval: Duration::from_secs(10),
            limit: Duration::from_mins(30),
            on_failure: OnFailure::Fail,
        }
    }
}

/// How many consecutive polls must fail with a transient error before the operation does. At the
/// default interval, that's about five minutes.
const MAX_FAILED_POLLS: u32 = 30;

/// The longest time for a response to `plan` and `apply`. Longer work is meant to be an operation.
const RESPONSE_TIMEOUT: Duration = Duration::from_mins(5);

/// Why a call of `plan` has no outcome. The texts are sentences for the user.
#[derive(Debug)]
pub(crate) enum PlanFailure {
    /// The provisioner has responded with status 400.
    Refused(String),
    Other(String),
}

impl PlanFailure {
    pub(crate) fn into_reason(self) -> String {
        let (Self::Refused(reason) | Self::Other(reason)) = self;
        reason
    }
}

/// A response to `plan` or `apply`.
#[derive(Debug)]
pub(crate) enum Response {
    Finished(Outcome),
    Accepted(OperationId),
}

/// A final outcome.
#[derive(Debug)]
pub(crate) struct Outcome {
    pub(super) overall: WorkOutcome,
    pub(super) description: String,
    pub(super) results: Vec<ResultSchema>,
}

impl Outcome {
    pub(super) fn result(&self, key: &ResourceKey) -> Option<&ResultSchema> {
        let mut results = self.results.iter();
        results.find(|result| result.id.as_str() == key.id && result.environment == key.environment)
    }

    /// Returns a resource's description, and the overall summary unless that repeats a description.
    pub(crate) fn texts(&self, key: &ResourceKey) -> [&str; 2] {
        let description = self.result(key).map_or("", |result| result.description.as_str());
        let is_repeated =
            self.results.iter().any(|result| result.description.as_str() == self.description);
        [description, if is_repeated { "" } else { self.description.as_str() }]
    }
}

/// Sends a change set to `plan`.
pub(crate) async fn plan(client: &Client, body: ChangeSet) -> Result<Response, PlanFailure> {
    let call = client.plan(body).with_header("prefer", Preference::XEffect.as_str());
    match call.with_timeout(RESPONSE_TIMEOUT).await {
        Ok(PlanResponse::Accepted(accepted)) => Ok(Response::Accepted(accepted.operation_id)),
        Ok(PlanResponse::Ok(outcome)) => Ok(Response::Finished(outcome.into())),
        Err(error) => match error.problem() {
            Some(PlanError::BadRequest(problem)) => {
                Err(PlanFailure::Refused(refused(&problem.detail)))
            }
            Some(PlanError::InternalServerError) | None => {
                corrected(&error).map_err(PlanFailure::Other)
            }
        },
    }
}

/// Sends a change set to `apply`.
///
/// The client only retries this call if the attempt certainly had no effect. Don't declare it
/// idempotent: after a timeout, the retry would run alongside the first attempt.
pub(crate) async fn apply(
    client: &Client,
    body: ChangeSet,
    fingerprints: &[Option<&str>],
) -> Result<Response, String> {
    let mut call = client.apply(body).with_timeout(RESPONSE_TIMEOUT);
    if let Some(header) = fingerprint::to_header(fingerprints) {
        call = call.with_header(fingerprint::HEADER, header.as_str());
    }
    match call.await {
        Ok(ApplyResponse::Accepted(accepted)) => Ok(Response::Accepted(accepted.operation_id)),
        Ok(ApplyResponse::Ok(outcome)) => Ok(Response::Finished(outcome.into())),
        Err(error) => match error.problem() {
            Some(ApplyError::BadRequest(problem)) => Err(refused(&problem.detail)),
            Some(ApplyError::InternalServerError) | None => corrected(&error),
        },
    }
}

fn refused(detail: &str) -> String {
    format!("the provisioner refused the request: {}", printable(detail, 500))
}

/// The response that the client has rejected, if only its texts are wrong.
fn corrected<E>(error: &Error<E>) -> Result<Response, String> {
    match correct(error)? {
        Progress::Finished(outcome) => Ok(Response::Finished(outcome)),
        Progress::Running(_) => {
            Err("the provisioner reported progress instead of an outcome".to_owned())
        }
    }
}

/// Waits until an operation is finished. `show` receives its progress.
///
/// # Errors
///
/// The reason why its outcome is unknown. It is not asked for again.
pub(crate) async fn wait(
    client: &Client,
    operation_id: OperationId,
    polling: Polling,
    show: &(dyn Fn(&str) + Sync),
) -> Result<Outcome, String> {
    // The next poll is the retry.
    let client = client.clone().without_repetition();
    let started = Instant::now();
    let mut failed_polls = 0;
    loop {
        sleep(polling.interval).await;
        let response = client.get_operation(operation_id).await;
        let may_recover = response.as_ref().is_err_and(is_transient);
        failed_polls = if may_recover { failed_polls + 1 } else { 0 };
        let tolerates_failure = polling.on_failure == OnFailure::Continue
            || may_recover && failed_polls < MAX_FAILED_POLLS;

        let progress = match response {
            Ok(outcome) => Ok(outcome.into()),
            Err(error) if error.problem() == Some(&GetOperationError::NotFound) => {
                return Err(
                    "the provisioner accepted the operation, but no longer has any record of it"
                        .to_owned(),
                );
            }
            Err(error) => correct(&error),
        };
        match progress {
            Ok(Progress::Finished(outcome)) => return Ok(outcome),
            Ok(Progress::Running(description)) => show(&description),
            Err(reason) if !tolerates_failure => {
                return Err(format!(
                    "{reason}; the provisioner had already accepted the operation, so it may still \
                     be running, or resume after a restart"
                ));
            }
            Err(reason) => show(&reason),
        }
        if started.elapsed().saturating_add(polling.interval) > polling.limit {
            let limit = humantime::format_duration(polling.limit);
            return Err(format!("the operation didn't finish within {limit}"));
        }
    }
}

fn is_transient(error: &Error<GetOperationError>) -> bool {
    match error.status() {
        Some(status) if status == StatusCode::TOO_MANY_REQUESTS || status.is_server_error() => true,
        _ => matches!(error.kind(), ErrorKind::Transport | ErrorKind::TimedOut),
    }
}

enum Progress {
    Running(String),
    Finished(Outcome),
}

/// Returns the body of a 200 response that the client rejected for violating the contract.
pub(super) fn rejected_body<E>(error: &Error<E>) -> Option<&[u8]> {
    let is_rejected =
        error.kind() == ErrorKind::InvalidResponse && error.status() == Some(StatusCode::OK);
    error.body().filter(|_| is_rejected).map(|body| &body[..])
}

fn correct<E>(error: &Error<E>) -> Result<Progress, String> {
    // Only `Json` rejects duplicate properties.
    let body = rejected_body(error)
        .and_then(|body| counterpart::decode::<Json>(body).ok())
        .and_then(|json| serde_json::from_str(json.as_raw()).ok());
    let Some(mut body): Option<Value> = body else { return Err(explain(error)) };
    shorten_description(&mut body);
    let is_running = body["outcome"] == OperationState::InProgress.as_str();
    if let Some(results) = body.get_mut("results").and_then(Value::as_array_mut) {
        results.iter_mut().for_each(shorten_description);
        if is_running {
            results.clear();
        }
    }
    match counterpart::decode::<OperationOutcome>(body.to_string().as_bytes()).map(Progress::from) {
        Ok(Progress::Running(text)) => {
            Ok(Progress::Running(format!("{text} (early results are ignored)")))
        }
        Ok(finished) => Ok(finished),
        Err(_) => Err(explain(error)),
    }
}

fn shorten_description(object: &mut Value) {
    if let Some(Value::String(text)) = object.get_mut("description")
        && let Some((end, _)) = text.char_indices().nth(LONGEST_TEXT)
    {
        text.truncate(end);
    }
}

/// A sentence about a failed call with its cause.
pub(crate) fn explain<E>(error: &Error<E>) -> String {
    if error.status() == Some(StatusCode::UNAUTHORIZED) {
        return "the provisioner needs a valid token (401); check this type's `token` in the catalog"
            .to_owned();
    }

    // The innermost cause is the informative one, such as "connection refused".
    let cause = successors(error.source(), |&cause| cause.source()).last();
    let cause = cause.map_or_default(|cause| format!(": {cause}"));
    printable(&format!("{error}{cause}"), 500)
}

impl From<provisioner::types::Outcome> for Outcome {
    fn from(outcome: provisioner::types::Outcome) -> Self {
        let provisioner::types::Outcome { outcome, description, results } = outcome;
        Self {
            overall: outcome,
            description: description.as_str().to_owned(),
            results: results.into_inner(),
        }
    }
}

impl From<OperationOutcome> for Progress {
    fn from(outcome: OperationOutcome) -> Self {
        let OperationOutcome { outcome, description, results } = outcome;
        let description = description.as_str().to_owned();
        let outcome = match outcome {
            OperationState::InProgress => return Self::Running(description),
            OperationState::Succeeded => WorkOutcome::Succeeded,
            OperationState::Failed => WorkOutcome::Failed,
        };
        Self::Finished(Outcome { overall: outcome, description, results: results.into_inner() })
    }
}
