//! Schemas.
//!
//! A schema means the same whether it is written in place, behind a `$ref`, or behind several. So references are
//! followed until there is a type, and what holds on the way is collected.

use counterpart_model::{
    Additional, Array, Bound, CursorType, Definition, Enum, Integer, IntegerRepr, Literal, Map, Member, Number, Object,
    OneWay, Pattern, PatternMembers, Pin, Presence, Shape, TaggedUnion, Text, Tuple, Type, TypeId, UnionRule,
    UnionVariant, UntaggedUnion, Variant,
};

use super::super::graph::{Component, Fact, Node, NodeId, Part, Role};
use super::Builder;
use super::facts::{self, ANY_VALUE, CLOSED, TYPE};

impl<'c> Builder<'c, '_> {
    /// Adds the schema of a property, parameter, header or media type to its node.
    pub(super) fn schema(&mut self, node: &mut Node, ty: &'c Type) {
        node.state(facts::NULLABLE, self.is_nullable(ty));
        let ty = without_null(ty);
        self.remark_state(node, "in a `Box` in Rust", matches!(ty, Type::Boxed(_)));
        let schema = if let Some(id) = reference(ty) {
            self.reference(id)
        } else {
            let mut schema = Node::default();
            self.type_in_place(&mut schema, ty);
            self.graph.add(schema)
        };
        node.part(Part::Schema, schema);
    }

    /// Whether null is a value of the type or of what it refers to.
    fn is_nullable(&self, ty: &Type) -> bool {
        let mut ty = ty;
        for _ in 0..=self.contract.types.len() {
            ty = match ty {
                Type::Nullable(_) => return true,
                Type::Named(id) | Type::Boxed(id) => match &self.contract.types.get(*id).shape {
                    Shape::Alias(inner) | Shape::Newtype(inner) => inner,
                    _ => return false,
                },
                _ => return false,
            };
        }
        false
    }

    /// The node of a definition. One that only gives another one a second name has no node of its own.
    pub(super) fn reference(&mut self, id: TypeId) -> NodeId {
        let mut id = id;
        for _ in 0..self.contract.types.len() {
            let definition = self.contract.types.get(id);
            match renamed(definition).filter(|_| definition.assertions.is_empty()) {
                Some(other) => id = other,
                None => break,
            }
        }
        if let Some(node) = self.definitions.get(id.0 as usize).copied().flatten() {
            return node;
        }
        let node = self.graph.add(Node::default());
        if let Some(slot) = self.definitions.get_mut(id.0 as usize) {
            *slot = Some(node);
        }
        self.waiting.push((id, node));
        node
    }

    pub(super) fn definition(&mut self, id: TypeId) -> Node {
        let mut node = Node { role: Role::Definition { id, has_selector: false }, ..Node::default() };
        let mut id = id;
        for _ in 0..=self.contract.types.len() {
            // The direction follows from the operations that use the definition.
            let Definition { name, origin, shape, assertions, docs: _, direction: _, choices: _ } =
                self.contract.types.get(id);
            if node.name.is_none() && is_component(&origin.pointer) {
                node.name = Some(Component::Schema(name.wire.clone()));
                node.origin = Some(origin.span);
            }
            if !matches!(shape, Shape::Alias(_)) && !node.remarks.contains_key(facts::RUST_NAME) {
                self.remark(&mut node, facts::RUST_NAME, &name.rust);
            }
            self.rules(&mut node, assertions);
            match shape {
                Shape::Alias(ty) | Shape::Newtype(ty) => match reference(without_null(ty)) {
                    Some(next) => {
                        id = next;
                        continue;
                    }
                    None => self.type_in_place(&mut node, without_null(ty)),
                },
                Shape::Object(object) => self.object(&mut node, object),
                Shape::Enum(Enum { variants }) => {
                    for Variant { value, rust, docs: _ } in variants {
                        self.dependent_remark(&mut node, || format!("Rust name of {}", json(value)), rust);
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
        kind(node, "object");
        for member in members {
            let property = self.member(member);
            node.part(Part::Property(member.name.wire.clone()), property);
        }
        for Pin { wire, value, required } in pins {
            let mut schema = Node::default();
            values(&mut schema, [value]);
            let mut property = Node::default();
            property.part(Part::Schema, self.graph.add(schema));
            property.state(facts::REQUIRED, *required);
            node.part(Part::Property(wire.clone()), self.graph.add(property));
        }
        match additional {
            Additional::Closed => node.state(CLOSED, true),
            Additional::Ignored => {}
            Additional::Kept { values, field: _ } => node.part(Part::Others, self.holding(values)),
        }
        for PatternMembers { pattern, values } in patterns {
            node.part(Part::Matching(pattern.ecma.clone()), self.holding(values));
        }
        range(node, "number of properties", *min_members, *max_members);
    }

    pub(super) fn member(&mut self, member: &'c Member) -> NodeId {
        let Member { ty, presence, one_way, secret, name, origin, deprecated, docs: _ } = member;
        let mut node = Node::default();
        self.locate(&mut node, origin.span);
        self.remark(&mut node, facts::RUST_NAME, &name.rust);
        self.remark_state(&mut node, facts::DEPRECATED, *deprecated);
        if self.is_for_verdicts() {
            node.state(facts::READ_ONLY, *one_way == Some(OneWay::ReadOnly));
            node.state(facts::WRITE_ONLY, matches!(one_way, Some(OneWay::WriteOnly { .. })));
        }
        match one_way {
            None | Some(OneWay::WriteOnly { required: false }) => self::presence(&mut node, presence),
            Some(OneWay::ReadOnly) => node.state(facts::REQUIRED_IN_RESPONSES, true),
            Some(OneWay::WriteOnly { required: true }) => node.state(facts::REQUIRED_IN_REQUESTS, true),
        }
        node.state(SECRET, *secret);
        self.schema(&mut node, ty);
        self.graph.add(node)
    }

    fn tagged(&mut self, node: &mut Node, union: &'c TaggedUnion) {
        let TaggedUnion { tag, variants } = union;
        kind(node, "oneOf");
        node.value("discriminator", Some(format!("`{tag}`")));
        for variant in variants {
            let id = self.variant(variant);
            variant.tags.iter().for_each(|tag| node.part(Part::Variant(tag.clone()), id));
        }
    }

    fn variant(&mut self, variant: &'c UnionVariant) -> NodeId {
        let UnionVariant { ty, rust, tags: _, docs: _, carries_tag: _ } = variant;
        let mut node = Node::default();
        self.remark(&mut node, "Rust variant", rust);
        self.schema(&mut node, ty);
        self.graph.add(node)
    }

    fn untagged(&mut self, node: &mut Node, union: &'c UntaggedUnion) {
        let UntaggedUnion { rule, variants, selector } = union;
        node.value("discriminator", selector.as_ref().map(|selector| format!("`{}`", selector.property)));
        if let Role::Definition { has_selector, .. } = &mut node.role {
            *has_selector = selector.is_some();
        }
        let is_open = selector.as_ref().is_some_and(|selector| !selector.is_closed);
        node.state("open to other values of its discriminator", is_open && self.is_for_verdicts());
        let types: Vec<Option<&str>> = variants.iter().map(|variant| self.json_type(&variant.ty)).collect();
        kind(node, if *rule == UnionRule::OneOf { "oneOf" } else { "anyOf" });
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
        let mut ty = without_null(ty);
        for _ in 0..=self.contract.types.len() {
            return match ty {
                Type::Json | Type::Null | Type::Nullable(_) => None,
                Type::Boolean => Some("boolean"),
                Type::Integer(_) | Type::Number(_) => Some("number"),
                Type::Text(_) | Type::Cursor(_) => Some("string"),
                Type::Literal(value) => type_of([value]),
                Type::Array(_) | Type::Tuple(_) => Some("array"),
                Type::Map(_) => Some("object"),
                Type::Named(id) | Type::Boxed(id) => match &self.contract.types.get(*id).shape {
                    Shape::Object(_) | Shape::Tagged(_) => Some("object"),
                    Shape::Enum(values) => type_of(values.variants.iter().map(|variant| &variant.value)),
                    Shape::Untagged(_) => None,
                    Shape::Alias(inner) | Shape::Newtype(inner) => {
                        ty = without_null(inner);
                        continue;
                    }
                },
            };
        }
        None
    }

    fn type_in_place(&mut self, node: &mut Node, ty: &'c Type) {
        match ty {
            Type::Json => kind(node, ANY_VALUE),
            Type::Null => kind(node, "null"),
            Type::Boolean => kind(node, "boolean"),
            Type::Integer(integer) => {
                self::integer(node, integer);
                self.remark(node, facts::RUST_TYPE, &format!("{:?}", integer.repr).to_ascii_lowercase());
            }
            Type::Number(number) => self::number(node, number),
            Type::Text(text) => {
                kind(node, "string");
                self.text(node, text);
            }
            Type::Literal(value) => values(node, [value]),
            Type::Array(array) => self.array(node, array),
            Type::Tuple(tuple) => self.tuple(node, tuple),
            Type::Map(map) => self.map(node, map),
            Type::Cursor(cursor) => {
                let CursorType { position, text } = &**cursor;
                kind(node, "string");
                self.text(node, text);
                node.part(Part::Section("position that the cursor stands for".to_owned()), self.holding(position));
            }
            Type::Named(_) | Type::Boxed(_) | Type::Nullable(_) => node.part(Part::Schema, self.holding(ty)),
        }
    }

    fn text(&mut self, node: &mut Node, text: &Text) {
        let Text { format, min_length, max_length, patterns, trim, secret, own: _ } = text;
        node.value("format", format.map(|format| format!("`{}`", format.name())));
        range(node, "length", *min_length, *max_length);
        patterns.iter().for_each(|pattern| self.pattern(node, pattern));
        node.state("trimmed before it is checked", *trim);
        node.state(SECRET, *secret);
    }

    pub(super) fn pattern(&mut self, node: &mut Node, pattern: &Pattern) {
        let value = format!("`{}`", pattern.ecma);
        node.value("pattern", Some(&value));
        self.graph.patterns.entry(value).or_insert_with(|| pattern.rust.clone());
    }

    fn array(&mut self, node: &mut Node, array: &'c Array) {
        let Array { items, min_items, max_items, unique, unique_by } = array;
        kind(node, "array");
        range(node, "number of items", *min_items, *max_items);
        node.state("limited to unique items", *unique);
        node.values("property that makes items unique", unique_by.iter().map(|name| format!("`{name}`")));
        node.part(Part::Items, self.holding(items));
    }

    fn tuple(&mut self, node: &mut Node, tuple: &'c Tuple) {
        let Tuple { prefix, required, rest, max_items } = tuple;
        kind(node, "array");
        range(node, "number of items", u64::try_from(*required).ok(), *max_items);
        self.remark(node, facts::RUST_TYPE, &format!("{required} items without Option"));
        for (at, item) in prefix.iter().enumerate() {
            node.part(Part::Item(at + 1), self.holding(item));
        }
        match rest {
            Some(rest) => node.part(Part::Items, self.holding(rest)),
            None => node.state("closed to further items", true),
        }
    }

    fn map(&mut self, node: &mut Node, map: &'c Map) {
        let Map { values, keys, min_members, max_members } = map;
        kind(node, "object");
        range(node, "number of properties", *min_members, *max_members);
        if let Some(keys) = keys {
            let mut names = Node::default();
            self.text(&mut names, keys);
            node.part(Part::Section("property names".to_owned()), self.graph.add(names));
        }
        node.part(Part::Others, self.holding(values));
    }
}

/// Adds whether a property or parameter has to be there.
pub(super) fn presence(node: &mut Node, presence: &Presence) {
    match presence {
        Presence::Required => node.state(facts::REQUIRED, true),
        Presence::Optional => {}
        Presence::Defaulted(value) => node.value("default", Some(json(value))),
    }
}

const SECRET: &str = "secret";

/// Whether a schema is where schemas have names that other documents can refer to.
fn is_component(pointer: &str) -> bool {
    let mut tokens = pointer.rsplit('/');
    let parents = (tokens.next(), tokens.next(), tokens.next());
    pointer.is_empty()
        || matches!(parents, (_, Some("schemas"), Some("components")) | (_, Some("$defs" | "definitions"), _))
}

fn without_null(ty: &Type) -> &Type {
    match ty {
        Type::Nullable(inner) => without_null(inner),
        other => other,
    }
}

fn reference(ty: &Type) -> Option<TypeId> {
    match ty {
        Type::Named(id) | Type::Boxed(id) => Some(*id),
        _ => None,
    }
}

/// The definition that another one is a second name of.
fn renamed(definition: &Definition) -> Option<TypeId> {
    match &definition.shape {
        Shape::Alias(ty) | Shape::Newtype(ty) => reference(without_null(ty)),
        _ => None,
    }
}

fn kind(node: &mut Node, word: &'static str) {
    node.value(TYPE, Some(word));
}

/// A closed set of values, with the type that they have in common.
fn values<'l>(node: &mut Node, literals: impl IntoIterator<Item = &'l Literal>) {
    let literals: Vec<&Literal> = literals.into_iter().collect();
    kind(node, type_of(literals.iter().copied()).unwrap_or(ANY_VALUE));
    node.fact(facts::VALUE, Fact::Allowed(literals.iter().copied().map(json).collect()));
}

fn type_of<'l>(literals: impl IntoIterator<Item = &'l Literal>) -> Option<&'static str> {
    let mut types = literals.into_iter().map(|literal| match literal {
        Literal::Null => "null",
        Literal::Boolean(_) => "boolean",
        Literal::Integer(_) => "integer",
        Literal::Number(_) => "number",
        Literal::String(_) => "string",
        Literal::Array(_) => "array",
        Literal::Object(_) => "object",
    });
    let first = types.next()?;
    types.all(|other| other == first).then_some(first)
}

