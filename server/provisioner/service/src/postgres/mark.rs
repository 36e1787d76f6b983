//! The line in the comment of a database or role that tells that it is ours:
//!
//! ```text
//! Managed by counterpart-provisioner as shop_db_0925…; connection limit 20
//! ```
//!
//! The name keeps a copy under another name from counting as ours. The limit is the one that was
//! last applied. Other lines of the comment belong to the users, and are kept.

use itertools::Itertools;

const PREFIX: &str = "Managed by counterpart-provisioner as ";
const LIMIT: &str = "; connection limit ";

pub(super) fn is_marked(comment: &str, name: &str) -> bool {
    find(comment, name).is_some()
}

pub(super) fn applied_limit(comment: &str, name: &str) -> Option<i32> {
    find(comment, name)?.strip_prefix(LIMIT)?.parse().ok()
}

/// The comment with a mark, which replaces earlier ones.
pub(super) fn with_mark(comment: &str, name: &str, limit: Option<i32>) -> String {
    let mark = format!("{PREFIX}{name}{}", limit.map_or_default(|limit| format!("{LIMIT}{limit}")));
    let others = comment.lines().filter(|line| !line.starts_with(PREFIX));
    others.chain([mark.as_str()]).join("\n")
}

/// What follows the name in its mark.
fn find<'c>(comment: &'c str, name: &str) -> Option<&'c str> {
    let mut rests =
        comment.lines().filter_map(|line| line.strip_prefix(PREFIX)?.strip_prefix(name));
    rests.find(|rest| rest.is_empty() || rest.starts_with(LIMIT))
}
