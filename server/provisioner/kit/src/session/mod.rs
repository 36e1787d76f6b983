//! Sends requests to a provisioner, follows its operations, and records which rules it breaks.

mod inspections;
mod operations;

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use counterpart_conform::http::{
    Client, Document, Level, Outcome, Report, Request, Response, SendError, check_response,
};
use counterpart_conform::{Random, Side, Validator, uuid};
use counterpart_model::Operation;
use serde_json::{Value, json};

use crate::change::{Call, Change, Work};
use crate::fixture::Fixture;
use crate::response_rules::{self, Source};
use crate::rules::Rule;

/// A rule cannot be checked, for this reason.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Blocked(pub(crate) String);

pub(crate) type Checked<T = ()> = Result<T, Blocked>;

/// The result of a rule.
#[derive(Debug, Clone)]
pub(crate) struct Verdict {
    pub(crate) outcome: Outcome,
    pub(crate) message: String,
    pub(crate) curl: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Existence {
    Likely,
    /// The creation has failed, but may have left parts behind.
    Unlikely,
}

pub(crate) struct Session<'s> {
    pub(crate) client: &'s Client,
    pub(crate) document: &'s Document,
    pub(crate) fixture: &'s Fixture,
    pub(crate) random: Random,
    validator: Validator<'s>,
    report: &'s mut Report,
    limit: Duration,
    interrupted: &'s AtomicBool,
    verdicts: BTreeMap<&'static str, Verdict>,
    /// Rules for which there was a response to check.
    exercised: BTreeSet<&'static str>,
    /// The rule that a scenario is about. It takes the place of general rules about results and statuses.
    pub(crate) subject: Option<&'static str>,
    application: String,
    run: String,
    /// Resources that may exist, by id and environment.
    resources: BTreeMap<(String, Option<String>), Existence>,
    planned: HashSet<String>,
    operations: HashSet<String>,
    /// Why the provisioner cannot be checked any further.
    broken: Option<String>,
    /// Why no changes of the fixture's type are sent any more.
    pub(crate) creation_failure: Option<Blocked>,
    pub(crate) has_inspect: bool,
    is_cleaning: bool,
}

/// What a [`Session`] needs besides its client.
pub(crate) struct Inputs<'s> {
    pub(crate) document: &'s Document,
    pub(crate) fixture: &'s Fixture,
    pub(crate) limit: Duration,
    pub(crate) seed: u64,
    pub(crate) interrupted: &'s AtomicBool,
}

impl<'s> Session<'s> {
    pub(crate) fn new(client: &'s Client, inputs: &Inputs<'s>, report: &'s mut Report) -> Self {
        let mut random = Random::new(inputs.seed);
        let (application, run) = (uuid(&mut random), format!("{:06x}", random.number() >> 40));
        Self {
            client,
            document: inputs.document,
            fixture: inputs.fixture,
            random,
            validator: Validator::new(&inputs.document.contract.types, Side::Response),
            report,
            limit: inputs.limit,
            interrupted: inputs.interrupted,
            verdicts: BTreeMap::new(),
            exercised: BTreeSet::new(),
            subject: None,
            application,
            run,
            resources: BTreeMap::new(),
            planned: HashSet::new(),
            operations: HashSet::new(),
            broken: None,
            creation_failure: None,
            has_inspect: true,
            is_cleaning: false,
        }
    }

    pub(crate) fn progress(&mut self, activity: &str) {
        self.report.progress(activity);
    }

    /// The result of a rule, if one is known.
    pub(crate) fn verdict(&self, id: &str) -> Option<&Verdict> {
        self.verdicts.get(id)
    }

    pub(crate) fn was_exercised(&self, id: &str) -> bool {
        self.exercised.contains(id)
    }

