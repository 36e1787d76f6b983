//! Sends a request to an operation, checks the response against the document, and learns from it.

use std::collections::HashSet;

use counterpart_model::{Fault, Method, Operation, Problem, Status};
use counterpart_values::resources::{is_reading, resource_in};

use super::Session;
use crate::campaign::long_lists;
use crate::campaign::probe::{Exchange, Probe, Purpose, any_string};
use crate::campaign::safety::gate::Cleared;
use crate::campaign::safety::guard::{Objection, Risk};
use crate::campaign::sender::{Delivery, is_postponement};
use crate::client::{Failure, Response};
use crate::id::Case;
use crate::operation_index::OperationIndex;
use crate::overlay::Observation;
use crate::response::{Comparison, KeyedMismatch, compare, find_misfit};
use crate::success::Success;
use crate::symptom::Heading;
use crate::trial_count::Hindrance;

impl<'c> Session<'c> {
    /// Makes a trial with `send` if the limits allow it, and counts it. Returns `None` unless a
    /// response says something about the request.
    pub(crate) fn count_trial(
        &mut self,
        at: OperationIndex,
        send: impl FnOnce(&mut Self) -> Option<Exchange>,
    ) -> Option<Exchange> {
        let requests_before = self.sender.counted(at);
        let exchange = if self.sender.hindrance_to_trial(at).is_none() { send(self) } else { None };
        let hindrance = match &exchange {
            Some(exchange) => exchange.is_inconclusive.then_some(Hindrance::Busy),
            None => self.sender.hindrance_to_trial(at),
        };

        let trials = &mut self.records[at].reach.trials;
        match hindrance {
            Some(hindrance) => trials.miss(1, hindrance),
            None if self.sender.counted(at) == requests_before => trials.withheld += 1,
            None => trials.made += 1,
        }
        exchange.filter(|exchange| !exchange.is_inconclusive)
    }

    /// Sends a request if the limits and the guard allow it. Returns `None` if it is not sent, or
    /// gets no response.
    pub(super) fn send_unchanged(
        &mut self,
        at: OperationIndex,
        probe: &Probe<'c>,
    ) -> Option<Exchange> {
        let is_over_limit = match probe.purpose {
            Purpose::CleanUp => !self.sender.may_send_uncounted(at),
            _ => self.sender.hindrance_to_trial(at).is_some(),
        };
        if is_over_limit {
            return None;
        }

        let cleared = match self.clear(at, probe) {
            Ok(cleared) => cleared,
            // The report gives this as the reason if the operation never succeeds. The invalid
            // `{"noteId": true}` would not have succeeded anyway, so it is no such reason.
            Err(Objection::Refuse(risk))
                if !matches!(risk, Risk::Reference | Risk::Action)
                    || probe.purpose == Purpose::Valid =>
            {
                self.records[at].note_withheld(risk);
                return None;
            }
            Err(_) => return None,
        };

        // The lookups may use up the time.
        if !self.sender.may_send_uncounted(at) {
            return None;
        }

        self.sender.count(at);
        if !is_reading(probe.draft.layout.operation) {
            self.known.has_written = true;
            probe.draft.present().for_each(|(_, value)| self.known.provenance.note_written(value));
        }

        if let Some(overlay) = &self.plan.overlay {
            probe.draft.present().for_each(|(input, value)| overlay.note_sent(input.name, value));
        }

        match self.deliver(probe, &cleared) {
            Ok(Delivery { response, postponement }) => {
                // The document has to declare a status such as 429, too.
                if let Some(response) = postponement {
                    self.receive(at, probe, &cleared, response);
                }
                let exchange = self.receive(at, probe, &cleared, response);
                self.follow_up(at, probe, &exchange);
                Some(exchange)
            }
            Err(Failure { error, .. }) => {
                self.report_no_response(at, &error.to_string(), cleared.sent());
                None
            }
        }
    }

