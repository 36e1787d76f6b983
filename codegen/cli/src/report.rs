//! Output of the commands: diagnostics, changes, a summary, and progress while they run.

pub(crate) mod short;

use std::collections::BTreeSet;
use std::io::{IsTerminal, Write};

use counterpart_build::{Build, Changes, Generation, Product, Stage, Verdict};
use counterpart_diagnostic::render;
use counterpart_diagnostic::{Diagnostic, Diagnostics, LossKind, Severity};

use crate::annotation::{Annotation, Level};
use crate::arguments::Format;
use crate::diagnostics::{Naming, print_diagnostics};
use crate::diff::{self, Finding, Findings};
use crate::private_files::{self, Copied};

/// Changes that are listed in a terminal. Scripts get all of them.
const LISTED_CHANGES: usize = 20;

/// Prints diagnostics, changes since the last published version, and a summary.
pub(crate) fn print(generation: &Generation, format: Format) {
    print_findings(generation, format, &str::to_owned);
    print_summary(generation);
}

/// Prints diagnostics and changes, for a contract that may be a temporary copy.
pub(crate) fn print_findings(generation: &Generation, format: Format, shown: Naming<'_>) {
    let product = generation.product();
    if format == Format::Text {
        print_with_faults(product, product.diagnostics.iter(), shown);
    } else {
        print_diagnostics(&product.diagnostics, &product.sources, shown, format);
    }
    print_history(generation, format);
}

/// Prints some diagnostics of a product as text, and then all that make the command fail, so that
/// those are next to the result.
fn print_with_faults<'p>(
    product: &'p Product,
    some: impl Iterator<Item = &'p Diagnostic>,
    shown: Naming<'_>,
) {
    let mut ordered = Diagnostics::default();
    for found in some.filter(|found| !Product::is_fault(found)).chain(product.faults()) {
        ordered.push(found.clone());
    }
    print_diagnostics(&ordered, &product.sources, shown, Format::Text);
}

/// Prints the changes since the last published version.
fn print_history(generation: &Generation, format: Format) {
    match generation.verdict().filter(|verdict| !verdict.report.changes.is_empty()) {
        Some(verdict) => print_verdict(verdict, generation.product(), format),
        None => generation.product().changes.iter().for_each(|found| print_changes(found, format)),
    }
}

/// Prints the names of the missing operations, and the counts.
pub(crate) fn print_summary(generation: &Generation) {
    if let Some(missing) = render::missing_operations(&generation.product().diagnostics) {
        eprintln!("{missing}");
    }
    eprintln!("{}", summary(generation));
}

pub(crate) fn print_notes(generation: &Generation) {
    generation.notes().iter().for_each(|note| eprintln!("note: {}", render::escape(note)));
}

/// Prints how many types and checks of the contract the generated code lacks, if any.
pub(crate) fn print_losses(product: &Product) {
    let checks = product.diagnostics.losses().checks;
    let parts = [
        untyped_schemas(product),
        counted_if_any(checks, "check is not enforced", "checks are not enforced"),
    ];
    let parts: Vec<String> = parts.into_iter().flatten().collect();
    if !parts.is_empty() && !product.has_errors() {
        // The user may have accepted all of them.
        let places =
            if product.diagnostics.is_empty() { "" } else { "; see the diagnostics for details" };
        eprintln!("note: {}{places}", parts.join(", and "));
    }
}

fn untyped_schemas(product: &Product) -> Option<String> {
    counted_if_any(
        product.diagnostics.losses().types,
        "schema fell back to `Json`",
        "schemas fell back to `Json`",
    )
}

/// A number with its words: `1 file`, `2 files`.
pub(crate) fn counted(count: usize, one: &str, many: &str) -> String {
    format!("{count} {}", if count == 1 { one } else { many })
}

/// A number with its words, or `None` for zero.
fn counted_if_any(count: usize, one: &str, many: &str) -> Option<String> {
    (count > 0).then(|| counted(count, one, many))
}

/// Prints why a command fails although it has done its work. The summary alone would not tell,
/// since a broken reference need not concern any operation.
pub(crate) fn print_failure(product: &Product) {
    if product.has_errors() {
        return;
    }
    let mut codes: Vec<&str> = product.faults().map(|fault| fault.code.id).collect();
    let Some(references) = counted_if_any(codes.len(), "reference", "references") else { return };
    codes.sort_unstable();
    codes.dedup();

    // Overlays only reach the root document.
    let root = product.contract.as_ref().map(|contract| contract.origin.span.source);
    let is_in_root = |fault: &Diagnostic| fault.labels.first().map(|at| at.span.source) == root;
    let overlay =
        if product.faults().any(is_in_root) { ", or patch it with an overlay" } else { "" };
    eprintln!(
        "error: failed to resolve {references} ({}); fix the document{overlay}",
        codes.join(", ")
    );
}

