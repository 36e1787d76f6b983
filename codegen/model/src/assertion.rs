//! Keywords of JSON Schema that a type cannot express, such as `not` and `if`. The runtime
//! evaluates them as a tree.
//!
//! `type: string` with `maxLength: 60` becomes a [`Type`](crate::Type).
//! `{ not: { required: [id] } }` becomes an object type and the assertion
//! `Not([Required(["id"])])`.

use crate::{Bound, Format, Literal, Pattern, TypeId};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum JsonType {
    Null,
    Boolean,
    Integer,
    Number,
    String,
    Array,
    Object,
}

/// A condition that a JSON value has to meet. In a list, all assertions have to hold.
///
/// As in JSON Schema, a keyword for one type accepts every value of another type: `MaxLength(3)`
/// accepts any number.
#[derive(Debug, Clone, PartialEq)]
pub enum Assertion {
    /// The schema `false`: no value is valid.
    Never,
    Types(Vec<JsonType>),
    Const(Literal),
    Enum(Vec<Literal>),
    Minimum(Bound),
    Maximum(Bound),
    /// Kept as text, since `0.1` has no exact `f64`.
    MultipleOf(String),
    /// In Unicode code points.
    MinLength(u64),
    /// In Unicode code points.
    MaxLength(u64),
    Pattern(Pattern),
    Format(Format),
    /// `prefixItems` and `items`.
    Items {
        prefix: Vec<Vec<Assertion>>,
        /// For every item after those of `prefix`.
        rest: Vec<Assertion>,
    },
    /// `contains`, `minContains` and `maxContains`.
    Contains {
        items: Vec<Assertion>,
        min: u64,
        max: Option<u64>,
    },
    MinItems(u64),
    MaxItems(u64),
    UniqueItems,
    /// `x-counterpart: { unique-by: [...] }`: no two items are equal in all of these properties.
    UniqueBy(Vec<String>),
    /// `properties`, `patternProperties` and `additionalProperties`.
    Members {
        named: Vec<(String, Vec<Assertion>)>,
        patterns: Vec<(Pattern, Vec<Assertion>)>,
        additional: Vec<Assertion>,
    },
    /// `propertyNames`
    MemberNames(Vec<Assertion>),
    Required(Vec<String>),
    /// `minProperties`
    MinMembers(u64),
    /// `maxProperties`
    MaxMembers(u64),
    /// If the first property is present, the others are too.
    DependentRequired(String, Vec<String>),
    /// If the property is present, the assertions hold for the whole object.
    Dependent(String, Vec<Assertion>),
    Not(Vec<Assertion>),
    AnyOf(Vec<Vec<Assertion>>),
    OneOf(Vec<Vec<Assertion>>),
    /// `if`, `then` and `else`.
    If {
        condition: Vec<Assertion>,
        then: Vec<Assertion>,
        otherwise: Vec<Assertion>,
    },
    /// Holds for properties that no keyword next to this one evaluates, neither directly nor in an
    /// applied subschema.
    UnevaluatedMembers(Vec<Assertion>),
    /// Holds for items that no keyword next to this one evaluates, neither directly nor in an
    /// applied subschema.
    UnevaluatedItems(Vec<Assertion>),
    /// The value is valid for this definition, with its type and its assertions.
    Named(TypeId),
}
