//! Decides which violations concern a partial update.
//!
//! The path of a violation and a path of the mask are followed together, step by step. The
//! violation is irrelevant only if they part, as `address.city` and `address.zip` do. If one ends
//! first, it contains the other. Whatever cannot be decided counts, so that no invalid value is
//! stored.

use std::iter::Peekable;

use super::path::{Key, Step, Subscript};
use super::violations::Violation;

pub(crate) const QUOTE: char = '`';
pub(crate) const WILDCARD: &str = "*";

/// Returns true if a violation is outside the resource, or in a part of it that one of the paths
/// changes.
pub(super) fn concerns(violation: &Violation, resource: &str, paths: &[String]) -> bool {
    let mut steps = violation.path.inwards();
    let is_in_resource = resource
        .split_terminator('.')
        .all(|name| matches!(steps.next(), Some(Step::Field(field)) if field.name == name));
    if !is_in_resource || paths.is_empty() {
        return true;
    }

    let steps: Vec<&Step> = steps.collect();
    // A handler may accept `user.name` for `name`, although paths should be relative.
    let shortened = paths.iter().filter_map(|path| path_within(resource, path));
    paths.iter().map(String::as_str).chain(shortened).any(|path| {
        let segments = split(path, '.').take_while(|segment| !segment.is_empty());
        overlaps(&steps, &violation.alternatives, segments.peekable())
    })
}

/// Splits at the separators that are not between backticks.
pub(crate) fn split(text: &str, separator: char) -> impl Iterator<Item = &str> {
    let mut is_quoted = false;
    text.split(move |letter| {
        is_quoted ^= letter == QUOTE;
        letter == separator && !is_quoted
    })
}

/// Returns the rest of a path that starts with the resource's own path.
fn path_within<'p>(resource: &str, path: &'p str) -> Option<&'p str> {
    resource.split_terminator('.').try_fold(path, |path, name| {
        let (first, rest) = path.split_once('.')?;
        (first != WILDCARD && names_field(first, name)).then_some(rest)
    })
}

fn overlaps<'p>(
    steps: &[&Step],
    alternatives: &[String],
    mut segments: Peekable<impl Iterator<Item = &'p str>>,
) -> bool {
    let mut steps = steps.iter().peekable();
    while let Some(step) = steps.next() {
        match step {
            Step::Field(field) => {
                if segments.next().is_some_and(|segment| !names_field(segment, field.name)) {
                    return false;
                }
                // Within a secret field, a violation has no keys.
                if field.key.is_some() && !matches!(steps.peek(), Some(Step::Subscript(_))) {
                    return true;
                }
            }
            // `books.title` stands for `books.*.title`. An index is taken for any item.
            Step::Subscript(Subscript::Index(_)) => {
                segments.next_if(|segment| *segment == WILDCARD || segment.parse::<u64>().is_ok());
            }
            Step::Subscript(key) => match segments.next() {
                Some(segment) if begins_dotted_key(segment, key) => return true,
                Some(segment) if !names_key(segment, key) => return false,
                _ => {}
            },
            // A mask should name the fields of a `oneof`, which are compared below.
            Step::Oneof(name) => {
                segments.next_if(|segment| names_field(segment, name));
            }
        }
    }

    let Some(segment) = segments.next() else { return true };
    alternatives.is_empty() || alternatives.iter().any(|name| names_field(segment, name))
}

/// Also accepts the name in JSON: over gRPC, a mask arrives as the caller wrote it.
fn names_field(segment: &str, name: &str) -> bool {
    let letters = |name: &str| name.replace(['_', QUOTE], "").to_ascii_lowercase();
    segment == WILDCARD || letters(segment) == letters(name)
}

fn names_key(segment: &str, key: &Subscript) -> bool {
    let text = match segment.strip_circumfix(QUOTE, QUOTE) {
        Some(inside) => inside.replace("``", "`"),
        None => segment.to_owned(),
    };
    let is_equal = match key {
        Subscript::Bool(key) => text.parse() == Ok(*key),
        Subscript::Signed(key) => text.parse() == Ok(*key),
        Subscript::Index(key) | Subscript::Unsigned(key) => text.parse() == Ok(*key),
        // Both are then cut to the same length.
        Subscript::Text(_) => text.subscript() == *key,
    };
    is_equal || segment == WILDCARD
}

/// A handler may take `labels.example.com` for one key, although it lacks the backticks.
fn begins_dotted_key(segment: &str, key: &Subscript) -> bool {
    let Subscript::Text(key) = key else { return false };
    key.split_once('.').is_some_and(|(first, _)| first == segment)
}