fn print_changes(found: &Changes, format: Format) {
    match format {
        Format::Text => eprint!("{}", changes(found)),
        Format::Json => found.notes.iter().for_each(|note| {
            // `json!` would sort the keys.
            let [since, change] = [&found.since, note].map(diff::json::to_text);
            anstream::println!(r#"{{"since":{since},"change":{change}}}"#);
        }),
        Format::Github => {
            let lines = changes(found).lines().map(str::to_owned).collect();
            anstream::print!("{}", Annotation::new(Level::Notice, "changes", lines));
        }
    }
}

/// Prints the changes like [`print_changes`], with whom each one breaks, the most serious first.
fn print_verdict(verdict: &Verdict, product: &Product, format: Format) {
    let findings = Findings::new(verdict, &product.sources, &str::to_owned);
    let since = verdict.step.old.clone().unwrap_or_default();
    match format {
        Format::Text => {
            let note = |finding: &Finding<'_>| {
                format!("{} [{}]", finding.with_operations(), finding.verdict())
            };
            let notes: Vec<String> = findings.changes.iter().map(note).collect();
            if !notes.is_empty() || !findings.has_changed_gaps {
                eprint!("{}", changes(&Changes { since, notes }));
            }
            if !findings.gaps.is_empty() {
                eprintln!(
                    "parts that were not compared: {}; run `counterpart diff` to list them",
                    findings.gaps.len()
                );
            }
            eprintln!("{}", render::escape(&verdict.step.to_string()));
        }
        Format::Json => findings.changes.iter().for_each(|finding| {
            let mut line = diff::json::change(finding);
            line["since"] = since.as_str().into();
            line["change"] = finding.with_operations().into();
            anstream::println!("{}", diff::json::to_text(&line));
        }),
        Format::Github => {
            let document = product.documents.first().cloned().unwrap_or_default();
            let new = diff::github::NewVersion { path: &document, sources: &product.sources };
            for mut annotation in diff::github::changes(&findings, new) {
                // A change alone does not fail these commands.
                annotation.level = Level::Warning;
                anstream::print!("{annotation}");
            }
        }
    }
}

/// `changes since version 1.0.0:`, and a line per change.
fn changes(changes: &Changes) -> String {
    let since = render::escape(&changes.since);
    if changes.notes.is_empty() {
        return format!("no changes since version {since}\n");
    }
    let mut text = format!("changes since version {since}:\n");
    for note in changes.notes.iter().take(LISTED_CHANGES) {
        text += &format!("  {}\n", render::escape(note));
    }
    let more = changes.notes.len().saturating_sub(LISTED_CHANGES);
    if more > 0 {
        text += &format!("  and {more} more; use `--format json` to list them all\n");
    }
    text
}

/// `5 of 7 operations are supported; 2 skipped, 1 warning`
fn summary(generation: &Generation) -> String {
    let diagnostics = &generation.product().diagnostics;
    // The last count has no noun, and would be read as one of operations.
    let noun = match diagnostics.count(Severity::Unsupported) {
        0 => "",
        1 => " feature",
        _ => " features",
    };
    let found = render::summary(diagnostics) + noun;
    let parts = [generation.summary().unwrap_or_default(), &found];
    let parts: Vec<&str> = parts.into_iter().filter(|part| !part.is_empty()).collect();
    parts.join("; ") + &failing_operations(diagnostics)
}

/// Returns a summary suffix such as `; 3 operations always fail`, or an empty string if none do.
fn failing_operations(diagnostics: &Diagnostics) -> String {
    let names = |kind: LossKind| -> BTreeSet<&String> {
        diagnostics.lost_parts().filter(|loss| loss.kind == kind).map(|loss| &loss.name).collect()
    };
    let failing = names(LossKind::Success).difference(&names(LossKind::Operation)).count();
    let text = counted_if_any(failing, "operation always fails", "operations always fail");
    text.map_or_default(|text| format!("; {text}"))
}

/// Runs the generator, and shows its present stage if the error stream is a terminal.
pub(crate) fn with_progress(build: &Build) -> Result<Generation, String> {
    let stream = std::io::stderr();
    let mut line = Line { out: stream.is_terminal().then_some(stream) };
    let mut generation = build.generate(&mut |stage| line.show(stage))?;
    private_files::refuse(&mut generation, Copied::Descriptions);
    Ok(generation)
}

/// A line with the present stage, which is removed on drop.
struct Line<W: Write> {
    /// `None` if the error stream is no terminal.
    out: Option<W>,
}

impl<W: Write> Line<W> {
    fn show(&mut self, stage: Stage) {
        let word = match stage {
            Stage::Load => "reading",
            Stage::Lower => "resolving",
            Stage::Check => "comparing",
            Stage::Emit => "generating",
        };
        // `\r` works in every terminal. A failure to show progress is not an error.
        if let Some(out) = &mut self.out {
            let _ = write!(out, "\r{:WIDTH$}", format!("{word} …")).and_then(|()| out.flush());
        }
    }
}

/// Columns that are overwritten; more than the longest line has.
const WIDTH: usize = 20;

impl<W: Write> Drop for Line<W> {
    fn drop(&mut self) {
        if let Some(out) = &mut self.out {
            let _ = write!(out, "\r{:WIDTH$}\r", "").and_then(|()| out.flush());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_progress_line_names_each_stage_and_is_removed() {
        let mut shown = Vec::new();
        let mut line = Line { out: Some(&mut shown) };
        for stage in [Stage::Load, Stage::Lower, Stage::Check, Stage::Emit] {
            line.show(stage);
        }
        drop(line);
        let shown = String::from_utf8(shown).unwrap();
        let lines: Vec<&str> = shown.split('\r').collect();
        assert!(
            lines.iter().all(|line| line.is_empty() || line.chars().count() == WIDTH),
            "{lines:?}"
        );
        let words: Vec<&str> = lines.iter().map(|line| line.trim_end()).collect();
        assert_eq!(words, ["", "reading …", "resolving …", "comparing …", "generating …", "", ""]);
    }

    #[test]
    fn there_is_no_progress_line_without_a_terminal() {
        let mut line = Line::<Vec<u8>> { out: None };
        line.show(Stage::Load);
        assert!(line.out.is_none());
    }
}
