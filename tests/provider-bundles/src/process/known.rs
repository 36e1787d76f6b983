//! Values that no log may contain.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::{Arc, Mutex};

use serde_json::Value;

use crate::process::bodies::MARK;

/// Shorter values are ignored: they are words such as `aws`, which a log may contain for other
/// reasons.
const SHORTEST: usize = 6;

/// Secrets, tokens, keys, cursors and strings of request bodies. Clones share them.
#[derive(Debug, Clone, Default)]
pub struct Known(Arc<Mutex<BTreeSet<String>>>);

impl Known {
    /// Adds a secret.
    ///
    /// # Panics
    ///
    /// Never.
    pub fn secret(&self, text: &str) {
        // Values with the mark are found by the mark.
        if text.len() >= SHORTEST && !text.contains(MARK) {
            self.0.lock().expect("no test fails here").insert(text.to_owned());
        }
    }

    /// Adds a token and each of its parts.
    pub fn token(&self, token: &str) {
        self.secret(token);
        token.split('.').for_each(|part| self.secret(part));
    }

    /// Adds the secret part of each line of a file with cursor keys.
    pub fn cursor_keys(&self, file: &str) {
        file.lines().filter_map(|line| line.split_once(':')).for_each(|(_, key)| self.secret(key));
    }

    /// Adds all strings of a body.
    pub fn body(&self, value: &Value) {
        match value {
            Value::String(text) => self.secret(text),
            Value::Array(items) => items.iter().for_each(|item| self.body(item)),
            // Logs may contain IDs, which is how they name objects.
            Value::Object(members) => {
                members
                    .iter()
                    .filter(|(name, _)| *name != "provider_bundle_id")
                    .for_each(|(_, member)| self.body(member));
            }
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
    }

    /// Adds the cursors in a request target and in a response.
    pub fn cursor(&self, target: &str, answer: &Value) {
        let given = target.split(['?', '&']).find_map(|pair| pair.strip_prefix("cursor="));
        given
            .into_iter()
            .chain(answer["next_cursor"].as_str())
            .for_each(|cursor| self.secret(cursor));
    }

    /// Searches a log file for all values.
    ///
    /// # Panics
    ///
    /// If the log contains one, or if it is empty.
    pub fn check(&self, log: &Path) {
        let text = std::fs::read_to_string(log).expect("there is a log");
        assert!(!text.trim().is_empty(), "{} is empty", log.display());
        let secrets = self.0.lock().expect("no test fails here");
        let known = || secrets.iter().map(String::as_str).chain([MARK]);
        if let Some((secret, line)) =
            known().find_map(|own| Some((own, text.lines().find(|line| line.contains(own))?)))
        {
            panic!("{} repeats `{secret}`: {line}", log.display());
        }
    }

    /// The number of values.
    ///
    /// # Panics
    ///
    /// Never.
    #[must_use]
    pub fn count(&self) -> usize {
        self.0.lock().expect("no test fails here").len()
    }
}
