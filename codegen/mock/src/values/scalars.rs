//! Strings, numbers and booleans.

use std::collections::BTreeSet;

use counterpart_document::load::Node;
use counterpart_model::{Literal, Text, Type};

use super::plausible::Words;
use super::{Composer, Examples, Part, examples, from_json};
use crate::resources::proto_names::Naming;

/// Attempts to find a readable string for a pattern.
const TRIES: usize = 12;

impl<'d> Composer<'_, 'd> {
    pub(super) fn generated(&mut self, ty: &Type, place: Part<'_, 'd>) -> Option<Literal> {
        // Examples often have a number in quotes, or lack the quotes of a string.
        let converted = place.hint.and_then(|hint| match hint {
            Literal::String(text) => super::parse(text),
            Literal::Integer(_) | Literal::Number(_) | Literal::Boolean(_) => {
                Some(Literal::String(hint.to_json()))
            }
            Literal::Null | Literal::Array(_) | Literal::Object(_) => None,
        });
        // Patterns that reject a word often describe a decimal number.
        let digits =
            matches!(ty, Type::Text(text) if text.format.is_none() && !text.patterns.is_empty())
                .then(|| Literal::String(self.sampler.random().within(10, 99).to_string()));
        let candidates = [converted, self.plausible(ty, place), digits];
        candidates
            .into_iter()
            .flatten()
            .find(|value| self.check(ty, value).is_ok())
            .or_else(|| self.readable(ty))
    }

    fn plausible(&mut self, ty: &Type, place: Part<'_, 'd>) -> Option<Literal> {
        let words = Words::of(place.name);
        if let Some(text) = self.proto_text(&words, place).filter(|_| matches!(ty, Type::Text(_))) {
            return Some(Literal::String(text));
        }

        let format =
            examples::keyword(self.resolver, place.source.schema, "format").and_then(Node::as_str);
        let context = &self.context;
        let random = self.sampler.random();
        Some(match ty {
            Type::Boolean => Literal::Boolean(
                words.boolean(context) && (context.examples == Examples::Used || random.once_in(2)),
            ),
            Type::Integer(_) if format == Some("unix-time") => {
                Literal::Integer(Words::of("timestamp").integer(context, random))
            }
            // Clients use it to address the items of the list.
            Type::Integer(_) if place.source.position.is_some() && words.joined() == "index" => {
                Literal::Integer(i128::try_from(place.source.position?).ok()?)
            }
            Type::Integer(_) => Literal::Integer(words.integer(context, random)),
            Type::Number(_) => Literal::Number(format!("{}.5", random.within(1, 40))),
            Type::Text(text) if text.format.is_none() => {
                Literal::String(words.text(format, text, random))
            }
            _ => return None,
        })
    }

    /// The strings whose meaning the conventions of protos fix.
    fn proto_text(&mut self, words: &Words, place: Part<'_, 'd>) -> Option<String> {
        // ProtoJSON has no absent strings, so an empty token ends a list.
        if words.is_next_page() && self.document.is_from_protos() {
            return Some(String::new());
        }

        let is_item = place.source.position.is_some() && place.objects <= 2;
        let is_body = place.source.position.is_none() && place.objects == 1;
        let start = match self.context.naming.as_ref().filter(|_| place.name == "name")? {
            Naming::Resource(name) => return is_body.then(|| name.clone()),
            Naming::Created(start) if is_body => start,
            Naming::Listed(start) if is_item => start,
            Naming::Created(_) | Naming::Listed(_) => return None,
        };
        Some(format!(
            "{start}{}",
            Words::of("id").text(None, &Text::default(), self.sampler.random())
        ))
    }

    /// A random value; for a pattern, preferably one with letters and digits.
    pub(super) fn readable(&mut self, ty: &Type) -> Option<Literal> {
        let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_.:/@+= ".contains(c);
        let mut value = self.sampler.value(ty)?;
        for _ in 0..TRIES {
            if value.as_str().is_none_or(|text| !text.is_empty() && text.chars().all(is_plain)) {
                break;
            }
            value = self.sampler.value(ty).unwrap_or(value);
        }
        Some(match from_json(value) {
            Literal::String(text) => Literal::String(self.printable(ty, text)),
            other => other,
        })
    }

    /// Replaces control characters and those outside ASCII, as far as the type allows. Classes such
    /// as `.` yield them.
    fn printable(&self, ty: &Type, text: String) -> String {
        let unusual: BTreeSet<char> = text.chars().filter(|c| !c.is_ascii_graphic()).collect();
        unusual.into_iter().fold(text, |text, character| {
            let mut replaced = ["a", "A", "1", "-", "!", " "]
                .into_iter()
                .map(|other| text.replace(character, other));
            replaced
                .find(|other| self.validator().check(ty, &other.as_str().into()).is_ok())
                .unwrap_or(text)
        })
    }
}
