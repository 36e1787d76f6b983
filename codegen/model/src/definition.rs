//! Named types. Each becomes an item of generated code.

use crate::{Assertion, Choices, Docs, Literal, Name, Origin, Pattern, Type};
use std::collections::BTreeMap;

/// An index into [`Types`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TypeId(pub u32);

/// All definitions of a contract, in the order of the document.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Types {
    definitions: Vec<Definition>,
    /// The names that the types for requests had in a published version, by the name of their
    /// schema's type.
    pub(crate) kept_request_names: BTreeMap<String, String>,
}

impl Types {
    /// Adds a definition.
    ///
    /// # Panics
    ///
    /// If there are more than four billion definitions.
    pub fn add(&mut self, definition: Definition) -> TypeId {
        let id = TypeId(
            u32::try_from(self.definitions.len()).expect("fewer than four billion definitions"),
        );
        self.definitions.push(definition);
        id
    }

    /// Returns the definition with this id.
    ///
    /// # Panics
    ///
    /// If the id was made by another `Types`.
    pub fn get(&self, id: TypeId) -> &Definition {
        self.definitions.get(id.0 as usize).expect("ids are made by `add` alone")
    }

    /// Returns the definition with this id for changes.
    ///
    /// # Panics
    ///
    /// If the id was made by another `Types`.
    pub fn get_mut(&mut self, id: TypeId) -> &mut Definition {
        self.definitions.get_mut(id.0 as usize).expect("ids are made by `add` alone")
    }

    /// All definitions with their ids, in order.
    pub fn iter(&self) -> impl Iterator<Item = (TypeId, &Definition)> {
        (0..).map(TypeId).zip(&self.definitions)
    }

    /// All ids, in order. The definitions can be changed meanwhile.
    pub fn ids(&self) -> impl Iterator<Item = TypeId> + use<> {
        (0..).map(TypeId).take(self.len())
    }

    pub fn len(&self) -> usize {
        self.definitions.len()
    }

    pub fn is_empty(&self) -> bool {
        self.definitions.is_empty()
    }
}

/// Whether values of a type are sent in requests, in responses, or in both. It decides which side
/// needs code to read them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Direction {
    /// Servers read it.
    pub request: bool,
    /// Clients read it.
    pub response: bool,
}

/// A schema with a name: a component such as `#/components/schemas/Bundle`, or an inline schema
/// that needs a type of its own.
#[derive(Debug, Clone, PartialEq)]
pub struct Definition {
    /// For an inline schema, `wire` is the last part of its JSON pointer: `address` for the schema
    /// of the property `address`.
    pub name: Name,
    pub docs: Docs,
    pub origin: Origin,
    /// The pointer that the schema would have in the root document, if it's in another file and an
    /// entry of the root stands for it or for a schema around it.
    pub merged_pointer: Option<String>,
    pub shape: Shape,
    /// Keywords that `shape` does not cover. They are checked first, on the JSON value.
    pub assertions: Vec<Assertion>,
    pub direction: Direction,
    pub choices: Choices,
    /// Whether the whole value is a secret. Only a string records that in its type too.
    pub secret: bool,
}

impl Definition {
    /// The members of an object. Empty for any other shape.
    pub fn members(&self) -> &[Member] {
        if let Shape::Object(object) = &self.shape { &object.members } else { &[] }
    }

    /// Returns true if the type for requests leaves out a `readOnly` property.
    pub fn hides_read_only(&self) -> bool {
        self.choices.omits_read_only
            && !self.choices.is_for_parameters
            && self.members().iter().any(|member| member.read_only)
    }
}

/// The Rust type of a definition.
#[derive(Debug, Clone, PartialEq)]
pub enum Shape {
    /// A struct, from `type: object` with `properties`.
    Object(Object),
    /// An enum without data, from `enum: [up, down]`.
    Enum(Enum),
    /// An enum over schemas that a discriminator selects, from `oneOf` with `discriminator`, or
    /// where one property is different in every schema.
    Tagged(TaggedUnion),
    /// An enum over schemas without a discriminator: the value itself decides.
    Untagged(UntaggedUnion),
    /// A struct around a type with limits, from `{ type: string, maxLength: 60 }`. An invalid value
    /// cannot be constructed.
    Newtype(Type),
    /// Another name for a type, from `{ type: string }`.
    Alias(Type),
}

