//! The report for a comment on a pull request.
//!
//! Text of a contract is only written in code spans. Backslashes would stop markup, but not the
//! mentions, references to issues and links that GitHub finds in the rendered text.

use counterpart_diagnostic::render::escape;

use super::findings::{Finding, Findings, Group};
use crate::report::counted;

/// GitHub rejects comments of more than 65,536 characters. The rest is left for the end of the
/// report and for text that a workflow adds.
pub(super) const MAX_BYTES: usize = 60_000;

/// Longer sentences and values are cut off, so that a single one cannot fill the comment.
const MAX_CHARACTERS: usize = 500;

pub(super) fn report(findings: &Findings<'_>, max_bytes: usize) -> String {
    let changes = findings.changes.iter().map(|one| (section(one, findings), change(one)));
    let gaps = findings.gaps.iter().map(|gap| {
        let location =
            gap.location.as_ref().map(|location| format!(" ({})", code(&location.to_string())));
        ("Not compared", format!("- {}{}\n", sentence(&gap.sentence), location.unwrap_or_default()))
    });
    let unused = findings
        .unused
        .iter()
        .map(|entry| ("Unused entries", format!("- {}\n", sentence(&entry.to_string()))));
    let mut items = changes.chain(gaps).chain(unused);

    let mut text = format!("## API changes\n\n{}\n", findings.summary());
    let mut last_section = "";
    while let Some((section, item)) = items.next() {
        if text.len() + item.len() > max_bytes {
            let rest = counted(1 + items.count(), "more entry does", "more entries do");
            text += &format!(
                "\n{rest} not fit in this comment; run `counterpart diff` for the full list.\n"
            );
            break;
        }
        if std::mem::replace(&mut last_section, section) != section {
            text += &format!("\n### {section}\n\n");
        }
        text += &item;
    }
    text + &format!("\n{}\n", sentence(&findings.step.to_string()))
}

fn section(finding: &Finding<'_>, findings: &Findings<'_>) -> &'static str {
    match finding.group() {
        _ if finding.fails() && findings.is_advisory => "Breaking",
        _ if finding.fails() => "Needs acceptance",
        _ if !finding.exempt_by.is_empty() => "Exempt",
        _ if finding.accepted.is_some() => "Accepted",
        Group::Public => "Now public",
        Group::Callers | Group::Others | Group::Compatible => "No action needed",
    }
}

fn change(finding: &Finding<'_>) -> String {
    let operations = finding.operations().map(|operations| format!("in {}", code(&operations)));
    let location =
        finding.location.as_ref().map(|location| format!("at {}", code(&location.to_string())));
    let place: Vec<String> = operations.into_iter().chain(location).collect();
    let details = [
        (!place.is_empty()).then(|| place.join(" ")),
        finding.example.as_ref().map(|example| {
            let value = example.value().map_or_default(|value| format!(" {}", code(&value)));
            format!("was valid: {}{value}", sentence(&example.request()))
        }),
        finding
            .example
            .as_ref()
            .map(|example| format!("but now: {}", sentence(&example.violation()))),
        finding.exemptions().map(|lines| format!("exempted by: {}", code(&lines))),
        finding
            .accepted
            .as_ref()
            .filter(|reason| !reason.is_empty())
            .map(|reason| format!("reason: {}", sentence(reason))),
        finding.needs_attention().then(|| format!("id: {}", code(&finding.id))),
    ];
    let first = format!("- **{}**: {}\n", finding.verdict(), sentence(&finding.sentence));
    details.into_iter().flatten().fold(first, |text, detail| text + "  - " + &detail + "\n")
}

