//! Results of checks, as text for people, as JSON and as JUnit.

use std::collections::HashMap;
use std::io::{IsTerminal, Write};
use std::str::FromStr;

use counterpart_diagnostic::render::escape;
use itertools::Itertools;
use serde_json::json;

use crate::changes::Changes;
use crate::coverage::Coverage;
use crate::excerpt::Excerpt;
use crate::leftovers::Leftovers;
use crate::results::{Difference, Results};

/// The weight of a rule.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Level {
    /// A violation fails the run.
    Must,
    /// A violation is a warning.
    Should,
}

impl Level {
    /// `must` or `should`
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Must => "must",
            Self::Should => "should",
        }
    }
}

/// The result of a check.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    /// The server keeps to the rule.
    Pass,
    /// The server breaks a rule that it must keep.
    Fail,
    /// The server breaks a rule that it should keep.
    Warn,
    /// The rule was not checked.
    Skip,
    /// The check itself failed, for example because a command of the caller did.
    Error,
}

impl Outcome {
    /// The outcome in JSON: `pass`, `fail`, `warn`, `skip` or `error`.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Pass => "pass",
            Self::Fail => "fail",
            Self::Warn => "warn",
            Self::Skip => "skip",
            Self::Error => "error",
        }
    }

    /// The outcome's name, in colour if stdout is a terminal.
    fn label(self) -> String {
        if !std::io::stdout().is_terminal() {
            return self.as_str().to_owned();
        }
        let colour = match self {
            Self::Pass => "32",
            Self::Fail | Self::Error => "1;31",
            Self::Warn => "33",
            Self::Skip => "2",
        };
        format!("\u{1b}[{colour}m{:5}\u{1b}[0m", self.as_str())
    }
}

/// A rule, and whether the server keeps to it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Check {
    /// For example `P-30` or `GET /pets`.
    pub id: String,
    /// The rule as a sentence, or empty.
    pub rule: String,
    /// The weight of the rule.
    pub level: Level,
    /// The result.
    pub outcome: Outcome,
    /// The finding, or the reason for which the rule was not checked.
    pub message: String,
    /// A command line that shows a violation.
    pub curl: Option<String>,
}

/// The form of a report.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Format {
    /// A few lines for each check, as soon as it ends.
    /// [`Plan::check_server`](crate::http::Plan::check_server) prints them for each cause instead, the
    /// worst first.
    #[default]
    Text,
    /// One JSON object at the end: `{"checks": [{"id", "level", "result", "message", "curl"}]}`.
    /// [`Plan::check_server`](crate::http::Plan::check_server) adds the properties `causes`, `accepted`,
    /// `coverage`, `leftovers`, `new_items`, `changes` and `compared`, and gives a check the start
    /// of its `response`.
    Json,
    /// An XML document at the end, for CI systems.
    Junit,
}

impl FromStr for Format {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text {
            "text" => Ok(Self::Text),
            "json" => Ok(Self::Json),
            "junit" => Ok(Self::Junit),
            _ => Err("expected `text`, `json` or `junit`".to_owned()),
        }
    }
}

/// Collects checks, and prints them.
#[derive(Debug, Default)]
pub struct Report {
    format: Format,
    checks: Vec<Check>,
    /// By the index of a check, whose public type has no field for it.
    responses: HashMap<usize, Excerpt>,
    results: Option<Results>,
    pub(crate) coverage: Option<Coverage>,
    pub(crate) leftovers: Option<Leftovers>,
    pub(crate) changes: Option<Changes>,
    /// The number of characters of the progress line, which is only shown in a terminal.
    progress: usize,
}

impl Report {
    /// An empty report.
    pub fn new(format: Format) -> Self {
        Self { format, ..Self::default() }
    }

    /// The checks so far.
    pub fn checks(&self) -> &[Check] {
        &self.checks
    }

    /// Shows the present activity, if the error stream is a terminal.
    pub fn progress(&mut self, activity: &str) {
        let mut stream = std::io::stderr();
        if stream.is_terminal() {
            let line: String = escape(activity).chars().take(100).collect();
            // A failure to show progress is not an error.
            let _ = write!(stream, "\r{line:width$}\r", width = self.progress)
                .and_then(|()| stream.flush());
            self.progress = line.chars().count();
        }
    }

    /// Adds a check, and prints it if the format allows that.
    pub fn add(&mut self, check: Check) {
        self.progress("");
        if self.format == Format::Text {
            print(&text(&check.outcome.label(), &check, &[]));
        }
        self.checks.push(check);
    }

