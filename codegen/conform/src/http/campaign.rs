//! Calls the operations of a contract, and reports where the server differs from it.

use std::collections::{HashMap, HashSet};
use std::time::{Duration, Instant};

use counterpart_model::{Contract, Method, Operation, Outside, Parameter, PathPart, Presence};
use serde_json::Value;

use super::client::{Client, Request, SendError};
use super::document::Document;
use super::draft::is_writable;
use super::operation_check::OperationCheck;
use super::report::{Check, Level, Outcome, Report};
use crate::{Sampler, Side, Validator};

/// The operations that are called.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Calls {
    /// Only `GET` and `HEAD`, which change nothing.
    #[default]
    Reading,
    /// Also `POST`, `PUT`, `PATCH` and `DELETE`.
    All,
}

/// Limits and inputs of [`check_server`].
#[derive(Debug, Clone)]
pub struct Options {
    /// The operations that are called.
    pub calls: Calls,
    /// The same seed yields the same requests.
    pub seed: u64,
    /// Maximum number of requests to each operation.
    pub requests: usize,
    /// Maximum duration of the whole run.
    pub time: Duration,
    /// Values for parameters by name, such as the id of an existing resource.
    pub values: Vec<(String, String)>,
}

impl Default for Options {
    fn default() -> Self {
        let time = Duration::from_mins(1);
        Self { calls: Calls::default(), seed: 1, requests: 100, time, values: Vec::new() }
    }
}

/// What the checks of all operations share.
pub(super) struct Campaign<'c> {
    pub(super) client: &'c Client,
    pub(super) contract: &'c Contract,
    pub(super) options: &'c Options,
    pub(super) sampler: Sampler<'c>,
    pub(super) responses: Validator<'c>,
    /// The first resource in the response of each path, which has the ids for the paths below.
    pub(super) resources: HashMap<String, Value>,
    /// Whether requests use these ids.
    pub(super) knows_resources: bool,
    /// Paths that were requested with an undeclared method.
    pub(super) paths: HashSet<String>,
    started: Instant,
}

/// Calls the operations of a document with valid and invalid requests, and adds a check for each difference between the
/// server and the document.
///
/// Returns an error if the server accepts no connection.
pub fn check_server(
    client: &Client,
    document: &Document,
    options: &Options,
    report: &mut Report,
) -> Result<(), SendError> {
    let contract = &document.contract;
    let mut campaign = Campaign {
        client,
        contract,
        options,
        sampler: Sampler::new(&contract.types, options.seed),
        responses: Validator::new(&contract.types, Side::Response),
        resources: HashMap::new(),
        knows_resources: false,
        paths: HashSet::new(),
        started: Instant::now(),
    };
    campaign.undeclared_path(report)?;
    let mut operations: Vec<&Operation> =
        contract.operations.iter().filter(|operation| operation.is_served()).collect();
    operations.sort_by_key(|operation| order(operation));
    for operation in operations {
        let id = format!("{} {}", operation.method.as_str(), operation.path.text);
        let skip = |reason: &str| check(&id, Outcome::Skip, reason.to_owned());
        if campaign.is_out_of_time() {
            report.add(skip("the time limit was reached"));
        } else if operation.policy.pass_through.is_some() {
            report.add(skip("not called, because a pass-through operation may return any response"));
        } else if options.calls == Calls::Reading && !is_reading(operation.method) {
            report.add(skip("not called, because it may change data"));
        } else {
            report.progress(&format!("checking {id} …"));
            OperationCheck::new(&mut campaign, operation).run(&id, report);
        }
    }
    for reason in &document.skipped {
        report.add(check("document", Outcome::Skip, format!("an operation is not checked: {reason}")));
    }
    Ok(())
}

/// Collections come before their items, and resources are created first and deleted last.
fn order(operation: &Operation) -> (bool, usize, usize) {
    let method = match operation.method {
        Method::Post => 0,
        Method::Get => 1,
        _ => 2,
    };
    (operation.method == Method::Delete, operation.path.segments.len(), method)
}

fn is_reading(method: Method) -> bool {
    matches!(method, Method::Get | Method::Head | Method::Options)
}

pub(super) fn check(id: &str, outcome: Outcome, message: String) -> Check {
    let level = if outcome == Outcome::Warn { Level::Should } else { Level::Must };
    Check { id: id.to_owned(), rule: String::new(), level, outcome, message, curl: None }
}

