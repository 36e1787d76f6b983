//! Secrets that a provider might repeat in its messages.
//!
//! They are removed from free text and outputs. IDs are printed unchanged, since programs and later
//! commands need them as they are.

use std::collections::BTreeSet;

use counterpart_clients::console::{AllowedLosses, printable};
use counterpart_core::redaction::{self, secret_forms};
use counterpart_plugin_launcher::redact;
use counterpart_secret_names::{MIN_SECRET, is_secret_name};
use serde_json::Value as Json;

/// Longest note that is shown to people, in characters.
const MAX_SHOWN: usize = 4000;

/// The properties of events and results, and the columns of tables, that hold free text.
const FREE_TEXT: [&str; 3] = ["detail", "message", "reason"];

/// Has no `Debug`, so that secrets are not printed by accident.
#[derive(Default)]
pub(crate) struct Secrets {
    /// Every form of every secret.
    forms: BTreeSet<String>,
    /// The secrets' lines, for [`Self::for_saved_plan`].
    lines: BTreeSet<String>,
    /// The texts from [`Self::allow_loss_flags`].
    flags: BTreeSet<String>,
}

impl Secrets {
    pub(crate) fn add(&mut self, secret: &str) {
        for form in secret_forms(secret.trim(), MIN_SECRET) {
            // Text for a terminal is searched after its control characters are removed.
            self.forms.extend([printable(form.trim(), usize::MAX), form]);
        }

        for line in secret.lines().map(str::trim).filter(|line| line.len() >= MIN_SECRET) {
            let quoted = line.replace('\\', r"\\").replace('"', "\\\"");
            self.lines.extend([line.to_owned(), printable(line, usize::MAX), quoted]);
        }
    }

    /// Returns the `--allow-loss` flags for these resources. They're never redacted, since the user
    /// has to pass them back.
    pub(crate) fn allow_loss_flags(&mut self, resources: &[impl AsRef<str>]) -> String {
        let flags = AllowedLosses::flags_for(resources);
        self.flags.insert(flags.clone());
        flags
    }

    /// Makes free text safe for a terminal: on one line of limited length, without escape sequences
    /// and secrets.
    pub(crate) fn printable(&self, text: &str) -> String {
        // The length last: it could cut a secret in two.
        printable(&self.printable_in_full(text), MAX_SHOWN)
    }

    pub(crate) fn printable_in_full(&self, text: &str) -> String {
        // Control characters first: they could be inside a secret.
        self.redact_text(&printable(text, usize::MAX))
    }

    /// Redacts a resource or property name for a saved plan. `apply` compares these names with the
    /// ones that an earlier release saved, so the result must never change.
    pub(crate) fn for_saved_plan(&self, name: &str) -> String {
        remove(&printable(name, usize::MAX), &self.lines)
    }

    /// Makes the value of a column safe for a terminal.
    pub(crate) fn printable_cell(&self, column: &str, text: &str) -> String {
        if FREE_TEXT.contains(&column) { self.printable(text) } else { printable(text, usize::MAX) }
    }

    /// Removes secrets from the free text of an object. Nested objects are skipped, because their
    /// keys are arbitrary.
    pub(crate) fn clean(&self, object: &mut Json) {
        for name in FREE_TEXT {
            if let Some(Json::String(text)) = object.get_mut(name) {
                *text = self.redact_text(text);
            }
        }
    }

    /// Hides the secrets in an output, and the strings under a name such as `password`. `path`
    /// starts as the output's name.
    pub(crate) fn redact_output(&self, path: &str, value: &mut Json) {
        match value {
            Json::String(text) if text.is_empty() => {}
            Json::String(text) if is_secret_name(path) || text.contains("PRIVATE KEY-----") => {
                "[redacted]".clone_into(text);
            }
            Json::String(text) => *text = remove(text, &self.forms),
            Json::Array(items) => items.iter_mut().for_each(|item| self.redact_output(path, item)),
            Json::Object(entries) => {
                for (name, entry) in entries {
                    self.redact_output(&format!("{path}/{name}"), entry);
                }
            }
            _ => {}
        }
    }

    fn redact_text(&self, text: &str) -> String {
        let found = self.flags.iter().filter_map(|flags| Some((flags, text.split_once(flags)?)));
        match found.max_by_key(|(flags, _)| flags.len()) {
            Some((flags, (before, after))) => {
                format!("{}{flags}{}", remove(before, &self.forms), remove(after, &self.forms))
            }
            None => remove(text, &self.forms),
        }
    }
}

/// Removes known secrets, and text that looks like one.
fn remove(text: &str, forms: &BTreeSet<String>) -> String {
    let forms = forms.iter().filter(|form| form.len() >= MIN_SECRET);
    redact(&redaction::redact(text, forms, "[redacted]"))
}

#[cfg(test)]
mod tests {
    use super::Secrets;
    use serde_json::json;

    #[test]
    fn secrets_are_replaced() {
        let mut secrets = Secrets::default();
        let key = "-----BEGIN KEY-----\n  c2VjcmV0\n";
        for secret in
            ["hunter2", "hunter2-and-more", "more-or-less", "abc", "dact", "say \"hi\"", key]
        {
            secrets.add(secret);
        }
        for (text, shown) in [
            ("signed in with hunter2-and-more", "signed in with [redacted]"),
            ("hunter2-and-more-or-less!", "[redacted]!"),
            ("hunter2hunter2", "[redacted][redacted]"),
            ("hun\u{7}ter2", "[redacted]"),
            (r#"got "say \"hi\"""#, r#"got "[redacted]""#),
            ("abc is too short", "abc is too short"),
            ("db_password=x7 port=5", "db_password=[redacted] port=5"),
            ("line c2VjcmV0\nof \u{1b}[31ma key", "line [redacted] of [31ma key"),
        ] {
            assert_eq!(secrets.printable(text), shown);
        }
        let mut line =
            json!({"message": "hunter2\n", "id": "hunter2-1", "value": {"message": "token=1"}});
        secrets.clean(&mut line);
        assert_eq!(
            line,
            json!({"message": "[redacted]\n", "id": "hunter2-1", "value": {"message": "token=1"}})
        );
    }

    #[test]
    fn advised_flags_are_not_redacted() {
        let mut secrets = Secrets::default();
        secrets.add("orders");
        let flags = secrets.allow_loss_flags(&["data.orders"]);

        let shown = secrets.printable(&format!("orders: pass `{flags}` for orders"));
        assert_eq!(shown, "[redacted]: pass `--allow-loss data.orders` for [redacted]");
    }

    #[test]
    fn json_values_are_hidden_without_changing_saved_plans() {
        let mut secrets = Secrets::default();
        secrets.add(r#"{"type":"service_account","key":"blue-otter-42"}"#);
        secrets.add("hunter2\n");

        assert_eq!(secrets.printable("hunter2 or blue-otter-42"), "[redacted] or [redacted]");
        assert_eq!(secrets.for_saved_plan("service_account.hunter2"), "service_account.[redacted]");
    }
}