/// The text of a value, in which the order of an object's members makes no difference.
pub(super) fn json(value: &Literal) -> String {
    value.sorted().to_json()
}

pub(super) fn range(node: &mut Node, words: &'static str, min: Option<u64>, max: Option<u64>) {
    node.value(format!("minimum {words}"), min.filter(|min| *min > 0));
    node.value(format!("maximum {words}"), max);
}

fn integer(node: &mut Node, integer: &Integer) {
    let Integer { repr, minimum, maximum, multiple_of, quoted, own: _ } = integer;
    node.state(facts::QUOTED, *quoted);
    kind(node, "integer");
    let (format, least, greatest) = match repr {
        IntegerRepr::I32 | IntegerRepr::U32 => (Some("int32"), i128::from(i32::MIN), i128::from(i32::MAX)),
        IntegerRepr::I64 | IntegerRepr::U64 => (None, i128::from(i64::MIN), i128::from(i64::MAX)),
    };
    node.value("format", format);
    // Limits that every integer of the format has are not worth a sentence.
    node.value("minimum", Some(minimum).filter(|minimum| **minimum != least));
    node.value("maximum", Some(maximum).filter(|maximum| **maximum != greatest));
    node.value("`multipleOf`", *multiple_of);
}

fn number(node: &mut Node, number: &Number) {
    let Number { single, minimum, maximum, multiple_of, quoted, own: _ } = number;
    node.state(facts::QUOTED, *quoted);
    kind(node, "number");
    node.value("format", single.then_some("float"));
    node.value("minimum", minimum.as_ref().map(bound));
    node.value("maximum", maximum.as_ref().map(bound));
    node.value("`multipleOf`", multiple_of.as_ref());
}

pub(super) fn bound(bound: &Bound) -> String {
    let Bound { value, exclusive } = bound;
    if *exclusive { format!("{value} (exclusive)") } else { value.to_string() }
}
