//! Settings with `x-sensitive`, `!env` or `!file`. Only requests contain their values.
//!
//! Plans and records contain a *sealed* value instead: a digest, which tells whether the value has
//! changed. The references in the value follow the digest, since they decide the order of changes.
//!
//! *Suspected* secrets are strings with a secret's name, such as `password`, and text that looks
//! like a secret, such as a URL's password. They're hidden in output but stored as they are, since
//! replacing stored values with digests would delete the state's history. They must not affect
//! anything that's compared or digested.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use counterpart_core::redaction::{find_secrets, replace_ranges, secret_forms};
use counterpart_secret_names::{find_url_passwords, redact_patterns};
use parking_lot::Mutex;
use serde_json::Value;

use crate::files::SensitiveSettings;
use crate::reference::{has_only_references, join, references, replace_texts, visit_texts};
use crate::resource::{MASK, ResourceKey, Settings, digest};
use crate::state::Record;

const SEAL: &str = "sensitive:sha256:";

/// Takes the place of a value of which it is unknown whether it is a secret.
const WITHHELD: &str = "sensitive:sha256:unknown";

/// Shorter secrets are only hidden where they are whole words. Within words they would match
/// everywhere.
const SHORTEST_PART: usize = 4;

/// The length from which a suspected secret is also hidden within other settings. A shorter one,
/// such as `shop` under `secret_name`, is often part of ordinary names too.
const DISTINCTIVE_LENGTH: usize = 8;

/// These bound the work of finding secrets by their digests, which tries each part of a text.
const LONGEST_SEARCHED_TEXT: usize = 1024;
const LONGEST_SEARCHED_SECRET: usize = 128;

/// The sensitive values that this process has met.
pub(crate) struct Secrets {
    salt: String,
    /// The values by their sealed forms. The value is unknown if only the state has it.
    known: Mutex<BTreeMap<String, Option<Value>>>,
    /// The strings that have a secret's name.
    suspected: Mutex<BTreeSet<String>>,
    /// The addresses of parts of resources. They stay readable even if they contain a secret.
    addresses: Mutex<BTreeSet<String>>,
}

impl std::fmt::Debug for Secrets {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Secrets").finish_non_exhaustive()
    }
}

impl Secrets {
    pub(crate) fn new(salt: String) -> Self {
        Self {
            salt,
            known: Mutex::default(),
            suspected: Mutex::default(),
            addresses: Mutex::default(),
        }
    }

    pub(crate) fn seal(
        &self,
        sensitive: &SensitiveSettings,
        key: &ResourceKey,
        settings: &Settings,
    ) -> Settings {
        let mut settings = settings.clone();
        for (name, value) in &mut settings {
            if sensitive.contains(key, name) || is_sealed(value) {
                *value = self.seal_value(value);
            } else {
                self.learn_named(sensitive, name, value);
            }
        }
        settings
    }

    /// Masks the suspected secrets in a setting. The result is only for output.
    pub(crate) fn mask_suspected(
        &self,
        sensitive: &SensitiveSettings,
        name: &str,
        value: &mut Value,
    ) {
        self.learn_named(sensitive, name, value);
        let named = find_named(sensitive, name, value);
        replace_texts(value, |pointer, text| {
            if named.contains_key(pointer) {
                return MASK.to_owned();
            }
            if sensitive.is_exempt(&format!("{}{pointer}", join("", name)), 0) {
                return replace_ranges(text, find_url_passwords(text), MASK);
            }
            redact_patterns(&replace_ranges(text, self.find_copies(text), MASK), MASK)
        });
    }

    /// Finds the suspected secrets of any resource within a text, since references copy them.
    pub(crate) fn find_copies(&self, text: &str) -> Vec<Range<usize>> {
        find_secrets(text, self.suspected.lock().iter().filter(|it| it.len() >= DISTINCTIVE_LENGTH))
    }

    /// Has [`redact`](Self::redact) hide the strings in a setting that have a secret's name.
    pub(crate) fn learn_named(&self, sensitive: &SensitiveSettings, name: &str, value: &Value) {
        self.suspected.lock().extend(find_named(sensitive, name, value).into_values());
    }

    /// Like [`learn_named`](Self::learn_named) for an output, which a reference can copy into a
    /// setting with a harmless name. A marked output is only a secret's address.
    pub(crate) fn learn_output(&self, marks: &SensitiveSettings, name: &str, value: &Value) {
        let named = find_named(marks, name, value).into_values();
        let secrets =
            named.filter(|text| text.len() >= DISTINCTIVE_LENGTH && !marks.is_marked(name));
        self.suspected.lock().extend(secrets);
    }

    /// Has [`redact`](Self::redact) leave these addresses intact.
    pub(crate) fn learn_addresses(&self, addresses: &[String]) {
        self.addresses.lock().extend(addresses.iter().cloned());
    }

