//! Creates definitions for schemas that need a type of their own.

use super::shape::{Form, LoweredSchema};
use crate::lower::schema::reading::facts::Facts;
use crate::lower::schema::reading::lenient::holder_of;
use crate::lower::schema::{Hint, Schemas, docs, origin};
use counterpart_core::formats::json_pointer;
use counterpart_document::load::Node;
use counterpart_model::{
    Assertion, Choices, Definition, Direction, Docs, Name, Shape, Type, TypeId,
};

/// Maximum number of references to inline schemas that follow each other. The next schema gets a
/// definition, which is lowered later and so ends the recursion.
const MOST_UNNAMED: usize = 128;

impl<'a> Schemas<'a> {
    /// The type of a schema that is the target of a reference.
    pub(crate) fn reference(&mut self, target: Node<'a>) -> Type {
        if !self.slots.contains_key(&target.identity())
            && !is_named(target)
            && self.reader.entry(target).is_none()
            && self.unnamed.len() < MOST_UNNAMED
            && !self.unnamed.contains(&target.identity())
        {
            let (_, hint) = self.name_of(target);
            self.unnamed.push(target.identity());
            let ty = self.lower_all(&vec![target], &hint);
            self.unnamed.pop();
            return ty;
        }
        let id = self.slot(target);
        let facts = self.reader.facts(target);
        self.named(id, &facts)
    }

    /// Returns the type that refers to a definition. A definition never includes `null` itself.
    pub(super) fn named(&mut self, id: TypeId, facts: &Facts<'a>) -> Type {
        if self.reader.admits_null(facts) {
            Type::Nullable(Box::new(Type::Named(id)))
        } else {
            Type::Named(id)
        }
    }

    /// The definition of a schema that is the target of a reference.
    pub(crate) fn slot(&mut self, target: Node<'a>) -> TypeId {
        if let Some(id) = self.slots.get(&target.identity()) {
            self.waiting.extend(self.unused.remove_entry(id));
            return *id;
        }
        let (wire, hint) = self.name_of(target);
        let id = self.reserve(target, &wire, &hint);
        self.names.add(id, &hint, Some(target));
        id
    }

    /// Adds a definition whose content is lowered later.
    pub(crate) fn reserve(&mut self, node: Node<'a>, wire: &str, hint: &Hint) -> TypeId {
        let of_entry = self.reader.entry(node).map_or_default(docs);
        let own = docs(node);
        let id = self.types.add(Definition {
            name: Name::new(wire, hint.as_str()),
            docs: Docs {
                summary: of_entry.summary.or(own.summary),
                description: of_entry.description.or(own.description),
            },
            origin: origin(node),
            merged_pointer: self.reader.merged_pointer(node),
            shape: Shape::Alias(Type::Json),
            assertions: Vec::new(),
            direction: Direction::default(),
            choices: Choices::default(),
            secret: false,
        });
        self.slots.insert(node.identity(), id);
        self.waiting.push_back((id, node));
        id
    }

    /// Lowers the content of all definitions that were added so far.
    pub(crate) fn settle(&mut self) {
        while let Some((id, node)) = self.waiting.pop_front() {
            self.budget.begin_schema();
            let (shape, assertions) = self.shape_of_definition(id, node);
            let is_reference = matches!(shape, Shape::Alias(Type::Named(_)));
            let secret = !is_reference && self.reader.facts(node).notes.secret;
            let definition = self.types.get_mut(id);
            definition.shape = shape;
            definition.assertions = assertions;
            definition.secret = secret;
        }
    }

    fn shape_of_definition(&mut self, id: TypeId, node: Node<'a>) -> (Shape, Vec<Assertion>) {
        let hint = self.names.hint(id).cloned();
        let hint =
            hint.unwrap_or_else(|| Hint::identifier(&self.types.get(id).name.rust, "Schema"));
        if let Some(facts) = self.cycles.take_deferred(id) {
            return self.own_shape(&facts, &hint);
        }
        if let Some(pointed) = self
            .reader
            .pointed(node)
            .filter(|pointed| !self.reader.is_subtype(node, pointed.target))
        {
            let ty = match self.reference(pointed.target) {
                Type::Nullable(inner) => *inner,
                other => other,
            };
            return (Shape::Alias(ty), Vec::new());
        }
        let facts = self.reader.facts(node);
        if let Some(union) = self.inherited(node, &facts, &hint) {
            // A `mapping` can name schemas that do not extend the base.
            self.note_beside(Facts::clone(&facts), union.clone(), Some(node));
            return (union, Vec::new());
        }
        self.record_inline_parts(node, &facts);
        self.own_shape(&facts, &hint)
    }

    fn own_shape(&mut self, facts: &Facts<'a>, hint: &Hint) -> (Shape, Vec<Assertion>) {
        let LoweredSchema { shape, assertions, .. } = self.shape(facts, hint);
        match shape {
            Form::Inline(ty) if assertions.is_empty() && !is_limited(&ty) => {
                (Shape::Alias(ty), assertions)
            }
            Form::Inline(ty) => (Shape::Newtype(ty), assertions),
            Form::Definition(shape) => (shape, assertions),
        }
    }