    /// The differences that [`Plan::check_server`](crate::http::Plan::check_server) has found, except the
    /// accepted ones.
    pub fn differences(&self) -> Vec<Difference> {
        self.results.as_ref().map_or_default(Results::differences)
    }

    /// Returns true if an id that was passed to [`Plan::accept`](crate::http::Plan::accept) matches no
    /// difference. The ids of operations that were not tested completely, and of trials that were
    /// withheld, are not stale.
    pub fn is_stale(&self, id: &str) -> bool {
        self.results.as_ref().is_some_and(|results| results.is_stale(id))
    }

    /// The text that a list of the [`differences`](Self::differences) lacks: the reason for which
    /// the whole run has failed, the existing data that has changed, and the resources that the run
    /// has left behind. It is empty if there are none.
    pub fn remarks(&self) -> String {
        let failures = self.checks.iter().filter(|check| check.id == "run");
        let failures: String =
            failures.map(|check| text(check.outcome.as_str(), check, &[])).collect();
        failures + &self.leftovers.as_ref().map_or_default(Leftovers::text)
    }

    /// Adds the checks of a run, and prints their causes if the format allows that.
    pub(crate) fn add_results(&mut self, results: Results) {
        self.progress("");
        if self.format == Format::Text {
            for (check, lines) in &results.causes() {
                print(&text(&check.outcome.label(), check, lines));
            }
        }
        for (check, response) in results.checks() {
            self.responses.extend(response.map(|response| (self.checks.len(), response)));
            self.checks.push(check);
        }
        self.results = Some(results);
    }

    /// Returns true if no request of [`Plan::check_server`](crate::http::Plan::check_server) has
    /// succeeded, and some got the status 404. The base path is wrong then, or the run lacks an
    /// existing id.
    pub fn has_found_nothing(&self) -> bool {
        let operations = || self.coverage.iter().flat_map(|coverage| &coverage.operations);
        operations().all(|reach| !reach.has_succeeded)
            && operations().any(|reach| reach.responses.contains_key(&404))
    }

    pub(crate) fn unsuccessful(&self) -> &[(String, String)] {
        self.results.as_ref().map_or(&[], |results| &results.unsuccessful)
    }

    pub(crate) fn total_failure(&self) -> Option<&Check> {
        self.results.as_ref()?.total_failure.as_ref()
    }

    /// The number of checks with this outcome.
    pub fn count(&self, outcome: Outcome) -> usize {
        self.checks.iter().filter(|check| check.outcome == outcome).count()
    }

    /// Prints the rest of the report, and returns the exit code: 0 if no check failed, 1 if one
    /// did, and 2 if a check could not be made.
    pub fn finish(&mut self, name: &str) -> u8 {
        self.progress("");
        match self.format {
            Format::Text => {
                let coverage =
                    self.coverage.as_ref().map(|coverage| format!("\n{}", coverage.text()));
                let leftovers = self.leftovers.as_ref().map_or_default(Leftovers::text);
                let compared = self.changes.as_ref().map_or_default(Changes::scope_text);
                let causes = self.results.as_ref().map_or_default(Results::summary);
                print(&format!(
                    "{}{compared}{leftovers}\n{}{causes}\n",
                    coverage.unwrap_or_default(),
                    self.summary()
                ));
            }
            Format::Json => print(&self.json()),
            Format::Junit => print(&self.junit(name)),
        }
        match (self.count(Outcome::Error), self.count(Outcome::Fail)) {
            (0, 0) => 0,
            (0, _) => 1,
            _ => 2,
        }
    }

    /// `2 failed, 1 warning, 40 passed, 3 skipped`
    pub fn summary(&self) -> String {
        let part = |outcome, words: &str| match self.count(outcome) {
            0 => None,
            1 => Some(format!("1 {}", words.trim_end_matches('s'))),
            count => Some(format!("{count} {words}")),
        };
        let parts = [
            part(Outcome::Fail, "failed"),
            part(Outcome::Error, "errors"),
            part(Outcome::Warn, "warnings"),
            part(Outcome::Pass, "passed"),
            part(Outcome::Skip, "skipped"),
        ];
        parts.into_iter().flatten().join(", ")
    }

