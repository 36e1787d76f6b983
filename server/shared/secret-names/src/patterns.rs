//! Removal of text that looks like a secret.
//!
//! It guesses, so it's only for text that people read, never for IDs or stored values.

use std::sync::LazyLock;

use counterpart_core::redaction::replace_ranges;
use regex::{Captures, Regex};

use crate::{SECRET_WORDS, find_url_passwords, is_secret_name};

/// What follows the colon in permissions such as `secrets:read`.
const ACTIONS: [&str; 9] =
    ["*", "admin", "create", "delete", "get", "list", "read", "update", "write"];

/// The first words of a reference, and of what OpenTofu prints in place of a value.
const PLACEHOLDERS: [&str; 6] =
    ["${{", "(ephemeral", "(known", "(sensitive", "(sensitive)", "(write-only"];

/// A name with a word such as `password`, and the sign that assigns its value.
///
/// The word must end where a word of the name ends: `clientSecretId` has one, but `secretsmanager`
/// has none.
static NAME: LazyLock<Regex> = LazyLock::new(|| {
    // These patterns avoid `\w`: it has all letters of Unicode, which each command would have to
    // compile.
    let words = SECRET_WORDS.join("|").replace('_', "[_.-]?");
    let name = format!("[[:word:].-]*(?i:(?:{words})s?)(?:[A-Z0-9_.-][[:word:][:^ascii:].-]*)?");
    // `Pwd` only counts in a connection string, since `PWD` is also the working directory.
    expression(&format!(r#"(?P<name>{name}|;(?i:pwd))(?P<sign>["']?\s*[:=]\s*)"#))
});

static VALUE: LazyLock<Regex> =
    LazyLock::new(|| expression(r#"^(?i:(?:bearer|basic)\s+)?(?:"[^"]*"?|'[^']*'?|[^\s,;&"']+)"#));

/// Secrets that need no name. The text before them is in a group.
static UNNAMED: LazyLock<Regex> = LazyLock::new(|| {
    let patterns = [
        r"(?P<bearer>\b(?i:bearer)\s+)[[:word:].~+/=-]{8,}",
        r"\beyJ[[:word:]-]+\.[[:word:]-]+\.[[:word:]-]*",
        r"\b(?:AKIA|ASIA)[A-Z0-9]{16}\b",
    ];
    expression(&patterns.join("|"))
});

/// Replaces values that belong to names such as `password`, passwords in URLs, and well-known kinds
/// of tokens.
///
/// Amazon Resource Names, hosts with their ports, and names of permissions stay, even if they
/// contain such a name.
pub fn redact_patterns(text: &str, mask: &str) -> String {
    let text = redact_named(text, mask);
    let text = replace_ranges(&text, find_url_passwords(&text), mask);
    let replacement = |found: &Captures<'_>| {
        format!("{}{mask}", found.name("bearer").map_or("", |before| before.as_str()))
    };
    UNNAMED.replace_all(&text, replacement).into_owned()
}

fn redact_named(text: &str, mask: &str) -> String {
    let mut redacted = String::new();
    let mut rest = text;
    while let Some(found) = NAME.captures(rest) {
        let whole = found.get_match();
        redacted.push_str(&rest[..whole.start()]);
        rest = &rest[whole.end()..];
        let value = VALUE.find(rest).map_or("", |value| value.as_str());
        let guess = Guess { before: &redacted, name: &found["name"], sign: &found["sign"], value };
        let is_secret = guess.is_secret();
        redacted.push_str(whole.as_str());
        if is_secret {
            redacted.push_str(mask);
            rest = &rest[value.len()..];
        }
    }
    redacted + rest
}

/// Text that could be the assignment of a secret.
struct Guess<'t> {
    before: &'t str,
    name: &'t str,
    sign: &'t str,
    value: &'t str,
}

impl Guess<'_> {
    fn is_secret(&self) -> bool {
        if self.value.is_empty() || self.value.trim_start_matches(['"', '\'']).starts_with("arn:") {
            return false;
        }
        if PLACEHOLDERS.contains(&self.value) {
            return false;
        }
        // `=` and the keys of JSON always assign. A colon also joins the parts of names, and ends
        // them in sentences.
        let Some(space) = self.sign.strip_prefix(':') else { return true };
        let is_part_of_name = self.before.ends_with([':', '/', '@']);
        let last_label = self.name.rsplit('.').next().unwrap_or_default();
        let is_host = self.name.matches('.').count() >= 2 && !is_secret_name(last_label);
        !(is_part_of_name || is_host || space.is_empty() && (self.is_port() || self.is_action()))
    }

    fn is_port(&self) -> bool {
        let port =
            self.value.split(['/', ':', ')', '`']).next().unwrap_or_default().trim_end_matches('.');
        // Go prints a structure as `{Password:1234}`.
        port.parse::<u16>().is_ok() && !self.name.to_ascii_lowercase().contains("pass")
    }

    fn is_action(&self) -> bool {
        ACTIONS.contains(&self.value.trim_end_matches(['.', ':', ')', ']', '`']))
    }
}

fn expression(pattern: &str) -> Regex {
    Regex::new(pattern).expect("a test uses the expression")
}

#[cfg(test)]
mod tests {
    fn redact(text: &str) -> String {
        super::redact_patterns(text, "[redacted]")
    }

    #[test]
    fn secrets_are_replaced() {
        for (text, expected) in [
            ("DB_PASSWORD=hunter2 port=5", "DB_PASSWORD=[redacted] port=5"),
            (
                "PGPASSWORD=8443 secret_key_base: abc",
                "PGPASSWORD=[redacted] secret_key_base: [redacted]",
            ),
            (
                "{User:app Password:1234 AccessKeyId:abc }",
                "{User:app Password:[redacted] AccessKeyId:[redacted] }",
            ),
            ("spring.datasource.password: abc", "spring.datasource.password: [redacted]"),
            (r#"{"apiKey": "two words", "a": 1}"#, r#"{"apiKey": [redacted], "a": 1}"#),
            ("Authorization: Bearer abc.def", "Authorization: [redacted]"),
            ("sent bearer abcdefgh12", "sent bearer [redacted]"),
            ("postgres://app:hunter2@db/shop", "postgres://app:[redacted]@db/shop"),
            ("https://access-token:abc@git.example", "https://access-token:[redacted]@git.example"),
            (
                "https://token.example:8443/x?token=abc",
                "https://token.example:8443/x?token=[redacted]",
            ),
            ("key AKIAIOSFODNN7EXAMPLE", "key [redacted]"),
            ("got eyJhbGci.eyJzdWIi.c2ln", "got [redacted]"),
            (
                "passphrase=a access-key=b key=c",
                "passphrase=[redacted] access-key=[redacted] key=c",
            ),
            ("ältere_password_für_db=abc", "ältere_password_für_db=[redacted]"),
            ("Server=h;Pwd=abc;Port=1 PWD=/srv", "Server=h;Pwd=[redacted];Port=1 PWD=/srv"),
            ("token='cut off", "token=[redacted]"),
        ] {
            assert_eq!(redact(text), expected);
            assert_eq!(redact(expected), expected);
        }
    }

    #[test]
    fn names_of_resources_hosts_and_permissions_stay() {
        for text in [
            "the secret was not found",
            "arn:aws:secretsmanager:eu-central-1:123456789012:secret:db",
            "arn:aws:secretsmanager:eu-central-1:123456789012:secret:prod/db-password: not found",
            "SecretId=arn:aws:secretsmanager:eu-central-1:123456789012:secret:db",
            "https://token.shop.example:8443/x",
            "dial tcp token-service:8443: connection refused",
            "lookup token.shop.example: no such host",
            "not authorized to perform secretsmanager:GetSecretValue",
            "sts:GetSessionToken: access denied",
            "secretmanager.versions.access: denied",
            "the scopes secrets:read and token:* are missing",
            "password:",
            "password=${{ db.password }}",
        ] {
            assert_eq!(redact(text), text);
        }
    }
}
