//! A rejected token, as the log describes it.

use super::token_error::TokenError;
use serde_json::Value;

/// The number of characters of an issuer or audience that the log shows.
const MAX_SHOWN: usize = 200;

/// A [`TokenError`], with the values that didn't match, such as the issuer or audience.
#[derive(Debug)]
pub struct Rejection {
    pub error: TokenError,
    mismatch: Option<Mismatch>,
}

/// Both texts are escaped and shortened.
#[derive(Debug)]
struct Mismatch {
    received: String,
    expected: String,
}

impl Rejection {
    pub(crate) fn mismatch(error: TokenError, received: Option<&Value>, expected: &str) -> Self {
        let received = shown(&received.map_or_else(|| "(none)".to_owned(), plain_text));
        Self { error, mismatch: Some(Mismatch { received, expected: shown(expected) }) }
    }

    /// The token's issuer or audience, if that's why it was rejected.
    pub fn received(&self) -> Option<&str> {
        self.mismatch.as_ref().map(|values| values.received.as_str())
    }

    /// The value that [`received`](Self::received) should have been.
    pub fn expected(&self) -> Option<&str> {
        self.mismatch.as_ref().map(|values| values.expected.as_str())
    }
}

impl From<TokenError> for Rejection {
    fn from(error: TokenError) -> Self {
        Self { error, mismatch: None }
    }
}

/// Writes a claim without JSON's quotes, which the log would have to escape.
fn plain_text(claim: &Value) -> String {
    match claim {
        Value::String(text) => text.clone(),
        Value::Array(items) => {
            format!("[{}]", items.iter().map(plain_text).collect::<Vec<_>>().join(", "))
        }
        other => other.to_string(),
    }
}

fn shown(text: &str) -> String {
    let mut characters = text.chars();
    let start: String = characters.by_ref().take(MAX_SHOWN).collect();
    let ellipsis = if characters.next().is_some() { "…" } else { "" };
    format!("{}{ellipsis}", start.escape_debug())
}
