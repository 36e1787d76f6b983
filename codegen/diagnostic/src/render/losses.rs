//! The parts that generated code lacks, by their names and without excerpts.
//!
//! ```text
//! types without a valid value: `Move`
//!   CP1131: `Move` requires `shelve`, but neither declares nor allows it
//!   help: declare the property, or remove it from `required`; in an overlay:
//!   - { target: "$.components.schemas.Move.required[?@ == 'shelve']", remove: true }
//! ```

use super::{Role, Style, actions, escape};
use crate::{Diagnostic, Diagnostics, Loss, LossKind, Position, Sources};
use std::collections::{BTreeMap, HashSet};

/// The maximum number of names in an entry. Missing operations are always listed in full.
const SHOWN: usize = 3;

/// The column at which a list of names wraps.
const WIDTH: usize = 100;

/// Renders one entry for each cause of missing operations, then one for each other kind of loss.
///
/// With `sources`, an entry that has no overlay action gives the location of its first cause.
#[must_use]
pub fn loss_report(diagnostics: &Diagnostics, sources: Option<&Sources>, style: Style) -> String {
    let mut entries: BTreeMap<_, Vec<&Loss>> = BTreeMap::new();
    for loss in diagnostics.lost_parts() {
        let cause = loss.cause.as_ref();
        let reason = cause.filter(|_| loss.kind == LossKind::Operation).map(|cause| &cause.message);
        let key = (loss.kind, cause.map(|cause| cause.code.id), reason);
        entries.entry(key).or_default().push(loss);
    }
    entries.iter().map(|((kind, ..), losses)| entry(*kind, losses, sources, style)).collect()
}

/// Returns the diagnostics that [`loss_report`] doesn't cover.
#[must_use]
pub fn without_losses(diagnostics: &Diagnostics) -> Vec<&Diagnostic> {
    let causes = diagnostics.lost_parts().filter_map(|loss| loss.cause.as_ref());
    let causes: HashSet<_> = causes.map(Diagnostic::key).collect();
    diagnostics.iter().filter(|found| !causes.contains(&found.key())).collect()
}

/// Returns a line such as ``missing operations: `addFile` (CP1542)``, or `None` if there are none.
#[must_use]
pub fn missing_operations(diagnostics: &Diagnostics) -> Option<String> {
    let missing = diagnostics.lost_parts().filter(|loss| loss.kind == LossKind::Operation);
    let names = distinct(missing.map(|loss| match &loss.cause {
        Some(cause) => format!("`{}` ({})", escape(&loss.name), cause.code),
        None => format!("`{}`", escape(&loss.name)),
    }));
    (!names.is_empty()).then(|| format!("{}: {}", LossKind::Operation.heading(), names.join(", ")))
}

fn entry(kind: LossKind, losses: &[&Loss], sources: Option<&Sources>, style: Style) -> String {
    let most = if kind == LossKind::Operation { usize::MAX } else { SHOWN };
    let mut names = distinct(losses.iter().map(|loss| format!("`{}`", escape(&loss.name))));
    if names.len() > most {
        let more = names.split_off(most).len();
        names.push(format!("and {more} more"));
    }
    let names = wrapped(&names, kind.heading().len() + ":".len());
    let mut out = format!("{}:{names}\n", style.paint(Role::Skipped, kind.heading()));

    let causes = || losses.iter().filter_map(|loss| loss.cause.as_ref());
    let repairable = || causes().filter(|cause| !cause.actions.is_empty());
    let Some(first) = repairable().chain(causes()).next() else { return out };
    out += &format!("  {}: {}\n", first.code, escape(&first.message));

    let repairs = actions::combined(repairable());
    if repairs.is_empty()
        && let Some((sources, label)) = sources.zip(first.labels.first())
    {
        let source = sources.get(label.span.source);
        let Position { line, column } = source.position(label.span.start);
        out += &format!("  at {}:{line}:{column}\n", escape(source.name()));
    }
    if let Some(advice) = &first.help {
        let end = if repairs.is_empty() { "" } else { "; in an overlay:" };
        out += &format!("  help: {}{end}\n", escape(advice));
    }
    for action in &repairs {
        out += &format!("  - {}\n", escape(&action.to_string()));
    }
    out
}

/// Formats a comma-separated list that starts at `column`, and indents its continuation lines.
fn wrapped(names: &[String], mut column: usize) -> String {
    const INDENT: &str = "   ";

    let mut out = String::new();
    for name in names {
        let item = format!(" {name},");
        let width = item.chars().count();
        if column + width > WIDTH && !out.is_empty() {
            out.extend(["\n", INDENT]);
            column = INDENT.len();
        }
        out += &item;
        column += width;
    }
    out.trim_end_matches(',').to_owned()
}

/// The items without repetitions, in their order.
fn distinct<T: Clone + Eq + std::hash::Hash>(items: impl Iterator<Item = T>) -> Vec<T> {
    let mut seen = HashSet::new();
    items.filter(|item| seen.insert(item.clone())).collect()
}
