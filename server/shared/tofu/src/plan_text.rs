//! Prepares the text of `tofu show` for a reviewer.
//!
//! OpenTofu hides what is marked as sensitive, but a provider can copy a secret into an attribute
//! without that mark, as `terraform_data` does with `output`. So the known secrets are removed too,
//! in the forms in which the text has them.

use std::collections::BTreeSet;
use std::ops::Range;

use counterpart_core::redaction::{find_secrets, replace_ranges, secret_forms};

use crate::secrets::{DISTINCTIVE_LENGTH, Secrets};

pub(crate) fn for_review(shown: &str, secrets: &Secrets) -> String {
    let forms = printed_forms(secrets);
    let lines: Vec<String> = shown.lines().map(|line| hide(line, &forms)).collect();
    lines.join("\n").trim_matches('\n').to_owned()
}

/// Returns the secrets' forms, including even the shortest parts, which [`hide`] handles.
fn printed_forms(secrets: &Secrets) -> BTreeSet<String> {
    secrets
        .texts()
        .flat_map(|secret| secret_forms(secret, 1))
        .map(|form| form.trim().to_owned())
        // A line such as `}` reveals nothing, and is part of the plan's own syntax.
        .filter(|form| form.len() >= DISTINCTIVE_LENGTH || form.contains(char::is_alphanumeric))
        .collect()
}

/// Redacts one line. A short secret, such as the number 1, is only hidden as a whole word in a
/// value. Hiding it everywhere would garble names and counts, which would give it away.
fn hide(line: &str, secrets: &BTreeSet<String>) -> String {
    let value_start = value_start(line);
    let mut found = find_secrets(line, secrets);
    found.retain(|range| {
        range.len() >= DISTINCTIVE_LENGTH || range.start >= value_start && is_word(line, range)
    });
    replace_ranges(line, found, "(sensitive)")
}

/// Where the values of a line begin. Lines in a list or in a text of several lines have no name.
fn value_start(line: &str) -> usize {
    let content = line.trim_start();
    let is_comment = content.starts_with("# (") || line.starts_with("  # ");
    if is_comment || !line.starts_with(' ') {
        return line.len();
    }

    let is_name = |name: &str| !name.contains('"');
    line.split_once(" = ").filter(|(name, _)| is_name(name)).map_or(0, |(name, _)| name.len())
}

fn is_word(line: &str, range: &Range<usize>) -> bool {
    !line[..range.start].ends_with(char::is_alphanumeric)
        && !line[range.end..].starts_with(char::is_alphanumeric)
}