    /// Sends a request, unless a first read already got its response and no write came since.
    /// An edited request is always sent, since it may differ only by its missing credentials.
    fn deliver(&mut self, probe: &Probe<'c>, cleared: &Cleared) -> Result<Delivery, Failure> {
        if !self.known.has_written
            && probe.edits.is_empty()
            && let Some(response) = self.existing.snapshot.unchecked.remove(cleared.request())
        {
            return Ok(Delivery { response, postponement: None });
        }
        self.sender.send(cleared)
    }

    /// Compares a response with the document, and learns from it if it is a success.
    fn receive(
        &mut self,
        at: OperationIndex,
        probe: &Probe<'c>,
        cleared: &Cleared,
        response: Response,
    ) -> Exchange {
        let operation = self.known.operation(at);
        let status = response.status;
        let mut comparison =
            compare(self.known.contract, &self.known.responses, operation, &response);
        if self.sender.with_long_lists.contains(&at)
            && let Some(body) = response.json()
        {
            comparison.mismatches.retain(|mismatch| !long_lists::may_explain(&mismatch.key, &body));
        }
        let is_success = (200..300).contains(&status)
            || (status < 400 && comparison.status == Some(Status::Exact(status)));
        let is_rule =
            comparison.problem.is_some_and(|problem| self.is_business_rule(operation, problem));
        let is_refused = matches!(status, 400 | 415 | 422) && !is_rule;
        let is_unavailable = matches!(status, 502..=504)
            && self.is_expected_server_error(at, probe, &response, &comparison);
        let is_inconclusive = is_postponement(&response) || status == 408 || is_unavailable;

        // The command line for a failure of a duplicate has to send the request twice.
        let mut sent = cleared.sent().clone();
        if is_success && operation.method == Method::Post {
            self.last_posted.insert(at, sent.request.clone());
        } else if probe.purpose == Purpose::Valid && !is_inconclusive {
            sent.is_duplicate = self.last_posted.get(&at) == Some(&sent.request);
        }

        let mut exchange = Exchange {
            sent,
            response,
            is_success,
            is_refused,
            is_inconclusive,
            addressed: None,
            created: None,
            rewritten: None,
        };
        let record = &mut self.records[at];
        record.reach.record(
            status,
            comparison.status,
            comparison.problem.map(|problem| problem.code.as_str()),
        );
        record.reach.has_succeeded |=
            is_success && matches!(probe.purpose, Purpose::Valid | Purpose::CleanUp);
        record.has_reported_absence |= exchange.is_absent() && probe.purpose == Purpose::Valid;
        self.report_mismatches(at, probe, &exchange, comparison);

        if is_success {
            self.learn_from_success(at, probe, cleared, &mut exchange);
        }
        exchange
    }

    fn learn_from_success(
        &mut self,
        at: OperationIndex,
        probe: &Probe<'c>,
        cleared: &Cleared,
        exchange: &mut Exchange,
    ) {
        let links = self.plan.hints.links.iter().filter(|link| link.source == at);
        let links: Vec<_> = links.map(|link| (link, self.known.operation(link.target))).collect();
        let success = Success {
            draft: &probe.draft,
            response: &exchange.response,
            body: exchange.response.json().unwrap_or_default(),
            may_have_replaced: self.known.may_have_replaced(at, probe),
        };

        // A new resource is claimed first, since the rest of the response counts as existing data.
        let written = self.learner(at).learn_written(&success, &links);
        let kind = self.known.operations[at].target.path.as_ref();
        if let Some((new, kind)) = written.created.as_ref().zip(kind) {
            let object = resource_in(&success.body, kind);
            self.known.keys.note_created(&self.known.resources, new, object);
        }
        self.learner(at).locate_listed(&success);
        self.known.resources.learn(&success, &links);
        self.known.provenance.note_response(&success.body);
        if !is_reading(probe.draft.layout.operation) {
            self.existing.note_written(&success);
        }
        if probe.purpose == Purpose::Valid && probe.edits.is_empty() {
            let read = (at, cleared);
            self.existing.note_existing(&mut self.known, &mut self.sender, read, &success);
        }

        if self.known.operation(at).method == Method::Delete {
            self.survivors = Some(HashSet::new());
        }

        // An operation may need several responses to show that it creates resources.
        if probe.purpose == Purpose::Valid && self.known.is_established(at) {
            self.note_creator(at, written.created.as_ref());
        }

        if self.known.may_create_account(&probe.draft) {
            let address = written.created.clone().or(written.addressed.clone());
            self.records[at].accounts.push(address.or(probe.draft.target()));
        }

        exchange.addressed = written.addressed;
        exchange.created = written.created;
        if let Some(baseline) = &mut self.known.operations[at].baseline {
            baseline.was_used = true;
        }
    }

