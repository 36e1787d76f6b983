//! Checks whether a provisioner keeps to the provisioner API 0.2.0. It can be written in any
//! language.
//!
//! [`check`] runs the same checks from a test as `counterpart-provisioner check URL`. [`RULES`]
//! lists what is checked, and a fixture describes the resource type that the checks work with.
//!
//! ```no_run
//! use counterpart_provisioner_kit::{Run, check};
//!
//! let run = Run { fixture: Some("conformance.yaml".into()), ..Run::new("http://localhost:8080") };
//! assert_eq!(check(&run), Ok(0));
//! ```

#![warn(missing_docs)]

mod change;
mod fixture;
mod response_rules;
mod rules;
mod scenarios;
mod session;
mod state;

use std::hash::{BuildHasher, RandomState};
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use counterpart_conform::http::{Check, Client, Document, Outcome, Report, SendError};

pub use counterpart_conform::http::{Format, Level};
use fixture::Fixture;
pub use rules::{RULES, Rule};
use scenarios::{SCENARIOS, Scenario};
use session::{Blocked, Inputs, Session, post};

const CONTRACT: &str = include_str!("../openapi.yaml");

/// A provisioner, and how to check it.
#[derive(Debug)]
pub struct Run {
    /// The address that control planes use.
    pub url: String,
    /// Header fields for each request.
    pub headers: Vec<(String, String)>,
    /// A file that describes the resource type. Without one, it is the type `directory` of the
    /// reference provisioner.
    pub fixture: Option<PathBuf>,
    /// The time after which a response has to arrive.
    pub timeout: Duration,
    /// The time after which an operation has to end.
    pub operation_limit: Duration,
    /// The form of the report.
    pub format: Format,
    /// The run ends early when this becomes true. Its resources are removed nevertheless.
    pub interrupted: Arc<AtomicBool>,
}

impl Run {
    /// A run with a report for people, a minute for each response, and 30 minutes for each
    /// operation.
    pub fn new(url: impl Into<String>) -> Self {
        Self {
            url: url.into(),
            headers: Vec::new(),
            fixture: None,
            timeout: Duration::from_mins(1),
            operation_limit: Duration::from_mins(30),
            format: Format::Text,
            interrupted: Arc::default(),
        }
    }
}

/// Checks a provisioner and prints a report. Returns the exit code: 1 if a rule is broken, and 2 if
/// a hook has failed.
///
/// The error is a sentence about invalid arguments, a missing connection, or an interruption. The
/// function blocks, so do not call it from asynchronous code.
pub fn check(run: &Run) -> Result<u8, String> {
    check_rules(run, &[])
}

/// Like [`check`], but only sends the requests that these rules need. An empty list selects all
/// rules.
///
/// Other rules are still reported if these requests break them.
pub fn check_rules(run: &Run, rules: &[&Rule]) -> Result<u8, String> {
    let fixture = run.fixture.as_deref().map_or_else(Fixture::directory, Fixture::read)?;
    let mut client = Client::new(&run.url, run.headers.clone(), run.timeout)?;
    fixture.secrets().into_iter().for_each(|secret| client.hide(secret));
    if let Err(SendError::Unreachable(reason)) = client.send(&post("/plan", "{}")) {
        return Err(reason);
    }
    let (document, _) = Document::parse_with_hints(CONTRACT)?;
    let mut report = Report::new(run.format);
    // Each run needs other names.
    let seed = RandomState::new().hash_one(());
    let inputs = Inputs {
        document: &document,
        fixture: &fixture,
        limit: run.operation_limit,
        seed,
        interrupted: &run.interrupted,
    };
    let mut session = Session::new(&client, &inputs, &mut report);
    run_scenarios(&mut session, rules);
    let left = session.clean_up();
    let checks: Vec<Check> = RULES.iter().map(|rule| conclude(&session, rule)).collect();
    checks.into_iter().for_each(|check| report.add(check));
    if !left.is_empty() {
        report.add(Check {
            id: "cleanup".to_owned(),
            rule: "The resources of this run are removed.".to_owned(),
            level: Level::Should,
            outcome: Outcome::Warn,
            message: format!("these resources may have been left behind: {}", left.join(", ")),
            curl: None,
        });
    }
    let code = report.finish("provisioner");
    if run.interrupted.load(Ordering::Relaxed) {
        Err("the run was interrupted".to_owned())
    } else {
        Ok(code)
    }
}

fn run_scenarios(session: &mut Session<'_>, selected: &[&Rule]) {
    let is_selected =
        |scenario: &Scenario| selected.iter().any(|rule| scenario.rules.contains(&rule.id));
    // Rules without a scenario are about all responses.
    let has_scenario =
        |rule: &&Rule| SCENARIOS.iter().any(|scenario| scenario.rules.contains(&rule.id));
    let needs_all = selected.is_empty() || !selected.iter().all(has_scenario);
    for scenario in SCENARIOS {
        if !(needs_all || scenario.is_basic || is_selected(scenario)) {
            scenario
                .rules
                .iter()
                .for_each(|id| session.set_verdict(id, Outcome::Skip, "the rule is not selected"));
            continue;
        }
        let rule = scenario.rules.first().and_then(|id| Rule::find(id));
        session.progress(&rule.map_or_default(|rule| format!("{} {}", rule.id, rule.sentence)));
        session.begin_scenario();
        let result = (scenario.run)(session);
        for id in scenario.rules {
            match &result {
                Ok(()) => session.exercise(&[id]),
                Err(Blocked(reason)) => session.set_verdict(id, Outcome::Skip, reason.clone()),
            }
        }
    }
}

/// The result of a rule after all requests.
fn conclude(session: &Session<'_>, rule: &Rule) -> Check {
    let (outcome, message, curl) = match session.verdict(rule.id) {
        Some(verdict) => (verdict.outcome, verdict.message.clone(), verdict.curl.clone()),
        None if session.was_exercised(rule.id) => (Outcome::Pass, String::new(), None),
        None if rule.is_about_operations() && !session.was_exercised("P-50") => {
            (Outcome::Skip, "the provisioner never responded with status 202".to_owned(), None)
        }
        None => (Outcome::Skip, "there was no response to check".to_owned(), None),
    };
    Check {
        id: rule.id.to_owned(),
        rule: rule.sentence.to_owned(),
        level: rule.level,
        outcome,
        message,
        curl,
    }
}
