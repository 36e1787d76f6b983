//! The content of a schema, including `allOf` and `$ref`, before it is lowered to a type.

use super::keywords::Keyword;
use super::type_set::TypeSet;
use counterpart_document::load::{Member, Node};
use counterpart_model::{Literal, UnionRule};

/// Schemas that must all be satisfied by a value. An empty list accepts any value.
pub(crate) type All<'a> = Vec<Node<'a>>;

/// The combined keywords of a schema, its `allOf` and the targets of its references.
#[derive(Debug, Clone)]
pub(crate) struct Facts<'a> {
    /// The schemas that were combined. The first one determines the position in diagnostics.
    pub(crate) sources: Vec<Node<'a>>,
    /// The allowed JSON types.
    pub(crate) types: TypeSet,
    /// Whether there is a `type`. Otherwise, the type can only be guessed from other keywords.
    pub(crate) typed: bool,
    /// Whether `nullable: true` allows `null`, even if other keywords exclude it.
    pub(crate) nullable: bool,
    /// The values of `enum` and `const`.
    pub(crate) values: Option<Vec<Value<'a>>>,
    pub(crate) formats: Vec<Node<'a>>,
    pub(crate) number: Limits<'a>,
    pub(crate) text: TextFacts<'a>,
    pub(crate) array: ArrayFacts<'a>,
    pub(crate) object: ObjectFacts<'a>,
    /// The `oneOf` and `anyOf` keywords.
    pub(crate) unions: Vec<Union<'a>>,
    /// The arrays of the unions in which this schema is one variant. A variant can lead back to its
    /// union, which is then satisfied already.
    pub(crate) decided: Vec<Node<'a>>,
    /// Keywords that can only be lowered to assertions, with the schemas that contain them.
    pub(crate) asserted: Vec<(Node<'a>, Keyword)>,
    /// `unevaluatedProperties` and `unevaluatedItems` next to a union, which must be resolved in
    /// each variant.
    pub(crate) unevaluated: Vec<Unevaluated<'a>>,
    /// The schema with a `discriminator` but without a union, which is the base of other schemas.
    pub(crate) base: Option<Node<'a>>,
    pub(crate) notes: Notes<'a>,
}

#[derive(Debug, Clone)]
pub(crate) struct Value<'a> {
    pub(crate) literal: Literal,
    pub(crate) node: Node<'a>,
    /// The name from an extension such as `x-enum-varnames`.
    pub(crate) name: Option<&'a str>,
    pub(crate) description: Option<&'a str>,
}

/// A limit of a range.
#[derive(Debug, Clone, Copy)]
pub(crate) struct End<'a> {
    pub(crate) node: Node<'a>,
    pub(crate) exclusive: bool,
}

/// Restrictions of numbers.
#[derive(Debug, Clone, Default)]
pub(crate) struct Limits<'a> {
    pub(crate) minimum: Option<End<'a>>,
    pub(crate) maximum: Option<End<'a>>,
    pub(crate) multiples: Vec<Node<'a>>,
}

/// Restrictions of strings.
#[derive(Debug, Clone, Default)]
pub(crate) struct TextFacts<'a> {
    pub(crate) min: Option<u64>,
    pub(crate) max: Option<u64>,
    pub(crate) patterns: Vec<Node<'a>>,
    /// Whether there is `contentEncoding: base64`.
    pub(crate) base64: bool,
    /// Whether there is `x-counterpart: { trim: true }`.
    pub(crate) trim: bool,
}

/// Restrictions that one schema defines for the items of an array.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ArrayPart<'a> {
    /// False for `unevaluatedItems`, which depends on the parts of other schemas.
    pub(crate) own: bool,
    /// The number of first items to which this part does not apply. Only `unevaluatedItems` skips
    /// items.
    pub(crate) skip: usize,
    /// The schemas of `prefixItems`.
    pub(crate) prefix: Vec<Node<'a>>,
    /// The schema of all further items.
    pub(crate) rest: Option<Node<'a>>,
}

/// Restrictions of arrays.
#[derive(Debug, Clone, Default)]
pub(crate) struct ArrayFacts<'a> {
    pub(crate) parts: Vec<ArrayPart<'a>>,
    pub(crate) min: Option<u64>,
    pub(crate) max: Option<u64>,
    pub(crate) unique: bool,
    pub(crate) unique_by: Vec<&'a str>,
}

/// The properties that a schema defines.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Cover<'a> {
    pub(crate) properties: Option<Node<'a>>,
    /// The value of `patternProperties`.
    pub(crate) patterns: Option<Node<'a>>,
}

impl<'a> Cover<'a> {
    pub(crate) fn named(self) -> impl Iterator<Item = Member<'a>> {
        self.properties.into_iter().flat_map(Node::members)
    }

    pub(crate) fn get(self, name: &str) -> Option<Node<'a>> {
        self.properties?.get(name)
    }

    /// The entries of `patternProperties`.
    pub(crate) fn patterned(self) -> impl Iterator<Item = Member<'a>> {
        self.patterns.into_iter().flat_map(Node::members)
    }
}

/// Restrictions that one schema defines for the properties of an object.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ObjectPart<'a> {
    /// The properties to which `additional` does not apply.
    pub(crate) covers: Vec<Cover<'a>>,
    /// False for `unevaluatedProperties`, whose `covers` belong to other schemas.
    pub(crate) own: bool,
    /// The schema of all further properties.
    pub(crate) additional: Option<Node<'a>>,
}