    /// Seals what was stored before the catalogue called it sensitive.
    pub(crate) fn seal_record(&self, sensitive: &SensitiveSettings, record: &mut Record) {
        let earlier = record
            .earlier
            .iter_mut()
            .flat_map(|earlier| [&mut earlier.settings, &mut earlier.sent]);
        for settings in earlier.chain([&mut record.settings, &mut record.sent]) {
            *settings = self.seal(sensitive, &record.key, settings);
        }
    }

    /// The value itself if it is not sealed, and nothing if the files do not have it any more.
    pub(crate) fn reveal(&self, value: &Value) -> Option<Value> {
        let Some(sealed) = sealed(value) else { return Some(value.clone()) };
        self.known.lock().get(sealed)?.clone()
    }

    /// Hides the secrets that a provisioner repeats in a text.
    pub(crate) fn redact(&self, text: &str) -> String {
        self.redact_replaced(self.redact_known(text))
    }

    /// Like [`redact`](Self::redact), for a text that cannot quote a replaced secret.
    pub(crate) fn redact_known(&self, text: &str) -> String {
        let mut ranges = self.find(text, &self.suspected.lock());
        if !ranges.is_empty() {
            let addresses = find_secrets(text, self.addresses.lock().iter());
            let is_inside = |part: &Range<usize>, whole: &Range<usize>| {
                whole.start <= part.start && part.end <= whole.end && part != whole
            };
            ranges.retain(|range| !addresses.iter().any(|address| is_inside(range, address)));
        }
        ranges.extend(find_url_passwords(text));
        replace_ranges(text, ranges, MASK)
    }

    /// Hides an output's secrets, text that looks like one, and `ranges`.
    ///
    /// Without the values of `!env` and `!file`, the state only has digests. They're compared with
    /// each part between punctuation, such as the password in `app/hunter2@db`.
    pub(crate) fn redact_output(&self, text: &str, mut ranges: Vec<Range<usize>>) -> String {
        ranges.extend(self.find(text, &self.suspected.lock()));
        let known = self.known.lock();
        if known.values().any(Option::is_none) {
            let is_searched = |(index, character): &(usize, char)| {
                *index < LONGEST_SEARCHED_TEXT && !character.is_alphanumeric()
            };
            let marks = text.char_indices().filter(is_searched);
            let mut bounds = BTreeSet::from([0, text.len()]);
            bounds.extend(marks.flat_map(|(index, mark)| [index, index + mark.len_utf8()]));
            for &start in &bounds {
                let parts = bounds.range(start + SHORTEST_PART..).map(|&end| start..end);
                ranges.extend(parts.filter(|part| {
                    (part.len() <= LONGEST_SEARCHED_SECRET || part.len() == text.len())
                        && known.contains_key(&self.sealed_form(&text[part.clone()].into()))
                }));
            }
        }
        redact_patterns(&replace_ranges(text, ranges, MASK), MASK)
    }

    /// Only hides sealed values, for a text whose digest is in saved plans. Hiding more or less
    /// would make those stale, so [redact the result again](Self::redact_known) to print it.
    pub(crate) fn redact_sealed(&self, text: &str) -> String {
        self.redact_replaced(replace_ranges(text, self.find(text, &BTreeSet::new()), MASK))
    }

    /// Only the digest of a replaced secret is left, and the provisioner may quote its value.
    fn redact_replaced(&self, text: String) -> String {
        if self.known.lock().values().any(Option::is_none) {
            return replace_quotations(&text, MASK);
        }
        text
    }

    /// Finds the sealed values and the `suspected` strings in a text.
    fn find(&self, text: &str, suspected: &BTreeSet<String>) -> Vec<Range<usize>> {
        let known = self.known.lock();
        if known.is_empty() && suspected.is_empty() {
            return Vec::new();
        }
        let mut parts = Vec::new();
        for value in known.values().flatten() {
            parts.push(value.to_string());
            visit_texts(value, "", &mut |_, text| add_printed_forms(text, &mut parts));
        }
        for secret in suspected {
            add_printed_forms(secret, &mut parts);
        }
        parts.retain(|part| part.len() >= SHORTEST_PART && !part.contains("${{"));

        let mut ranges = find_secrets(text, parts);
        ranges.extend(self.find_secret_words(text, &known, suspected));
        ranges
    }

    /// Whole words are compared by their digests, which also finds short and replaced secrets.
    fn find_secret_words(
        &self,
        text: &str,
        known: &BTreeMap<String, Option<Value>>,
        suspected: &BTreeSet<String>,
    ) -> Vec<Range<usize>> {
        let mut ranges = Vec::new();
        let mut word_start = 0;
        for word in text.split_inclusive(char::is_whitespace) {
            let bare = word.trim().trim_matches(['"', '\'', '`', '(', ')', ',', '.', ':', ';']);
            let values =
                [Some(word.trim().into()), Some(bare.into()), bare.parse().ok().map(Value::Number)];
            let is_secret = suspected.contains(word.trim())
                || suspected.contains(bare)
                || values
                    .iter()
                    .flatten()
                    .any(|value| known.contains_key(&self.sealed_form(value)));
            if is_secret && let Some(offset) = word.find(bare) {
                let start = word_start + offset;
                ranges.push(start..start + bare.len());
            }
            word_start += word.len();
        }
        ranges
    }

