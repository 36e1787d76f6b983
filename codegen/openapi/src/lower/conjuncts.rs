//! Reads schemas without lowering them: which properties they have, and the value of a keyword.
//!
//! References and `allOf` are followed, so that a schema is a list of schemas that must all be
//! satisfied.

use super::context::{Lowering, resolved_docs};
use counterpart_document::load::Node;
use counterpart_document::resolve::Position;
use counterpart_model::Docs;
use std::collections::HashSet;

#[derive(Debug, Clone, Copy)]
pub(super) struct Property<'a> {
    pub(super) name: &'a str,
    pub(super) schema: Node<'a>,
    pub(super) required: bool,
}

impl<'a> Lowering<'a> {
    /// The schema and all schemas that it refers to or that its `allOf` contains.
    pub(super) fn conjuncts(&mut self, schema: Node<'a>) -> Vec<Node<'a>> {
        let mut found = Vec::new();
        let mut seen = HashSet::new();
        let mut waiting = vec![schema];
        while let Some(next) = waiting.pop() {
            let Some(resolved) =
                self.resolver.follow(next, Position::Schema, &mut self.diagnostics)
            else {
                continue;
            };
            let own: Vec<Node<'a>> = resolved.siblings().chain([resolved.node]).collect();
            for node in own.into_iter().rev() {
                if !seen.insert(node.identity()) {
                    continue;
                }
                found.push(node);
                let parts: Vec<Node<'a>> =
                    node.get("allOf").map_or_default(|parts| parts.items().collect());
                waiting.extend(parts.into_iter().rev());
            }
        }
        found
    }

    /// The properties of an object schema in document order. If several schemas define a property,
    /// the last one is returned, since it usually restricts the previous ones.
    pub(super) fn properties(&mut self, schema: Node<'a>) -> Vec<Property<'a>> {
        let conjuncts = self.conjuncts(schema);
        let required: Vec<&str> = conjuncts
            .iter()
            .filter_map(|conjunct| conjunct.get("required"))
            .flat_map(Node::items)
            .filter_map(Node::as_str)
            .collect();
        let mut properties: Vec<Property<'a>> = Vec::new();
        for conjunct in &conjuncts {
            for member in conjunct.members_of("properties") {
                match properties.iter_mut().find(|known| known.name == member.name) {
                    Some(known) => known.schema = member.value,
                    None => properties.push(Property {
                        name: member.name,
                        schema: member.value,
                        required: required.contains(&member.name),
                    }),
                }
            }
        }
        properties
    }

    pub(super) fn schema_docs(&mut self, schema: Node<'a>) -> Docs {
        let resolved = self.resolver.follow(schema, Position::Schema, &mut self.diagnostics);
        resolved.map_or_default(|resolved| resolved_docs(&resolved))
    }

    /// The first value of a keyword.
    pub(super) fn keyword(&mut self, schema: Node<'a>, keyword: &str) -> Option<Node<'a>> {
        self.conjuncts(schema).into_iter().find_map(|conjunct| conjunct.get(keyword))
    }

    /// The schemas of a `oneOf` or `anyOf` except those of `null`; the schema itself if it has a
    /// `type` or no union.
    pub(super) fn alternatives(&mut self, schema: Node<'a>) -> Vec<Node<'a>> {
        let union = self.keyword(schema, "anyOf").or_else(|| self.keyword(schema, "oneOf"));
        let Some(union) = union.filter(|_| self.keyword(schema, "type").is_none()) else {
            return vec![schema];
        };
        union.items().filter(|variant| !self.is_null(*variant)).collect()
    }

    fn is_null(&mut self, schema: Node<'a>) -> bool {
        let is_only_null =
            |values: Node<'a>| values.is_array() && values.items().all(Node::is_null);
        self.keyword(schema, "type").and_then(Node::as_str) == Some("null")
            || self.keyword(schema, "const").is_some_and(Node::is_null)
            || self.keyword(schema, "enum").is_some_and(is_only_null)
    }

    /// The only `type` of a schema besides `null`.
    pub(super) fn type_besides_null(&mut self, schema: Node<'a>) -> Option<&'a str> {
        let types = self.keyword(schema, "type")?;
        let mut listed = types.items().filter_map(Node::as_str).filter(|name| *name != "null");
        types.as_str().or_else(|| listed.next().filter(|_| listed.next().is_none()))
    }

    /// Returns `true` if a schema describes binary data, or allows nothing but that and `null`.
    pub(super) fn is_binary(&mut self, schema: Node<'a>) -> bool {
        if self.has_binary_keywords(schema) {
            return true;
        }
        let alternatives = self.alternatives(schema);
        !alternatives.is_empty()
            && alternatives.into_iter().all(|variant| self.has_binary_keywords(variant))
    }

    fn has_binary_keywords(&mut self, schema: Node<'a>) -> bool {
        let text = |node: Option<Node<'a>>| node.and_then(Node::as_str);
        let format = text(self.keyword(schema, "format"));
        let ty = self.type_besides_null(schema);
        if matches!(ty, Some("object" | "array" | "integer" | "number" | "boolean")) {
            return false;
        }
        if format == Some("binary") {
            return true;
        }
        let encoded = self.keyword(schema, "contentEncoding").is_some();
        let media = text(self.keyword(schema, "contentMediaType"));
        media.is_some_and(|media| !media.contains("json") && !media.starts_with("text/"))
            && !encoded
    }
}
