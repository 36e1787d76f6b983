//! `--format accepted`: lines for the file of accepted changes.

use counterpart_diagnostic::render::escape;

use super::accepted::entry;
use super::findings::Findings;

/// The [entries](of_failures), and a comment for each exempt change.
pub(super) fn report(findings: &Findings<'_>) -> String {
    let exempt = findings.changes.iter().filter_map(|finding| {
        Some(format!(
            "# exempted by {}: {}\n",
            escape(&finding.exemptions()?),
            escape(&finding.with_operations())
        ))
    });
    std::iter::once(of_failures(findings)).chain(exempt).collect()
}

/// An entry for each change that fails the command, below a comment that describes it.
pub(super) fn of_failures(findings: &Findings<'_>) -> String {
    let is_word = |version: &&str| {
        version.chars().all(|found| found.is_alphanumeric() || ".-_+".contains(found))
    };
    let version = findings
        .step
        .old
        .as_deref()
        .filter(is_word)
        .map_or_default(|version| format!("@{version}"));
    let failing = findings.changes.iter().filter(|finding| finding.fails());
    failing
        .map(|finding| entry(&finding.with_operations(), &format!("{}{version}", finding.id)))
        .collect()
}
