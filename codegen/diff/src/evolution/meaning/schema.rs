//! Schemas.
//!
//! A schema means the same whether it is written in place, behind a `$ref`, or behind several. So
//! references are followed until there is a type, and what holds on the way is collected.

use counterpart_core::formats::json_pointer;
use counterpart_model::{
    Additional, Array, CursorType, Definition, Enum, Map, Member, Object, OneWay, PatternMembers,
    Pin, Presence, Shape, TaggedUnion, Tuple, Type, TypeId, UnionRule, UnionVariant, UntaggedUnion,
    Variant,
};

use super::super::data::Kind;
use super::super::graph::{Component, Node, NodeId, Part, Role};
use super::super::topic::Topic;
use super::Builder;
use super::keywords::{self, json, kind, kind_of, range, values};
use crate::constraints::Constraint;

impl<'c> Builder<'c, '_> {
    /// Adds the schema of a property, parameter, header or media type to its node.
    pub(super) fn schema(&mut self, node: &mut Node, ty: &'c Type) {
        let is_nullable = self.contract.types.chain(ty).any(|ty| matches!(ty, Type::Nullable(_)));
        node.state(Topic::Nullable, is_nullable);
        let ty = without_null(ty);
        self.remark_state(node, "in a `Box` in Rust", matches!(ty, Type::Boxed(_)));
        let schema = if let Some(id) = ty.definition_id() {
            self.reference(id)
        } else {
            let mut schema = Node::default();
            self.type_in_place(&mut schema, ty);
            self.graph.add(schema)
        };
        node.part(Part::Schema, schema);
    }

    /// The node of a definition. One that only gives another one a second name has no node of its
    /// own.
    pub(super) fn reference(&mut self, id: TypeId) -> NodeId {
        let mut id = id;
        for _ in 0..self.contract.types.len() {
            let definition = self.contract.types.get(id);
            match renamed(definition).filter(|_| definition.assertions.is_empty()) {
                Some(other) => id = other,
                None => break,
            }
        }
        if let Some(node) = self.definitions.get(&id) {
            return *node;
        }
        let node = self.graph.add(Node::default());
        self.definitions.insert(id, node);
        self.waiting.push((id, node));
        node
    }

    pub(super) fn definition(&mut self, id: TypeId) -> Node {
        let mut node =
            Node { role: Role::Definition { id, has_selector: false }, ..Node::default() };
        let mut id = id;
        for _ in 0..=self.contract.types.len() {
            // The direction follows from the operations that use the definition.
            let definition @ Definition {
                name,
                origin,
                merged_pointer: _,
                shape,
                assertions,
                docs: _,
                direction: _,
                choices: _,
                secret,
            } = self.contract.types.get(id);
            if !node.waypoint.has_name {
                node.waypoint.schema = Some(origin.span);
                node.waypoint.has_name = definition.has_name();
            }
            let pointer = definition.pointer();
            if node.name.is_none() && is_component(pointer) {
                node.name = Some(Component::Schema(name.wire.clone()));
                node.origin = Some(origin.span);
            }
            if node.listed_name.is_none() && pointer.rfind('/') == Some(0) {
                let key = json_pointer::unescape(pointer.trim_start_matches('/'));
                // The keyword `items` of a file with one schema is at the top too.
                let is_keyword = ["items", "additionalProperties", "not"].contains(&key.as_str());
                node.listed_name = (!is_keyword).then_some(Component::Schema(key));
                node.listed_origin = Some(origin.span);
            }
            if !matches!(shape, Shape::Alias(_)) && !node.remarks.contains_key(&Topic::RustName) {
                self.remark(&mut node, Topic::RustName, &name.rust);
            }
            node.state(Topic::Secret, *secret && self.is_for_verdicts());
            self.rules(&mut node, assertions);
            match shape {
                Shape::Alias(ty) | Shape::Newtype(ty) => match without_null(ty).definition_id() {
                    Some(next) => {
                        id = next;
                        continue;
                    }
                    None => self.type_in_place(&mut node, without_null(ty)),
                },
                Shape::Object(object) => self.object(&mut node, object),
                Shape::Enum(Enum { variants }) => {
                    for Variant { value, rust, docs: _ } in variants {
                        self.dependent_remark(
                            &mut node,
                            || Topic::rust_name_of(&json(value)),
                            rust,
                        );
                    }
                    values(&mut node, variants.iter().map(|variant| &variant.value));
                }
                Shape::Tagged(union) => self.tagged(&mut node, union),
                Shape::Untagged(union) => self.untagged(&mut node, union),
            }
            break;
        }
        node
    }

    fn object(&mut self, node: &mut Node, object: &'c Object) {
        let Object { members, pins, additional, patterns, min_members, max_members } = object;
        kind(node, Kind::Object);
        for member in members {
            let property = self.member(member);
            node.part(Part::Property(member.name.wire.clone()), property);
        }
        for Pin { wire, value, required } in pins {
            let mut schema = Node::default();
            values(&mut schema, [value]);
            let mut property = Node::default();
            property.part(Part::Schema, self.graph.add(schema));
            property.state(Topic::Required, *required);
            node.part(Part::Property(wire.clone()), self.graph.add(property));
        }
        match additional {
            Additional::Closed => node.state(Topic::Closed, true),
            Additional::Ignored => {}
            Additional::Kept { values, field: _ } => node.part(Part::Others, self.holding(values)),
        }
        for PatternMembers { pattern, values } in patterns {
            node.part(Part::Matching(pattern.ecma.clone()), self.holding(values));
        }
        range(
            node,
            *min_members,
            *max_members,
            [Constraint::MinProperties, Constraint::MaxProperties],
        );
    }

    pub(super) fn member(&mut self, member: &'c Member) -> NodeId {
        let Member {
            ty,
            presence,
            one_way,
            // Published versions could change this without a new number.
            read_only: _,
            secret,
            name,
            origin,
            deprecated,
            docs: _,
            null_is_absent: _,
        } = member;
        let mut node = Node::default();
        self.locate(&mut node, origin.span);
        self.remark(&mut node, Topic::RustName, &name.rust);
        self.remark_state(&mut node, Topic::Deprecated, *deprecated);
        if self.is_for_verdicts() {
            node.state(Topic::ReadOnly, *one_way == Some(OneWay::ReadOnly));
            node.state(Topic::WriteOnly, matches!(one_way, Some(OneWay::WriteOnly { .. })));
        }
        match one_way {
            None | Some(OneWay::WriteOnly { required: false }) => {
                self::presence(&mut node, presence);
            }
            Some(OneWay::ReadOnly) => node.state(Topic::RequiredInResponses, true),
            Some(OneWay::WriteOnly { required: true }) => {
                node.state(Topic::RequiredInRequests, true);
            }
        }
        node.state(Topic::Secret, *secret);
        self.schema(&mut node, ty);
        self.graph.add(node)
    }

    fn tagged(&mut self, node: &mut Node, union: &'c TaggedUnion) {
        let TaggedUnion { tag, variants } = union;
        kind(node, Kind::OneOf);
        node.data.discriminator = Some(tag.clone());
        node.quoted(Topic::Discriminator, [tag]);
        for variant in variants {
            let id = self.variant(variant);
            variant.tags.iter().for_each(|tag| node.part(Part::Variant(tag.clone()), id));
        }
    }

    fn variant(&mut self, variant: &'c UnionVariant) -> NodeId {
        let UnionVariant { ty, rust, tags: _, docs: _, carries_tag: _, requires_tag: _ } = variant;
        let mut node = Node::default();
        self.remark(&mut node, Topic::RUST_VARIANT, rust);
        self.schema(&mut node, ty);
        self.graph.add(node)
    }

    fn untagged(&mut self, node: &mut Node, union: &'c UntaggedUnion) {
        let UntaggedUnion { rule, variants, selector } = union;
        node.data.discriminator = selector.as_ref().map(|selector| selector.property.clone());
        node.quoted(Topic::Discriminator, selector.as_ref().map(|selector| &selector.property));
        if let Role::Definition { has_selector, .. } = &mut node.role {
            *has_selector = selector.is_some();
        }
        let is_open = selector.as_ref().is_some_and(|selector| !selector.is_closed);
        node.state(Topic::OpenDiscriminator, is_open && self.is_for_verdicts());
        let types: Vec<Option<&str>> =
            variants.iter().map(|variant| self.json_type(&variant.ty)).collect();
        kind(node, if *rule == UnionRule::OneOf { Kind::OneOf } else { Kind::AnyOf });
        let has_several_types = types.contains(&None);
        for (variant, own) in variants.iter().zip(&types) {
            let id = self.variant(variant);
            if !variant.tags.is_empty() {
                variant.tags.iter().for_each(|tag| node.part(Part::Variant(tag.clone()), id));
                continue;
            }
            let part = match rule {
                UnionRule::OneOf => Part::OneOf,
                // A variant of several types may take a value from each of the others.
                UnionRule::AnyOf if has_several_types => Part::AnyOf("any"),
                UnionRule::AnyOf => Part::AnyOf(own.unwrap_or("any")),
            };
            node.part(part, id);
        }
    }

    /// The JSON type of every value of a type, if they have one in common.
    fn json_type(&self, ty: &Type) -> Option<&'static str> {
        match self.contract.types.behind(ty) {
            Type::Json | Type::Null | Type::Nullable(_) => None,
            Type::Boolean => Some("boolean"),
            Type::Integer(_) | Type::Number(_) => Some("number"),
            Type::Text(_) | Type::Cursor(_) => Some("string"),
            Type::Literal(value) => kind_of([value]).map(Kind::words),
            Type::Array(_) | Type::Tuple(_) => Some("array"),
            Type::Map(_) => Some("object"),
            Type::Named(id) | Type::Boxed(id) => match &self.contract.types.get(*id).shape {
                Shape::Object(_) | Shape::Tagged(_) => Some("object"),
                Shape::Enum(values) => {
                    kind_of(values.variants.iter().map(|variant| &variant.value)).map(Kind::words)
                }
                Shape::Untagged(_) | Shape::Alias(_) | Shape::Newtype(_) => None,
            },
        }
    }

    fn type_in_place(&mut self, node: &mut Node, ty: &'c Type) {
        match ty {
            Type::Json => kind(node, Kind::Any),
            Type::Null => kind(node, Kind::Null),
            Type::Boolean => kind(node, Kind::Boolean),
            Type::Integer(integer) => {
                keywords::integer(node, integer);
                self.remark(
                    node,
                    Topic::RustType,
                    &format!("{:?}", integer.repr).to_ascii_lowercase(),
                );
            }
            Type::Number(number) => keywords::number(node, number),
            Type::Text(text) => {
                kind(node, Kind::String);
                keywords::text(node, text);
            }
            Type::Literal(value) => values(node, [value]),
            Type::Array(array) => self.array(node, array),
            Type::Tuple(tuple) => self.tuple(node, tuple),
            Type::Map(map) => self.map(node, map),
            Type::Cursor(cursor) => {
                let CursorType { position, text } = &**cursor;
                kind(node, Kind::String);
                keywords::text(node, text);
                node.part(
                    Part::Section("position that the cursor stands for".to_owned()),
                    self.holding(position),
                );
            }
            Type::Named(_) | Type::Boxed(_) | Type::Nullable(_) => {
                node.part(Part::Schema, self.holding(ty));
            }
        }
    }

    fn array(&mut self, node: &mut Node, array: &'c Array) {
        let Array { items, min_items, max_items, unique, unique_by } = array;
        kind(node, Kind::Array);
        range(node, *min_items, *max_items, [Constraint::MinItems, Constraint::MaxItems]);
        if *unique {
            keywords::unique_items(node);
        }
        node.quoted(Topic::UniqueBy, unique_by);
        node.part(Part::Items, self.holding(items));
    }

    fn tuple(&mut self, node: &mut Node, tuple: &'c Tuple) {
        let Tuple { prefix, required, rest, max_items } = tuple;
        kind(node, Kind::Array);
        range(
            node,
            u64::try_from(*required).ok(),
            *max_items,
            [Constraint::MinItems, Constraint::MaxItems],
        );
        self.remark(node, Topic::RustType, &format!("{required} items without Option"));
        for (at, item) in prefix.iter().enumerate() {
            node.part(Part::Item(at + 1), self.holding(item));
        }
        match rest {
            Some(rest) => node.part(Part::Items, self.holding(rest)),
            None => node.state(Topic::ClosedItems, true),
        }
    }

    fn map(&mut self, node: &mut Node, map: &'c Map) {
        let Map { values, keys, min_members, max_members } = map;
        kind(node, Kind::Object);
        range(
            node,
            *min_members,
            *max_members,
            [Constraint::MinProperties, Constraint::MaxProperties],
        );
        if let Some(keys) = keys {
            let mut names = Node::default();
            names.data.kind = Some(Kind::String);
            names.data.constraints.push(Constraint::Type(Kind::String.types()));
            keywords::text(&mut names, keys);
            node.part(Part::Section("property names".to_owned()), self.graph.add(names));
        }
        node.part(Part::Others, self.holding(values));
    }
}

/// Adds whether a property or parameter has to be there.
pub(super) fn presence(node: &mut Node, presence: &Presence) {
    match presence {
        Presence::Required => node.state(Topic::Required, true),
        Presence::Optional => {}
        Presence::Defaulted(value) => {
            node.value(Topic::Default, Some(json(value)));
            node.data.default = Some(Box::new(value.clone()));
        }
    }
}

/// Whether a schema is where schemas have names that other documents can refer to.
fn is_component(pointer: &str) -> bool {
    let mut tokens = pointer.rsplit('/');
    let parents = (tokens.next(), tokens.next(), tokens.next());
    pointer.is_empty()
        || matches!(
            parents,
            (_, Some("schemas"), Some("components")) | (_, Some("$defs" | "definitions"), _)
        )
}

fn without_null(ty: &Type) -> &Type {
    match ty {
        Type::Nullable(inner) => without_null(inner),
        other => other,
    }
}

/// The definition that another one is a second name of.
fn renamed(definition: &Definition) -> Option<TypeId> {
    match &definition.shape {
        Shape::Alias(ty) | Shape::Newtype(ty) => without_null(ty).definition_id(),
        _ => None,
    }
}
