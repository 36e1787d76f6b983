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
        Group::Callers | Group::Others => YELLOW,
        Group::Compatible => GREEN,
    };
    let accepted = finding.excuse().map(|excuse| format!(" ({excuse})")).unwrap_or_default();
    let details = [
        ("-->", finding.location.as_ref().map(ToString::to_string)),
        ("in:", finding.operations()),
        ("was valid:", finding.example.as_ref().map(request)),
        ("but now:", finding.example.as_ref().map(Example::violation)),
        ("exempt by:", finding.exemptions()),
        ("reason:", finding.accepted.clone().filter(|reason| !reason.is_empty())),
        ("id:", Some(finding.id.clone())),
    ];
    let details = details.into_iter().filter_map(|(label, text)| Some(detail(label, &text?)));
    heading(colour, &(finding.verdict() + &accepted), &finding.sentence)
        + &details.collect::<String>()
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