    /// The type of an inline schema, which has a definition if Rust needs one.
    pub(crate) fn place(&mut self, lowered: LoweredSchema, facts: &Facts<'a>, hint: &Hint) -> Type {
        let nullable = lowered.nullable;
        let ty = self.type_of(lowered, facts, hint);
        if nullable && !matches!(ty, Type::Nullable(_) | Type::Null | Type::Json) {
            return Type::Nullable(Box::new(ty));
        }
        ty
    }

    /// Like [`place`](Self::place), but ignores whether the schema allows `null`.
    pub(crate) fn type_of(
        &mut self,
        lowered: LoweredSchema,
        facts: &Facts<'a>,
        hint: &Hint,
    ) -> Type {
        match lowered.shape {
            Form::Inline(ty) if lowered.assertions.is_empty() => ty,
            Form::Inline(ty) => self.share(Shape::Newtype(ty), lowered.assertions, facts, hint),
            Form::Definition(shape) => self.share(shape, lowered.assertions, facts, hint),
        }
    }

    pub(crate) fn add(
        &mut self,
        shape: Shape,
        assertions: Vec<Assertion>,
        facts: &Facts<'a>,
        hint: &Hint,
    ) -> TypeId {
        let place = facts.place();
        let wire = place.and_then(|node| self.reader.name(node)).unwrap_or_default();
        self.types.add(Definition {
            name: Name::new(wire, hint.as_str()),
            docs: place.map_or_else(Docs::default, docs),
            origin: origin(place.unwrap_or(self.reader.root)),
            merged_pointer: place.and_then(|node| self.reader.merged_pointer(node)),
            shape,
            assertions,
            direction: Direction::default(),
            choices: Choices::default(),
            secret: false,
        })
    }

    /// The name of a schema outside of `components`: from the names in its pointer, or from its
    /// file. If another schema has that name, the file or its folder is put in front.
    fn name_of(&self, target: Node<'a>) -> (String, Hint) {
        if let Some(name) = holder_of(target).and_then(Node::key)
            && !self.reader.has_plain_types
        {
            return (name.to_owned(), Hint::schema(name, &format!("{name} content")));
        }
        let pointer =
            self.reader.entry(target).map_or_else(|| self.reader.pointer(target), Node::pointer);
        let tokens: Vec<String> = pointer.split('/').skip(1).map(json_pointer::unescape).collect();
        let path = self.reader.resolver.workspace().path(target.source());
        let stem = path.and_then(|path| path.file_stem()?.to_str()).unwrap_or("schema");
        let Some(wire) = tokens.last() else {
            let folder =
                path.and_then(|path| path.parent()?.file_name()?.to_str()).unwrap_or_default();
            return (stem.to_owned(), Hint::schema(stem, &format!("{folder} {stem}")));
        };
        let start = match tokens
            .iter()
            .position(|token| ["schemas", "$defs", "definitions"].contains(&token.as_str()))
        {
            Some(at) if at + 1 < tokens.len() => at + 1,
            _ => 0,
        };
        let mut words =
            tokens.iter().skip(start).filter(|token| !STRUCTURE.contains(&token.as_str()));
        let first = words.next().unwrap_or(wire);
        let first = Hint::schema(first, &format!("{stem} {first}"));
        (wire.clone(), words.fold(first, |hint, word| hint.then(word)))
    }
}

/// Returns whether a schema has a name: under `components`, in `$defs`, or as a file of its own.
/// Other schemas are inline schemas, even if a reference leads to them.
pub(crate) fn is_named(node: Node<'_>) -> bool {
    let Some(parent) = node.parent() else { return true };
    parent.parent().is_none()
        || parent.key().is_some_and(|name| ["schemas", "$defs", "definitions"].contains(&name))
}

/// Keywords in pointers, which are not part of a name.
const STRUCTURE: &[&str] = &[
    "properties",
    "patternProperties",
    "components",
    "schemas",
    "schema",
    "content",
    "paths",
    "x-ms-paths",
    "$defs",
    "definitions",
    "allOf",
    "oneOf",
    "anyOf",
];

/// Returns whether a type has restrictions. As a definition, it becomes a type that is always
/// valid.
fn is_limited(ty: &Type) -> bool {
    match ty {
        Type::Integer(integer) => {
            let (least, greatest) = integer.repr.range();
            integer.minimum != least || integer.maximum != greatest || integer.multiple_of.is_some()
        }
        Type::Number(number) => {
            number.minimum.is_some() || number.maximum.is_some() || number.multiple_of.is_some()
        }
        Type::Text(text) => {
            text.min_length.is_some()
                || text.max_length.is_some()
                || !text.patterns.is_empty()
                || text.trim
                || text.secret
        }
        Type::Array(array) => {
            array.min_items.is_some()
                || array.max_items.is_some()
                || array.unique
                || !array.unique_by.is_empty()
                || is_limited(&array.items)
        }
        Type::Map(map) => {
            map.min_members.is_some()
                || map.max_members.is_some()
                || map.keys.is_some()
                || is_limited(&map.values)
        }
        Type::Nullable(inner) => is_limited(inner),
        _ => false,
    }
}
