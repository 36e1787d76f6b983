//! Guesses the meaning of parameters, properties and path segments from their names.

use std::sync::LazyLock;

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

/// The words of a name in lower case: `owner` and `id` for `ownerId`, `owner_id` and `Owner-ID`.
pub fn words(name: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut after_lower = false;
    for c in name.chars() {
        if c.is_uppercase() && after_lower {
            spaced.push(' ');
        }
        after_lower = c.is_lowercase() || c.is_numeric();
        spaced.extend(c.to_lowercase().map(|c| if c.is_alphanumeric() { c } else { ' ' }));
    }
    spaced.split_whitespace().map(str::to_owned).collect()
}

/// Whether one of the [`words`] of a name is among these.
pub fn has_word(name: &str, among: &[&str]) -> bool {
    words(name).iter().any(|word| among.contains(&word.as_str()))
}

/// A form in which the spellings, the singular and the plural of a name are equal.
pub fn stem(name: &str) -> String {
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

/// Whether a name is that of an id or a reference: `id`, `ownerIds` or `parent_ref`.
pub fn is_id(name: &str) -> bool {
    words(name)
        .last()
        .is_some_and(|word| ["id", "ids", "uuid", "guid", "ref"].contains(&word.as_str()))
}

/// Whether a property commonly identifies a resource, as `name` and `slug` do.
pub fn is_name(name: &str) -> bool {
    NAMES.contains(&stem(name))
}

/// Whether a value may be a credential. The token of a page is none.
pub fn is_secret(name: &str) -> bool {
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
