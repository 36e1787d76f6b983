//! Corrects a path that the server redirects to the same one with or without a trailing slash.
//!
//! Any other undeclared redirect is only listed. Declaring its status would turn the call into a
//! success that has none of the data.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_diagnostic::Change;
use counterpart_model::Status;
use counterpart_openapi::member_step;
use counterpart_values::resources::title;
use reqwest::Url;

use super::Observation;
use super::action::{Actions, object};
use super::source::Source;
use super::usage::Usage;

/// By the path in the document.
#[derive(Debug, Default)]
pub(super) struct Redirects(BTreeMap<String, PathResponses>);

#[derive(Debug, Default)]
struct PathResponses {
    /// The methods whose requests were redirected to the path's other spelling.
    respelled: BTreeSet<String>,
    /// A sentence for each redirect that leads anywhere else.
    others: BTreeSet<String>,
    has_success: bool,
}

/// An operation whose path an overlay corrects, by titles such as `GET /pets/`.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct MovedOperation {
    /// The title in the tested document.
    pub old: String,
    /// The title once the overlay is applied.
    pub new: String,
}

impl Redirects {
    /// Returns true if the response is an undeclared redirect, which no other module may repair.
    pub(super) fn observe(&mut self, observation: &Observation<'_>) -> bool {
        let Observation { operation, response, .. } = *observation;
        let path = self.0.entry(operation.path.text.clone()).or_default();
        path.has_success |= response.status < 300;
        let is_redirect = is_undeclared_redirect(observation);

        // Routers also redirect to tidy up the odd values of test cases, such as `..`.
        if is_redirect && observation.is_first_attempt {
            if leads_to_other_spelling(observation) {
                path.respelled.insert(operation.method.as_str().to_owned());
            } else {
                let (title, status) = (title(operation), response.status);
                path.others.insert(format!("{title} redirects with {status}"));
            }
        }
        is_redirect
    }

    /// Has to come after all other actions, whose targets have the old paths.
    pub(super) fn describe(
        &self,
        source: &Source<'_>,
        actions: &mut Actions,
    ) -> Vec<MovedOperation> {
        let mut moved = Vec::new();
        for (old, responses) in &self.0 {
            for difference in &responses.others {
                let reason = "not only to add or remove a trailing slash; check the server's URL \
                              and your credentials, or declare the status if it's the result";
                actions.omit(difference, reason);
            }
            let Some(method) = responses.respelled.first() else { continue };

            let new = other_spelling(old);
            let difference = format!("{method} {old} redirects to {new}");
            if let Some(reason) = responses.obstacle(source, old) {
                actions.omit(&difference, reason);
                continue;
            }
            move_path(old, &difference, actions);
            moved.extend(responses.respelled.iter().map(|method| MovedOperation {
                old: format!("{method} {old}"),
                new: format!("{method} {new}"),
            }));
        }
        moved
    }
}

impl PathResponses {
    /// The reason why a path has to stay as it is.
    fn obstacle(&self, source: &Source<'_>, path: &str) -> Option<&'static str> {
        let item = |path: &str| source.root().get("paths")?.get(path);
        match item(path) {
            _ if self.has_success => Some("other requests to that path succeed"),
            None => Some("the root document doesn't have that path"),
            Some(_) if item(&other_spelling(path)).is_some() => {
                Some("the document already has both paths")
            }
            Some(item) if Usage::new(source).is_referenced(item) => {
                Some("other parts of the document refer to that path")
            }
            Some(_) => None,
        }
    }
}

/// Moves all of a path's operations, since routers match the path before the method.
fn move_path(old: &str, difference: &str, actions: &mut Actions) {
    let new = other_spelling(old);
    let [from, to] = [old, &new].map(|path| format!("$.paths{}", member_step(path)));
    let empty = object([(new.as_str(), object([]))]);
    actions.prepare("$.paths", "The next action fills this path", Change::Update(empty));
    actions.repair(&to, difference, Change::Copy(from.clone()));
    actions.remove(&from, "The previous action has copied this path");
}

pub(super) fn is_undeclared_redirect(observation: &Observation<'_>) -> bool {
    matches!(observation.response.status, 301..=303 | 307 | 308)
        && matches!(observation.comparison.status, None | Some(Status::Default))
}

fn leads_to_other_spelling(observation: &Observation<'_>) -> bool {
    let Ok(sent) = Url::parse(observation.url) else { return false };
    let target = observation.response.header("location").and_then(|text| sent.join(text).ok());
    let declared = &observation.operation.path.text;
    let is_plain = declared != "/" && !declared.contains(['?', '#']);
    // The slash may also belong to a parameter's value.
    let is_as_declared = sent.path().ends_with('/') == declared.ends_with('/');
    let is_respelled = |target: Url| {
        target.origin() == sent.origin() && target.path() == other_spelling(sent.path())
    };
    is_plain && is_as_declared && target.is_some_and(is_respelled)
}

pub(super) fn other_spelling(path: &str) -> String {
    path.strip_suffix('/').map_or_else(|| format!("{path}/"), str::to_owned)
}
