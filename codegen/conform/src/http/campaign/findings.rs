//! Collects the differences between the server and the document, and turns them into the results of
//! the run.

use std::collections::{BTreeMap, HashMap};
use std::ops::Range;

use counterpart_values::resources::title;

use super::sending::exchange::{Exchange, Sent};
use super::{Calls, Campaign, Progress};
use crate::http::excerpt::Excerpt;
use crate::http::id::{Case, Gist, Key};
use crate::http::report::{Check, Level, Outcome};
use crate::http::results::Results;
use crate::http::shell::quoted;
use crate::http::symptom::{Heading, Kind, Symptom};

/// The findings for an operation, in the order of their requests.
#[derive(Default)]
pub(super) struct Findings(Vec<Finding>);

struct Finding {
    cause: Cause,
    gist: Gist,
    outcome: Outcome,
    message: String,
    /// The description of the request, if the message introduces a list.
    case: Option<String>,
    sent: Sent,
    response: Option<Excerpt>,
}

/// The rule that the server has broken.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Cause {
    /// The report lists the requests that break it.
    List(Heading),
    NoResponse,
    /// With the [`cause`](crate::http::Mismatch::cause) of the mismatch.
    Response(Kind, String),
    NeedsCredentials,
    NewIsUnreadable,
    LocationIsUnreadable,
    NewIsNotFound,
    /// With the operation that finds the deleted resource.
    DeletedIsFound(usize),
}

impl Cause {
    fn kind(&self) -> Kind {
        match self {
            Self::List(Heading::ServerError) => Kind::ServerError,
            Self::List(Heading::InvalidAccepted | Heading::InvalidConverted) => {
                Kind::InvalidAccepted
            }
            Self::List(Heading::ValidRefused | Heading::RefusedByHiddenRule) => Kind::ValidRefused,
            Self::List(Heading::AcceptedWithoutCredentials | Heading::CredentialsRefused)
            | Self::NeedsCredentials => Kind::Credentials,
            Self::NoResponse => Kind::NoResponse,
            Self::Response(kind, _) => *kind,
            Self::NewIsUnreadable
            | Self::LocationIsUnreadable
            | Self::NewIsNotFound
            | Self::DeletedIsFound(_) => Kind::LifeCycle,
        }
    }
}

impl Findings {
    pub(super) fn has(&self, cause: &Cause) -> bool {
        self.0.iter().any(|finding| finding.cause == *cause)
    }

    /// The position of the next finding.
    pub(super) fn end(&self) -> usize {
        self.0.len()
    }

    /// Removes the server errors at these positions, because another request explains them with
    /// fewer values.
    pub(super) fn retract_server_errors(&mut self, positions: Range<usize>) {
        let is_server_error = |one: &mut Finding| one.cause == Cause::List(Heading::ServerError);
        self.0.extract_if(positions, is_server_error).for_each(drop);
    }

    fn has_same(&self, finding: &Finding) -> bool {
        self.0.iter().any(|other| {
            other.cause == finding.cause && other.case == finding.case && other.gist == finding.gist
        })
    }
}

pub(super) fn check(id: &str, outcome: Outcome, message: String) -> Check {
    let level = if outcome == Outcome::Warn { Level::Should } else { Level::Must };
    Check { id: id.to_owned(), rule: String::new(), level, outcome, message, curl: None }
}