impl Shape {
    /// Empty unless the shape is a union.
    pub fn variants(&self) -> &[UnionVariant] {
        match self {
            Self::Tagged(union) => &union.variants,
            Self::Untagged(union) => &union.variants,
            _ => &[],
        }
    }

    pub fn variants_mut(&mut self) -> &mut [UnionVariant] {
        match self {
            Self::Tagged(union) => &mut union.variants,
            Self::Untagged(union) => &mut union.variants,
            _ => &mut [],
        }
    }

    /// The types directly inside the shape.
    pub fn parts(&self) -> Vec<&Type> {
        match self {
            Self::Object(object) => {
                let members = object.members.iter().map(|member| &member.ty);
                let patterned = object.patterns.iter().map(|members| &members.values);
                members.chain(patterned).chain(object.additional.kept_values()).collect()
            }
            Self::Newtype(ty) | Self::Alias(ty) => vec![ty],
            Self::Tagged(_) | Self::Untagged(_) | Self::Enum(_) => {
                self.variants().iter().map(|variant| &variant.ty).collect()
            }
        }
    }

    /// `None` unless the shape is an object.
    pub fn object(&self) -> Option<&Object> {
        if let Self::Object(object) = self { Some(object) } else { None }
    }
}

/// An object with named properties.
///
/// ```yaml
/// type: object
/// required: [kind, slug]
/// properties:
///   kind: { const: bundle }   # a `Pin`
///   slug: { type: string }    # a `Member`
/// ```
#[derive(Debug, Clone, PartialEq)]
pub struct Object {
    pub members: Vec<Member>,
    /// Properties with only one possible value. They are sent, but are not in the struct.
    pub pins: Vec<Pin>,
    pub additional: Additional,
    /// `patternProperties`. Values are only kept with [`Additional::Kept`].
    pub patterns: Vec<PatternMembers>,
    pub min_members: Option<u64>,
    pub max_members: Option<u64>,
}

impl Object {
    /// The member with this name in JSON.
    pub fn member(&self, wire: &str) -> Option<&Member> {
        self.members.iter().find(|member| member.name.wire == wire)
    }

    /// The pin with this name in JSON.
    pub fn pin(&self, wire: &str) -> Option<&Pin> {
        self.pins.iter().find(|pin| pin.wire == wire)
    }

    /// Returns true if a member or a pin has this name in JSON.
    pub fn declares(&self, wire: &str) -> bool {
        self.member(wire).is_some() || self.pin(wire).is_some()
    }
}

/// The treatment of properties that an object does not name: `additionalProperties`.
#[derive(Debug, Clone, PartialEq)]
pub enum Additional {
    /// They are rejected.
    Closed,
    /// They are accepted and dropped.
    Ignored,
    /// They are kept in a map.
    Kept {
        /// The Rust name of the map's field.
        field: String,
        values: Type,
    },
}

impl Additional {
    /// The type of the properties, if they are kept.
    pub fn kept_values(&self) -> Option<&Type> {
        if let Self::Kept { values, .. } = self { Some(values) } else { None }
    }
}

/// An entry of `patternProperties`.
#[derive(Debug, Clone, PartialEq)]
pub struct PatternMembers {
    /// Applies to the name of the property.
    pub pattern: Pattern,
    pub values: Type,
}

