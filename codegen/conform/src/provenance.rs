//! Where the texts in requests come from.
//!
//! A text is *borrowed* if the document supplies it or a response has shown it: existing data may
//! have it as its name. It is *unique* if the run has made it up, and it is too random to be such a
//! name by chance.

use std::collections::HashSet;

use counterpart_model::{Contract, Presence, Type};
use counterpart_values::json::scalar;
use counterpart_values::names::is_id;
use serde_json::Value;

use crate::hints::Hints;

/// Maximum number of texts that are remembered from responses.
const MAX_SHOWN: usize = 200_000;
/// Longer texts in responses are no names.
const LONGEST_SHOWN: usize = 300;

/// All texts are in the form of [`comparable`].
#[derive(Debug, Default)]
pub(crate) struct Provenance {
    /// Examples and defaults.
    supplied: HashSet<String>,
    /// From responses, except for what the run has written itself.
    shown: HashSet<String>,
    written: HashSet<String>,
    /// Replacements for borrowed and guessable texts.
    replacements: HashSet<String>,
    /// The ids of the resources that the run has created.
    own_ids: HashSet<String>,
}

impl Provenance {
    pub(crate) fn new(contract: &Contract, hints: &Hints) -> Self {
        let mut supplied = HashSet::new();
        for example in hints.all_examples() {
            visit_scalars("", example, &mut |_, value| {
                supplied.extend(scalar(value).as_deref().map(comparable));
            });
        }
        let parameters = contract.operations.iter().flat_map(|operation| &operation.parameters);
        let members = contract.types.all_members();
        let presences = parameters
            .map(|parameter| &parameter.presence)
            .chain(members.map(|member| &member.presence));
        supplied.extend(presences.filter_map(default_text).map(comparable));
        Self { supplied, ..Self::default() }
    }

    pub(crate) fn note_response(&mut self, body: &Value) {
        visit_scalars("", body, &mut |name, value| {
            let text = scalar(value)
                .filter(|text| text.len() <= LONGEST_SHOWN && (value.is_string() || is_id(name)));
            let Some(text) = text.as_deref().map(comparable) else { return };
            if self.shown.len() < MAX_SHOWN
                && !self.written.contains(&text)
                && !self.own_ids.contains(&text)
            {
                self.shown.insert(text);
            }
        });
    }

    /// A response that repeats this value does not show existing data.
    pub(crate) fn note_written(&mut self, value: &Value) {
        visit_scalars("", value, &mut |_, value| {
            self.written.extend(scalar(value).as_deref().map(comparable));
        });
    }

    /// The server has a resource with this name.
    pub(crate) fn note_taken(&mut self, name: &str) {
        self.replacements.remove(&comparable(name));
        self.shown.insert(comparable(name));
    }

    pub(crate) fn note_replacement(&mut self, text: &str) {
        self.replacements.insert(comparable(text));
    }

    pub(crate) fn note_own_id(&mut self, id: &str) {
        self.own_ids.insert(comparable(id));
    }

    pub(crate) fn is_supplied(&self, text: &str) -> bool {
        self.supplied.contains(&comparable(text))
    }

    pub(crate) fn was_shown(&self, text: &str) -> bool {
        self.shown.contains(&comparable(text))
    }

    pub(crate) fn was_written(&self, text: &str) -> bool {
        self.written.contains(&comparable(text))
    }

    pub(crate) fn is_borrowed(&self, text: &str) -> bool {
        !text.trim().is_empty() && (self.is_supplied(text) || self.was_shown(text))
    }

    pub(crate) fn is_replacement(&self, text: &str) -> bool {
        self.replacements.contains(&comparable(text))
    }

    pub(crate) fn is_own_id(&self, text: &str) -> bool {
        self.own_ids.contains(&comparable(text))
    }

    pub(crate) fn is_unique_name(&self, text: &str) -> bool {
        self.is_replacement(text) || (is_varied(text) && !self.is_borrowed(text))
    }

    /// Stricter than for a name, since servers assign ids in sequence.
    pub(crate) fn is_unique_id(&self, id: &str) -> bool {
        self.is_replacement(id) || (is_unguessable(id) && !self.is_borrowed(id))
    }
}

/// The string that a missing parameter or property means.
pub(crate) fn default_text(presence: &Presence) -> Option<&str> {
    if let Presence::Defaulted(literal) = presence { literal.as_str() } else { None }
}

/// A text without the words of a pattern such as `^(nightly|weekly)-[0-9]$`, which come from the
/// document.
pub(crate) fn free_part(ty: &Type, text: &str) -> String {
    let Type::Text(limits) = ty else { return text.to_owned() };
    let words = limits
        .patterns
        .iter()
        .flat_map(|pattern| pattern.ecma.split(|c: char| !c.is_alphanumeric()));
    words.filter(|word| word.len() > 2).fold(text.to_owned(), |rest, word| rest.replace(word, ""))
}

/// Whether a made-up text has enough characters to differ from the names that people choose: not
/// `a`, `null` or `000000`.
pub(crate) fn is_varied(text: &str) -> bool {
    text.chars().count() >= 6 && text.chars().collect::<HashSet<_>>().len() >= 5
}

/// Whether an id is too long to be that of an existing resource by chance. Limits such as
/// 2147483647, and the UUID of zeros, are popular ids of special resources.
pub(crate) fn is_unguessable(id: &str) -> bool {
    let is_limit = id.parse::<i128>().is_ok_and(|number| {
        let number = number.unsigned_abs();
        (number.saturating_sub(2)..=number + 2).any(u128::is_power_of_two)
    });
    let different = id.chars().filter(|c| c.is_alphanumeric()).collect::<HashSet<_>>().len();
    id.len() >= 10 && id.contains(|c: char| c.is_ascii_digit()) && different >= 4 && !is_limit
}

/// A value as a server may compare it: many trim names, and ignore their case.
pub(crate) fn comparable(text: &str) -> String {
    text.trim().to_lowercase()
}

/// Calls `visit` with each string and number, and the name of the closest property.
pub(crate) fn visit_scalars(name: &str, value: &Value, visit: &mut dyn FnMut(&str, &Value)) {
    match value {
        Value::Object(members) => {
            members.iter().for_each(|(name, value)| visit_scalars(name, value, visit));
        }
        Value::Array(items) => items.iter().for_each(|item| visit_scalars(name, item, visit)),
        Value::String(_) | Value::Number(_) => visit(name, value),
        Value::Null | Value::Bool(_) => {}
    }
}

pub(crate) fn is_integer(id: &str) -> bool {
    id.parse::<i128>().is_ok()
}
