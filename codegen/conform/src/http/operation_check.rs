//! Checks one operation with valid and invalid requests.

use std::collections::BTreeMap;

use counterpart_model::{Content, Kind, Operation, Outside, Parameter, Place, Presence};
use serde_json::Value;

use super::campaign::{Campaign, check};
use super::client::{Request, Response, SendError};
use super::draft::{Draft, body_media};
use super::report::{Check, Outcome, Report};
use super::response::check_response;
use crate::cases;

/// Maximum number of valid requests.
const VALID: usize = 5;

/// Maximum number of accepted faults that are listed.
const LISTED: usize = 8;

/// A difference between the server and the contract, with the first request that showed it.
struct Finding {
    cause: String,
    outcome: Outcome,
    message: String,
    curl: String,
}

pub(super) struct OperationCheck<'o, 'c> {
    campaign: &'o mut Campaign<'c>,
    operation: &'c Operation,
    /// One for each cause.
    findings: Vec<Finding>,
    /// The faults of invalid requests that were accepted, and the first of these requests.
    accepted: (Vec<String>, Option<Request>),
    /// The number of responses by status.
    statuses: BTreeMap<u16, usize>,
    is_unreachable: bool,
}

impl<'o, 'c> OperationCheck<'o, 'c> {
    pub(super) fn new(campaign: &'o mut Campaign<'c>, operation: &'c Operation) -> Self {
        let (accepted, statuses) = ((Vec::new(), None), BTreeMap::new());
        Self { campaign, operation, findings: Vec::new(), accepted, statuses, is_unreachable: false }
    }

    pub(super) fn run(mut self, id: &str, report: &mut Report) {
        let most = self.campaign.options.requests;
        let mut last = None;
        for number in 0..VALID.min(most) {
            // The first two requests have invented ids, the others those of known resources if possible.
            self.campaign.knows_resources = number > 1;
            // Invalid bodies are derived from the last one, so it needs all properties.
            self.campaign.sampler.is_complete = number + 1 == VALID;
            let Some((draft, request)) = self.draft() else { continue };
            self.send(&request, None);
            last = Some((draft, request));
        }
        let Some((draft, request)) = last else {
            report.add(check(id, Outcome::Skip, self.reason_to_skip()));
            return;
        };
        let mut invalid = self.invalid_requests(&draft);
        let left = most.saturating_sub(VALID);
        while invalid.len() > left {
            let at = self.campaign.sampler.random().below(invalid.len());
            invalid.swap_remove(at);
        }
        for (request, fault) in invalid {
            self.send(&request, Some(fault));
        }
        self.undeclared_method(&request, report);
        self.conclude(id).into_iter().for_each(|check| report.add(check));
    }

    fn reason_to_skip(&self) -> String {
        let body = self.operation.body.as_ref().filter(|body| body.required && body_media(self.operation).is_none());
        match body.and_then(|body| body.media.first()) {
            Some(media) => format!("requests with a body of `{}` cannot be generated", media.media_type),
            None => "no valid request can be generated for this operation".to_owned(),
        }
    }

    /// A valid request, if one can be generated.
    fn draft(&mut self) -> Option<(Draft, Request)> {
        let operation = self.operation;
        let parameters = (0..operation.parameters.len()).map(|at| self.campaign.parameter(operation, at)).collect();
        let needed = operation.body.as_ref().is_some_and(|body| body.required);
        let wanted = needed || self.campaign.sampler.is_complete || self.campaign.sampler.random().once_in(2);
        let ty = match body_media(operation).filter(|_| wanted).map(|media| &media.content) {
            Some(Content::Json(ty) | Content::Form { ty, .. } | Content::Text(ty)) => Some(ty),
            _ => None,
        };
        let draft = Draft { parameters, body: ty.and_then(|ty| self.campaign.sampler.value(ty)) };
        let missing = |(parameter, value): (&Parameter, &Option<Value>)| {
            parameter.presence == Presence::Required && value.is_none()
        };
        if (needed && draft.body.is_none()) || operation.parameters.iter().zip(&draft.parameters).any(missing) {
            return None;
        }
        let request = draft.request(operation)?;
        Some((draft, request))
    }

    /// Requests with exactly one fault each.
    fn invalid_requests(&mut self, draft: &Draft) -> Vec<(Request, String)> {
        let mut requests = Vec::new();
        for (at, parameter) in self.operation.parameters.iter().enumerate() {
            let with = |value: Option<Value>| {
                let mut draft = draft.clone();
                *draft.parameters.get_mut(at)? = value;
                draft.request(self.operation)
            };
            let name = &parameter.name.wire;
            if parameter.presence == Presence::Required && parameter.place != Place::Path {
                requests.extend(with(None).map(|request| (request, format!("the parameter `{name}` is missing"))));
            }
            // The valid request may lack an optional parameter.
            let sent = draft.parameters.get(at).cloned().flatten();
            let Some(value) = sent.or_else(|| self.campaign.sample(parameter)) else { continue };
            for case in cases(self.campaign.sampler.validator(), &parameter.ty, &value) {
                let Some(fault) = case.fault.filter(|_| self.is_invalid_as_text(parameter, &case.value)) else {
                    continue;
                };
                let fault = format!("the parameter `{name}` {}", fault.message);
                requests.extend(with(Some(case.value)).map(|request| (request, fault)));
            }
        }
        requests.extend(self.invalid_bodies(draft));
        requests
    }

