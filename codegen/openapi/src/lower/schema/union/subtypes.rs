//! Inheritance: schemas that extend a base schema with `allOf`.
//!
//! If a base schema has a discriminator, its type is an enum of all schemas that extend it. Inside
//! `allOf`, it is the object that it describes. The same holds for a base schema that lists the
//! others in `oneOf` or `anyOf`.

use super::super::reading::facts::{Facts, Union};
use super::super::{Hint, SchemaReader, Schemas, docs};
use crate::lower::names::{Claim, Scope};
use counterpart_document::load::Node;
use counterpart_document::resolve::Position;
use counterpart_model::{
    Selector, Shape, TaggedUnion, Type, UnionRule, UnionVariant, UntaggedUnion,
};
use std::collections::HashSet;
use std::rc::Rc;

impl<'a> Schemas<'a> {
    /// Returns the enum for a base schema.
    pub(in crate::lower::schema) fn inherited(
        &mut self,
        node: Node<'a>,
        facts: &Facts<'a>,
        hint: &Hint,
    ) -> Option<Shape> {
        let base = facts.base?;
        let discriminator = base.get("discriminator")?;
        let tag = discriminator.get_str("propertyName")?;
        let subtypes = self.reader.subtypes_with_tags(node, discriminator);
        let schemas: Vec<Node<'a>> = subtypes.iter().map(|(subtype, _)| *subtype).collect();
        self.reader.report_unlisted_children(node, discriminator, &schemas);
        if schemas.iter().all(|subtype| *subtype == node) {
            return None;
        }
        let known = self.reader.selector_values(facts, tag);
        let mut variants = Vec::with_capacity(subtypes.len());
        let mut is_text = !self.reader.has_other_than_strings(facts, tag);
        for (subtype, mapped) in subtypes {
            let facts_of_subtype = self.reader.facts(subtype);
            is_text &= !self.reader.has_other_than_strings(&facts_of_subtype, tag);
            let pinned = self
                .reader
                .selector_values(&facts_of_subtype, tag)
                .filter(|pinned| Some(pinned) != known.as_ref());
            let ty = if subtype == node {
                self.base_itself(facts, hint)
            } else {
                self.reference(subtype)
            };
            let rust = match &ty {
                Type::Named(id) if subtype != node => self.types.get(*id).name.rust.clone(),
                _ => hint.as_str().to_owned(),
            };
            variants.push(UnionVariant {
                rust,
                docs: docs(subtype),
                ty,
                tags: pinned.unwrap_or(mapped),
                carries_tag: self.reader.carries(&facts_of_subtype, tag),
                requires_tag: false,
            });
        }
        let mut seen = HashSet::new();
        let mut values = variants.iter().flat_map(|variant| &variant.tags);
        if let Some(shared) = values.find(|value| !seen.insert(value.as_str())) {
            if !self.reader.report_shared_value(discriminator, shared) {
                let why = "two schemas have the same value for the property";
                self.reader.report_no_tag(discriminator, why);
            }
            return None;
        }
        self.reader.add_parent(node, discriminator, &schemas, &variants);
        let claim = |variant: &UnionVariant| {
            Claim::identifier(&variant.rust).ordered_by(&variant.tags.join(" "))
        };
        let names = Scope::new().assign(&variants.iter().map(claim).collect::<Vec<_>>());
        variants.iter_mut().zip(names).for_each(|(variant, name)| variant.rust = name);
        if is_text {
            return Some(Shape::Tagged(TaggedUnion { tag: tag.to_owned(), variants }));
        }
        // A subtype that only has its name as a value is found by its content.
        let is_named = |variant: &UnionVariant| variant.tags.iter().any(|tag| !is_json_scalar(tag));
        let selector =
            Selector { property: tag.to_owned(), is_closed: !variants.iter().any(is_named) };
        Some(Shape::Untagged(UntaggedUnion {
            rule: UnionRule::AnyOf,
            variants,
            selector: Some(selector),
        }))
    }

    /// The object of the base schema itself, which `mapping` can name as well.
    fn base_itself(&mut self, facts: &Facts<'a>, hint: &Hint) -> Type {
        let mut itself = facts.clone();
        itself.base = None;
        itself.nullable = false;
        self.place_within(&itself, &hint.then("Base"))
    }
}