    /// The report as JSON.
    pub fn json(&self) -> String {
        let check = |(index, check): (usize, &Check)| {
            let mut json = json!({
                "id": check.id,
                "level": check.level.as_str(),
                "result": check.outcome.as_str(),
                "message": if check.message.is_empty() { &check.rule } else { &check.message },
                "curl": check.curl,
            });
            if let Some(response) = self.responses.get(&index) {
                json["response"] = response.json();
            }
            json
        };
        let mut report = serde_json::Map::new();
        report.insert("checks".to_owned(), self.checks.iter().enumerate().map(check).collect());
        report.extend(self.results.iter().flat_map(Results::json));
        report.extend(
            self.coverage.as_ref().map(|coverage| ("coverage".to_owned(), coverage.json())),
        );
        report.extend(self.leftovers.iter().flat_map(Leftovers::json));
        if let Some(changes) = &self.changes {
            report.insert("changes".to_owned(), changes.json());
            report.insert("compared".to_owned(), changes.scope_json());
        }
        format!("{:#}\n", serde_json::Value::Object(report))
    }

    /// The report as JUnit XML.
    pub fn junit(&self, name: &str) -> String {
        let failures = self.count(Outcome::Fail);
        let errors = self.count(Outcome::Error);
        let skipped = self.count(Outcome::Skip);
        let mut xml = format!(
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n<testsuite name=\"{}\" tests=\"{}\" \
             failures=\"{failures}\" errors=\"{errors}\" skipped=\"{skipped}\">\n",
            xml_text(name),
            self.checks.len(),
        );
        if let Some(coverage) = &self.coverage {
            xml += "<properties>\n";
            for (name, value) in coverage
                .properties()
                .into_iter()
                .chain(self.leftovers.iter().flat_map(Leftovers::properties))
            {
                xml += &format!(
                    "<property name=\"{}\" value=\"{}\"/>\n",
                    xml_text(&name),
                    xml_text(&value)
                );
            }
            xml += "</properties>\n";
        }
        for (index, check) in self.checks.iter().enumerate() {
            let title = format!("{} {}", check.id, check.rule);
            xml += &format!(
                "<testcase classname=\"{}\" name=\"{}\">",
                xml_text(name),
                xml_text(title.trim_end())
            );
            let message = xml_text(&check.message);
            let mut curl = xml_text(check.curl.as_deref().unwrap_or_default());
            if let Some(response) = self.responses.get(&index) {
                curl += &format!("\n{}", xml_text(&response.line()));
            }
            xml += &match check.outcome {
                Outcome::Pass => String::new(),
                Outcome::Fail => format!("<failure message=\"{message}\">{curl}</failure>"),
                Outcome::Error => format!("<error message=\"{message}\">{curl}</error>"),
                Outcome::Skip => format!("<skipped message=\"{message}\"/>"),
                Outcome::Warn => format!("<system-out>warning: {message}\n{curl}</system-out>"),
            };
            xml += "</testcase>\n";
        }
        xml + "</testsuite>\n</testsuites>\n"
    }
}

/// A check for people. The words of the server are escaped, because they could control the
/// terminal.
fn text(label: &str, check: &Check, last_lines: &[String]) -> String {
    let mut text = format!("{label:5} {}", escape(&check.id));
    if !check.rule.is_empty() {
        text += &format!("  {}", escape(&check.rule));
    }
    text.push('\n');
    let lines = check
        .message
        .lines()
        .chain(check.curl.as_deref())
        .chain(last_lines.iter().map(String::as_str));
    for line in lines.filter(|line| !line.is_empty()).map(escape) {
        // GitHub Actions takes such a line for a command, even if it is indented.
        let is_command = line.trim_start().starts_with("::");
        text += &format!("        {}{line}\n", if is_command { "> " } else { "" });
    }
    text
}

/// Prints to the standard output. A reader that stops early, as `head` does, is not an error.
fn print(text: &str) {
    let _ = std::io::stdout().write_all(text.as_bytes());
}

/// Escapes a text for XML, which has no way to write most control characters.
fn xml_text(text: &str) -> String {
    let escape = |c: char| match c {
        '&' => "&amp;".to_owned(),
        '<' => "&lt;".to_owned(),
        '>' => "&gt;".to_owned(),
        '"' => "&quot;".to_owned(),
        '\n' => "&#10;".to_owned(),
        c if c.is_control() || matches!(c, '\u{fffe}' | '\u{ffff}') => "\u{fffd}".to_owned(),
        c => c.to_string(),
    };
    text.chars().map(escape).collect()
}

pub(crate) fn check(id: &str, outcome: Outcome, message: String) -> Check {
    let level = if outcome == Outcome::Warn { Level::Should } else { Level::Must };
    Check { id: id.to_owned(), rule: String::new(), level, outcome, message, curl: None }
}
