//! Texts that must not appear in logs, events and errors.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::{PoisonError, RwLock};

use counterpart_core::redaction::{redact, secret_forms};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

const REPLACEMENT: &str = "[redacted]";

/// Shorter parts of a secret, such as the line `}`, are too common to replace.
const MIN_PART: usize = 8;

/// All secrets of this process.
static KNOWN: RwLock<BTreeSet<String>> = RwLock::new(BTreeSet::new());

/// A text that is removed from the log and from errors, even if it is part of a message of the
/// cloud.
///
/// Use it in the types of [`settings`](crate::settings) and [`State`](crate::State). It is known to
/// the log as soon as it is read.
///
/// ```
/// use counterpart_plugin_sdk::{Secret, redacted};
///
/// let password: Secret = serde_json::from_str(r#""correct horse""#)?;
/// assert_eq!(format!("{password:?}"), "[redacted]");
/// assert_eq!(redacted("login failed: correct horse"), "login failed: [redacted]");
/// assert_eq!(password.reveal(), "correct horse");
/// # Ok::<(), serde_json::Error>(())
/// ```
#[derive(Clone, PartialEq, Eq)]
pub struct Secret(String);

impl Secret {
    /// Makes a secret of a text.
    pub fn new(text: impl Into<String>) -> Self {
        let text = text.into();
        let forms = secret_forms(&text, MIN_PART);
        KNOWN.write().unwrap_or_else(PoisonError::into_inner).extend(forms);
        Self(text)
    }

    /// The text itself.
    pub fn reveal(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(REPLACEMENT)
    }
}

impl<'de> Deserialize<'de> for Secret {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer).map(Self::new)
    }
}

/// Writes the text itself, for the state of a stack.
impl Serialize for Secret {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.0)
    }
}

/// Replaces every [`Secret`] of this process in a text. Use it for texts from elsewhere that become
/// part of an event or a response. It is applied automatically to the log, to errors, and to events
/// of the module [`event`](crate::event).
///
/// Use it only for free text, not for IDs and plain outputs: callers need those unchanged.
pub fn redacted(text: &str) -> String {
    let known = KNOWN.read().unwrap_or_else(PoisonError::into_inner);
    redact(text, known.iter(), REPLACEMENT)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn secrets_are_replaced_in_any_form() {
        let secrets = ["abc-secret", "abc-secret-and-more", "two\n\"lines\""].map(Secret::new);
        assert_eq!(redacted("abc-secret-and-more, abc-secret!"), "[redacted], [redacted]!");
        assert_eq!(redacted(&format!("{:?}", secrets[2].reveal())), "\"[redacted]\"");
        Secret::new("{\n  second line of a key\n}");
        assert_eq!(redacted("} second line of a key"), "} [redacted]");
        Secret::new(r#"{"key":"blue-otter-42","user":"shop"}"#);
        assert_eq!(redacted("shop rejected blue-otter-42"), "shop rejected [redacted]");
        Secret::new("");
        assert_eq!(redacted("nothing"), "nothing");
    }
}