impl<'a> SchemaReader<'a> {
    /// The content of a schema in the `allOf` of `child`, without the unions that list `child`: it
    /// satisfies them itself.
    pub(in crate::lower::schema) fn as_parent_of(
        &mut self,
        child: Node<'a>,
        parent: Rc<Facts<'a>>,
    ) -> Rc<Facts<'a>> {
        let unions: Vec<Union<'a>> =
            parent.unions.iter().filter(|union| !self.lists(union, child)).copied().collect();
        if unions.len() == parent.unions.len() {
            parent
        } else {
            Rc::new(Facts { unions, ..Facts::clone(&parent) })
        }
    }

    /// Returns `true` if a schema is a variant of a union, or a variant refers to it.
    fn lists(&mut self, union: &Union<'a>, schema: Node<'a>) -> bool {
        let listed = self.listed.entry(union.variants.identity()).or_insert_with(|| {
            let diagnostics = self.report.diagnostics();
            let variants = union.variants.items();
            let resolved = variants
                .filter_map(|variant| self.resolver.follow(variant, Position::Schema, diagnostics));
            let mut listed = HashSet::new();
            for resolved in resolved {
                listed.extend(
                    resolved.through.iter().chain([&resolved.node]).map(|node| node.identity()),
                );
            }
            listed
        });
        listed.contains(&schema.identity())
    }

    /// Returns `true` if `node` extends `base`, and `base` has a discriminator or lists `node` in a
    /// union.
    pub(in crate::lower::schema) fn is_subtype(&mut self, node: Node<'a>, base: Node<'a>) -> bool {
        if node.get("allOf").is_none() {
            return false;
        }
        let facts = self.facts(base);
        let discriminator = facts.base.and_then(|holder| holder.get("discriminator"));
        if facts.unions.iter().any(|union| self.lists(union, node))
            || discriminator.is_some_and(|discriminator| self.maps(discriminator, node))
        {
            return true;
        }
        base.get("discriminator").is_some()
            && base.get("oneOf").is_none()
            && base.get("anyOf").is_none()
            && self.subtypes().has_child(base, node)
    }

    /// Returns `true` if the `mapping` of a discriminator names a schema, or one that only refers
    /// to it.
    fn maps(&mut self, discriminator: Node<'a>, schema: Node<'a>) -> bool {
        if !self.listed.contains_key(&discriminator.identity()) {
            let mut mapped = HashSet::new();
            for (_, _, target) in self.mapping(discriminator) {
                let mut next = Some(target);
                while let Some(node) = next.filter(|node| mapped.insert(node.identity())) {
                    next = self.pointed(node).map(|pointed| pointed.target);
                }
            }
            self.listed.insert(discriminator.identity(), mapped);
        }
        self.listed
            .get(&discriminator.identity())
            .is_some_and(|mapped| mapped.contains(&schema.identity()))
    }

    /// The schemas that extend a base, with their discriminator values. Those in `mapping` come
    /// first. Others use their name as value.
    fn subtypes_with_tags(
        &mut self,
        node: Node<'a>,
        discriminator: Node<'a>,
    ) -> Vec<(Node<'a>, Vec<String>)> {
        let mut subtypes: Vec<(Node<'a>, Vec<String>)> = Vec::new();
        for (value, _, target) in self.mapping(discriminator) {
            // A component that is only a reference to the base would be a variant that contains the
            // whole enum.
            let target = if self.facts(target).base == Some(node) { node } else { target };
            match subtypes.iter_mut().find(|(subtype, _)| *subtype == target) {
                Some((_, values)) => values.push(value.to_owned()),
                None => subtypes.push((target, vec![value.to_owned()])),
            }
        }
        let has_mapping = !subtypes.is_empty();
        let descendants = self.subtypes().descendants(node);
        let is_in_root = |schema: Node<'a>| schema.source() == self.root.source();
        for subtype in &descendants {
            let name = self.name(*subtype);
            // A `mapping` and the root's schemas take precedence over a namesake in another file.
            let is_taken = self.merges_files
                && !is_in_root(*subtype)
                && (subtypes.iter().flat_map(|(_, values)| values).any(|one| Some(&**one) == name)
                    || descendants.iter().any(|other| is_in_root(*other) && other.key() == name));
            if !is_taken && !subtypes.iter().any(|(known, _)| known == subtype) {
                subtypes.push((*subtype, name.map(str::to_owned).into_iter().collect()));
            }
        }

        // In Swagger 2.0, the parent is a variant too. The conversion only adds it to families in
        // `definitions`.
        let is_swagger = self.merges_files && self.resolver.workspace().is_converted();
        if is_swagger && !has_mapping && !subtypes.is_empty() {
            subtypes.extend(self.name(node).map(|name| (node, vec![name.to_owned()])));
        }

        let selected = self.selected_children.entry(discriminator).or_default();
        selected.extend(subtypes.iter().map(|(subtype, _)| *subtype));
        subtypes
    }
}

/// Returns `true` for the text of a number or a boolean.
fn is_json_scalar(text: &str) -> bool {
    matches!(text, "true" | "false") || text.parse().is_ok_and(f64::is_finite)
}
