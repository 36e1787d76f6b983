//! Rules about single responses. Each function returns the first rule that is broken, so that one
//! cause is one failure.

use counterpart_conform::{Side, Validator};
use serde_json::{Value, json};

use crate::change::Change;
use crate::fixture::Fixture;

/// A broken rule, and the way in which it is broken.
type Broken = (&'static str, String);

/// The response that contains an outcome.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Source {
    /// That of plan or apply.
    Response,
    /// The final one of an operation.
    Operation,
}

impl Source {
    /// The rules that [`check_outcome`] checks.
    pub(crate) fn rules(self) -> &'static [&'static str] {
        match self {
            Self::Response => &["P-03", "P-04", "P-07", "P-08", "P-11"],
            Self::Operation => &["P-03", "P-08", "P-11", "P-53"],
        }
    }

    fn count_rule(self) -> &'static str {
        if self == Self::Operation { "P-53" } else { "P-07" }
    }
}

/// The rules that [`check_inspection`] checks.
pub(crate) const INSPECT: &[&str] = &["P-03", "P-60", "P-63"];

pub(crate) fn check_outcome(
    fixture: &Fixture,
    changes: &[Change],
    body: &Value,
    source: Source,
) -> Option<Broken> {
    if body["outcome"] == "in_progress" {
        return Some(("P-04", "the outcome of a 200 response is `in_progress`".to_owned()));
    }
    let results = body["results"].as_array()?;
    check_matching(changes, results, source).or_else(|| {
        let is_failed = |part: &&Value| part["outcome"] == "failed";
        let is_silent =
            |part: &Value| part["description"].as_str().is_some_and(|text| text.trim().is_empty());
        if is_failed(&body) && is_silent(body) {
            return Some(("P-05", "a failed outcome has an empty description".to_owned()));
        }
        if results.iter().filter(is_failed).any(|result| !result["outputs"].is_null()) {
            return Some(("P-10", "a failed result has outputs".to_owned()));
        }
        if let Some(broken) =
            results.iter().find_map(|result| check_outputs(fixture, &result["outputs"]))
        {
            return Some(broken);
        }
        // Warnings come last, so that they hide no failure.
        let expected =
            if results.iter().any(|result| is_failed(&result)) { "failed" } else { "succeeded" };
        if !results.is_empty() && body["outcome"] != expected {
            let message =
                format!("the outcome is {}, but the results imply `{expected}`", body["outcome"]);
            return Some(("P-11", message));
        }
        let has_silent_result = results.iter().filter(is_failed).any(is_silent);
        has_silent_result.then(|| ("P-06", "a failed result has an empty description".to_owned()))
    })
}

/// Compares the results with the changes that they belong to.
fn check_matching(changes: &[Change], results: &[Value], source: Source) -> Option<Broken> {
    if results.len() != changes.len() {
        let message = format!("{} changes produced {} results", changes.len(), results.len());
        return Some((source.count_rule(), message));
    }
    for change in changes {
        let environment = json!(change.environment);
        let own =
            |result: &&Value| result["id"] == *change.id && result["environment"] == environment;
        match results.iter().filter(own).count() {
            1 => {}
            0 => {
                return Some((
                    "P-08",
                    format!(
                        "no result has the id {} and the environment {environment}",
                        json!(change.id)
                    ),
                ));
            }
            count => {
                return Some((
                    source.count_rule(),
                    format!("the change {} has {count} results", json!(change.id)),
                ));
            }
        }
    }
    None
}

fn check_outputs(fixture: &Fixture, outputs: &Value) -> Option<Broken> {
    let members = outputs.as_object()?;
    // The message must not contain the value, which may be the secret itself.
    let is_reference = |value: &Value| value.as_str().is_some_and(is_secret_url);
    let mut sensitive =
        members.iter().filter(|(name, value)| fixture.sensitive.contains(name) && !value.is_null());
    if let Some((name, _)) = sensitive.find(|(_, value)| !is_reference(value)) {
        return Some((
            "P-12",
            format!("the output `{name}` is not an https URL without credentials"),
        ));
    }
    let schema = fixture.outputs.as_ref()?;
    let validator = Validator::new(&schema.document.contract.types, Side::Response);
    let violation = validator.check(schema.ty()?, outputs).err()?;
    if violation.pointer.is_empty() {
        return Some(("P-13", format!("the outputs object {}", violation.message)));
    }
    Some(("P-13", violation.to_string()))
}

/// `https://host/…`, without user name and password.
fn is_secret_url(text: &str) -> bool {
    let Some(rest) = text.strip_prefix("https://") else { return false };
    let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
    let host = authority.split(':').next().unwrap_or_default();
    !host.is_empty() && !authority.contains('@')
}

pub(crate) fn check_inspection(resources: &[Change], body: &Value) -> Option<Broken> {
    let results = body["results"].as_array()?;
    let own =
        |resource: &Change| results.iter().filter(|result| result["id"] == *resource.id).count();
    let has_one = resources.iter().all(|resource| own(resource) == 1);
    if results.len() != resources.len() || !has_one {
        return Some((
            "P-60",
            format!("{} resources produced {} results", resources.len(), results.len()),
        ));
    }
    results.iter().find_map(|result| {
        let state = result["state"].as_str()?;
        let spec = &result["spec"];
        let reason = &result["reason"];
        let has_reason = reason.as_str().is_some_and(|reason| !reason.trim().is_empty());
        match state {
            "present" if !spec.is_object() => {
                Some(("P-61", "the resource is present, but its `spec` is null".to_owned()))
            }
            "absent" | "unknown" if !spec.is_null() => {
                Some(("P-62", format!("the resource is {state}, but its `spec` is not null")))
            }
            "unknown" if !has_reason => {
                Some(("P-63", "the state `unknown` has no reason".to_owned()))
            }
            "present" | "absent" if !reason.is_null() => {
                Some(("P-63", format!("the state `{state}` has a reason")))
            }
            _ => None,
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn secret_urls() {
        for text in ["https://vault.example/a", "https://vault:8200", "https://vault?id=a@b"] {
            assert!(is_secret_url(text), "{text}");
        }
        for text in [
            "http://vault/a",
            "https://",
            "https:///a",
            "https://me:pw@vault/a",
            "hunter2",
            "https://:80/",
        ] {
            assert!(!is_secret_url(text), "{text}");
        }
    }
}
