//! Requests that belong to no operation: undeclared paths and methods, and the search for the base
//! path.

use std::collections::HashSet;

use counterpart_model::{Method, Outside};
use counterpart_values::resources::item_paths;

use super::first_reads::declares_list;
use crate::campaign::builder::RequestBuilder;
use crate::campaign::existing_data::snapshot::Responses;
use crate::campaign::knowledge::Knowledge;
use crate::campaign::safety::gate::Cleared;
use crate::campaign::sender::{Sender, is_postponement};
use crate::campaign::session::Session;
use crate::client::{Failure, Response, SendError, base_paths};
use crate::id::Key;
use crate::operation_index::OperationIndex;
use crate::report::{Check, Outcome, check};
use crate::response::compare;
use crate::symptom::Symptom;
use crate::trial_count::Hindrance;
use crate::values::Recipe;

/// The number of paths that are requested below each possible base path.
const SAMPLES: usize = 4;

/// A wrong response to a request that belongs to no operation.
struct Judgement {
    outcome: Outcome,
    key: Key,
    message: String,
}

pub(crate) struct OutsideCheck<'s, 'c> {
    known: &'s Knowledge<'c>,
    builder: &'s mut RequestBuilder<'c>,
    sender: &'s mut Sender,
}

impl<'s, 'c> OutsideCheck<'s, 'c> {
    pub(crate) fn new(Session { known, builder, sender, .. }: &'s mut Session<'c>) -> Self {
        Self { known, builder, sender }
    }

    /// Adds the path of an entry of `servers` to a URL that has none, if more paths are found
    /// there. Hosts are ignored. Returns the 200 responses from the chosen base path.
    pub(crate) fn find_base_path(&mut self) -> Result<Responses, SendError> {
        let Self { known, builder, sender } = self;
        let prefixes = base_paths(sender.base(), known.contract);
        if prefixes.is_empty() {
            return Ok(Responses::new());
        }

        // Without any sample, the first entry of `servers` is used.
        let mut order = known.operations.select(|at| known.may_sample(at));
        order.sort_by_key(|at| {
            let operation = known.operation(*at);
            (operation.method != Method::Get, item_paths(operation).len())
        });

        let mut samples = Vec::new();
        for at in order.into_iter().take(SAMPLES) {
            let layout = known.operations[at].layouts.first();
            let draft =
                layout.and_then(|layout| builder.draft(known, at, layout, Recipe::default()));
            let sample = draft.and_then(|draft| known.clear_sample(at, &draft));
            samples.extend(sample.map(|sample| (at, sample)));
        }

        // Another sample, like `GET /queue/next`, may remove a list's items.
        samples.sort_by_key(|(at, _)| !declares_list(known, known.operation(*at)));

        let mut chosen = "";
        let (mut best, mut kept) = self.count_found(&samples)?;
        for prefix in prefixes.iter().take(SAMPLES) {
            self.sender.set_base_path(prefix);
            let (count, successes) = self.count_found(&samples)?;
            // If no path is found anywhere, the first entry of `servers` is used.
            if count > best || (count == 0 && best == 0 && chosen.is_empty()) {
                best = count;
                chosen = prefix;
                kept = successes;
            }
        }
        self.sender.set_base_path(chosen);
        Ok(kept)
    }

    /// A score for the responses that come from the operations, rather than from a router or a page
    /// for all paths.
    fn count_found(
        &mut self,
        samples: &[(OperationIndex, Cleared)],
    ) -> Result<(usize, Responses), SendError> {
        let mut successes = Responses::new();
        let mut count = 0;
        for (at, request) in samples {
            let response = match self.send_outside(request) {
                Some(Ok(response)) => response,
                Some(Err(Failure { error: error @ SendError::Unreachable(_), .. })) => {
                    return Err(error);
                }
                Some(Err(_)) | None => continue,
            };
            let is_declared = compare(
                self.known.contract,
                &self.known.responses,
                self.known.operation(*at),
                &response,
            )
            .mismatches
            .is_empty();
            count += match response.status {
                404 => usize::from(is_declared),
                _ => 2 + usize::from(is_declared),
            };
            if response.status == 200 {
                successes.insert(request.request().clone(), response);
            }
        }
        Ok((count, successes))
    }

