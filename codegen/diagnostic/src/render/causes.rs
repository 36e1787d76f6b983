//! Merges the diagnostics that have one cause, so that a repeated one does not hide the others.
//!
//! Only text is merged. Scripts and editors get a line of JSON for each place, and comparisons of
//! versions identify their gaps by place.

use super::actions;
use crate::{Diagnostic, Diagnostics, Label, Severity, Span};
use std::collections::{HashMap, HashSet};
use std::hash::Hash;

/// Further places of a cause are only counted.
const SHOWN: usize = 3;

/// If more messages than this differ only in the names that they quote, they have a common cause,
/// such as a habit of the tool that wrote the document.
const MOST_SIMILAR: usize = 10;

/// Groups and their items keep the order in which they first occur.
pub fn grouped<T, K: Eq + Hash>(
    items: impl IntoIterator<Item = T>,
    key: impl Fn(&T) -> K,
) -> Vec<Vec<T>> {
    let mut indices = HashMap::new();
    let mut groups = Vec::<Vec<T>>::new();
    for item in items {
        let index = *indices.entry(key(&item)).or_insert(groups.len());
        match groups.get_mut(index) {
            Some(group) => group.push(item),
            None => groups.push(vec![item]),
        }
    }
    groups
}

/// One diagnostic for each cause, in the order of their first places.
pub(super) fn by_cause(diagnostics: &Diagnostics) -> Vec<Diagnostic> {
    let mut wordings: HashMap<String, HashSet<String>> = HashMap::new();
    for diagnostic in diagnostics {
        let wording = wording(diagnostic);
        wordings.entry(without_names(&wording)).or_default().insert(wording);
    }
    let causes = grouped(diagnostics, |diagnostic| {
        let wording = wording(diagnostic);
        let shape = without_names(&wording);
        // The reader needs the name of everything that is wrong or missing in the result.
        let is_harmless = matches!(diagnostic.severity, Severity::Warning | Severity::Unsupported);
        let is_common =
            is_harmless && wordings.get(&shape).is_some_and(|similar| similar.len() > MOST_SIMILAR);
        if is_common { shape } else { wording }
    });
    causes
        .iter()
        .filter_map(|cause| cause.split_first())
        .map(|(first, others)| merged(first, others))
        .collect()
}

/// All that a diagnostic says, without its positions and overlay actions.
fn wording(diagnostic: &Diagnostic) -> String {
    let Diagnostic { code, severity, message, labels, notes, help, .. } = diagnostic;
    let labels: Vec<&str> = labels.iter().map(|label| label.text.as_str()).collect();
    format!("{code} {severity} {message:?} {labels:?} {notes:?} {help:?}")
}

/// Removes the text between backticks.
fn without_names(text: &str) -> String {
    text.split('`').step_by(2).collect::<Vec<_>>().join("``")
}

fn merged(first: &Diagnostic, others: &[&Diagnostic]) -> Diagnostic {
    let mut seen: HashSet<Span> = first.labels.iter().map(|label| label.span).collect();
    let mut places = Vec::new();
    for other in others {
        // Several operations can be affected by the same place, and then a later label tells them
        // apart.
        let new = other.labels.iter().position(|label| !seen.contains(&label.span));
        let is_same = other.message == first.message;
        let Some(at) = new.or((!is_same).then_some(0)) else { continue };
        let Some(label) = other.labels.get(at) else { continue };
        let text = match at {
            _ if !is_same => other.message.as_str(),
            0 => "also here",
            _ => label.text.as_str(),
        };
        places.push(Label { span: label.span, text: text.to_owned() });
        seen.extend(other.labels.iter().map(|label| label.span));
    }
    let hidden = places.len().saturating_sub(SHOWN - 1);
    let mut diagnostic = first.clone();
    if let Some(advice) = &first.help {
        let all = std::iter::once(first).chain(others.iter().copied());
        diagnostic = diagnostic.help_with_actions(advice, &actions::combined(all));
    }
    diagnostic.labels.extend(places.into_iter().take(SHOWN - 1));
    let has_other_names = others.iter().any(|other| other.message != first.message);
    match hidden {
        0 => diagnostic,
        more if has_other_names => diagnostic.note(format!(
            "and {more} more with other names; use `--format json` to list them all"
        )),
        1 => diagnostic.note("and 1 more place"),
        more => diagnostic.note(format!("and {more} more places")),
    }
}
