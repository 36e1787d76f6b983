//! The provider's block of the user's configuration.
//!
//! ```
//! use counterpart_plugin_sdk::{settings, types::TargetBlock};
//!
//! #[derive(serde::Deserialize)]
//! #[serde(deny_unknown_fields)]
//! struct Settings {
//!     port: u16,
//! }
//!
//! let block = TargetBlock { media_type: "application/json".into(), content: br#"{"port":"80"}"#.into() };
//! let problem = settings::read::<Settings>(Some(&block)).map(|_| ()).unwrap_err();
//! assert_eq!((problem.path.as_str(), problem.message.as_str()), ("/port", "expected u16"));
//! ```

use counterpart_core::formats::json_pointer;
use counterpart_grpc::Outcome;
use plugin::problem::Invalid;
use plugin::types::{PlanRequest, Problem, TargetBlock, problem::Severity};
use serde::de::DeserializeOwned;
use serde_path_to_error::Segment;

/// Reads a block in JSON. A missing block is read as an empty one.
///
/// The message of a problem does not contain the wrong value, which can be a secret.
pub fn read<T: DeserializeOwned>(block: Option<&TargetBlock>) -> Result<T, Problem> {
    let (media_type, content) = match block {
        Some(block) if !block.content.is_empty() => {
            (block.media_type.as_str(), block.content.as_slice())
        }
        _ => ("application/json", b"{}".as_slice()),
    };
    if media_type != "application/json" {
        return Err(error("", "media-type", "the block must be sent as application/json"));
    }
    let mut json = serde_json::Deserializer::from_slice(content);
    serde_path_to_error::deserialize(&mut json).map_err(|wrong| {
        let path =
            wrong.path().iter().fold(String::new(), |path, segment| path + &pointer(segment));
        error(&path, "syntax", &explained(&wrong.into_inner()))
    })
}

/// A step of a JSON pointer (RFC 6901).
fn pointer(segment: &Segment) -> String {
    match segment {
        Segment::Seq { index } => format!("/{index}"),
        Segment::Map { key } => format!("/{}", json_pointer::escape(key)),
        Segment::Enum { .. } | Segment::Unknown => String::new(),
    }
}

/// The message of serde without the position in the block, and without the value.
fn explained(wrong: &serde_json::Error) -> String {
    let message = wrong.to_string();
    let message = message.rsplit_once(" at line ").map_or(message.as_str(), |(message, _)| message);
    match message.rsplit_once(", expected ") {
        Some((_, expected)) => format!("expected {expected}"),
        None => message.to_owned(),
    }
}

/// A problem because of which the block cannot be used. `path` is a JSON pointer, and `rule` a
/// stable id.
pub fn error(path: &str, rule: &str, message: &str) -> Problem {
    problem(Severity::Error, path, rule, message)
}

/// A problem that the user should know.
pub fn warning(path: &str, rule: &str, message: &str) -> Problem {
    problem(Severity::Warning, path, rule, message)
}

/// Lists the general settings in a request that a provider ignores, or returns `None` if there are
/// none. `used` names the settings that the provider applies: fields of the envelope, or
/// `application.FIELD`.
///
/// ```
/// use counterpart_plugin_sdk::settings::ignored_names;
/// use counterpart_plugin_sdk::types::PlanRequest;
///
/// let mut request = PlanRequest::default();
/// request.envelope.get_or_insert_default().region = "eu".into();
/// assert_eq!(ignored_names(&request, &[]).as_deref(), Some("`region`"));
/// assert_eq!(ignored_names(&request, &["region"]), None);
/// ```
pub fn ignored_names(request: &PlanRequest, used: &[&str]) -> Option<String> {
    let application = request.application.clone().unwrap_or_default();
    let envelope = request.envelope.clone().unwrap_or_default();
    let settings = [
        ("application.image", !application.image.is_empty()),
        ("application.mode", !application.mode.is_empty()),
        ("application.version", !application.version.is_empty()),
        ("application.web_runtime", !application.web_runtime.is_empty()),
        ("region", !envelope.region.is_empty()),
        ("domain", !envelope.domain.is_empty()),
        ("state_backend", !envelope.state_backend.is_empty()),
        ("monthly_budget_cents", envelope.monthly_budget_cents != 0),
        ("expires_at", envelope.expires_at.is_some()),
    ];
    let unused = settings.iter().filter(|(name, is_set)| *is_set && !used.contains(name));
    unused.map(|(name, _)| format!("`{name}`")).reduce(|list, name| list + ", " + &name)
}

fn problem(severity: Severity, path: &str, rule: &str, message: &str) -> Problem {
    Problem {
        severity: severity.into(),
        path: path.to_owned(),
        rule: rule.to_owned(),
        message: message.to_owned(),
    }
}

/// Whether the block cannot be used because of a problem.
pub fn is_error(problem: &Problem) -> bool {
    problem.severity() == Severity::Error
}

/// The error for an operation whose settings have problems.
pub fn invalid(problems: Vec<Problem>) -> Invalid {
    Invalid {
        problems,
        ..Invalid::new(Outcome::NothingChanged, "the settings of the provider are invalid")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    type Ports = BTreeMap<String, Vec<u16>>;

    fn found(media_type: &str, content: &str) -> (String, String) {
        let block = TargetBlock { media_type: media_type.to_owned(), content: content.into() };
        let problem = read::<Ports>(Some(&block)).unwrap_err();
        (problem.path, problem.message)
    }

    #[test]
    fn problems_name_the_property_but_not_its_value() {
        let expected = ("/a~1b/1".to_owned(), "expected u16".to_owned());
        assert_eq!(found("application/json", r#"{"a/b":[1,"hunter2, expected"]}"#), expected);
        assert_eq!(found("application/yaml", "{}").1, "the block must be sent as application/json");
        assert_eq!(found("application/json", "{").1, "EOF while parsing an object");
    }

    #[test]
    fn a_missing_block_is_empty() {
        assert_eq!(read::<Ports>(None), Ok(Ports::new()));
    }
}