/// Keeps the code spans of a sentence, and makes one of each other word that could have a meaning
/// for GitHub. A name in the contract can itself contain a backtick; the whole sentence is then one
/// span, so that no character is lost.
pub(super) fn sentence(text: &str) -> String {
    let text = shortened(text);
    if !can_be_split(&text) {
        return code(&text);
    }
    let mut written = String::new();
    let mut pending = String::new();
    let mut add = |code_part: &str, plain: &str| {
        // Adjacent spans are joined, since their backticks would run together.
        pending += code_part;
        if !plain.is_empty() {
            written += &(code(&std::mem::take(&mut pending)) + plain);
        }
    };
    for (at, part) in text.split('`').enumerate() {
        if at % 2 == 1 {
            add(part, "");
            continue;
        }
        for word in part.split_inclusive(' ') {
            let (core, end) =
                word.split_at(word.trim_end_matches([' ', ',', '.', ';', ':', ')']).len());
            if is_plain(core.trim_start_matches('(')) { add("", word) } else { add(core, end) }
        }
    }
    written + &code(&pending)
}

/// Returns true if all backticks of a sentence enclose names, and Markdown would keep the spaces
/// between them.
fn can_be_split(sentence: &str) -> bool {
    let parts: Vec<&str> = sentence.split('`').collect();
    let is_regular = |(at, part): (usize, &&str)| {
        if at % 2 == 1 {
            return !part.is_empty();
        }
        let is_first = at == 0;
        let is_last = at + 1 == parts.len();
        let follows_name =
            part.starts_with([' ', ',', '.', ';', ':', ')']) || (is_last && part.is_empty());
        // Values are JSON, so an open quotation mark means that the next backtick is a part of a
        // string.
        let is_outside_string = part.matches('"').count().is_multiple_of(2);
        let precedes_name =
            (part.ends_with([' ', '(']) && is_outside_string) || (is_first && part.is_empty());
        (is_first || follows_name) && (is_last || precedes_name) && !part.contains("  ")
    };
    parts.len() % 2 == 1 && parts.iter().enumerate().all(is_regular)
}

fn is_plain(word: &str) -> bool {
    word.chars().all(char::is_alphabetic)
        || word.chars().all(|found| found.is_ascii_digit() || found == '.')
}

/// A code span, whose fence is longer than any run of backticks in it.
pub(super) fn code(text: &str) -> String {
    let text = escape(&shortened(text)).into_owned();
    match text.split(|found| found != '`').map(str::len).max().unwrap_or(0) {
        _ if text.is_empty() => text,
        // Markdown removes one space from each end if both have one.
        0 if text.starts_with(' ') && text.ends_with(' ') && !text.trim().is_empty() => {
            format!("` {text} `")
        }
        0 => format!("`{text}`"),
        longest => format!("{fence} {text} {fence}", fence = "`".repeat(longest + 1)),
    }
}

fn shortened(text: &str) -> String {
    let mut characters = text.chars();
    let start: String = characters.by_ref().take(MAX_CHARACTERS).collect();
    if characters.next().is_some() { start + "…" } else { start }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_of_a_contract_has_no_meaning_as_markup() {
        let cases = [
            (
                "property `a_b`: length changed from 9 to 3.5",
                "property `a_b`: length changed from 9 to 3.5",
            ),
            (
                "value `a` @team #1 <img src=x> `b` was added",
                "value `a` `@team` `#1` `<img` `src=x>` `b` was added",
            ),
            (
                "[x](https://example.com) www.example.com, :tada:",
                "`[x](https://example.com`) `www.example.com`, `:tada`:",
            ),
            ("`a`*`b` and `open", "`` `a`*`b` and `open ``"),
            ("``\n# title", "``` ``\\u{a}# title ```"),
            ("pattern `^[^`]+$` was added", "`` pattern `^[^`]+$` was added ``"),
            ("pattern `^[`]a[`]$` was added", "`` pattern `^[`]a[`]$` was added ``"),
            ("value \"run `ls` now\" was added", "`` value \"run `ls` now\" was added ``"),
            ("value \"a  b\" was added", "`value \"a  b\" was added`"),
            ("pattern ` a ` was added", "pattern `  a  ` was added"),
        ];
        for (text, expected) in cases {
            assert_eq!(sentence(text), expected);
        }
        assert_eq!(code("a``b`"), "``` a``b` ```");
    }
}