    fn report_mismatches(
        &mut self,
        at: OperationIndex,
        probe: &Probe<'c>,
        exchange: &Exchange,
        comparison: Comparison<'_>,
    ) {
        let status = exchange.response.status;
        let sent = &exchange.sent;
        if status >= 500
            && !self.is_expected_server_error(at, probe, &exchange.response, &comparison)
        {
            let description = format!("{} (status {status})", probe.description);
            return self.report_case(
                at,
                Heading::ServerError,
                (&description, Case::without_id(&probe.description)),
                exchange,
            );
        }

        let needs_no_declaration = match probe.purpose {
            _ if matches!(status, 413 | 414 | 431) && sent.is_large() => true,
            Purpose::Malformed => (400..500).contains(&status),
            Purpose::Unauthenticated => matches!(status, 300..=399 | 401 | 403),
            _ => false,
        };

        // The response to an accepted fault may repeat it.
        let is_echo = probe.purpose == Purpose::Invalid && exchange.is_success;
        let operation = self.known.operation(at);
        let misfit =
            find_misfit(self.known.contract, &self.known.responses, operation, &exchange.response);
        if let Some(overlay) = self.plan.overlay.as_ref().filter(|_| !is_echo) {
            let is_sent = |text: &str| {
                probe.draft.present().any(|(_, value)| any_string(value, &|other| other == text))
            };
            overlay.observe(&Observation {
                contract: self.known.contract,
                validator: &self.known.responses,
                operation,
                url: &format!("{}{}", self.sender.base(), sent.request.path),
                is_first_attempt: probe.purpose == Purpose::Valid && !self.known.is_established(at),
                is_saved: false,
                response: &exchange.response,
                comparison: &comparison,
                misfit: misfit.as_ref(),
                needs_declaration: !needs_no_declaration,
                is_private: &|text: &str| self.sender.redact(text) != text || is_sent(text),
                was_written: &|text: &str| self.known.provenance.was_written(text),
            });
        }

        if is_echo || (needs_no_declaration && comparison.status.is_none()) {
            return;
        }

        let mut mismatches = comparison.mismatches;
        mismatches.extend(misfit.map(|misfit| KeyedMismatch::of_misfit(status, &misfit)));
        self.report_response(at, mismatches, exchange);
    }

    /// A declared 503 may be the response to all requests, such as for a feature that is turned
    /// off.
    fn is_expected_server_error(
        &self,
        at: OperationIndex,
        probe: &Probe<'c>,
        response: &Response,
        comparison: &Comparison<'_>,
    ) -> bool {
        let is_due_to_fault = probe.purpose != Purpose::Valid
            && self.known.is_established(at)
            && !is_postponement(response);
        response.status != 500
            && comparison.status == Some(Status::Exact(response.status))
            && !is_due_to_fault
    }

    /// Whether an error code is for a rule beyond the schema, such as `out-of-stock`. That is known
    /// if the contract has other codes for requests that break their schema.
    fn is_business_rule(&self, operation: &Operation, problem: &Problem) -> bool {
        let faults = operation.faults.iter().filter(|answer| {
            matches!(
                answer.fault,
                Fault::Parameter
                    | Fault::Shape
                    | Fault::Constraint
                    | Fault::Unreadable
                    | Fault::MediaType
            )
        });

        let answers =
            faults.filter_map(|answer| self.known.contract.answers.get(answer.answer.0 as usize));
        let codes: Vec<&String> = answers.filter_map(|answer| answer.code.as_ref()).collect();
        !codes.is_empty() && !codes.contains(&&problem.code)
    }
}