impl Campaign<'_> {
    /// Adds a finding, unless there is one with the same cause and gist.
    pub(super) fn report(
        &mut self,
        at: usize,
        (cause, key): (Cause, Key),
        (outcome, message): (Outcome, &str),
        exchange: &Exchange,
    ) {
        let finding = self.finding((cause, key), (outcome, message), &exchange.sent);
        self.add_finding(at, finding, Some(exchange));
    }

    /// Adds a request with this description to the list below a heading.
    pub(super) fn report_case(
        &mut self,
        at: usize,
        (outcome, heading): (Outcome, Heading),
        (description, key): (&str, Key),
        exchange: &Exchange,
    ) {
        let mut finding = self.finding((Cause::List(heading), key), (outcome, ""), &exchange.sent);
        heading.text().clone_into(&mut finding.message);
        finding.case = Some(self.one_line(description));
        self.add_finding(at, finding, Some(exchange));
    }

    pub(super) fn report_no_response(&mut self, at: usize, message: &str, sent: &Sent) {
        let cause = (Cause::NoResponse, Key::NoResponse);
        let finding = self.finding(cause, (Outcome::Fail, message), sent);
        self.add_finding(at, finding, None);
    }

    fn finding(
        &self,
        (cause, key): (Cause, Key),
        (outcome, message): (Outcome, &str),
        sent: &Sent,
    ) -> Finding {
        let gist = self.gist(&key);
        let message = self.one_line(message);
        Finding { cause, gist, outcome, message, case: None, sent: sent.clone(), response: None }
    }

    fn add_finding(&mut self, at: usize, finding: Finding, exchange: Option<&Exchange>) {
        let findings = &mut self.progress[at].findings;
        if !findings.has_same(&finding) {
            let response = exchange.map(|one| Excerpt::new(&one.response, &self.sender.client));
            findings.0.push(Finding { response, ..finding });
        }
    }

    /// Keeps the id that [`Self::report_case`] would give a case from being called stale.
    pub(super) fn note_untested_case(
        &mut self,
        at: usize,
        (outcome, heading): (Outcome, Heading),
        case: &Case,
    ) {
        let check = check(&title(self.operation(at)), outcome, String::new());
        let has_succeeded = self.progress[at].reach.has_succeeded;
        let gist = self.gist(&Key::List(heading, case.clone()));
        self.untested.insert(gist.id(Cause::List(heading).kind(), &check, has_succeeded));
    }

    fn gist(&self, key: &Key) -> Gist {
        key.gist(&|text| self.one_line(text))
    }

    /// A line break in a name from the document or the server must not begin a line of the report.
    fn one_line(&self, text: &str) -> String {
        self.sender.client.redact(text).replace('\n', r"\u{a}")
    }

    /// The results for these operations, and those for the whole run.
    pub(super) fn results(&mut self, selected: &[usize]) -> Results {
        let is_incomplete = |one: &&Progress<'_>| one.sent == 0 || one.reach.trials.missing() > 0;
        let incomplete = self.progress.iter().filter(is_incomplete);
        let incomplete = incomplete.map(|progress| title(progress.operation)).collect();
        let untested = std::mem::take(&mut self.untested);
        let mut results = Results { incomplete, untested, ..Results::default() };

        for at in selected {
            self.add_results(*at, &mut results);
        }
        for symptom in std::mem::take(&mut self.outside) {
            if self.is_accepted(&symptom) {
                results.accepted.push(symptom);
            } else {
                results.open.push(symptom);
            }
        }

        let failure = self
            .without_success()
            .or_else(|| self.refused_credentials())
            .or_else(|| self.untested_operations(selected));
        results.open.extend(failure.map(|check| Symptom::note(check, "the run has failed")));
        results
    }

    fn add_results(&self, at: usize, results: &mut Results) {
        let progress = &self.progress[at];
        let has_succeeded = progress.reach.has_succeeded;

        // A command line may write a file, so there is only one for each heading and cause.
        let mut lines = HashMap::new();
        for Finding { cause, gist, outcome, message, case, sent, response } in &progress.findings.0
        {
            let check = check(&title(progress.operation), *outcome, message.clone());
            let mut symptom =
                Symptom::difference(cause.kind(), check, case.clone(), gist, has_succeeded);
            if self.is_accepted(&symptom) {
                results.accepted.push(symptom);
                continue;
            }

            let key = (message, case.is_some().then(|| symptom.cause.clone()));
            let line = lines.entry(key).or_insert_with(|| self.command_line(sent));
            symptom.check.curl = Some(line.clone());
            symptom.response.clone_from(response);
            results.open.push(symptom);
        }

        if has_succeeded && progress.reach.trials.missing() > 0 {
            results.open.push(progress.shortfall());
        } else if lines.is_empty() || !has_succeeded {
            results.open.push(progress.summary(self.known.operations[at].skip.as_deref()));
        }
    }

    /// The run deletes its resources, so the line for a duplicate has to create the original first.
    fn command_line(&self, sent: &Sent) -> String {
        let line = self.sender.client.curl_without(&sent.request, &sent.without);
        if sent.is_duplicate { format!("{line}; {line}") } else { line }
    }

    fn is_accepted(&self, symptom: &Symptom) -> bool {
        symptom.id.as_ref().is_some_and(|id| self.plan.accepted.contains(id))
    }

    /// The failure that the user has asked for, if an operation is not tested completely.
    fn untested_operations(&self, selected: &[usize]) -> Option<Check> {
        let is_untested = |at: &&usize| {
            let reach = &self.progress[**at].reach;
            let was_to_be_called = self.known.operations[**at].skip.is_none();
            was_to_be_called && (!reach.has_succeeded || reach.trials.missing() > 0)
        };
        let subject = match selected.iter().filter(is_untested).count() {
            count if count == 0 || !self.plan.fails_untested => return None,
            1 => "1 operation was".to_owned(),
            count => format!("{count} operations were"),
        };
        let message = format!("{subject} not tested completely; the warnings and skips say why");
        Some(check("run", Outcome::Fail, message))
    }

    /// The failure of a run in which no request has succeeded, with its likely cause.
    fn without_success(&self) -> Option<Check> {
        if self.progress.iter().any(|progress| progress.reach.has_succeeded) {
            return None;
        }

        let mut responses = BTreeMap::new();
        for (status, count) in self.progress.iter().flat_map(|progress| &progress.reach.responses) {
            *responses.entry(*status).or_default() += count;
        }

        let hint = match responses
            .iter()
            .max_by_key(|(_, count)| **count)
            .map(|(status, _)| *status)
        {
            Some(401 | 403) => {
                "the server refuses the caller, so pass valid credentials with `--header`"
                    .to_owned()
            }
            Some(404 | 405) => {
                format!(
                    "check the base path: the paths of the document were added to {}",
                    self.sender.client.base()
                )
            }
            Some(300..=399) => {
                "the server redirects, so check the scheme and the base path of the URL".to_owned()
            }
            Some(429) => "the server limits the rate, so raise its limit or `--time`".to_owned(),
            Some(500..) => "the server fails, so read its log".to_owned(),
            Some(_) => {
                "the server refuses the generated values, so pass better ones with `--value`"
                    .to_owned()
            }
            None if self.progress.iter().any(|progress| progress.sent > 0) => {
                "the server did not respond".to_owned()
            }
            None if self.plan.options.calls == Calls::Reading => {
                "no operation was called; `--all` also calls those that may change data".to_owned()
            }
            None => "no operation was called".to_owned(),
        };
        let counts = if responses.is_empty() {
            String::new()
        } else {
            format!(" ({})", counted(&responses))
        };
        Some(check("run", Outcome::Fail, format!("no request succeeded{counts}; {hint}")))
    }
}

