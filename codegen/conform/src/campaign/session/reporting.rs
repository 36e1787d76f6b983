//! Adds findings to the record of an operation, with the user's secrets redacted.

use counterpart_values::bodies::WrongPart;

use super::Session;
use crate::campaign::findings::Finding;
use crate::campaign::probe::{Exchange, Sent};
use crate::id::{Case, Gist, Key};
use crate::operation_index::OperationIndex;
use crate::report::{Outcome, check};
use crate::response::KeyedMismatch;
use crate::symptom::{Heading, Kind};

impl Session<'_> {
    /// Adds a finding, unless there is one with the same cause and gist.
    pub(crate) fn report(
        &mut self,
        at: OperationIndex,
        key: Key,
        verdict: (Outcome, &str),
        exchange: &Exchange,
    ) {
        let finding = self.finding(key, verdict, &exchange.sent);
        self.add_finding(at, finding, Some(exchange), None);
    }

    /// Adds the differences between a response and its declaration.
    pub(crate) fn report_response(
        &mut self,
        at: OperationIndex,
        mut mismatches: Vec<KeyedMismatch>,
        exchange: &Exchange,
    ) {
        self.adopt_former_keys(at, &exchange.response, &mut mismatches);
        let mut is_first_accepted = None;
        for KeyedMismatch { key, mismatch, part } in mismatches {
            let outcome = if mismatch.is_forbidden { Outcome::Fail } else { Outcome::Warn };
            let mut finding = self.finding(*key, (outcome, &mismatch.message), &exchange.sent);
            finding.cause = Some(mismatch.cause);

            if finding.gist.kind == Kind::Body {
                finding.follows_accepted = is_first_accepted == Some(true);
                is_first_accepted.get_or_insert_with(|| {
                    self.plan.accepted.contains(&self.id(at, &finding.key, outcome))
                });
            }
            self.add_finding(at, finding, Some(exchange), part.as_deref());
        }
    }

    /// Adds a request with this description to the list below a heading.
    pub(crate) fn report_case(
        &mut self,
        at: OperationIndex,
        heading: Heading,
        (description, case): (&str, Case),
        exchange: &Exchange,
    ) {
        let key = match heading {
            Heading::ServerError => Key::ServerError { case, status: exchange.response.status },
            _ => Key::List(heading, case),
        };
        let mut finding = self.finding(key, (heading.outcome(), ""), &exchange.sent);
        heading.text().clone_into(&mut finding.message);
        finding.case = Some(self.one_line(description));
        self.add_finding(at, finding, Some(exchange), None);
    }

    pub(crate) fn report_no_response(&mut self, at: OperationIndex, message: &str, sent: &Sent) {
        let finding = self.finding(Key::NoResponse, (Outcome::Fail, message), sent);
        self.add_finding(at, finding, None, None);
    }

    fn finding(&self, key: Key, (outcome, message): (Outcome, &str), sent: &Sent) -> Finding {
        let gist = self.gist(&key);
        let message = self.one_line(message);
        Finding {
            key,
            cause: None,
            gist,
            outcome,
            message,
            case: None,
            sent: sent.clone(),
            response: None,
            follows_accepted: false,
        }
    }

    fn add_finding(
        &mut self,
        at: OperationIndex,
        finding: Finding,
        exchange: Option<&Exchange>,
        part: Option<&WrongPart>,
    ) {
        let findings = &mut self.records[at].findings;
        if let Some(same) = findings.same_as(&finding) {
            same.follows_accepted &= finding.follows_accepted;
            return;
        }
        let response = exchange.map(|one| self.sender.excerpt(&one.response, part));
        findings.0.push(Finding { response, ..finding });
    }

    /// Keeps the id that [`Self::report_case`] would give a case from being called stale.
    pub(crate) fn note_untested_case(&mut self, at: OperationIndex, heading: Heading, case: &Case) {
        let id = self.id(at, &Key::List(heading, case.clone()), heading.outcome());
        self.records[at].untested.insert(id);
    }

    pub(super) fn id(&self, at: OperationIndex, key: &Key, outcome: Outcome) -> String {
        let check = check(&self.known.title(at), outcome, String::new());
        self.gist(key).id(&check, self.records[at].reach.has_succeeded)
    }

    fn gist(&self, key: &Key) -> Gist {
        key.gist(&|text| self.sender.redact_for_id(text).replace('\n', r"\u{a}"))
    }

    /// A line break in a name from the document or the server must not begin a line of the report.
    fn one_line(&self, text: &str) -> String {
        self.sender.redact(text).replace('\n', r"\u{a}")
    }
}
