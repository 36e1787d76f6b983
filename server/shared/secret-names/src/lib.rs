//! Recognizes the names of settings whose values are secrets, and passwords in URLs.
//!
//! ```
//! use counterpart_secret_names::is_secret_name;
//!
//! assert!(is_secret_name("AWS_ACCESS_KEY_ID"));
//! assert!(!is_secret_name("partition_key"));
//! ```

#![warn(missing_docs)]

mod look_alikes;
#[cfg(feature = "patterns")]
mod patterns;

use std::ops::Range;

pub use self::look_alikes::{
    UNEXPANDED_SECRET, has_reference_as_password, is_variable_name, looks_like_reference,
};
#[cfg(feature = "patterns")]
pub use self::patterns::redact_patterns;

/// A name is that of a secret if it contains one of these, in any case. `_` also matches `-`, `.`
/// and nothing.
pub const SECRET_WORDS: &[&str] = &[
    "access_key",
    "api_key",
    "authorization",
    "credential",
    "encryption_key",
    "passphrase",
    "passwd",
    "password",
    "private_key",
    "private_pem",
    "secret",
    "signing_key",
    "token",
];

/// A shorter secret is not removed from messages, since it would also be found in ordinary words.
pub const MIN_SECRET: usize = 4;

/// Whether a name contains one of the [`SECRET_WORDS`].
pub fn is_secret_name(name: &str) -> bool {
    let name = name.to_lowercase().replace(['-', '.'], "_");
    SECRET_WORDS.iter().any(|word| name.contains(word) || name.contains(&word.replace('_', "")))
}

/// Returns the byte range of the password in each `://USER:PASSWORD@` in a text.
pub fn find_url_passwords(text: &str) -> Vec<Range<usize>> {
    let find_password = |(offset, separator): (usize, &str)| {
        let start = offset + separator.len();
        let rest = &text[start..];
        let end = rest.find(|c: char| c == '@' || c == '/' || c.is_whitespace())?;
        let colon = rest[..end].find(':').filter(|_| rest[end..].starts_with('@'))?;
        Some(start + colon + 1..start + end).filter(|password| !password.is_empty())
    };
    text.match_indices("://").filter_map(find_password).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_passwords_of_urls_are_found() {
        let text =
            "pg://ü:a:b@h/db redis://:c@h ssh://git@h:22 http://h:80/@me pg://u:@h a://b:c d@e";
        let found: Vec<_> = find_url_passwords(text).into_iter().map(|it| &text[it]).collect();
        assert_eq!(found, ["a:b", "c"]);
    }

    #[test]
    fn names_are_recognized_in_every_spelling() {
        for name in [
            "access_key",
            "accessKeyId",
            "api-key",
            "api.key",
            "APIKEY",
            "Authorization",
            "credentials",
            "encryptionKey",
            "ssh_passphrase",
            "passwd",
            "DB_PASSWORD",
            "private-key",
            "clientSecret",
            "signing_key",
            "refresh_token",
        ] {
            assert!(is_secret_name(name), "{name}");
        }
        for name in ["", "author", "keyspace", "partition_key", "passes", "route_to_kenya"] {
            assert!(!is_secret_name(name), "{name}");
        }
    }
}