    pub(crate) fn exercise(&mut self, ids: &[&'static str]) {
        self.exercised.extend(ids);
    }

    pub(crate) fn set_verdict(&mut self, id: &'static str, outcome: Outcome, message: impl Into<String>) {
        let message = self.client.redact(&message.into());
        self.verdicts.entry(id).or_insert(Verdict { outcome, message, curl: None });
    }

    /// Records that a rule is broken. Only the first violation of a rule is kept.
    pub(crate) fn violate(&mut self, id: &'static str, message: impl Into<String>, request: &Request) {
        let is_general = matches!((id, self.subject), ("P-02" | "P-07" | "P-53", _) | ("P-51" | "P-58", Some("P-59")));
        // If the general rule has failed before, this is the same cause again.
        let id = self.subject.filter(|_| is_general && !self.verdicts.contains_key(id)).unwrap_or(id);
        let should = Rule::find(id).is_some_and(|rule| rule.level == Level::Should);
        let outcome = if should { Outcome::Warn } else { Outcome::Fail };
        if !matches!(self.verdicts.get(id), Some(known) if known.outcome != Outcome::Skip) {
            let (message, curl) = (self.client.redact(&message.into()), Some(self.client.curl(request)));
            self.verdicts.insert(id, Verdict { outcome, message, curl });
        }
    }

    /// Records a violation unless the condition holds.
    pub(crate) fn require(
        &mut self,
        id: &'static str,
        holds: bool,
        request: &Request,
        message: impl FnOnce() -> String,
    ) {
        if !holds {
            self.violate(id, message(), request);
        }
    }

    /// Sends no further requests, for this reason.
    pub(crate) fn give_up(&mut self, reason: String) {
        self.broken = Some(reason);
    }

    /// A resource that no other check uses, to be created with the good settings.
    pub(crate) fn new_resource(&self, name: &str) -> Change {
        Change {
            id: format!("kit-{}-{name}", self.run),
            environment: Some(self.fixture.environment.clone()),
            action: "created",
            spec: Some(self.fixture.good.clone()),
            unresolved: Vec::new(),
        }
    }

    pub(crate) fn change_set(&self, pair: (&str, &str), changes: &[Change]) -> Value {
        json!({
            "applicationId": self.application,
            "kind": pair.0,
            "resourceType": pair.1,
            "changes": changes.iter().map(Change::json).collect::<Vec<_>>(),
        })
    }

    fn check_running(&self) -> Checked {
        if let Some(reason) = &self.broken {
            return Err(Blocked(reason.clone()));
        }
        if self.interrupted.load(Ordering::Relaxed) && !self.is_cleaning {
            return Err(Blocked("the run was interrupted".to_owned()));
        }
        Ok(())
    }

    pub(crate) fn send(&mut self, request: &Request) -> Checked<Response> {
        self.check_running()?;
        let response = self.client.send(request);
        self.receive(request, response)
    }

    pub(crate) fn receive(&mut self, request: &Request, response: Result<Response, SendError>) -> Checked<Response> {
        response.map_err(|error| {
            let message = error.to_string();
            if matches!(error, SendError::Unreachable(_)) {
                self.give_up(message.clone());
            }
            self.violate("P-02", message.clone(), request);
            Blocked(message)
        })
    }

    pub(crate) fn plan(&mut self, changes: &[Change]) -> Checked<Work> {
        self.run(Call::Plan, changes)
    }

    /// Applies changes. As a control plane does, it plans them first.
    pub(crate) fn apply(&mut self, changes: &[Change]) -> Checked<Work> {
        let known = changes.iter().all(|change| self.planned.contains(&change.id));
        if !known {
            self.plan(changes)?;
        }
        self.run(Call::Apply, changes)
    }

    /// Applies changes that have to succeed before a rule can be checked.
    pub(crate) fn prepare(&mut self, changes: &[Change]) -> Checked<Work> {
        let work = self.apply(changes)?;
        if work.succeeded() {
            return Ok(work);
        }
        Err(Blocked(format!("a change that the check needs has failed: {}", work.reason())))
    }

    pub(crate) fn run(&mut self, call: Call, changes: &[Change]) -> Checked<Work> {
        self.check_running()?;
        self.creation_failure.clone().map_or(Ok(()), Err)?;
        let request = self.request(call, changes);
        let response = self.send(&request)?;
        let work = self.follow(&request, changes, &response)?;
        for change in changes.iter().filter(|_| call == Call::Apply) {
            match (change.action, work.change_succeeded(change)) {
                ("removed", Some(true)) => self.resources.remove(&change.key()),
                ("created", Some(false)) => self.resources.insert(change.key(), Existence::Unlikely),
                _ => None,
            };
        }
        Ok(work)
    }

    /// The request for changes of the fixture's type. Resources that it may create are removed at the end.
    pub(crate) fn request(&mut self, call: Call, changes: &[Change]) -> Request {
        match call {
            Call::Plan => self.planned.extend(changes.iter().map(|change| change.id.clone())),
            Call::Apply => {
                let created = changes.iter().filter(|change| change.action != "removed");
                self.resources.extend(created.map(|change| (change.key(), Existence::Likely)));
            }
        }
        let set = self.change_set((&self.fixture.kind, &self.fixture.resource_type), changes);
        Request::new("POST", call.path()).with_json(set.to_string())
    }

    /// Checks the response of plan or apply, and waits for the end of the work.
    pub(crate) fn follow(&mut self, request: &Request, changes: &[Change], response: &Response) -> Checked<Work> {
        self.exercise(&["P-02"]);
        match response.status {
            200 => self.check_outcome(request, changes, (request, response), Source::Response),
            202 => self.wait(request, changes, response),
            status => {
                let text = self.client.redact(&String::from_utf8_lossy(&response.body));
                let text: String = text.chars().take(300).collect();
                self.violate("P-02", format!("a valid request is answered with status {status}: {text}"), request);
                Err(Blocked(format!("`{}` answers a valid request with status {status}", request.path)))
            }
        }
    }

    /// Checks an outcome. `request` has started the work; the last request with its response may be a poll.
    fn check_outcome(
        &mut self,
        request: &Request,
        changes: &[Change],
        (last, response): (&Request, &Response),
        source: Source,
    ) -> Checked<Work> {
        let body = response.json().unwrap_or_default();
        self.exercise(source.rules());
        match (response_rules::check_outcome(self.fixture, changes, &body, source), self.compare(last, response)) {
            // A warning must not hide a failure.
            (None | Some(("P-11", _)), Err(mismatch)) => self.violate("P-03", mismatch, last),
            (Some((id, message)), _) => self.violate(id, message, request),
            (None, Ok(())) => {}
        }
        if !body["results"].is_array() {
            return Err(Blocked("the response has no results".to_owned()));
        }
        Ok(Work { request: request.clone(), body })
    }

    /// Compares a response with the contract.
    pub(crate) fn compare(&self, request: &Request, response: &Response) -> Result<(), String> {
        let Some(operation) = self.operation(&request.path) else { return Ok(()) };
        check_response(&self.document.contract, &self.validator, operation, response)
            .map_err(|mismatch| mismatch.message)
    }

    pub(crate) fn operation(&self, path: &str) -> Option<&'s Operation> {
        let is_this = |operation: &&Operation| {
            operation.path.text.split('/').nth(1).is_some_and(|first| path.split('/').nth(1) == Some(first))
        };
        self.document.contract.operations.iter().find(is_this)
    }