    /// Requests a path that the document does not declare.
    ///
    /// OpenAPI does not forbid other paths, so a success is only a warning, unless the contract
    /// declares a response.
    pub(crate) fn undeclared_path(&mut self) -> Result<Option<Symptom>, SendError> {
        let Some(request) = self.known.clear_undeclared_path(self.builder.random().number()) else {
            return Ok(None);
        };

        let response = match self.send_outside(&request) {
            Some(Err(Failure { error: error @ SendError::Unreachable(_), .. })) => {
                return Err(error);
            }
            Some(response) => response,
            None => return Ok(None),
        };
        if self.known.is_declared(request.request()) {
            return Ok(None);
        }

        let judgement = self.judge_outside(Outside::NoPath, &response);
        let rule = "Requests to undeclared paths are rejected as not found.";
        Ok(Some(self.symptom(("undeclared path", rule), judgement, &request, &response)))
    }

    /// Sends the methods that a path does not declare, and reports the first that is not refused
    /// properly.
    pub(crate) fn undeclared_methods(&mut self) -> Vec<Symptom> {
        let mut symptoms = Vec::new();
        let mut seen = HashSet::new();
        for facts in self.known.operations.iter() {
            let text = &facts.operation.path.text;
            let Some(baseline) = facts.baseline.as_ref().filter(|baseline| baseline.has_succeeded)
            else {
                continue;
            };
            if !seen.insert(text) {
                continue;
            }

            for method in ["GET", "TRACE", "POST", "PUT", "PATCH", "DELETE"] {
                let Some(request) = self.known.clear_undeclared_method(method, &baseline.draft)
                else {
                    continue;
                };
                if self.sender.have_tests_ended() {
                    continue;
                }

                let Some(response) = self.send_outside(&request) else { continue };
                let judgement = self.judge_outside(Outside::NoMethod, &response);
                if judgement.is_some() {
                    let rule = "Requests with undeclared methods are rejected.";
                    let id = format!("{method} {text}");
                    symptoms.push(self.symptom((&id, rule), judgement, &request, &response));
                    break;
                }
            }
        }
        symptoms
    }

    /// Returns `None` if the server is too busy to look at the request.
    fn send_outside(&mut self, request: &Cleared) -> Option<Result<Response, Failure>> {
        if self.sender.hindrance(None) == Some(Hindrance::Busy) {
            return None;
        }
        match self.sender.send(request) {
            Ok(delivery) if is_postponement(&delivery.response) => None,
            result => Some(result.map(|delivery| delivery.response)),
        }
    }

    /// Returns `None` if the response is right.
    fn judge_outside(
        &self,
        kind: Outside,
        response: &Result<Response, Failure>,
    ) -> Option<Judgement> {
        let judgement = |outcome, key, message| Some(Judgement { outcome, key, message });
        let response = match response {
            Ok(response) => response,
            Err(Failure { breakdown, error }) => {
                let key = Key::OutsideBreakdown(breakdown.clone());
                return judgement(Outcome::Fail, key, error.to_string());
            }
        };

        let declared = self.known.contract.outside.iter().find(|answer| answer.outside == kind);
        let declared =
            declared.and_then(|one| self.known.contract.answers.get(one.answer.0 as usize));
        match (response.status, declared) {
            (status, Some(declared)) if status != declared.status => judgement(
                Outcome::Fail,
                Key::OutsideOtherStatus(status),
                format!(
                    "the server returned status {status}, but the document declares {}",
                    declared.status
                ),
            ),
            (500, None) => judgement(
                Outcome::Fail,
                Key::OutsideServerError,
                "the request caused a server error (status 500)".to_owned(),
            ),
            (status @ (0..=399 | 502..), None) => judgement(
                Outcome::Warn,
                Key::OutsideAccepted(status),
                format!(
                    "the server returned status {status} for a request that the document doesn't \
                     declare"
                ),
            ),
            (405, _) if response.header("allow").is_none() => judgement(
                Outcome::Warn,
                Key::OutsideWithoutAllow,
                "the 405 response is missing the `Allow` header, which HTTP requires".to_owned(),
            ),
            _ => None,
        }
    }

    fn symptom(
        &self,
        (id, rule): (&str, &str),
        judgement: Option<Judgement>,
        request: &Cleared,
        response: &Result<Response, Failure>,
    ) -> Symptom {
        let check =
            |outcome, message| Check { rule: rule.to_owned(), ..check(id, outcome, message) };
        match judgement {
            Some(Judgement { outcome, key, message }) => {
                let check = Check {
                    curl: Some(self.sender.curl(request.sent())),
                    ..check(outcome, message)
                };
                let response = response.as_ref().ok().map(|one| self.sender.excerpt(one, None));
                let gist = key.gist(&str::to_owned);
                Symptom { response, ..Symptom::difference(check, None, &gist, true) }
            }
            None => Symptom::note(
                check(Outcome::Pass, String::new()),
                "undeclared requests are rejected",
            ),
        }
    }
}
