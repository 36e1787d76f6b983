//! Lists of names in messages and reports.

/// `a, b and c`
pub(crate) fn listed<'n>(names: impl IntoIterator<Item = &'n String>) -> String {
    let names: Vec<&str> = names.into_iter().map(String::as_str).collect();
    match names.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{} and {last}", others.join(", ")),
        _ => names.concat(),
    }
}

/// The first `limit` lines, and one that counts the rest.
pub(crate) fn abridged(mut lines: impl Iterator<Item = String>, limit: usize) -> Vec<String> {
    let mut shown: Vec<String> = lines.by_ref().take(limit).collect();
    if let count @ 1.. = lines.count() {
        shown.push(format!("and {count} more (use `--format json` to list all)"));
    }
    shown
}