    /// Runs a shell command of the fixture.
    pub(crate) fn hook(&mut self, id: &'static str, name: &str, command: &str) -> Checked {
        let status = std::process::Command::new("sh").args(["-c", command]).stdout(std::io::stderr()).status();
        let message = match status {
            Ok(status) if status.success() => return Ok(()),
            Ok(status) => format!("the hook `{name}` failed: {status}"),
            Err(error) => format!("the hook `{name}` cannot run: {error}"),
        };
        self.set_verdict(id, Outcome::Error, message.clone());
        Err(Blocked(message))
    }

    /// Removes everything that may exist, even after an interruption. Returns the ids of resources that may be left.
    pub(crate) fn clean_up(&mut self) -> Vec<String> {
        if self.broken.take().is_some() {
            self.limit = self.limit.min(Duration::from_mins(1));
        }
        (self.is_cleaning, self.creation_failure, self.subject) = (true, None, None);
        self.progress("removing the resources of this run");
        // Violations that occur here have nothing to do with the rule that they break.
        let verdicts = self.verdicts.clone();
        let removal = self.new_resource("").with("removed", None);
        let removals =
            self.resources.keys().cloned().map(|(id, environment)| Change { id, environment, ..removal.clone() });
        let removals: Vec<Change> = removals.collect();
        if !removals.is_empty() {
            let _ = self.run(Call::Apply, &removals);
        }
        // A single unusual name can make the whole request fail.
        for removal in removals {
            if self.resources.contains_key(&removal.key()) {
                let _ = self.run(Call::Apply, &[removal]);
            }
        }
        self.verdicts = verdicts;
        let left = self.resources.iter().filter(|(_, existence)| **existence == Existence::Likely);
        left.map(|((id, _), _)| id.clone()).collect()
    }
}
