//! The report for a terminal.

use counterpart_diagnostic::render::escape;

use super::example::Example;
use super::findings::{Finding, Findings, Group};

const RED: &str = "1;31";
const GREEN: &str = "1;32";
const YELLOW: &str = "1;33";
const CYAN: &str = "1;36";

pub(super) fn report(findings: &Findings<'_>) -> String {
    let mut blocks: Vec<String> = findings.changes.iter().map(change).collect();
    for gap in &findings.gaps {
        let location = gap.location.as_ref().map(|location| detail("-->", &location.to_string()));
        blocks.push(heading(CYAN, "not compared", &gap.sentence) + &location.unwrap_or_default());
    }
    blocks
        .extend(findings.unused.iter().map(|entry| heading(YELLOW, "warning", &entry.to_string())));
    blocks.push(format!("{}\n{}\n", findings.summary(), escape(&findings.step.to_string())));
    blocks.join("\n")
}

fn change(finding: &Finding<'_>) -> String {
    let colour = match finding.group() {
        _ if finding.fails() => RED,
        Group::Callers | Group::Public | Group::Others => YELLOW,
        Group::Compatible => GREEN,
    };
    let location = finding.location.as_ref().map(|location| ("-->", location.to_string()));
    let details = location.into_iter().chain(details(finding));
    let details: String = details.map(|(label, text)| detail(label, &text)).collect();
    heading(colour, &label(finding), &finding.sentence) + &details
}

/// `breaks callers (accepted)`
pub(super) fn label(finding: &Finding<'_>) -> String {
    let excuse = finding.excuse().map_or_default(|excuse| format!(" ({excuse})"));
    finding.verdict() + &excuse
}

/// The lines below the sentence of a change, each with its label.
pub(super) fn details(finding: &Finding<'_>) -> impl Iterator<Item = (&'static str, String)> {
    let details = [
        ("in:", finding.operations()),
        ("was valid:", finding.example.as_ref().map(request)),
        ("but now:", finding.example.as_ref().map(Example::violation)),
        ("exempted by:", finding.exemptions()),
        ("reason:", finding.accepted.clone().filter(|reason| !reason.is_empty())),
        ("id:", Some(finding.id.clone())),
    ];
    details.into_iter().filter_map(|(label, text)| Some((label, text?)))
}

fn request(example: &Example<'_>) -> String {
    example.value().into_iter().fold(example.request(), |request, value| request + " " + &value)
}

/// `anstream` removes the colour if the output is no terminal.
fn heading(colour: &str, label: &str, sentence: &str) -> String {
    format!("\u{1b}[{colour}m{label}\u{1b}[0m: {}\n", escape(sentence))
}

fn detail(label: &str, text: &str) -> String {
    format!("  {label} {}\n", escape(text))
}
