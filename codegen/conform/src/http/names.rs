//! Guesses the meaning of parameters, properties and path segments from their names.

use std::sync::LazyLock;

use counterpart_values::names::words;

/// The stems of the properties that commonly identify a resource.
static NAMES: LazyLock<[String; 11]> = LazyLock::new(|| {
    [
        "name",
        "slug",
        "key",
        "code",
        "handle",
        "alias",
        "login",
        "username",
        "email",
        "sku",
        "identifier",
    ]
    .map(stem)
});

pub(super) fn has_word(name: &str, among: &[&str]) -> bool {
    words(name).iter().any(|word| among.contains(&word.as_str()))
}

/// A form in which the spellings, the singular and the plural of a name are equal.
pub(super) fn stem(name: &str) -> String {
    words(name).iter().map(|word| singular(word)).collect()
}

/// Need not be a word, as long as singular and plural agree: `box` for `boxes`, and `hous` for
/// `house` and `houses`.
fn singular(word: &str) -> String {
    let stem = word.trim_end_matches(['s', 'e']);
    match stem.strip_suffix('y') {
        Some(start) => format!("{start}i"),
        None if stem.is_empty() => word.to_owned(),
        None => stem.to_owned(),
    }
}

pub(super) fn is_id(name: &str) -> bool {
    words(name)
        .last()
        .is_some_and(|word| ["id", "ids", "uuid", "guid", "ref"].contains(&word.as_str()))
}

pub(super) fn is_name(name: &str) -> bool {
    NAMES.contains(&stem(name))
}

pub(super) fn is_secret(name: &str) -> bool {
    let secret = [
        "token",
        "secret",
        "password",
        "key",
        "apikey",
        "signature",
        "session",
        "jwt",
        "authorization",
    ];
    has_word(name, &secret) && !has_word(name, &["next", "page", "continuation"])
}

/// Whether only the server knows the values that it accepts, whatever the schema allows.
pub(super) fn is_opaque(name: &str) -> bool {
    is_id(name)
        || is_secret(name)
        || has_word(name, &["cursor", "token", "etag", "if", "marker", "continue"])
}

const REMOVALS: [&str; 17] = [
    "delete", "remove", "purge", "reset", "clear", "wipe", "destroy", "drop", "flush", "prune",
    "truncate", "restore", "revoke", "rotate", "logout", "signout", "shutdown",
];

/// Whether a `POST` to a path with this last segment is likely to remove something.
pub(super) fn is_destructive(segment: &str) -> bool {
    has_word(segment, &REMOVALS)
}

/// Whether even a `GET` is likely to remove something: `logout`, but not `restore-points`.
pub(super) fn is_removal(segment: &str) -> bool {
    REMOVALS.contains(&words(segment).concat().as_str())
}

/// Whether a `POST` to a path with this last segment is likely to change something that exists.
pub(super) fn is_update(segment: &str) -> bool {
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