impl Campaign<'_> {
    pub(super) fn is_out_of_time(&self) -> bool {
        self.started.elapsed() > self.options.time
    }

    /// Requests a path that the document does not declare.
    ///
    /// OpenAPI does not forbid other paths, so a success is only a warning, unless the contract declares a response.
    fn undeclared_path(&mut self, report: &mut Report) -> Result<(), SendError> {
        let request = Request::new("GET", format!("/undeclared-{:x}", self.sampler.random().number()));
        let id = "undeclared path";
        let response = match self.client.send(&request) {
            Err(error @ SendError::Unreachable(_)) => return Err(error),
            Err(SendError::Broken(error)) => Err(error),
            Ok(response) => Ok(response.status),
        };
        if !self.is_passed_through(&request) {
            report.add(self.outside(id, Outside::NoPath, &request, response));
        }
        Ok(())
    }

    /// Whether a pass-through operation may take a request that no other operation takes.
    pub(super) fn is_passed_through(&self, request: &Request) -> bool {
        let mut passing = self.contract.operations.iter().filter(|operation| operation.policy.pass_through.is_some());
        passing.any(|operation| {
            let mut sent = request.path.split('/').skip(1);
            let mut prefix = operation.path.segments.split_last().into_iter().flat_map(|(_, prefix)| prefix);
            prefix.all(|segment| match (segment.parts.as_slice(), sent.next()) {
                ([PathPart::Literal(literal)], Some(sent)) => literal == sent,
                (_, sent) => sent.is_some(),
            })
        })
    }

    /// Compares the status of a response that belongs to no operation.
    pub(super) fn outside(&self, id: &str, kind: Outside, request: &Request, response: Result<u16, String>) -> Check {
        let answer = self.contract.outside.iter().find(|answer| answer.outside == kind);
        let answer = answer.and_then(|answer| self.contract.answers.get(answer.answer.0 as usize));
        let (outcome, message) = match (response, answer) {
            (Err(error), _) => (Outcome::Fail, error),
            (Ok(status), Some(answer)) if status != answer.status => {
                (Outcome::Fail, format!("the status is {status}; the document declares {}", answer.status))
            }
            (Ok(status @ (0..=399 | 500 | 502..)), None) => {
                (Outcome::Warn, format!("the status is {status}, although the document does not declare this request"))
            }
            (Ok(_), _) => (Outcome::Pass, String::new()),
        };
        let curl = (outcome != Outcome::Pass).then(|| self.client.curl(request));
        let rule = match kind {
            Outside::NoMethod => "A method that the document does not declare is refused.",
            _ => "A path that the document does not declare is not found.",
        };
        Check { curl, rule: rule.to_owned(), ..check(id, outcome, message) }
    }

    /// A value for a parameter: one that the caller has chosen, the id of a known resource, or a generated one.
    pub(super) fn parameter(&mut self, operation: &Operation, at: usize) -> Option<Value> {
        let parameter = operation.parameters.get(at)?;
        let name = &parameter.name.wire;
        let chosen = self.options.values.iter().find(|(known, _)| known == name).map(|(_, text)| {
            let text = Value::from(text.as_str());
            let parsed = text.as_str().and_then(|text| serde_json::from_str(text).ok());
            parsed.filter(|value| self.sampler.validator().check(&parameter.ty, value).is_ok()).unwrap_or(text)
        });
        let known = chosen.or_else(|| self.known_id(operation, name));
        let valid = |value: &Value| self.sampler.validator().check(&parameter.ty, value).is_ok();
        if let Some(value) = known.filter(valid) {
            return Some(value);
        }
        if parameter.presence != Presence::Required && self.sampler.random().once_in(2) {
            return None;
        }
        self.sample(parameter)
    }

    /// A generated value that the parameter can carry. Text has no `null`, and a header field has few characters.
    pub(super) fn sample(&mut self, parameter: &Parameter) -> Option<Value> {
        const ATTEMPTS: usize = 16;
        (0..ATTEMPTS).find_map(|_| self.sampler.value(&parameter.ty).filter(|value| is_writable(parameter, value)))
    }

    /// For `petId` in `/pets/{petId}`: the property `petId` or `id` of the resource that `/pets` has returned.
    fn known_id(&self, operation: &Operation, name: &str) -> Option<Value> {
        let (before, _) = operation.path.text.split_once(&format!("/{{{name}}}"))?;
        let resource = self.resources.get(before).filter(|_| self.knows_resources)?;
        resource.get(name).or_else(|| resource.get("id")).filter(|id| id.is_string() || id.is_number()).cloned()
    }

    /// Keeps the first resource of a response: the body itself, or the first item of an array in it.
    pub(super) fn learn(&mut self, operation: &Operation, body: &Value) {
        let first = |value: &Value| value.as_array()?.first().filter(|item| item.is_object()).cloned();
        let resource = match body {
            Value::Object(members) if members.contains_key("id") => None,
            Value::Object(members) => members.values().find_map(first),
            other => first(other),
        };
        let resource = resource.unwrap_or_else(|| body.clone());
        if resource.is_object() {
            self.resources.insert(operation.path.text.clone(), resource);
        }
    }
}
