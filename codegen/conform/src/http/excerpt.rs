//! The start of a response, which a report shows as the server's own words.

use counterpart_values::names::is_secret;
use serde_json::{Value, json};

use super::client::{Client, Response};

/// Maximum number of characters of a body that are shown.
const LENGTH: usize = 300;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Excerpt {
    status: u16,
    /// One line without secrets. Other control characters are escaped when it is printed.
    body: String,
}

impl Excerpt {
    pub(super) fn new(response: &Response, client: &Client) -> Self {
        // Secrets are removed first, since a part of one would not be recognised.
        let text = without_secrets(response, client);

        let words = text.split_whitespace().flat_map(|word| " ".chars().chain(word.chars()));
        let mut characters = words.skip(1);
        let mut body: String = characters.by_ref().take(LENGTH).collect();
        if characters.next().is_some() {
            body.push('…');
        }
        Self { status: response.status, body }
    }

    /// `response 400: {"name": "letters only"}`
    pub(super) fn line(&self) -> String {
        match self.body.as_str() {
            "" => format!("response {} without a body", self.status),
            body => format!("response {}: {body}", self.status),
        }
    }

    pub(super) fn json(&self) -> Value {
        json!({ "status": self.status, "body": self.body })
    }
}

fn without_secrets(response: &Response, client: &Client) -> String {
    if let Some(original) = response.json() {
        let mut masked = original.clone();
        Mask { client, is_error: response.status >= 400 }.apply(&mut masked, "");
        // Otherwise the text stays as the server has written it, with its order of properties.
        if masked != original {
            return without_secret_pairs(&client.redact(&masked.to_string()));
        }
    }

    if response.body.iter().take(LENGTH).any(|byte| *byte == 0) {
        return format!("({} bytes that are not text)", response.body.len());
    }
    without_secret_pairs(&client.redact(&String::from_utf8_lossy(&response.body)))
}

/// Hides the values in a form or a URL such as `access_token=123&scope=all`.
fn without_secret_pairs(text: &str) -> String {
    let is_separator = |c: char| c.is_whitespace() || "&?;\"'<>".contains(c);
    let hide = |piece: &str| match piece.split_once('=') {
        Some((name, value)) if is_secret(name) && !value.starts_with(is_separator) => {
            let separator = value.trim_start_matches(|c| !is_separator(c));
            format!("{name}=***{separator}")
        }
        _ => piece.to_owned(),
    };
    // Only the start is shown, and a body may have megabytes.
    text.split_inclusive(is_separator).take(20 * LENGTH).map(hide).collect()
}

/// Hides the secrets in JSON: those of the user in any spelling, and those that the server issues.
struct Mask<'c> {
    client: &'c Client,
    is_error: bool,
}

impl Mask<'_> {
    /// `name` is that of the closest property, or of a secret one around it.
    fn apply(&self, value: &mut Value, name: &str) {
        match value {
            Value::Array(items) => items.iter_mut().for_each(|item| self.apply(item, name)),
            Value::Object(properties) => {
                for (inner, value) in properties {
                    self.apply(value, if is_secret(name) { name } else { inner });
                }
            }
            Value::String(text) => {
                // `{"password": "is too short"}` is the reason for a refusal.
                let is_sentence = self.is_error && text.split(' ').count() > 2;
                let is_hidden = is_secret(name) && !is_sentence;
                *text = if is_hidden { "***".to_owned() } else { self.client.redact(text) };
            }
            _ => {}
        }
    }
}
