//! Sends requests to a provisioner, follows its operations, and records which rules it breaks.

mod changes;
mod inspections;
mod operations;
mod watch;

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::fmt::Display;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use counterpart_conform::http::{
    Client, Document, Level, Outcome, Report, Request, Response, SendError, check_response,
};
use counterpart_conform::{Random, Side, Validator, uuid};
use counterpart_model::Operation;

pub(crate) use self::watch::Cause;
use self::watch::Watch;
use crate::change::{Change, Identity, Work};
use crate::fixture::Fixture;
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
    /// The outcome of the creation is not known.
    Requested,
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
    /// The rule that a scenario is about. It takes the place of general rules about results and
    /// statuses.
    pub(crate) subject: Option<&'static str>,
    /// Whether the scenario uses names that a provisioner may refuse.
    pub(crate) has_unusual_names: bool,
    watch: Watch,
    application: String,
    run: String,
    /// Resources that may exist.
    resources: BTreeMap<Identity, Existence>,
    planned: BTreeSet<Identity>,
    /// The request that each operation was accepted for.
    operations: HashMap<String, Request>,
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
        let application = uuid(&mut random);
        let run = format!("{:06x}", random.number() >> 40);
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
            has_unusual_names: false,
            watch: Watch::default(),
            application,
            run,
            resources: BTreeMap::new(),
            planned: BTreeSet::new(),
            operations: HashMap::new(),
            broken: None,
            creation_failure: None,
            has_inspect: true,
            is_cleaning: false,
        }
    }

    pub(crate) fn begin_scenario(&mut self) {
        (self.subject, self.has_unusual_names) = (None, false);
        self.focus("P-18");
    }

    pub(crate) fn progress(&mut self, activity: &str) {
        self.report.progress(activity);
    }

    /// The result of a rule, if one is known.
    pub(crate) fn verdict(&self, id: &str) -> Option<&Verdict> {
        self.verdicts.get(id)
    }

    pub(crate) fn is_violated(&self, id: &str) -> bool {
        self.verdict(id)
            .is_some_and(|verdict| matches!(verdict.outcome, Outcome::Fail | Outcome::Warn))
    }

    pub(crate) fn was_exercised(&self, id: &str) -> bool {
        self.exercised.contains(id)
    }

    pub(crate) fn exercise(&mut self, ids: &[&'static str]) {
        self.exercised.extend(ids);
    }

    pub(crate) fn set_verdict(
        &mut self,
        id: &'static str,
        outcome: Outcome,
        message: impl Into<String>,
    ) {
        let message = self.client.redact(&message.into());
        self.verdicts.entry(id).or_insert(Verdict { outcome, message, curl: None });
    }

    /// Records that a rule is broken. Only the first violation of a rule is kept.
    pub(crate) fn violate(
        &mut self,
        id: &'static str,
        message: impl Into<String>,
        request: &Request,
    ) {
        let id = if id == "P-02" && self.has_unusual_names { "P-77" } else { id };
        let is_general = matches!(
            (id, self.subject),
            ("P-02" | "P-07" | "P-53", _) | ("P-51" | "P-58", Some("P-59"))
        );
        // If the general rule has failed before, this is the same cause again.
        let id =
            self.subject.filter(|_| is_general && !self.verdicts.contains_key(id)).unwrap_or(id);
        let outcome = if is_advice(id) { Outcome::Warn } else { Outcome::Fail };
        if !matches!(self.verdicts.get(id), Some(known) if known.outcome != Outcome::Skip) {
            let message = self.client.redact(&message.into());
            let curl = Some(self.client.curl(request));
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

    /// Records a violation unless the work has succeeded. Its reason follows `failure`.
    pub(crate) fn require_success(&mut self, id: &'static str, work: &Work, failure: &str) {
        self.require(id, work.succeeded(), &work.request, || {
            format!("{failure}: {}", work.reason())
        });
    }

    /// Sends no further requests, for this reason.
    pub(crate) fn give_up(&mut self, reason: String) {
        self.broken = Some(reason);
    }

    /// A resource that no other check uses, to be created with the good settings.
    pub(crate) fn new_resource(&self, name: &str) -> Change {
        Change {
            application: self.application.clone(),
            id: format!("kit-{}-{name}", self.run),
            environment: Some(self.fixture.environment.clone()),
            action: "created",
            spec: Some(self.fixture.good.clone()),
            unresolved: Vec::new(),
        }
    }

    pub(crate) fn check_running(&self) -> Checked {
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

    pub(crate) fn receive(
        &mut self,
        request: &Request,
        response: Result<Response, SendError>,
    ) -> Checked<Response> {
        response.map_err(|error| {
            let message = error.to_string();
            if matches!(error, SendError::Unreachable(_)) {
                self.give_up(message.clone());
            }
            self.violate("P-02", message.clone(), request);
            Blocked(message)
        })
    }

    /// Compares a response with the contract.
    pub(crate) fn compare(&self, request: &Request, response: &Response) -> Result<(), String> {
        let Some(operation) = self.operation(&request.path) else { return Ok(()) };
        check_response(&self.document.contract, &self.validator, operation, response)
            .map_err(|mismatch| mismatch.message)
    }

    pub(crate) fn operation(&self, path: &str) -> Option<&'s Operation> {
        let is_this = |operation: &&Operation| {
            operation
                .path
                .text
                .split('/')
                .nth(1)
                .is_some_and(|first| path.split('/').nth(1) == Some(first))
        };
        self.document.contract.operations.iter().find(is_this)
    }

    /// Runs a shell command of the fixture.
    pub(crate) fn hook(&mut self, id: &'static str, name: &str, command: &str) -> Checked {
        let status = std::process::Command::new("sh")
            .args(["-c", command])
            .stdout(std::io::stderr())
            .status();
        let message = match status {
            Ok(status) if status.success() => return Ok(()),
            Ok(status) => format!("the `{name}` hook failed: {status}"),
            Err(error) => format!("failed to run the `{name}` hook: {error}"),
        };
        self.set_verdict(id, Outcome::Error, message.clone());
        Err(Blocked(message))
    }
}

/// A `POST` request with a body that claims to be JSON. It need not be valid.
pub(crate) fn post(path: &str, body: impl Display) -> Request {
    Request::new("POST", path).with_json(body.to_string())
}

/// Whether a violation of the rule is only a warning.
fn is_advice(id: &str) -> bool {
    Rule::find(id).is_some_and(|rule| rule.level == Level::Should)
}
