//! Reads the lines that OpenTofu prints with `-json`.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::error::{Error, Problem};
use crate::plan::Action;
use crate::secrets::Secrets;
use crate::state::{State, is_cut_off, text};

/// The summaries of errors that point to the declaration of a variable whose value is wrong.
const ABOUT_VALUES: &[&str] = &[
    "Invalid value for variable",
    "Invalid value for input variable",
    "No value for required variable",
    "Required variable not set",
];

/// The error that OpenTofu 1.12 reports after it has forgotten resources with `destroy = false`.
/// The flag that suppresses it doesn't exist in 1.11.
const LEFT_BEHIND: &str = "Destroy was successful but left behind forgotten instances";

/// The errors that OpenTofu reports when a call to a provider gets no response, as after a crash.
const NO_RESPONSE: &[&str] = &["Plugin did not respond", "Plugin error", "Request cancelled"];

/// The progress of an operation. Texts contain no sensitive values.
#[derive(Debug, Clone)]
pub enum Event {
    /// OpenTofu has begun to change a resource. A replacement is a deletion and a creation.
    Started {
        /// The address of the resource.
        address: String,
        /// What happens to it.
        action: Action,
    },
    /// That change has succeeded.
    Finished {
        /// The address of the resource.
        address: String,
        /// What has happened to it.
        action: Action,
    },
    /// A sign of life of a slow change, or output of a provisioner.
    Message(String),
    /// A warning of OpenTofu or of a provider.
    Warning(String),
    /// OpenTofu has written a new state.
    State(State),
}

/// How an apply's log ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LogEnd {
    /// It contains at most OpenTofu's version.
    Blank,
    /// It reports success or an ordinary error, which OpenTofu only does after saving the state.
    Orderly,
    /// It's incomplete, or says that the state wasn't saved.
    Abrupt,
}

pub(crate) fn log_end(lines: &[u8]) -> LogEnd {
    let messages: Vec<Value> = parse(lines).collect();
    if has_partial_line(lines) || messages.iter().any(reports_unsaved_state) {
        LogEnd::Abrupt
    } else if messages.iter().any(reports_result) {
        LogEnd::Orderly
    } else if messages.iter().all(|message| message["type"] == "version") {
        LogEnd::Blank
    } else {
        LogEnd::Abrupt
    }
}

/// Returns true if a message was only partly written. A wrapper script's plain text doesn't count.
pub(crate) fn has_partial_line(lines: &[u8]) -> bool {
    lines.split(|byte| *byte == b'\n').any(|line| line.starts_with(b"{") && is_cut_off(line))
}

pub(crate) fn events(lines: &[u8], secrets: &Secrets) -> Vec<Event> {
    parse(lines).filter_map(|message| event(&message, secrets)).collect()
}

/// The warnings of a run. OpenTofu repeats some of them.
pub(crate) fn warnings(lines: &[u8], secrets: &Secrets) -> Vec<String> {
    let mut warnings = Vec::new();
    for event in events(lines, secrets) {
        if let Event::Warning(warning) = event
            && !warnings.contains(&warning)
        {
            warnings.push(warning);
        }
    }
    warnings
}

/// What an apply's log says about creations, by address.
#[derive(Default)]
pub(crate) struct Creations {
    pub(crate) started: BTreeSet<String>,
    pub(crate) finished: BTreeMap<String, LoggedId>,
    /// The addresses at which an object was deleted, as in a replacement.
    pub(crate) deleted: BTreeSet<String>,
    /// The resources with an ordinary error, whose provider reported what it had created.
    pub(crate) failed: BTreeSet<String>,
}

/// The attribute by which the log identifies a new object: `id`, or `name` if its type has no `id`.
/// Both fields are empty if there's no such attribute, or if it's sensitive.
pub(crate) struct LoggedId {
    attribute: String,
    value: String,
}

impl LoggedId {
    /// Returns true if these attributes are known to belong to another object.
    pub(crate) fn contradicts(&self, attributes: &Value) -> bool {
        attributes[&self.attribute].as_str().is_some_and(|id| id != self.value)
    }
}

pub(crate) fn creations(lines: &[u8]) -> Creations {
    let mut creations = Creations::default();
    for message in parse(lines) {
        let Some(event) = event(&message, &Secrets::default()) else { continue };
        if let Event::Started { address, action: Action::Create } = event {
            creations.started.insert(address);
        } else if let Event::Finished { address, action: Action::Create } = event {
            let attribute = text(&message["hook"]["id_key"]).to_owned();
            let value = text(&message["hook"]["id_value"]).to_owned();
            creations.finished.insert(address, LoggedId { attribute, value });
        } else if let Event::Finished { address, action: Action::Delete } = event {
            creations.deleted.insert(address);
        }
    }

    let (unanswered, ordinary): (Vec<_>, Vec<_>) = errors(lines).partition(is_unanswered);
    creations.failed = ordinary.iter().map(|error| text(&error["address"]).to_owned()).collect();
    for error in unanswered {
        creations.failed.remove(text(&error["address"]));
    }
    creations
}

/// Returns true if a provider stopped responding, so that what it was doing has no known outcome.
pub(crate) fn has_lost_provider(lines: &[u8]) -> bool {
    errors(lines).any(|error| is_unanswered(&error))
}

/// Returns true if a run's only error is that it kept the resources that it was told to keep.
pub(crate) fn is_successful_destroy(lines: &[u8]) -> bool {
    errors(lines).map(|error| error["summary"] == LEFT_BEHIND).eq([true])
        && log_end(lines) == LogEnd::Orderly
}