    /// From now on, [`redact`](Self::redact) hides the value.
    pub(crate) fn seal_value(&self, value: &Value) -> Value {
        if let Some(sealed) = sealed(value) {
            self.known.lock().entry(sealed.to_owned()).or_default();
            return value.clone();
        }
        let sealed = self.sealed_form(value);
        self.known.lock().insert(sealed.clone(), Some(value.clone()));
        sealed.into()
    }

    fn sealed_form(&self, value: &Value) -> String {
        let mut sealed = format!("{SEAL}{}", digest(&serde_json::json!([self.salt, value])));
        visit_texts(value, "", &mut |_, text| {
            for reference in references(text).unwrap_or_default() {
                sealed.push_str(&format!(" ${{{{ {}.{} }}}}", reference.id, reference.output));
            }
        });
        sealed
    }
}

/// Returns the unsealed strings in a setting that have a secret's name, by their JSON pointers.
fn find_named(
    sensitive: &SensitiveSettings,
    name: &str,
    value: &Value,
) -> BTreeMap<String, String> {
    let setting = join("", name);
    let mut found = BTreeMap::new();
    visit_texts(value, "", &mut |pointer, text| {
        let is_literal = !text.starts_with(SEAL) && !has_only_references(text);
        if is_literal && sensitive.has_secret_name(&format!("{setting}{pointer}")) {
            found.insert(pointer.to_owned(), text.to_owned());
        }
    });
    found
}

/// Adds a secret's forms with and without quotes. The quotes count toward [`SHORTEST_PART`], so a
/// short part is still hidden where it's quoted.
fn add_printed_forms(secret: &str, forms: &mut Vec<String>) {
    for form in secret_forms(secret, 1) {
        forms.extend([format!("\"{form}\""), form]);
    }
}

/// Has [`mask_secrets`] hide a value that may be a secret.
pub(crate) fn withhold(value: &mut Value) {
    *value = WITHHELD.into();
}

pub(crate) fn is_withheld(value: &Value) -> bool {
    value == WITHHELD
}

/// Replaces the digests of sensitive settings by `(sensitive)`, since a weak secret can be guessed
/// from its digest.
pub fn mask_secrets(value: &mut Value) {
    match value {
        Value::String(text) if text == WITHHELD => "(not shown)".clone_into(text),
        Value::String(text) if text.starts_with(SEAL) => MASK.clone_into(text),
        Value::Array(items) => items.iter_mut().for_each(mask_secrets),
        Value::Object(members) => members.values_mut().for_each(mask_secrets),
        _ => {}
    }
}

/// Replaces each text in double quotes. A quotation that was cut off reaches to the end.
pub(crate) fn replace_quotations(text: &str, replacement: &str) -> String {
    let mut replaced = String::new();
    let mut characters = text.chars();
    while let Some(character) = characters.next() {
        if character != '"' {
            replaced.push(character);
            continue;
        }
        replaced.push_str(replacement);
        while let Some(quoted) = characters.next().filter(|quoted| *quoted != '"') {
            if quoted == '\\' {
                characters.next();
            }
        }
    }
    replaced
}

pub(crate) fn is_sealed(value: &Value) -> bool {
    sealed(value).is_some()
}

fn sealed(value: &Value) -> Option<&str> {
    value.as_str().filter(|text| text.starts_with(SEAL))
}

#[cfg(test)]
mod tests {
    use super::Secrets;

    #[test]
    fn words_and_parts_are_found_in_the_same_text() {
        let replaced = Secrets::new(String::new()).seal_value(&"abcdef-old".into());
        let secrets = Secrets::new(String::new());
        for value in ["abcdef".into(), "defghi".into(), "ab".into(), 7.into(), replaced] {
            secrets.seal_value(&value);
        }

        for (text, shown) in [
            ("abcdefghi", "(sensitive)"),
            ("was abcdef-old.", "was (sensitive)."),
            ("ab, about 7 of 77", "(sensitive), about (sensitive) of 77"),
            ("from \"any text\"", "from (sensitive)"),
        ] {
            assert_eq!(secrets.redact(text), shown);
        }
    }

    #[test]
    fn json_values_are_hidden() {
        let secrets = Secrets::new(String::new());
        secrets.seal_value(&r#"{"key":"blue otter","id":"ab"}"#.into());

        let redacted = secrets.redact(r#"about id="ab" key=blue%20otter"#);
        assert_eq!(redacted, "about id=(sensitive) key=(sensitive)");
    }
}