    /// Whether a parameter is still invalid after it was written as text, which has no types.
    fn is_invalid_as_text(&self, parameter: &Parameter, value: &Value) -> bool {
        let text = match value {
            Value::String(text) => text.clone(),
            Value::Number(_) | Value::Bool(_) => value.to_string(),
            _ => return false,
        };
        let read = match parameter.kind {
            Kind::Text => Value::from(text.as_str()),
            Kind::Bare | Kind::Whole | Kind::Number | Kind::Boolean => {
                serde_json::from_str(&text).unwrap_or_else(|_| Value::from(text.as_str()))
            }
            _ => return false,
        };
        // Many frameworks treat an empty parameter like a missing one.
        !text.is_empty() && self.campaign.sampler.validator().check(&parameter.ty, &read).is_err()
    }

    fn invalid_bodies(&self, draft: &Draft) -> Vec<(Request, String)> {
        let Some(Content::Json(ty)) = body_media(self.operation).map(|media| &media.content) else { return Vec::new() };
        let (Some(body), Some(valid)) = (&draft.body, draft.request(self.operation)) else { return Vec::new() };
        let with = |text: String| Request { body: Some(text.into_bytes()), ..valid.clone() };
        let cases = cases(self.campaign.sampler.validator(), ty, body).into_iter();
        let mut requests: Vec<(Request, String)> =
            cases.filter_map(|case| Some((with(case.value.to_string()), case.fault?.to_string()))).collect();
        if body.is_object() || body.is_array() {
            let mut text = body.to_string();
            text.pop();
            requests.push((with(text), "the body ends in the middle of the JSON".to_owned()));
        }
        requests
    }

    fn send(&mut self, request: &Request, fault: Option<String>) {
        if self.is_unreachable || self.campaign.is_out_of_time() {
            return;
        }
        match self.campaign.client.send(request) {
            Ok(response) => self.judge(request, &response, fault),
            Err(error) => {
                self.is_unreachable = matches!(error, SendError::Unreachable(_));
                self.find("no response", Outcome::Fail, &error.to_string(), request);
            }
        }
    }

    fn judge(&mut self, request: &Request, response: &Response, fault: Option<String>) {
        let status = response.status;
        *self.statuses.entry(status).or_default() += 1;
        match fault {
            Some(fault) if status < 400 => {
                self.accepted.0.push(fault);
                self.accepted.1.get_or_insert_with(|| request.clone());
                return;
            }
            Some(fault) if status >= 500 => {
                let message = format!("an invalid request causes status {status}: {fault}");
                return self.find("server error", Outcome::Fail, &message, request);
            }
            _ => {}
        }
        let Campaign { contract, responses, .. } = self.campaign;
        if let Err(mismatch) = check_response(contract, responses, self.operation, response) {
            let outcome = if mismatch.is_forbidden { Outcome::Fail } else { Outcome::Warn };
            self.find(&mismatch.cause, outcome, &mismatch.message, request);
        }
        if status < 300
            && let Some(body) = response.json()
        {
            self.campaign.learn(self.operation, &body);
        }
    }

    /// Adds a finding, unless there is one with the same cause.
    fn find(&mut self, cause: &str, outcome: Outcome, message: &str, request: &Request) {
        if !self.findings.iter().any(|finding| finding.cause == cause) {
            let (message, curl) = (self.campaign.client.redact(message), self.campaign.client.curl(request));
            self.findings.push(Finding { cause: cause.to_owned(), outcome, message, curl });
        }
    }

    /// Sends an undeclared method to the path: `GET`, or one that does not exist.
    fn undeclared_method(&mut self, request: &Request, report: &mut Report) {
        let path = &self.operation.path.text;
        if self.is_unreachable || self.campaign.is_passed_through(request) || !self.campaign.paths.insert(path.clone())
        {
            return;
        }
        let mut operations = self.campaign.contract.operations.iter();
        let has_get = operations.any(|other| other.path.text == *path && other.method.as_str() == "GET");
        let method = if has_get { "UNDECLARED" } else { "GET" };
        let request = Request::new(method, &*request.path);
        let status = self.campaign.client.send(&request).map(|response| response.status);
        let id = format!("{method} {path}");
        let check = self.campaign.outside(&id, Outside::NoMethod, &request, status.map_err(|error| error.to_string()));
        if check.outcome != Outcome::Pass {
            report.add(check);
        }
    }

    fn conclude(self, id: &str) -> Vec<Check> {
        let mut checks: Vec<Check> = Vec::new();
        for finding in self.findings {
            checks.push(Check { curl: Some(finding.curl), ..check(id, finding.outcome, finding.message) });
        }
        if let (faults, Some(request)) = &self.accepted {
            let mut lines: Vec<String> = faults.iter().take(LISTED).map(|fault| format!("- {fault}")).collect();
            if faults.len() > LISTED {
                lines.push(format!("and {} more", faults.len() - LISTED));
            }
            let message = format!("invalid requests are accepted:\n{}", lines.join("\n"));
            checks.push(Check { curl: Some(self.campaign.client.curl(request)), ..check(id, Outcome::Fail, message) });
        }
        if !checks.is_empty() {
            return checks;
        }
        let counts: Vec<String> = self.statuses.iter().map(|(status, count)| format!("{count} × {status}")).collect();
        let responses = counts.join(", ");
        let (outcome, message) = if self.statuses.is_empty() {
            (Outcome::Skip, "the time limit was reached".to_owned())
        } else if self.statuses.keys().all(|status| matches!(status, 401 | 403)) {
            (Outcome::Warn, format!("every request was refused ({responses}), so pass credentials"))
        } else if self.statuses.keys().all(|status| *status >= 400) {
            let advice = "if it needs an existing resource, pass a value for its parameter";
            (Outcome::Warn, format!("no request succeeded ({responses}); {advice}"))
        } else {
            (Outcome::Pass, format!("responses: {responses}"))
        };
        vec![check(id, outcome, message)]
    }
}
