//! Sends a request to an operation, checks the response against the document, and learns from it.

use counterpart_model::{Fault, Method, Operation, Problem, Status};
use serde_json::Value;

use super::Campaign;
use crate::http::client::{Request, Response, SendError};
use crate::http::draft::Draft;
use crate::http::overlay::Observation;
use crate::http::paths::is_reading;
use crate::http::report::Outcome;
use crate::http::resources::Address;
use crate::http::response::{Comparison, compare};
use crate::http::success::Success;
use crate::http::wire;

/// An operation is given up after this many requests without a response, since each may take until
/// the timeout.
const MAX_UNANSWERED: usize = 3;

/// From this size on, a server or a proxy may refuse a request as too large without declaring it.
const LARGE: usize = 1_000;

pub(super) const SERVER_ERRORS: &str = "requests cause a server error:";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose {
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
pub(super) struct Probe<'c> {
    pub(super) draft: Draft<'c>,
    pub(super) purpose: Purpose,
    /// A sentence about the difference from the baseline: ``the parameter `limit` is 0``.
    pub(super) description: String,
    pub(super) edits: Vec<Edit>,
}

impl<'c> Probe<'c> {
    pub(super) fn valid(draft: Draft<'c>, description: &str) -> Self {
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
pub(super) enum Edit {
    RemoveHeader(String),
    AddHeader(String, String),
    RemoveQuery(String),
    AddQuery(String, String),
    Body(Vec<u8>),
    CutLastByte,
}

/// A written request.
#[derive(Clone)]
pub(super) struct Sent {
    pub(super) request: Request,
    /// The client's header fields that are omitted.
    pub(super) without: Vec<String>,
    /// True if the request has failed right after it had succeeded, as a duplicate does.
    pub(super) is_duplicate: bool,
}

impl Sent {
    pub(super) fn new(request: Request) -> Self {
        Self { request, without: Vec::new(), is_duplicate: false }
    }

    pub(super) fn apply(&mut self, edit: &Edit) {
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

pub(super) struct Exchange {
    pub(super) sent: Sent,
    pub(super) response: Response,
    pub(super) is_success: bool,
    /// Whether the server treats the request as invalid, rather than as one that it cannot fulfil
    /// now.
    pub(super) is_refused: bool,
    /// The resource with which a `POST` has responded, whether it is new or not.
    pub(super) addressed: Option<Address>,
    pub(super) created: Option<Address>,
    /// The values that were sent, if some of the probe had to be made unique.
    pub(super) rewritten: Option<Vec<Option<Value>>>,
}

impl Exchange {
    pub(super) fn is_absent(&self) -> bool {
        matches!(self.response.status, 404 | 410)
    }
}

impl<'c> Campaign<'c> {
    pub(super) fn has_ended(&self) -> bool {
        self.is_unreachable || self.is_out_of_time()
    }

    /// Returns true if an operation may get a request that finds or removes test data.
    pub(super) fn can_clean_up(&self, at: usize) -> bool {
        let has_time = self.started.elapsed() <= self.plan.options.time;
        has_time && !self.is_unreachable && self.subjects[at].unanswered < MAX_UNANSWERED
    }

    /// The number of requests that an operation may still get.
    pub(super) fn room(&self, at: usize) -> usize {
        self.plan.options.requests.saturating_sub(self.subjects[at].sent)
    }

    /// Returns `None` if the request is not sent, or gets no response.
    pub(super) fn send_unchanged(&mut self, at: usize, probe: &Probe<'c>) -> Option<Exchange> {
        let is_over_limit = match probe.purpose {
            Purpose::CleanUp => !self.can_clean_up(at),
            _ => self.has_ended() || self.room(at) == 0,
        };
        if is_over_limit || self.subjects[at].unanswered >= MAX_UNANSWERED {
            return None;
        }
        let mut sent = Sent::new(self.written(at, &probe.draft)?);
        if self.reaches_unselected(at, &sent.request) {
            return None;
        }
        if !self.is_harmless(at, probe) {
            self.subjects[at].is_withheld = true;
            return None;
        }
        self.query_keys(at).iter().chain(&probe.edits).for_each(|edit| sent.apply(edit));
        self.subjects[at].sent += 1;
        if !is_reading(probe.draft.layout.operation) {
            probe.draft.present().for_each(|(_, value)| self.provenance.note_written(value));
        }
        match self.client.send_without(&sent.request, &sent.without) {
            Ok(response) => {
                let exchange = self.receive(at, probe, sent, response);
                self.follow_up(at, probe, &exchange);
                Some(exchange)
            }
            Err(error) => {
                self.is_unreachable = matches!(error, SendError::Unreachable(_));
                self.subjects[at].unanswered += 1;
                self.report(at, "no response", (Outcome::Fail, &error.to_string()), &sent);
                None
            }
        }
    }

    fn receive(
        &mut self,
        at: usize,
        probe: &Probe<'c>,
        mut sent: Sent,
        response: Response,
    ) -> Exchange {
        let operation = self.subjects[at].operation;
        let status = response.status;
        let comparison = compare(self.contract, &self.responses, operation, &response);
        let is_success = (200..300).contains(&status)
            || (status < 400 && comparison.status == Some(Status::Exact(status)));
        let is_rule =
            comparison.problem.is_some_and(|problem| self.is_business_rule(operation, problem));
        let is_refused = matches!(status, 400 | 415 | 422) && !is_rule;
        let last_posted = &mut self.subjects[at].last_posted;
        if is_success && operation.method == Method::Post {
            *last_posted = Some(sent.request.clone());
        } else if probe.purpose == Purpose::Valid {
            sent.is_duplicate = last_posted.as_ref() == Some(&sent.request);
        }
        let mut exchange = Exchange {
            sent,
            response,
            is_success,
            is_refused,
            addressed: None,
            created: None,
            rewritten: None,
        };
        let subject = &mut self.subjects[at];
        subject.reach.record(
            status,
            comparison.status,
            comparison.problem.map(|problem| problem.code.as_str()),
        );
        subject.reach.has_succeeded |=
            is_success && matches!(probe.purpose, Purpose::Valid | Purpose::CleanUp);
        subject.knows_absence |= exchange.is_absent() && probe.purpose == Purpose::Valid;
        self.report_mismatches(at, probe, &exchange, comparison);
        if is_success {
            let links = self.plan.hints.links.iter().filter(|link| link.source == at);
            let links: Vec<_> = links
                .filter_map(|link| Some((link, self.contract.operations.get(link.target)?)))
                .collect();
            let body = exchange.response.json().unwrap_or_default();
            let may_have_replaced = self.may_have_replaced(at, probe);
            let success = Success {
                draft: &probe.draft,
                response: &exchange.response,
                body,
                may_have_replaced,
            };
            let written = self.learn_written(at, &success, &links);
            self.locate_listed(at, &success);
            self.resources.learn(&success, &links);
            self.provenance.note_response(&success.body);
            (exchange.addressed, exchange.created) = (written.addressed, written.created);
            self.subjects[at].baseline.iter_mut().for_each(|baseline| baseline.is_spent = true);
        }
        exchange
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
        // A declared 503 may be the response to all requests, such as for a feature that is turned
        // off.
        let is_expected = status != 500
            && comparison.status == Some(Status::Exact(status))
            && (probe.purpose == Purpose::Valid || !self.subjects[at].is_established());
        if status >= 500 && !is_expected {
            return self.report_case(
                at,
                (Outcome::Fail, SERVER_ERRORS),
                &format!("{} (status {status})", probe.description),
                sent,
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
                operation: self.subjects[at].operation,
                response: &exchange.response,
                comparison: &comparison,
                needs_declaration: !needs_no_declaration,
                is_private: &|text: &str| self.client.redact(text) != text || is_sent(text),
                was_written: &|text: &str| self.provenance.was_written(text),
            });
        }
        if is_echo || (needs_no_declaration && comparison.status.is_none()) {
            return;
        }
        for mismatch in comparison.mismatches {
            let outcome = if mismatch.is_forbidden { Outcome::Fail } else { Outcome::Warn };
            self.report(at, &mismatch.cause, (outcome, &mismatch.message), sent);
        }
    }

    /// Whether the contract has another code than this one for requests that break their schema.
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

fn has_string(value: &Value, text: &str) -> bool {
    match value {
        Value::Array(items) => items.iter().any(|item| has_string(item, text)),
        Value::Object(members) => members.values().any(|member| has_string(member, text)),
        other => other.as_str() == Some(text),
    }
}
