//! The names of the features of an operation.
//!
//! They depend on nothing but the operation, so that no other change of the document renames one.
//! Tags that are only spelled differently therefore share a feature.

use std::collections::BTreeSet;

use counterpart_model::{Operation, PathPart, PathTemplate};
use heck::ToKebabCase as _;

/// A tag can have the name of another feature, such as `client`.
const PREFIX: &str = "tag-";

/// A feature for each tag. Without a usable tag, the path has to serve.
pub(super) fn features_of(operation: &Operation) -> BTreeSet<String> {
    let mut names: Vec<String> = operation.tags.iter().filter_map(|tag| words(tag)).collect();
    if names.is_empty() {
        names.push(path_subjects(&operation.path).next().unwrap_or_else(|| "root".to_owned()));
    }
    names.into_iter().map(|name| format!("{PREFIX}{name}")).collect()
}

/// `pull-requests` for `Pull Requests` or `pullRequests`. Returns `None` unless there are letters
/// or digits and all are in ASCII, as crates.io requires.
pub(super) fn words(text: &str) -> Option<String> {
    Some(text.to_kebab_case()).filter(|words| !words.is_empty() && words.is_ascii())
}

/// The segments that say what a path is about: `customers` in `/api/v1/customers/{id}`.
pub(crate) fn path_subjects(path: &PathTemplate) -> impl Iterator<Item = String> {
    let literals = path.segments.iter().filter_map(|segment| match segment.parts.first()? {
        PathPart::Literal(text) => Some(text.as_str()),
        PathPart::Parameter(_) => None,
    });
    // What follows is a format or a verb: `users.json`, `users:search`.
    let stems = literals.filter_map(|text| text.split(['.', ':']).find(|stem| !stem.is_empty()));
    stems.filter_map(words).filter(|name| !is_common_prefix(name))
}

/// Returns true for `api`, and for versions such as `v1beta1` and `2010-04-01`.
fn is_common_prefix(name: &str) -> bool {
    let is_number = |text: &str| text.starts_with(|first: char| first.is_ascii_digit());
    matches!(name, "api" | "apis" | "rest")
        || name.strip_prefix('v').is_some_and(is_number)
        || !name.contains(|letter: char| letter.is_ascii_alphabetic())
}
