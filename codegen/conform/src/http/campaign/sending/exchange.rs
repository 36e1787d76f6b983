//! Sends a request to an operation, checks the response against the document, and learns from it.

use std::collections::HashSet;

use counterpart_model::{Fault, Method, Operation, Problem, Status};
use counterpart_values::resources::{Address, is_reading, resource_in};
use serde_json::Value;

use super::sender::{Delivery, is_postponement};
use crate::http::campaign::Campaign;
use crate::http::campaign::findings::Cause;
use crate::http::campaign::safety::guard::Risk;
use crate::http::client::{Failure, Request, Response};
use crate::http::draft::Draft;
use crate::http::id::{Case, Key};
use crate::http::overlay::Observation;
use crate::http::report::Outcome;
use crate::http::response::{Comparison, KindedMismatch, compare};
use crate::http::success::Success;
use crate::http::symptom::Heading;
use crate::http::trial_count::Hindrance;
use crate::http::wire;

/// From this size on, a server or a proxy may refuse a request as too large without declaring it.
const LARGE: usize = 1_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    Valid,
    /// A value breaks its schema.
    Invalid,
    /// The request may be refused before it reaches the operation, with a status that is not
    /// declared.
    Malformed,
    /// The credentials are missing or wrong.
    Unauthenticated,
    /// Removes test data.
    CleanUp,
}

/// A request before it is written.
#[derive(Debug, Clone)]
pub(crate) struct Probe<'c> {
    pub(crate) draft: Draft<'c>,
    pub(crate) purpose: Purpose,
    /// A sentence about the difference from the baseline: ``the parameter `limit` is 0``.
    pub(crate) description: String,
    pub(crate) edits: Vec<Edit>,
}

impl<'c> Probe<'c> {
    pub(crate) fn valid(draft: Draft<'c>, description: &str) -> Self {
        Self {
            draft,
            purpose: Purpose::Valid,
            description: description.to_owned(),
            edits: Vec::new(),
        }
    }
}

/// A change of the written request.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Edit {
    RemoveHeader(String),
    AddHeader(String, String),
    RemoveQuery(String),
    AddQuery(String, String),
    Body(Vec<u8>),
    CutLastByte,
}

/// A written request.
#[derive(Clone)]
pub(crate) struct Sent {
    pub(crate) request: Request,
    /// The client's header fields that are omitted.
    pub(crate) without: Vec<String>,
    /// True if the request has failed right after it had succeeded, as a duplicate does.
    pub(crate) is_duplicate: bool,
}

impl Sent {
    pub(crate) fn new(request: Request) -> Self {
        Self { request, without: Vec::new(), is_duplicate: false }
    }

    pub(crate) fn apply(&mut self, edit: &Edit) {
        match edit {
            Edit::RemoveHeader(name) => {
                // The cookies of the request itself are parameters.
                self.request
                    .headers
                    .retain(|(known, _)| known == "Cookie" || !known.eq_ignore_ascii_case(name));
                self.without.push(name.clone());
            }
            Edit::AddHeader(name, value) => {
                self.request.headers.push((name.clone(), value.clone()));
            }
            Edit::RemoveQuery(name) => wire::remove_from_query(&mut self.request, name),
            Edit::AddQuery(name, value) => wire::add_to_query(&mut self.request, name, value),
            Edit::Body(body) => self.request.body = Some(body.clone()),
            Edit::CutLastByte => drop(self.request.body.as_mut().and_then(Vec::pop)),
        }
    }

    fn is_large(&self) -> bool {
        let Request { path, headers, body, .. } = &self.request;
        path.len()
            + headers.iter().map(|(_, value)| value.len()).sum::<usize>()
            + body.as_ref().map_or(0, Vec::len)
            > LARGE
    }
}

pub(crate) struct Exchange {
    pub(crate) sent: Sent,
    pub(crate) response: Response,
    pub(crate) is_success: bool,
    /// Whether the server treats the request as invalid, rather than as one that it cannot fulfil
    /// now.
    pub(crate) is_refused: bool,
    /// Whether the server was too busy to look at the request.
    pub(crate) is_inconclusive: bool,
    /// The resource with which a `POST` has responded, whether it is new or not.
    pub(crate) addressed: Option<Address>,
    pub(crate) created: Option<Address>,
    /// The values that were sent, if names or references of the probe had to be replaced.
    pub(crate) rewritten: Option<Vec<Option<Value>>>,
}

