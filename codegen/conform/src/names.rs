//! Guesses from names which values cannot be invented, and which requests may do harm.

use counterpart_model::Operation;
use counterpart_values::names::{has_word, is_id, is_secret, words};
use counterpart_values::resources::{is_reading, last_segment, template};

use crate::draft::Input;

/// Whether only the server knows the values that it accepts, whatever the schema allows.
pub(crate) fn is_opaque(name: &str) -> bool {
    is_id(name)
        || is_secret(name)
        || has_word(name, &["cursor", "token", "etag", "if", "marker", "continue", "mask"])
}

const REMOVALS: [&str; 17] = [
    "delete", "remove", "purge", "reset", "clear", "wipe", "destroy", "drop", "flush", "prune",
    "truncate", "restore", "revoke", "rotate", "logout", "signout", "shutdown",
];

/// The removals that rarely start the name of anything but an action, unlike `restore` or `drop`.
const DELETIONS: [&str; 6] = ["delete", "remove", "purge", "destroy", "wipe", "truncate"];

/// Whether a `POST` to a path with this last segment is likely to remove something.
pub(crate) fn is_destructive(segment: &str) -> bool {
    has_word(segment, &REMOVALS)
}

/// Whether even a `GET` is likely to remove something: `logout`, but not `restore-points`.
pub(crate) fn is_removal(segment: &str) -> bool {
    REMOVALS.contains(&words(segment).concat().as_str())
}

/// Whether the guard treats an operation as a read. `GET /logout` counts as a write.
pub(crate) fn counts_as_read(operation: &Operation) -> bool {
    is_reading(operation) && !is_removal(last_segment(operation))
}

/// Whether a path suggests that even a `GET` removes something: `/notes/delete/1` or `/deleteNote`,
/// but not `/notes/deleted`.
pub(crate) fn is_destructive_path(path: &str) -> bool {
    let mut segments = path.trim_end_matches('/').rsplit('/');
    segments.clone().any(is_removal)
        || segments.next().is_some_and(|last| starts_with_word(last, &DELETIONS))
}

/// Whether an operation has a safe method, but its path, ID or summary says that it removes data.
pub(crate) fn is_destructive_read(operation: &Operation) -> bool {
    // A summary is a sentence, so it may start with "Deletes".
    let summary = words(operation.docs.summary.as_deref().unwrap_or_default());
    let verb = summary.first().map_or("", |word| word.trim_end_matches('s'));
    is_reading(operation)
        && (is_destructive_path(&template(operation))
            || starts_with_word(&operation.names.wire, &DELETIONS)
            || DELETIONS.contains(&verb))
}

/// Whether an input is an optional parameter like `clear` or `deleteAfterReading`.
pub(crate) fn is_destructive_option(input: &Input<'_>) -> bool {
    input.is_parameter() && !input.is_required && is_destructive_name(input.name)
}

pub(crate) fn is_destructive_name(name: &str) -> bool {
    is_removal(name) || starts_with_word(name, &DELETIONS)
}

/// Whether a path segment or an operation ID names a query: `search`, `getNotes` or `notes:count`,
/// but not `erase-history` or `getOrCreateNote`.
pub(crate) fn is_query(name: &str) -> bool {
    let verbs = [
        "search", "query", "filter", "find", "lookup", "get", "list", "count", "paginate",
        "history",
    ];
    let method = name.rsplit(':').next().unwrap_or_default();
    starts_with_word(method, &verbs)
        && !has_word(name, &["create", "and", "or"])
        && !is_destructive(name)
}

/// Whether an operation's ID names a query. In `historyEmpty` for `/history/empty`, the first word
/// only names the resource.
pub(crate) fn has_query_id(operation: &Operation) -> bool {
    let id = &operation.names.wire;
    let path = template(operation);
    is_query(id)
        && !path.split('/').any(|segment| segment != "search" && starts_with_word(id, &[segment]))
}

fn starts_with_word(name: &str, among: &[&str]) -> bool {
    words(name).first().is_some_and(|word| among.contains(&word.as_str()))
}

/// Whether a `POST` to a path with this last segment is likely to change something that exists.
pub(crate) fn is_update(segment: &str) -> bool {
    let verbs = [
        "update",
        "change",
        "edit",
        "set",
        "replace",
        "cancel",
        "archive",
        "disable",
        "deactivate",
        "stop",
    ];
    let singletons = [
        "settings",
        "config",
        "configuration",
        "preferences",
        "profile",
        "password",
        "avatar",
        "me",
    ];
    has_word(segment, &verbs) || has_word(segment, &singletons)
}

/// Whether a `POST` to a path with this last segment is likely to create an account.
pub(crate) fn is_account(segment: &str) -> bool {
    let names = ["user", "users", "account", "accounts", "admins", "register", "signup"];
    names.contains(&words(segment).concat().as_str())
}