/// Restrictions of objects.
#[derive(Debug, Clone, Default)]
pub(crate) struct ObjectFacts<'a> {
    pub(crate) parts: Vec<ObjectPart<'a>>,
    pub(crate) required: Vec<Node<'a>>,
    pub(crate) min: Option<u64>,
    pub(crate) max: Option<u64>,
    /// The schemas of `propertyNames`.
    pub(crate) names: Vec<Node<'a>>,
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct Union<'a> {
    pub(crate) rule: UnionRule,
    /// The array of schemas.
    pub(crate) variants: Node<'a>,
    pub(crate) discriminator: Option<Node<'a>>,
}

/// An `unevaluatedProperties` or `unevaluatedItems` keyword that is not resolved yet.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Unevaluated<'a> {
    /// The schema that contains the keyword.
    pub(crate) owner: Node<'a>,
    /// The value of the keyword.
    pub(crate) schema: Node<'a>,
    pub(crate) keyword: Keyword,
}

/// Keywords that do not restrict values.
#[derive(Debug, Clone, Default)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a keyword of its own, read and passed on as it is written"
)]
pub(crate) struct Notes<'a> {
    pub(crate) default: Option<Node<'a>>,
    pub(crate) deprecated: bool,
    pub(crate) read_only: bool,
    pub(crate) write_only: bool,
    /// Whether there is `x-counterpart: { secret: true }`.
    pub(crate) secret: bool,
}

impl<'a> Facts<'a> {
    /// A schema without restrictions.
    pub(crate) fn anything(node: Option<Node<'a>>) -> Self {
        Self {
            sources: node.into_iter().collect(),
            types: TypeSet::ALL,
            typed: false,
            nullable: false,
            values: None,
            formats: Vec::new(),
            number: Limits::default(),
            text: TextFacts::default(),
            array: ArrayFacts::default(),
            object: ObjectFacts::default(),
            unions: Vec::new(),
            decided: Vec::new(),
            asserted: Vec::new(),
            unevaluated: Vec::new(),
            base: None,
            notes: Notes::default(),
        }
    }

    /// A schema that accepts no value.
    pub(crate) fn nothing(node: Node<'a>) -> Self {
        Self { types: TypeSet::NONE, typed: true, ..Self::anything(Some(node)) }
    }

    /// The allowed types. Without a `type`, a schema with keywords for objects only allows objects,
    /// and the same holds for arrays.
    pub(crate) fn effective(&self) -> TypeSet {
        if self.typed || self.values.is_some() {
            return self.types;
        }
        let object =
            self.object.parts.iter().any(|part| part.own) || !self.object.required.is_empty();
        let array = self.array.parts.iter().any(|part| part.own);
        match (object, array) {
            (true, false) => self.types.both(TypeSet::OBJECT),
            (false, true) => self.types.both(TypeSet::ARRAY),
            _ => self.types,
        }
    }

    /// Returns `true` if the schema has no restrictions besides its type.
    pub(crate) fn is_plain(&self) -> bool {
        self.values.is_none()
            && self.formats.is_empty()
            && !self.number.is_restricted()
            && !self.text.is_restricted()
            && !self.array.is_restricted()
            && !self.object.is_restricted()
            && self.unions.is_empty()
            && self.asserted.is_empty()
            && self.unevaluated.is_empty()
    }

    /// The restrictions for values of one type, without assertions.
    pub(crate) fn of_kind(&self, kind: TypeSet) -> Self {
        let mut narrowed = Self {
            types: kind,
            typed: true,
            nullable: false,
            asserted: Vec::new(),
            ..self.clone()
        };
        if !kind.meets(TypeSet::NUMBER) {
            narrowed.number = Limits::default();
        }
        if kind != TypeSet::STRING {
            narrowed.text = TextFacts::default();
        }
        if kind != TypeSet::ARRAY {
            narrowed.array = ArrayFacts::default();
        }
        if kind != TypeSet::OBJECT {
            narrowed.object = ObjectFacts::default();
        }
        narrowed
    }

    pub(crate) fn is_secret(&self) -> bool {
        self.notes.secret || self.formats.iter().any(|format| format.as_str() == Some("password"))
    }

    pub(crate) fn place(&self) -> Option<Node<'a>> {
        self.sources.first().copied()
    }

    /// The only allowed value, if there is a single one and it is a string, number or boolean.
    pub(crate) fn pinned(&self) -> Option<&Value<'a>> {
        let mut fitting = self
            .values
            .as_deref()?
            .iter()
            .filter(|value| self.types.meets(TypeSet::of(&value.literal)));
        let first = fitting.next()?;
        let scalar =
            !matches!(first.literal, Literal::Null | Literal::Array(_) | Literal::Object(_));
        let nullable = self.nullable && self.types.meets(TypeSet::NULL);
        (scalar && !nullable && fitting.next().is_none()).then_some(first)
    }
}

impl Limits<'_> {
    pub(crate) fn is_restricted(&self) -> bool {
        self.minimum.is_some() || self.maximum.is_some() || !self.multiples.is_empty()
    }
}

impl TextFacts<'_> {
    pub(crate) fn is_restricted(&self) -> bool {
        self.min.is_some() || self.max.is_some() || !self.patterns.is_empty() || self.base64
    }
}

impl ArrayFacts<'_> {
    pub(crate) fn is_restricted(&self) -> bool {
        !self.parts.is_empty()
            || self.min.is_some()
            || self.max.is_some()
            || self.unique
            || !self.unique_by.is_empty()
    }
}

impl<'a> ObjectFacts<'a> {
    /// The properties of each schema, without `unevaluatedProperties`.
    pub(crate) fn own(&self) -> impl Iterator<Item = Cover<'a>> {
        self.parts.iter().filter(|part| part.own).flat_map(|part| part.covers.iter().copied())
    }

    pub(crate) fn is_restricted(&self) -> bool {
        !self.parts.is_empty()
            || !self.required.is_empty()
            || self.min.is_some()
            || self.max.is_some()
            || !self.names.is_empty()
    }
}
