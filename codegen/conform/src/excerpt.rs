//! The start of a response, or its wrong part, which a report shows as the server's own words.

use counterpart_core::formats::json_pointer::unescape;
use counterpart_values::bodies::WrongPart;
use counterpart_values::names::is_secret;
use serde_json::{Value, json};

use crate::client::{Client, Response};

/// Maximum number of characters of a body that are shown.
const LENGTH: usize = 300;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Excerpt {
    status: u16,
    /// One line without secrets. Other control characters are escaped when it is printed.
    body: String,
    /// The pointer to a wrong part of the body, and its value in the same form.
    part: Option<(String, String)>,
}

impl Excerpt {
    pub(crate) fn new(response: &Response, part: Option<&WrongPart>, client: &Client) -> Self {
        let mask = Mask { client, is_error: response.status >= 400 };
        // Secrets are removed first, since a part of one would not be recognised.
        let body = shortened(&without_secrets(response, &mask));

        let part = part.map(|WrongPart { pointer, value }| {
            let secret = pointer.split('/').map(unescape).find(|name| is_secret(name));
            let mut value = value.clone();
            mask.apply(&mut value, &secret.unwrap_or_default());
            (client.redact(pointer), shortened(&mask.text(&value.to_string())))
        });
        Self { status: response.status, body, part }
    }

    /// `response 400: {"name": "letters only"}`, or ``response 200 at `/3/state`: "archived"``
    pub(crate) fn line(&self) -> String {
        match (&self.part, self.body.as_str()) {
            (Some((pointer, value)), _) => {
                format!("response {} at `{pointer}`: {value}", self.status)
            }
            (None, "") => format!("response {} with no body", self.status),
            (None, body) => format!("response {}: {body}", self.status),
        }
    }

    pub(crate) fn json(&self) -> Value {
        let Self { status, body, part } = self;
        match part {
            Some((pointer, value)) => {
                json!({ "status": status, "body": body, "pointer": pointer, "value": value })
            }
            None => json!({ "status": status, "body": body }),
        }
    }
}

/// The start of a text, on one line.
fn shortened(text: &str) -> String {
    let words = text.split_whitespace().flat_map(|word| " ".chars().chain(word.chars()));
    let mut characters = words.skip(1);
    let mut start: String = characters.by_ref().take(LENGTH).collect();
    if characters.next().is_some() {
        start.push('…');
    }
    start
}

fn without_secrets(response: &Response, mask: &Mask<'_>) -> String {
    if let Some(original) = response.json() {
        let mut masked = original.clone();
        mask.apply(&mut masked, "");
        // Otherwise the text stays as the server has written it, with its order of properties.
        if masked != original {
            return mask.text(&masked.to_string());
        }
    }

    if response.body.iter().take(LENGTH).any(|byte| *byte == 0) {
        return format!("({} bytes of binary data)", response.body.len());
    }
    mask.text(&String::from_utf8_lossy(&response.body))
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
    fn text(&self, text: &str) -> String {
        without_secret_pairs(&self.client.redact(text))
    }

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
