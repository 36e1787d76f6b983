//! Lowers strings.

use super::format::{self, Known};
use super::shape::LoweredSchema;
use crate::lower::pattern::Translated;
use crate::lower::schema::SchemaReader;
use crate::lower::schema::reading::facts::Facts;
use counterpart_diagnostic::codes::lower as codes;
use counterpart_document::load::Node;
use counterpart_model::{Assertion, Format, OwnType, Pattern, Text, Type};

impl<'a> SchemaReader<'a> {
    pub(crate) fn text(&mut self, facts: &Facts<'a>) -> LoweredSchema {
        let mut formats = Vec::new();
        let mut secret = facts.notes.secret;
        for node in &facts.formats {
            let name = node.as_str().unwrap_or_default();
            match format::of_strings(name) {
                Some(Known::Checked(format)) if !formats.contains(&format) => formats.push(format),
                Some(Known::Checked(_) | Known::Binary) => {}
                Some(Known::Secret) => secret = true,
                None if self.format_types.contains_key(name) => {}
                // The pattern says what the format means.
                None if !facts.text.patterns.is_empty() => {
                    self.report.note_unenforced(*node, codes::UNKNOWN_FORMAT);
                }
                None => self.report_unknown_format(*node, name, "for strings"),
            }
        }
        if facts.text.base64 && !formats.contains(&Format::Base64) {
            formats.push(Format::Base64);
        }
        if facts.text.min.zip(facts.text.max).is_some_and(|(min, max)| min > max) {
            self.report_empty_range(facts, "`minLength` is greater than `maxLength`");
            return LoweredSchema::never();
        }
        let mut patterns: Vec<Pattern> = Vec::new();
        let mut assertions = Vec::new();
        for node in &facts.text.patterns {
            let Some(translated) = self.pattern(*node) else { continue };
            for pattern in &translated.matching {
                if !patterns.contains(pattern) {
                    patterns.push(pattern.clone());
                }
            }
            assertions.extend(translated.exclusions());
        }
        let mut formats = formats.into_iter();
        let ty = Type::Text(Text {
            format: formats.next(),
            min_length: facts.text.min.filter(|min| *min > 0),
            max_length: facts.text.max,
            patterns,
            trim: facts.text.trim,
            secret,
            own: self.own_type(facts),
        });
        assertions.extend(formats.map(Assertion::Format));
        LoweredSchema { assertions, ..LoweredSchema::ty(ty) }
    }

    /// The type that the user chose for the format of a schema.
    pub(crate) fn own_type(&self, facts: &Facts<'a>) -> Option<Box<OwnType>> {
        facts
            .formats
            .iter()
            .find_map(|node| self.format_types.get(node.as_str()?))
            .cloned()
            .map(Box::new)
    }

    /// Translates a pattern. Reports it and returns `None` if it is not supported.
    pub(crate) fn pattern(&mut self, node: Node<'a>) -> Option<Translated> {
        let ecma = node.as_str()?;
        match self.patterns.translate(ecma) {
            Ok(translated) => Some(translated),
            Err(failure) => {
                self.report_pattern(node, ecma, &failure);
                None
            }
        }
    }
}
