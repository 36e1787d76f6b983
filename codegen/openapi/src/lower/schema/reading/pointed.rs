//! Finds schemas that only refer to another one, directly or through a list with a single entry.

use super::facts::All;
use super::gather::makes_list_nullable;
use super::keywords::{Keyword, extension};
use super::literal::{key, literal};
use super::type_set::TypeSet;
use crate::lower::schema::SchemaReader;
use counterpart_document::load::{Kind, Node, Version};
use counterpart_model::Literal;
use std::collections::HashSet;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Pointed<'a> {
    pub(crate) target: Node<'a>,
    /// Whether `nullable: true` was found next to the reference.
    pub(crate) nullable: bool,
}

impl<'a> SchemaReader<'a> {
    /// The schema to which all of these refer.
    pub(crate) fn pointed_by_all(&mut self, all: &All<'a>) -> Option<Pointed<'a>> {
        self.pointed_by_parts(all, 16)
    }

    fn pointed_by_parts(&mut self, all: &[Node<'a>], depth: usize) -> Option<Pointed<'a>> {
        let mut found: Option<Pointed<'a>> = None;
        for node in all {
            if self.is_unrestricted(*node) {
                self.report_lost_restrictions(*node);
                continue;
            }
            let pointed = self.pointed_within(*node, depth)?;
            match found {
                None => found = Some(pointed),
                Some(known) if known.target == pointed.target => {
                    found = Some(Pointed { nullable: known.nullable && pointed.nullable, ..known });
                }
                Some(_) => return None,
            }
        }
        found
    }

    /// The schema to which this one refers.
    pub(crate) fn pointed(&mut self, node: Node<'a>) -> Option<Pointed<'a>> {
        self.pointed_within(node, 16)
    }

    fn pointed_within(&mut self, node: Node<'a>, depth: usize) -> Option<Pointed<'a>> {
        if depth == 0 || !node.is_object() {
            return None;
        }
        if self.version == Version::V3_0 && node.get("$ref").is_some() {
            let target = self.target_of_reference(node)?;
            return Some(Pointed { target, nullable: false });
        }
        let mut way = None;
        let mut types = None;
        let mut values = None;
        let mut nullable = false;
        for member in node.members() {
            match Keyword::named(member.name) {
                Some(Keyword::Nullable) => nullable = member.value.as_bool().unwrap_or_default(),
                Some(Keyword::Type) => types = Some(member.value),
                Some(Keyword::Enum) if !self.has_plain_types => {
                    values = Some(member.value);
                }
                Some(
                    keyword @ (Keyword::Ref
                    | Keyword::DynamicRef
                    | Keyword::AllOf
                    | Keyword::OneOf
                    | Keyword::AnyOf),
                ) if way.is_none() => way = Some(keyword),
                Some(keyword) if keyword.is_annotation() => {}
                Some(_) => return None,
                None if member.name == extension::COUNTERPART => return None,
                None => {}
            }
        }
        let mut pointed = self.step(node, way?, depth)?;
        if let Some(types) = types {
            self.is_implied(types, pointed.target).then_some(())?;
        }
        pointed.nullable |= nullable;
        if let Some(values) = values {
            self.repeats_values(values, pointed).then_some(())?;
        }
        Some(pointed)
    }

    fn step(&mut self, node: Node<'a>, way: Keyword, depth: usize) -> Option<Pointed<'a>> {
        if matches!(way, Keyword::Ref | Keyword::DynamicRef) {
            let target = self.target_of_reference(node)?;
            return Some(Pointed { target, nullable: false });
        }
        let mut parts: Vec<Node<'a>> = node.get(way.name())?.items().collect();
        let all = parts.len();
        if way == Keyword::AllOf {
            parts.retain(|part| {
                !(makes_list_nullable(*part)
                    && self.is_unrestricted_except(*part, Some(Keyword::Nullable)))
            });
        }
        let pointed = match parts.as_slice() {
            [only] => self.pointed_within(*only, depth - 1),
            _ if way == Keyword::AllOf => self.pointed_by_parts(&parts, depth - 1),
            _ => None,
        }?;
        Some(Pointed { nullable: pointed.nullable || parts.len() < all, ..pointed })
    }

    /// Returns `true` if a schema has no restrictions.
    pub(crate) fn is_unrestricted(&self, node: Node<'a>) -> bool {
        self.is_unrestricted_except(node, None)
    }

    /// Returns `true` if a schema has no restrictions when one keyword is ignored.
    fn is_unrestricted_except(&self, node: Node<'a>, ignored: Option<Keyword>) -> bool {
        match node.kind() {
            Kind::Bool(value) => value,
            Kind::Object => node.members().all(|member| match Keyword::named(member.name) {
                Some(keyword) => {
                    keyword.is_annotation()
                        || !keyword.exists_in(self.version)
                        || Some(keyword) == ignored
                }
                None => member.name != extension::COUNTERPART,
            }),
            _ => true,
        }
    }

    /// Returns `true` if the `enum` next to a reference is redundant, because it has all values of
    /// the target.
    fn repeats_values(&mut self, list: Node<'a>, pointed: Pointed<'a>) -> bool {
        let listed: HashSet<String> = list.items().map(|value| key(&literal(value))).collect();
        let is_listed = |value: &Literal| {
            listed.contains(&key(value)) || pointed.nullable && *value == Literal::Null
        };
        let facts = self.facts(pointed.target);
        facts
            .values
            .as_ref()
            .is_some_and(|values| values.iter().all(|value| is_listed(&value.literal)))
            && (!facts.nullable || is_listed(&Literal::Null))
    }

    /// Returns `true` if the `type` next to a reference is redundant.
    fn is_implied(&mut self, types: Node<'a>, target: Node<'a>) -> bool {
        let names: Vec<Node<'a>> =
            if types.is_array() { types.items().collect() } else { vec![types] };
        let sets = names.iter().filter_map(|name| TypeSet::named(name.as_str()?));
        let allowed = sets.fold(TypeSet::NONE, TypeSet::with);
        let facts = self.facts(target);
        let unions_decide = !facts.typed && !facts.unions.is_empty();
        !unions_decide && facts.effective().within(allowed)
    }
}
