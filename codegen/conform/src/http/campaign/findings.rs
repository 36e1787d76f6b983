//! Collects the differences between the server and the document, and turns them into checks.

use std::collections::BTreeMap;

use super::exchange::Sent;
use super::{Calls, Campaign, Subject};
use crate::http::paths::title;
use crate::http::report::{Check, Level, Outcome};

/// Maximum number of cases that are listed for one finding.
const LISTED: usize = 12;

/// The findings for an operation, one for each cause.
#[derive(Default)]
pub(super) struct Findings(Vec<Finding>);

struct Finding {
    cause: String,
    /// With the command line of the first request that showed it.
    check: Check,
    /// Descriptions of the requests, if the message introduces a list.
    cases: Vec<String>,
}

impl Findings {
    pub(super) fn has(&self, cause: &str) -> bool {
        self.0.iter().any(|finding| finding.cause == cause)
    }
}

pub(super) fn check(id: &str, outcome: Outcome, message: String) -> Check {
    let level = if outcome == Outcome::Warn { Level::Should } else { Level::Must };
    Check { id: id.to_owned(), rule: String::new(), level, outcome, message, curl: None }
}

impl Campaign<'_> {
    /// Adds a finding, unless there is one with the same cause.
    pub(super) fn report(&mut self, at: usize, cause: &str, (outcome, message): (Outcome, &str), sent: &Sent) {
        let subject = &self.subjects[at];
        if !subject.findings.has(cause) {
            let curl = Some(self.client.curl_without(&sent.request, &sent.without));
            let check = Check { curl, ..check(&title(subject.operation), outcome, self.client.redact(message)) };
            self.subjects[at].findings.0.push(Finding { cause: cause.to_owned(), check, cases: Vec::new() });
        }
    }

    /// Adds a case to the list below a heading.
    pub(super) fn report_case(&mut self, at: usize, (outcome, heading): (Outcome, &str), case: &str, sent: &Sent) {
        self.report(at, heading, (outcome, heading), sent);
        let case = self.client.redact(case);
        let finding = self.subjects[at].findings.0.iter_mut().find(|finding| finding.cause == heading);
        if let Some(finding) = finding.filter(|finding| !finding.cases.contains(&case)) {
            finding.cases.push(case);
        }
    }

    /// The failure of a run in which no request has succeeded, with its likely cause.
    pub(super) fn without_success(&self) -> Option<Check> {
        if self.subjects.iter().any(|subject| subject.reach.has_succeeded) {
            return None;
        }
        let mut responses = BTreeMap::new();
        for (status, count) in self.subjects.iter().flat_map(|subject| &subject.reach.responses) {
            *responses.entry(*status).or_default() += count;
        }
        let hint = match responses.iter().max_by_key(|(_, count)| **count).map(|(status, _)| *status) {
            Some(401 | 403) => "the server refuses the caller, so pass valid credentials with `--header`".to_owned(),
            Some(404 | 405) => {
                format!("check the base path: the paths of the document were added to {}", self.client.base())
            }
            Some(300..=399) => "the server redirects, so check the scheme and the base path of the URL".to_owned(),
            Some(500..) => "the server fails, so read its log".to_owned(),
            Some(_) => "the server refuses the generated values, so pass better ones with `--value`".to_owned(),
            None if self.subjects.iter().any(|subject| subject.sent > 0) => "the server did not respond".to_owned(),
            None if self.plan.options.calls == Calls::Reading => {
                "no operation was called; `--all` also calls those that may change data".to_owned()
            }
            None => "no operation was called".to_owned(),
        };
        let counts = if responses.is_empty() { String::new() } else { format!(" ({})", counted(&responses)) };
        Some(check("run", Outcome::Fail, format!("no request succeeded{counts}; {hint}")))
    }
}

impl Subject<'_> {
    pub(super) fn into_checks(self) -> Vec<Check> {
        if self.findings.0.is_empty() {
            let (outcome, message) = self.summary();
            return vec![check(&title(self.operation), outcome, message)];
        }
        let listed = |Finding { mut check, cases, .. }| {
            cases.iter().take(LISTED).for_each(|case| check.message += &format!("\n- {case}"));
            if cases.len() > LISTED {
                check.message += &format!("\nand {} more", cases.len() - LISTED);
            }
            check
        };
        self.findings.0.into_iter().map(listed).collect()
    }

    fn summary(&self) -> (Outcome, String) {
        let (responses, id) = (counted(&self.reach.responses), title(self.operation));
        if let Some(reason) = &self.skip {
            (Outcome::Skip, reason.clone())
        } else if self.reach.has_succeeded {
            let rest = format!("; {} more requests exceed `--requests`", self.left_out);
            (Outcome::Pass, format!("responses: {responses}{}", if self.left_out > 0 { &rest } else { "" }))
        } else if self.is_withheld {
            let reason = "it would change data that this run has not created";
            (Outcome::Skip, format!("{reason}; name a resource with `--value`, or allow it with `--overwrite '{id}'`"))
        } else if self.baseline.is_none() {
            (Outcome::Skip, "no valid request can be generated for this operation".to_owned())
        } else if self.reach.responses.is_empty() {
            (Outcome::Skip, "the run ended before this operation was called".to_owned())
        } else if self.reach.responses.keys().all(|status| matches!(status, 401 | 403)) {
            let advice = "pass credentials with `--header`, or with `--value` if they are in the query or the body";
            (Outcome::Warn, format!("every request was refused ({responses}); {advice}"))
        } else {
            let advice = "if it needs an existing resource, pass a value for its parameter";
            (Outcome::Warn, format!("no request succeeded ({responses}); {advice}"))
        }
    }
}

/// `5 × 200, 1 × 404`
fn counted(responses: &BTreeMap<u16, usize>) -> String {
    responses.iter().map(|(status, count)| format!("{count} × {status}")).collect::<Vec<_>>().join(", ")
}
