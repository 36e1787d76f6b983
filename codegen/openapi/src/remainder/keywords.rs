//! Keywords that restrict values and are not enforced, such as a `pattern` with a lookahead.

use counterpart_document::load::Node;
use counterpart_document::resolve::Position;
use counterpart_model::Details;

use super::{Reader, targets};
use crate::literal;

/// Maximum number of schemas that are searched for one property.
const MOST_SCHEMAS: usize = 256;

impl<'w> Reader<'_, 'w> {
    /// The keywords of a property, parameter, body or response. The search follows references, so
    /// it does not matter where a schema is written. It stops at `properties`, which have their own
    /// details.
    pub(super) fn keywords(&mut self, start: Node<'w>) -> Details {
        let mut details = Details::default();
        let mut seen = Vec::new();
        let mut waiting = vec![start];
        while let Some(node) = waiting.pop().filter(|_| seen.len() < MOST_SCHEMAS) {
            for schema in targets(self.resolver, node, Position::Schema) {
                if !seen.contains(&schema) {
                    seen.push(schema);
                    self.read_keywords(schema, &mut details, &mut waiting);
                }
            }
        }
        details
    }

    fn read_keywords(
        &mut self,
        schema: Node<'w>,
        details: &mut Details,
        inner: &mut Vec<Node<'w>>,
    ) {
        for member in schema.members() {
            let name = member.name;
            let value = member.value;
            let is_about_content = matches!(name, "contentMediaType" | "contentSchema");
            if is_about_content || self.omissions.unenforced.contains(&value.identity()) {
                if let Some(text) = value.scalar_text() {
                    details.unenforced.insert(format!("{name}: {text}"));
                } else {
                    let [shown, in_ids] = [&mut self.fingerprints, &mut self.id_fingerprints]
                        .map(|hashes| format!("{name}: #{:08x}", hashes.of(&[value]) >> 32));
                    details.unenforced.insert(shown.clone());
                    details.id_texts.push((shown, in_ids));
                }
                continue;
            }
            // Generated code accepts the values of identical schemas, but other validators reject
            // all of them.
            if name == "oneOf" && self.omissions.merged_unions.contains(&value.place()) {
                details.unenforced.insert("oneOf: identical schemas".to_owned());
            }
            match name {
                "x-extensible-enum" => {
                    details.known_values.extend(value.items().map(|item| literal(item).to_json()));
                }
                "schema" | "items" | "additionalProperties" => inner.push(value),
                "allOf" | "anyOf" | "oneOf" | "prefixItems" => inner.extend(value.items()),
                "content" | "headers" | "patternProperties" => {
                    inner.extend(value.members().map(|entry| entry.value));
                }
                _ => {}
            }
        }
    }
}
