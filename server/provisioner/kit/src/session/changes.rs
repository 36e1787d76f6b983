//! Sends plans and applies, and removes what they have created.

use std::slice::from_ref;
use std::time::Duration;

use counterpart_conform::http::{Request, Response};
use serde_json::{Value, json};

use super::{Blocked, Checked, Existence, Session, is_advice, post};
use crate::change::{Call, Change, Work};
use crate::response_rules::{self, Source};

impl Session<'_> {
    /// The changes have to belong to one application.
    pub(crate) fn change_set(&self, pair: (&str, &str), changes: &[Change]) -> Value {
        json!({
            "applicationId": changes.first().map_or(&self.application, |change| &change.application),
            "kind": pair.0,
            "resourceType": pair.1,
            "changes": changes.iter().map(Change::json).collect::<Vec<_>>(),
        })
    }

    pub(crate) fn plan(&mut self, changes: &[Change]) -> Checked<Work> {
        self.run(Call::Plan, changes)
    }

    /// Applies changes. As a control plane does, it plans new resources first.
    pub(crate) fn apply(&mut self, changes: &[Change]) -> Checked<Work> {
        if changes
            .iter()
            .any(|change| !change.is_removal() && !self.planned.contains(&change.identity()))
        {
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
        Err(Blocked(format!("a change required by this check failed: {}", work.reason())))
    }

    /// Applies changes that may be refused, with a change set for each application. A single
    /// unusual name can make a whole set fail, so the changes that have not succeeded are then sent
    /// one by one.
    pub(crate) fn apply_each(&mut self, changes: &[Change]) {
        for set in changes.chunk_by(|one, next| one.application == next.application) {
            let work = self.apply(set).ok();
            let has_failed = |change: &&Change| {
                work.as_ref().and_then(|work| work.change_succeeded(change)) != Some(true)
            };
            for change in set.iter().filter(|_| set.len() > 1).filter(has_failed) {
                let _ = self.apply(from_ref(change));
            }
        }
    }

    /// Sends changes, and checks their effect on their resources and on the others that are
    /// watched.
    pub(crate) fn run(&mut self, call: Call, changes: &[Change]) -> Checked<Work> {
        self.check_running()?;
        self.creation_failure.clone().map_or(Ok(()), Err)?;
        if call == Call::Plan && self.is_violated("P-22") && changes.iter().any(Change::is_removal)
        {
            return Err(Blocked("removals cannot be planned; see P-22".to_owned()));
        }
        self.watch(changes);
        let request = self.request(call, changes);
        let work =
            self.send(&request).and_then(|response| self.follow(&request, changes, &response));
        match call {
            Call::Plan => self.audit_plan(&request),
            Call::Apply => self
                .settle(&request, changes, |change| work.as_ref().ok()?.change_succeeded(change)),
        }
        work
    }

    /// Notes the results of changes that were applied, and checks their effect.
    pub(crate) fn settle(
        &mut self,
        request: &Request,
        changes: &[Change],
        succeeded: impl Fn(&Change) -> Option<bool>,
    ) {
        for change in changes {
            match (change.action, succeeded(change)) {
                ("removed", Some(true)) => self.resources.remove(&change.identity()),
                ("created" | "updated", Some(true)) => {
                    self.resources.insert(change.identity(), Existence::Likely)
                }
                (_, Some(false))
                    if self.resources.get(&change.identity()) == Some(&Existence::Requested) =>
                {
                    self.resources.insert(change.identity(), Existence::Unlikely)
                }
                _ => None,
            };
        }
        self.audit_apply(request, changes, succeeded);
    }

    /// The request for changes of the fixture's type. Resources that it may create are removed at
    /// the end.
    pub(crate) fn request(&mut self, call: Call, changes: &[Change]) -> Request {
        for change in changes.iter().filter(|change| !change.is_removal()) {
            match call {
                Call::Plan => _ = self.planned.insert(change.identity()),
                Call::Apply => {
                    _ = self.resources.entry(change.identity()).or_insert(Existence::Requested);
                }
            }
        }
        let set = self.change_set(self.fixture.pair(), changes);
        post(call.path(), set)
    }

    /// Checks the response of plan or apply, and waits for the end of the work.
    pub(crate) fn follow(
        &mut self,
        request: &Request,
        changes: &[Change],
        response: &Response,
    ) -> Checked<Work> {
        self.exercise(&["P-02"]);
        match response.status {
            200 => self.check_outcome(request, changes, (request, response), Source::Response),
            202 => self.wait(request, changes, response),
            status => {
                let text = self.client.redact(&String::from_utf8_lossy(&response.body));
                let text: String = text.chars().take(300).collect();
                self.violate(
                    "P-02",
                    format!("a valid request gets status {status}: {text}"),
                    request,
                );
                Err(Blocked(format!(
                    "`{}` responds to a valid request with status {status}",
                    request.path
                )))
            }
        }
    }

    /// Checks an outcome. `request` has started the work; the last request with its response may be
    /// a poll.
    pub(super) fn check_outcome(
        &mut self,
        request: &Request,
        changes: &[Change],
        (last, response): (&Request, &Response),
        source: Source,
    ) -> Checked<Work> {
        let body = response.json().unwrap_or_default();
        self.exercise(source.rules());
        match (
            response_rules::check_outcome(self.fixture, changes, &body, source),
            self.compare(last, response),
        ) {
            // A warning must not hide a failure.
            (broken, Err(mismatch)) if broken.as_ref().is_none_or(|(id, _)| is_advice(id)) => {
                self.violate("P-03", mismatch, last);
            }
            (Some((id, message)), _) => self.violate(id, message, request),
            (None, _) => {}
        }
        if !body["results"].is_array() {
            return Err(Blocked("the response has no results".to_owned()));
        }
        Ok(Work { request: request.clone(), body })
    }

    /// Removes everything that may exist, even after an interruption. Returns the ids of resources
    /// that may be left.
    pub(crate) fn clean_up(&mut self) -> Vec<String> {
        if self.broken.take().is_some() {
            self.limit = self.limit.min(Duration::from_mins(1));
        }
        (self.is_cleaning, self.creation_failure) = (true, None);
        self.progress("removing the resources created by this run");
        // Violations that occur here have nothing to do with the rule that they break.
        let verdicts = self.verdicts.clone();
        let removals: Vec<Change> =
            self.resources.keys().cloned().map(Change::removal_of).collect();
        self.apply_each(&removals);
        self.verdicts = verdicts;
        let left =
            self.resources.iter().filter(|(_, existence)| **existence != Existence::Unlikely);
        left.map(|(identity, _)| identity.id.clone()).collect()
    }
}