/// The error for the diagnostics of a failed run; `None` if it has printed none.
pub(crate) fn failure(lines: &[u8], secrets: &Secrets) -> Option<Error> {
    let errors: Vec<Value> = errors(lines).collect();
    if errors.is_empty() {
        return None;
    }
    if errors.iter().any(|error| text(&error["summary"]).contains("ackend initialization required"))
    {
        // To override it would hide the resources of that state, and create them again.
        let reason = "the module declares a `backend` or `cloud` block, but Counterpart keeps the \
                      state of each instance; remove the block, or call the module from one \
                      without it. If the backend has resources, first save its state with `tofu \
                      state pull` and import that state, or they are created a second time";
        return Some(Error::Module(reason.to_owned()));
    }
    if let Some(problems) =
        errors.iter().map(|error| problem(error, secrets)).collect::<Option<Vec<_>>>()
    {
        return Some(Error::Settings(problems));
    }
    let mut texts: Vec<String> = errors.iter().map(|error| describe(error, secrets)).collect();
    texts.dedup();
    Some(Error::Failed(texts.join("; ")))
}

/// Puts a text on one line. Secrets go first, since they can contain line breaks.
pub(crate) fn one_line(text: &str, secrets: &Secrets) -> String {
    let redacted = secrets.redact(text);
    redacted
        .split_whitespace()
        .filter(|word| !["╷", "│", "╵"].contains(word))
        .collect::<Vec<_>>()
        .join(" ")
}

fn parse(lines: &[u8]) -> impl Iterator<Item = Value> {
    lines.split(|byte| *byte == b'\n').filter_map(|line| serde_json::from_slice(line).ok())
}

fn errors(lines: &[u8]) -> impl Iterator<Item = Value> {
    parse(lines)
        .map(|message| message["diagnostic"].clone())
        .filter(|diagnostic| diagnostic["severity"] == "error")
}

fn is_unanswered(error: &Value) -> bool {
    NO_RESPONSE.contains(&text(&error["summary"]))
}

fn reports_result(message: &Value) -> bool {
    message["diagnostic"]["severity"] == "error" || message["type"] == "outputs"
}

fn reports_unsaved_state(message: &Value) -> bool {
    ["Failed to save state", "Graph Traversal Panic"]
        .contains(&text(&message["diagnostic"]["summary"]))
        || message["type"] == "log" && text(&message["@message"]).contains("Two interrupts")
}

fn event(message: &Value, secrets: &Secrets) -> Option<Event> {
    let address = text(&message["hook"]["resource"]["addr"]).to_owned();
    let action = Action::from_name(text(&message["hook"]["action"]));
    match text(&message["type"]) {
        "apply_start" => Some(Event::Started { address, action: action? }),
        "apply_complete" => Some(Event::Finished { address, action: action? }),
        "apply_progress" | "provision_progress" => {
            Some(Event::Message(secrets.redact(text(&message["@message"]))))
        }
        "diagnostic" if message["diagnostic"]["severity"] == "warning" => {
            Some(Event::Warning(describe(&message["diagnostic"], secrets)))
        }
        _ => None,
    }
}

fn problem(error: &Value, secrets: &Secrets) -> Option<Problem> {
    // The files of a child module are in another folder, and its variables are not settings.
    if !ABOUT_VALUES.contains(&text(&error["summary"]))
        || text(&error["range"]["filename"]).contains('/')
    {
        return None;
    }
    let declaration = text(&error["snippet"]["code"]).trim_start().strip_prefix("variable")?;
    let variable =
        declaration.split(['"', ' ', '\t', '{']).find(|word| !word.is_empty())?.to_owned();
    Some(Problem { variable, message: one_line(text(&error["detail"]), secrets) })
}

/// The snippet is not shown: it can be a line of the file with the variables.
fn describe(diagnostic: &Value, secrets: &Secrets) -> String {
    let range = &diagnostic["range"];
    let line = range["filename"].as_str().map(|file| format!("{file}:{}", range["start"]["line"]));
    let place = diagnostic["address"].as_str().map(str::to_owned).or(line).unwrap_or_default();
    let parts = [
        place,
        one_line(text(&diagnostic["summary"]), secrets),
        one_line(text(&diagnostic["detail"]), secrets),
    ];
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(": ")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_a_logged_id_can_be_contradicted() {
        let contradicts = |mut hook: Value, attributes: Value| {
            hook["resource"] = json!({ "addr": "a.b" });
            hook["action"] = "create".into();
            let log = json!({ "type": "apply_complete", "hook": hook }).to_string();
            creations(log.as_bytes()).finished["a.b"].contradicts(&attributes)
        };
        let by_name = || json!({ "id_key": "name", "id_value": "eu" });

        assert!(contradicts(by_name(), json!({ "name": "us" })));
        assert!(!contradicts(by_name(), json!({ "name": "eu" })));
        assert!(!contradicts(by_name(), json!({ "name": null })));
        assert!(!contradicts(json!({}), json!({ "id": "sensitive" })));
    }

    #[test]
    fn forgotten_resources_hide_no_other_failure() {
        let [left, other] = [LEFT_BEHIND, "Error releasing the state lock"]
            .map(|summary| json!({ "diagnostic": { "severity": "error", "summary": summary } }));
        assert!(is_successful_destroy(format!("{left}\n").as_bytes()));
        for log in [String::new(), format!("{left}\n{other}\n"), format!("{left}\n{{\"diag")] {
            assert!(!is_successful_destroy(log.as_bytes()), "{log}");
        }
    }
}