impl Exchange {
    pub(crate) fn is_absent(&self) -> bool {
        matches!(self.response.status, 404 | 410)
    }
}

impl<'c> Campaign<'c> {
    pub(crate) fn has_ended(&self) -> bool {
        self.sender.have_tests_ended()
    }

    /// The reason for which an operation can get no further trial.
    pub(crate) fn hindrance(&self, at: usize) -> Option<Hindrance> {
        match self.sender.hindrance(Some(at)) {
            None if self.sender.is_interrupted() => Some(Hindrance::Interruption),
            None if self.has_ended() => Some(Hindrance::Time),
            None if self.requests_left(at) == 0 => Some(Hindrance::Requests),
            other => other,
        }
    }

    /// Returns true if an operation may get a request that does not count towards its limit: one
    /// that finds or removes test data, or reads existing data again.
    pub(crate) fn may_send_uncounted(&self, at: usize) -> bool {
        self.sender.hindrance(Some(at)).is_none()
    }

    /// The number of requests that an operation may still get.
    pub(crate) fn requests_left(&self, at: usize) -> usize {
        let progress = &self.progress[at];
        self.plan.options.requests.saturating_sub(progress.sent + progress.kept)
    }

    /// Sends a request if the limits and the guard allow it. Returns `None` if it is not sent, or
    /// gets no response.
    pub(crate) fn send_unchanged(&mut self, at: usize, probe: &Probe<'c>) -> Option<Exchange> {
        let is_over_limit = match probe.purpose {
            Purpose::CleanUp => !self.may_send_uncounted(at),
            _ => self.hindrance(at).is_some(),
        };
        if is_over_limit {
            return None;
        }

        let mut sent = Sent::new(self.known.write_request(at, &probe.draft)?);
        if self.reaches_unselected(at, &sent.request) {
            return None;
        }
        if let Some(risk) = self.risk(at, probe) {
            // The report gives this as the reason if the operation never succeeds. The invalid
            // `{"noteId": true}` would not have succeeded anyway, so it is no such reason.
            if risk != Risk::Reference || probe.purpose == Purpose::Valid {
                self.progress[at].note_withheld(risk);
            }
            return None;
        }

        // The lookups may use up the time.
        if !self.may_send_uncounted(at) {
            return None;
        }

        self.query_keys(at).iter().chain(&probe.edits).for_each(|edit| sent.apply(edit));
        self.progress[at].sent += 1;
        if !is_reading(probe.draft.layout.operation) {
            self.existing.has_written = true;
            probe.draft.present().for_each(|(_, value)| self.known.provenance.note_written(value));
        }

        match self.sender.send(Some(at), &sent.request, &sent.without) {
            Ok(Delivery { response, postponement }) => {
                // The document has to declare a status such as 429, too.
                if let Some(response) = postponement {
                    self.receive(at, probe, sent.clone(), response);
                }
                let exchange = self.receive(at, probe, sent, response);
                self.follow_up(at, probe, &exchange);
                Some(exchange)
            }
            Err(Failure { error, .. }) => {
                self.report_no_response(at, &error.to_string(), &sent);
                None
            }
        }
    }

