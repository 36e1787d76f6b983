//! Decoding maps: objects whose property names are data.

use crate::json::{Decode, Pattern, Text, Value, error_text};
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

/// The constraints of a map.
#[derive(Debug, Clone, Copy)]
pub struct Names<'n> {
    /// The minimum number of properties.
    pub min: usize,
    /// The maximum number of properties.
    pub max: usize,
    /// The constraints of each name.
    pub text: &'n Text,
    /// Patterns of which each name must match at least one, if there are any.
    pub patterns: &'n [&'static Pattern],
}

impl Names<'_> {
    /// No constraints.
    pub const ANY: Self = Self { min: 0, max: usize::MAX, text: &Text::ANY, patterns: &[] };

    /// Whether names have constraints.
    fn has_rules(&self) -> bool {
        let Text { min, max, pattern, format, trim: _ } = self.text;
        !self.patterns.is_empty()
            || (*min, *max) != (0, usize::MAX)
            || pattern.is_some()
            || format.is_some()
    }

    fn holds(&self, value: Value<'_>, name: &str) -> bool {
        let known = self.patterns.is_empty()
            || self.patterns.iter().any(|pattern| pattern.is_match(name))
            || value.tolerates();
        if !known {
            let _: Option<()> = value.shape(&error_text::UNDECLARED);
        }
        self.text.holds(value, name) && known
    }
}

impl Value<'_> {
    /// A map with values of a named type.
    pub fn map<T: Decode>(self) -> Option<BTreeMap<String, T>> {
        self.map_where(&Names::ANY, T::decode)
    }

    /// A map whose values `read` decodes.
    pub fn map_with<T>(self, read: fn(Self) -> Option<T>) -> Option<BTreeMap<String, T>> {
        self.map_where(&Names::ANY, read)
    }

    /// A map whose values `read` decodes, with constraints for its names.
    pub fn map_where<T>(
        self,
        names: &Names<'_>,
        read: fn(Self) -> Option<T>,
    ) -> Option<BTreeMap<String, T>> {
        if self.byte() != b'{' {
            return if self.is_tolerated_null() {
                Some(BTreeMap::new())
            } else {
                self.shape(&error_text::OBJECT)
            };
        }
        let set_aside = self.tag_set_aside();
        let mut map = BTreeMap::new();
        let mut count = 0;
        let has_rules = names.has_rules();
        for key in self.tape.keys(self.node) {
            let name = self.at(key).string()?;
            let value = self.at(key + 1);
            if set_aside == Some(&*name) {
                continue;
            }
            count += 1;
            self.tape.notes.count_undeclared(1);
            if has_rules {
                names.holds(value, &name);
            }
            self.spend_on_entry(&map)?;
            match map.entry(name) {
                Entry::Occupied(_) if value.ignores_limit() => {}
                Entry::Occupied(_) => return value.shape(&error_text::REPEATED),
                Entry::Vacant(entry) => {
                    let _excuse = value.excuse_null_entry();
                    if let Some(value) = read(value) {
                        entry.insert(value);
                    }
                }
            }
        }
        let Names { min, max, .. } = *names;
        ((min..=max).contains(&count) || self.tolerates_or_notes(&error_text::properties(min, max)))
            .then_some(map)
    }
}
