//! Combines a schema with its references and `allOf`.

use super::facts::{All, ArrayPart, Facts, ObjectPart, Unevaluated};
use super::keywords::Keyword;
use super::type_set::TypeSet;
use crate::lower::schema::SchemaReader;
use crate::lower::schema::shapes::define::is_named;
use counterpart_document::load::{Node, Version};
use counterpart_document::resolve::Position;
use std::rc::Rc;

/// Maximum number of `$ref` and `allOf` that follow each other within a schema.
const DEEPEST: usize = 64;

impl<'a> SchemaReader<'a> {
    /// The combined content of a schema.
    pub(crate) fn facts(&mut self, node: Node<'a>) -> Rc<Facts<'a>> {
        let identity = node.identity();
        if let Some(known) = self.known.get(&identity) {
            return Rc::clone(known);
        }
        let circle = self.gathering.contains(&identity);
        if circle || self.gathering.len() > DEEPEST {
            if circle {
                self.report_circle(node);
            } else {
                self.report_bound(
                    node,
                    "`$ref` and `allOf` are chained more than 64 levels deep; deeper levels are \
                     ignored",
                );
            }
            return Rc::new(Facts::anything(Some(node)));
        }
        self.gathering.push(identity);
        let facts = self.gathered(node);
        self.gathering.pop();
        if Self::is_worth_keeping(node) {
            self.known.insert(identity, Rc::clone(&facts));
        }
        facts
    }

    /// The combined content of several schemas that must all be satisfied.
    pub(crate) fn facts_of_all(&mut self, all: &All<'a>) -> Rc<Facts<'a>> {
        match all.as_slice() {
            [] => Rc::new(Facts::anything(None)),
            [one] => self.facts(*one),
            [first, rest @ ..] => {
                let mut facts = Facts::clone(&self.facts(*first));
                for node in rest {
                    let other = self.facts(*node);
                    self.conjoin(&mut facts, &other, *node);
                }
                Rc::new(facts)
            }
        }
    }

    /// Adds another schema, and reports it if no value satisfies both.
    pub(crate) fn conjoin(&mut self, facts: &mut Facts<'a>, other: &Facts<'a>, place: Node<'a>) {
        let possible = |facts: &Facts<'a>| {
            !facts.types.is_empty() && facts.values.as_ref().is_none_or(|values| !values.is_empty())
        };
        let before = possible(facts) && possible(other);
        let first = facts.place();
        facts.absorb(other);
        self.exclude_fractions(facts);
        if before && !possible(facts) {
            self.report_conflict(place, first);
        }
    }

    /// Whether to keep the result, because the schema is used often or slow to combine.
    fn is_worth_keeping(node: Node<'a>) -> bool {
        is_named(node)
            || ["allOf", "oneOf", "anyOf", "enum"].iter().any(|name| node.get(name).is_some())
    }

    fn gathered(&mut self, node: Node<'a>) -> Rc<Facts<'a>> {
        let target = self.target_of_reference(node);
        if let Some(target) = target.filter(|_| self.version == Version::V3_0 || node.len() == 1) {
            let facts = self.facts(target);
            if !self.is_literal {
                self.report_one_way_mistakes(node);
            }
            return self.with_access_of(node, facts);
        }
        let mut facts = self.read(node);
        let listed: Vec<Node<'a>> = node
            .get("allOf")
            .filter(|parts| parts.is_array())
            .into_iter()
            .flat_map(Node::items)
            .collect();
        let nullable = std::mem::take(&mut facts.nullable)
            || listed.iter().any(|part| makes_list_nullable(*part));
        let parts: Vec<Node<'a>> = target.into_iter().chain(listed.iter().copied()).collect();
        let own_members = (begins_with_parts(node) && !parts.is_empty())
            .then(|| std::mem::take(&mut facts.object.parts));
        for part in parts {
            let other = self.facts(part);
            let other = self.as_parent_of(node, other);
            self.conjoin(&mut facts, &other, part);
        }
        facts.object.parts.extend(own_members.into_iter().flatten());
        self.gather_unevaluated(node, &mut facts);
        if nullable {
            facts.types = facts.types.with(TypeSet::NULL);
            facts.nullable = true;
        }
        if !facts.types.meets(TypeSet::NULL) {
            listed
                .into_iter()
                .filter(|part| is_nullable(*part))
                .for_each(|part| self.report_excluded_null(part));
        }
        Rc::new(facts)
    }

    /// Follows one reference.
    pub(crate) fn target_of_reference(&mut self, node: Node<'a>) -> Option<Node<'a>> {
        if !node.is_object() || node.get("$ref").or_else(|| node.get("$dynamicRef")).is_none() {
            return None;
        }
        let Some(resolved) =
            self.resolver.follow(node, Position::Schema, self.report.diagnostics())
        else {
            self.report.untyped.insert(node.identity());
            return None;
        };
        let target = self.merged(resolved.direct_target());
        resolved.is_reference().then(|| self.meant_schema(node, target))
    }

    fn gather_unevaluated(&mut self, node: Node<'a>, facts: &mut Facts<'a>) {
        if self.version == Version::V3_0 {
            return;
        }
        for keyword in [Keyword::UnevaluatedProperties, Keyword::UnevaluatedItems] {
            if let Some(schema) = node.get(keyword.name()) {
                facts.unevaluated.push(Unevaluated { owner: node, schema, keyword });
            }
        }
        facts.settle_unevaluated();
    }
}

fn is_nullable(part: Node<'_>) -> bool {
    part.is_true("nullable")
}

/// Returns `true` for `nullable: true` in a part of `allOf` without `type`. There is no type that
/// it could extend, so it applies to the whole list.
pub(crate) fn makes_list_nullable(part: Node<'_>) -> bool {
    is_nullable(part) && part.get("type").is_none() && part.get("$ref").is_none()
}

/// Returns `true` if `allOf` or `$ref` comes before `properties`. The properties then follow in
/// this order.
fn begins_with_parts(node: Node<'_>) -> bool {
    let mut names = node.members().map(|member| member.name);
    names
        .find(|name| ["allOf", "$ref", "properties"].contains(name))
        .is_some_and(|name| name != "properties")
}

impl<'a> Facts<'a> {
    /// Replaces `unevaluatedProperties` and `unevaluatedItems` with equivalent restrictions, unless
    /// a union or condition decides which properties and items are evaluated.
    pub(crate) fn settle_unevaluated(&mut self) {
        let conditional = |keyword: &Keyword| {
            matches!(
                keyword,
                Keyword::If | Keyword::DependentSchemas | Keyword::Contains | Keyword::Dependencies
            )
        };
        if !self.unions.is_empty() || self.asserted.iter().any(|(_, keyword)| conditional(keyword))
        {
            return;
        }
        for found in std::mem::take(&mut self.unevaluated) {
            if found.keyword == Keyword::UnevaluatedProperties {
                self.close_members(found.schema);
            } else {
                self.close_items(found.schema);
            }
        }
    }

    fn close_members(&mut self, schema: Node<'a>) {
        if self.object.parts.iter().any(|part| part.additional.is_some()) {
            return;
        }
        let covers =
            self.object.parts.iter().flat_map(|part| part.covers.iter().copied()).collect();
        self.object.parts.push(ObjectPart { covers, own: false, additional: Some(schema) });
    }

    fn close_items(&mut self, schema: Node<'a>) {
        if self.array.parts.iter().any(|part| part.rest.is_some()) {
            return;
        }
        let skip = self
            .array
            .parts
            .iter()
            .map(|part| part.skip.max(part.prefix.len()))
            .max()
            .unwrap_or_default();
        self.array.parts.push(ArrayPart {
            own: false,
            skip,
            prefix: Vec::new(),
            rest: Some(schema),
        });
    }
}