impl Progress<'_> {
    /// The note for an operation without findings, or without a success.
    fn summary(&self, reason_to_skip: Option<&str>) -> Symptom {
        let responses = counted(&self.reach.responses);
        let id = title(self.operation);
        let note = |outcome, message: String, cause: &str| {
            Symptom::note(check(&id, outcome, message), cause)
        };
        let skip = |reason: &str| note(Outcome::Skip, reason.to_owned(), reason);
        let warning = |fact: &str, advice: &str| {
            note(
                Outcome::Warn,
                format!("{fact} ({responses}); {advice}"),
                &format!("{fact}; {advice}"),
            )
        };
        let flag = self.missing_reference.as_deref().map(value_flag);
        let failure = |advice: &str| match &flag {
            Some(flag) => {
                let hint =
                    format!("it only refers to existing data that you name, as with `{flag}`");
                warning("no request succeeded", &format!("{advice}; {hint}"))
            }
            None => warning("no request succeeded", advice),
        };

        if let Some(reason) = reason_to_skip {
            skip(reason)
        } else if self.reach.has_succeeded {
            let withheld = match self.reach.trials.withheld {
                0 => String::new(),
                count => format!("; {count} withheld to protect existing data"),
            };
            note(Outcome::Pass, format!("responses: {responses}{withheld}"), "")
        } else if let Some(flag) = flag.as_ref().filter(|_| self.withheld.is_some()) {
            skip(&format!(
                "it would refer to data that this run has not created, and may change or delete \
                 it; name a resource with `{flag}`"
            ))
        } else if self.withheld.is_some() {
            let reason = "it would change data that this run has not created; name a resource \
                          with `--value`, or allow it";
            let message = format!("{reason} with `--overwrite {}`", quoted(&id));
            note(Outcome::Skip, message, &format!("{reason} with `--overwrite`"))
        } else if self.baseline.is_none() && self.attempts > 0 {
            skip("no valid request can be generated for this operation")
        } else if self.sent == 0 {
            skip("the run ended before this operation was called")
        } else if self.reach.responses.is_empty() {
            let message = "no request succeeded, because none got a response";
            note(Outcome::Warn, message.to_owned(), message)
        } else if self.reach.responses.keys().all(|status| *status == 429) {
            failure("the server limits the rate, so raise its limit or `--time`")
        } else if self.refuses_caller() {
            let advice = "pass credentials with `--header`, or with `--value` if they are in the \
                          query or the body";
            warning("every request was refused", advice)
        } else if self.reach.responses.contains_key(&404) && !self.operation.parameters.is_empty() {
            failure("if it needs an existing resource, pass a value for its parameter")
        } else {
            failure("it may be turned off, or need other values, which `--value` can pass")
        }
    }

    /// The warning for an operation that has succeeded, and lacks some of its trials.
    fn shortfall(&self) -> Symptom {
        let trials = &self.reach.trials;
        let message = format!("{}, {}", trials.shortfall(), trials.reasons());
        let check = check(&title(self.operation), Outcome::Warn, message);
        Symptom {
            kind: Kind::Untested,
            remark: Some(trials.shortfall()),
            ..Symptom::note(check, &trials.reasons())
        }
    }
}

/// `--value noteId=ID`
fn value_flag(name: &str) -> String {
    let argument = format!("{name}=ID");
    let is_plain = name.chars().all(|c| c.is_ascii_alphanumeric() || "_-.".contains(c));
    format!("--value {}", if is_plain { argument } else { quoted(&argument) })
}

/// `5 × 200, 1 × 404`
fn counted(responses: &BTreeMap<u16, usize>) -> String {
    responses
        .iter()
        .map(|(status, count)| format!("{count} × {status}"))
        .collect::<Vec<_>>()
        .join(", ")
}