    /// Compares a response with the document, and learns from it if it is a success.
    fn receive(
        &mut self,
        at: usize,
        probe: &Probe<'c>,
        mut sent: Sent,
        response: Response,
    ) -> Exchange {
        let operation = self.operation(at);
        let status = response.status;
        let comparison = compare(self.contract, &self.responses, operation, &response);
        let is_success = (200..300).contains(&status)
            || (status < 400 && comparison.status == Some(Status::Exact(status)));
        let is_rule =
            comparison.problem.is_some_and(|problem| self.is_business_rule(operation, problem));
        let is_refused = matches!(status, 400 | 415 | 422) && !is_rule;
        let is_unavailable = matches!(status, 502..=504)
            && self.is_expected_server_error(at, probe, &response, &comparison);
        let is_inconclusive = is_postponement(&response) || status == 408 || is_unavailable;

        // The command line for a failure of a duplicate has to send the request twice.
        let last_posted = &mut self.progress[at].last_posted;
        if is_success && operation.method == Method::Post {
            *last_posted = Some(sent.request.clone());
        } else if probe.purpose == Purpose::Valid && !is_inconclusive {
            sent.is_duplicate = last_posted.as_ref() == Some(&sent.request);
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
        let progress = &mut self.progress[at];
        progress.reach.record(
            status,
            comparison.status,
            comparison.problem.map(|problem| problem.code.as_str()),
        );
        progress.reach.has_succeeded |=
            is_success && matches!(probe.purpose, Purpose::Valid | Purpose::CleanUp);
        progress.has_reported_absence |= exchange.is_absent() && probe.purpose == Purpose::Valid;
        self.report_mismatches(at, probe, &exchange, comparison);

        if is_success {
            self.learn_from_success(at, probe, &mut exchange);
        }
        exchange
    }

    fn learn_from_success(&mut self, at: usize, probe: &Probe<'c>, exchange: &mut Exchange) {
        let links = self.plan.hints.links.iter().filter(|link| link.source == at);
        let links: Vec<_> = links
            .filter_map(|link| Some((link, self.contract.operations.get(link.target)?)))
            .collect();
        let success = Success {
            draft: &probe.draft,
            response: &exchange.response,
            body: exchange.response.json().unwrap_or_default(),
            may_have_replaced: self.known.may_have_replaced(at, probe),
        };

        // A new resource is claimed first, since the rest of the response counts as existing data.
        let written = self.learn_written(at, &success, &links);
        let kind = self.known.operations[at].target.path.as_ref();
        if let Some((new, kind)) = written.created.as_ref().zip(kind) {
            let object = resource_in(&success.body, kind);
            self.known.keys.note_created(&self.known.resources, new, object);
        }
        self.locate_listed(at, &success);
        self.known.resources.learn(&success, &links);
        self.known.provenance.note_response(&success.body);
        if probe.purpose == Purpose::Valid && probe.edits.is_empty() {
            self.note_existing(at, &exchange.sent.request, &success);
            self.note_whole_list(at, &exchange.sent.request, &success.body);
        }

        if self.operation(at).method == Method::Delete {
            self.survivors = Some(HashSet::new());
        }

        // An operation may need several responses to show that it creates resources.
        if probe.purpose == Purpose::Valid && self.progress[at].is_established() {
            self.note_creator(at, written.created.as_ref());
        }

        exchange.addressed = written.addressed;
        exchange.created = written.created;
        if let Some(baseline) = &mut self.progress[at].baseline {
            baseline.was_used = true;
        }
    }

    fn report_mismatches(
        &mut self,
        at: usize,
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
            let key = Key::ServerError { case: Case::without_id(&probe.description), status };
            return self.report_case(
                at,
                (Outcome::Fail, Heading::ServerError),
                (&description, key),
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
        if let Some(overlay) = self.plan.overlay.as_ref().filter(|_| !is_echo) {
            let is_sent =
                |text: &str| probe.draft.present().any(|(_, value)| has_string(value, text));
            overlay.observe(&Observation {
                contract: self.contract,
                validator: &self.responses,
                operation: self.operation(at),
                response: &exchange.response,
                comparison: &comparison,
                needs_declaration: !needs_no_declaration,
                is_private: &|text: &str| self.sender.client.redact(text) != text || is_sent(text),
                was_written: &|text: &str| self.known.provenance.was_written(text),
            });
        }

        if is_echo || (needs_no_declaration && comparison.status.is_none()) {
            return;
        }

        for KindedMismatch { kind, key, mismatch } in comparison.mismatches {
            let outcome = if mismatch.is_forbidden { Outcome::Fail } else { Outcome::Warn };
            let cause = Cause::Response(kind, mismatch.cause);
            self.report(at, (cause, key), (outcome, &mismatch.message), exchange);
        }
    }

    /// A declared 503 may be the response to all requests, such as for a feature that is turned
    /// off.
    fn is_expected_server_error(
        &self,
        at: usize,
        probe: &Probe<'c>,
        response: &Response,
        comparison: &Comparison<'_>,
    ) -> bool {
        let is_due_to_fault = probe.purpose != Purpose::Valid
            && self.progress[at].is_established()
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
            faults.filter_map(|answer| self.contract.answers.get(answer.answer.0 as usize));
        let codes: Vec<&String> = answers.filter_map(|answer| answer.code.as_ref()).collect();
        !codes.is_empty() && !codes.contains(&&problem.code)
    }
}

pub(crate) fn has_string(value: &Value, text: &str) -> bool {
    match value {
        Value::Array(items) => items.iter().any(|item| has_string(item, text)),
        Value::Object(members) => members.values().any(|member| has_string(member, text)),
        other => other.as_str() == Some(text),
    }
}