/// A property of an object, and the field of a struct.
#[derive(Debug, Clone, PartialEq)]
#[expect(clippy::struct_excessive_bools, reason = "each stands for a keyword of its own")]
pub struct Member {
    pub name: Name,
    pub docs: Docs,
    pub origin: Origin,
    pub ty: Type,
    pub presence: Presence,
    /// Set if the property is different in requests and responses.
    pub one_way: Option<OneWay>,
    /// True if servers ignore the property in requests: it's `readOnly`, and no union needs it to
    /// select a variant.
    pub read_only: bool,
    /// `deprecated: true`
    pub deprecated: bool,
    /// The value is never logged, and hidden in `Debug` output.
    pub secret: bool,
    /// True if `null` is valid and is read like a missing property, so that `ty` lacks it. Only the
    /// emitter sets it.
    pub null_is_absent: bool,
}

/// The only direction in which a property is sent, or in which it is required.
///
/// If a type is used in both directions, the presence of the property is [`Presence::Optional`],
/// and only this field still tells that the document requires it. Generated code has a type for
/// each direction.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OneWay {
    /// A required `readOnly` property. Requests need not contain it.
    ReadOnly,
    /// A `writeOnly` property. Responses do not contain it.
    WriteOnly { required: bool },
}

/// Whether a property, parameter or header has to be present. Whether it may be null is a part of
/// its type: [`Type::Nullable`].
#[derive(Debug, Clone, PartialEq)]
pub enum Presence {
    Required,
    Optional,
    /// Optional. A missing value means this one.
    Defaulted(Literal),
}

/// A property with only one possible value, from `const` or an `enum` with one value.
#[derive(Debug, Clone, PartialEq)]
pub struct Pin {
    pub wire: String,
    pub value: Literal,
    pub required: bool,
}

/// A closed set of values: all strings, all integers, or mixed. It does not contain `null`; that is
/// [`Type::Nullable`].
#[derive(Debug, Clone, PartialEq)]
pub struct Enum {
    pub variants: Vec<Variant>,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Variant {
    pub rust: String,
    pub value: Literal,
    pub docs: Docs,
}

/// A union whose variants are selected by a property.
///
/// In `{ "kind": "cat", "lives": 9 }` the tag `kind` selects the variant with `cat` among its
/// [`UnionVariant::tags`].
#[derive(Debug, Clone, PartialEq)]
pub struct TaggedUnion {
    pub tag: String,
    pub variants: Vec<UnionVariant>,
}

/// The number of variants that have to accept a value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UnionRule {
    /// Exactly one.
    OneOf,
    /// At least one. The first that accepts the value is used.
    AnyOf,
}

/// A union whose variants read and write all of a value themselves.
#[derive(Debug, Clone, PartialEq)]
pub struct UntaggedUnion {
    pub rule: UnionRule,
    /// They only have `tags` if there is a selector, or in a union [of events](Self::is_of_events).
    pub variants: Vec<UnionVariant>,
    pub selector: Option<Selector>,
}

impl UntaggedUnion {
    /// Returns true if the variants are the data of server-sent events. The only tag of each is the
    /// name of its event.
    ///
    /// A variant whose type is [`Type::Text`] without any restriction is sent as text, and all
    /// others as JSON.
    pub fn is_of_events(&self) -> bool {
        self.selector.is_none() && self.variants.iter().any(|variant| !variant.tags.is_empty())
    }
}

/// A discriminator that cannot make a [`TaggedUnion`], because the variants only inherit it or its
/// values are no strings.
///
/// It selects the variant whose [`UnionVariant::tags`] contain its value: the content of a string,
/// or the JSON text of another value. Without the property, the rule of the union decides.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Selector {
    pub property: String,
    /// True if other values are invalid. Otherwise the rule of the union decides for them: a
    /// document without `mapping` often has other values than the names of its schemas.
    pub is_closed: bool,
}

#[derive(Debug, Clone, PartialEq)]
pub struct UnionVariant {
    pub rust: String,
    pub docs: Docs,
    pub ty: Type,
    /// The values of the tag that select the variant.
    pub tags: Vec<String>,
    /// Whether the variant's own type has the tag as a property or pin. Otherwise the union reads
    /// and writes it.
    pub carries_tag: bool,
    /// Whether the schema requires a tag that was removed from the type.
    pub requires_tag: bool,
}
