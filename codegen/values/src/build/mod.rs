//! Builds valid values. One [walker](walk) knows what objects, arrays and unions require, and a
//! [`Policy`] makes the choices that they leave open.
//!
//! | policy | values | for |
//! |---|---|---|
//! | [`Sampler`](crate::Sampler) | random | tests, and as the last resort of the others |
//! | in [`witness`](crate::witness) | the smallest | the examples of `counterpart diff` |
//! | in `counterpart-conform` | plausible, with the ids of existing resources | requests |
//! | in `counterpart-mock` | from the examples of the document | responses |
//!
//! Values are built as [`Literal`]s, because those keep the order of properties and the digits of
//! numbers.

pub mod walk;

use counterpart_model::{Array, Enum, Literal, Map, Member, Type, TypeId, UnionVariant};

use crate::Validator;

/// Maximum length of strings and arrays.
pub(crate) const LONGEST: usize = 10_000;

/// The position of a value within the one that is being built.
#[derive(Debug, Clone, Copy, Default)]
pub struct Place<'a, Source = ()> {
    /// The name of the nearest parameter or property.
    pub name: &'a str,
    /// The number of definitions, arrays and maps around the value.
    pub depth: usize,
    /// The number of objects and maps around the value.
    pub objects: usize,
    /// Asks for another value than those for other numbers, as for the items of a unique array.
    pub variation: usize,
    /// A value that may be invalid. The result has its optional properties and its number of items.
    pub hint: Option<&'a Literal>,
    /// What else the policy keeps for a place, such as its schema in a document.
    pub source: Source,
}

/// The way from a value to one within it.
#[derive(Debug, Clone, Copy)]
pub enum Step<'m> {
    /// To a property that the object declares.
    Property(&'m Member),
    /// To any other property.
    Entry,
    /// To an item of an array.
    Item,
    /// To an item of a tuple.
    Position,
    /// To a variant of a union.
    Variant,
}

/// The choices for a value. A method that returns `None` has found no valid value.
pub trait Policy<'c>: Sized {
    /// See [`Place::source`].
    type Source: Copy;

    /// No value is built at a greater [`Place::depth`].
    const MAX_DEPTH: usize = 64;
    /// Whether values have their optional constants, and tuples their optional positions.
    const HAS_FIXED_PARTS: bool = true;
    /// Whether the items of an array differ as far as possible, even if they need not.
    const VARIES_ITEMS: bool = false;
    /// The name for a property whose name is free. Further ones get a number. Without it, the name
    /// is like any string.
    const KEY: Option<&'static str> = None;

    /// Knows the types, and whether the values are for requests or for responses.
    fn validator(&self) -> &Validator<'c>;

    /// Any part of a value. A policy can supply it or limit the work here, and otherwise calls
    /// [`walk::value`].
    fn value(&mut self, ty: &Type, place: Place<'_, Self::Source>) -> Option<Literal>;

    /// A boolean, a number, a string, a cursor, or a value without a schema.
    fn scalar(&mut self, ty: &Type, place: Place<'_, Self::Source>) -> Option<Literal>;

    /// Whether an object gets an optional property. It has `count` others so far, including all
    /// that are required.
    fn wants(&mut self, member: &Member, count: usize, place: Place<'_, Self::Source>) -> bool;

    /// The number of items in an array. The walker keeps it within the limits.
    fn item_count(&mut self, array: &Array, place: Place<'_, Self::Source>) -> usize;

    /// The number of properties in a map. The walker keeps it within the limits.
    fn entry_count(&mut self, map: &Map, place: Place<'_, Self::Source>) -> usize;

    /// A value for a type for which the walker has found none, usually because of a keyword such as
    /// `not`.
    fn fallback(&mut self, ty: &Type) -> Option<Literal>;

    /// An index below `count`, which is not 0: that of the value of an enumeration, the first
    /// variant, or a tag.
    fn choose(&mut self, count: usize, place: Place<'_, Self::Source>) -> usize {
        place.variation % count
    }

    /// Whether a nullable value is null although another value may exist.
    fn is_null(&mut self, _inner: &Type, _place: Place<'_, Self::Source>) -> bool {
        false
    }

    /// Whether a value is good enough. The walker only asks where its own steps do not guarantee a
    /// valid one.
    fn accepts(&self, ty: &Type, value: &Literal) -> bool {
        self.validator().allows(ty, value)
    }

    /// Whether an optional property belongs into the message at all.
    fn is_sent(&self, member: &Member) -> bool {
        self.validator().is_sent(member)
    }

    /// The value of a named type.
    fn definition(&mut self, id: TypeId, place: Place<'_, Self::Source>) -> Option<Literal> {
        walk::definition(self, id, place)
    }

    /// The value of a property that the object declares.
    fn property(&mut self, member: &Member, place: Place<'_, Self::Source>) -> Option<Literal> {
        self.value(&member.ty, place)
    }

    /// An item of an array that has `position` items so far.
    fn item(
        &mut self,
        ty: &Type,
        _position: usize,
        place: Place<'_, Self::Source>,
    ) -> Option<Literal> {
        self.value(ty, place)
    }

    /// A value of an enumeration.
    fn listed(&mut self, values: &Enum, place: Place<'_, Self::Source>) -> Option<Literal> {
        walk::chosen(self, &values.variants, place).map(|variant| variant.value.clone())
    }

    /// Sorts or removes the variants of a union, which are tried in this order. `tag` is the name
    /// of its discriminator.
    fn order(
        &self,
        _variants: &mut Vec<&UnionVariant>,
        _tag: Option<&str>,
        _place: Place<'_, Self::Source>,
    ) {
    }

    /// Learns that only the discriminator distinguishes the value of a union from those of other
    /// variants.
    fn note_ambiguity(&mut self, _tag: &str, _place: Place<'_, Self::Source>) {}

    /// A text that is equal for items that repeat each other, for [`Self::VARIES_ITEMS`].
    fn identity(&self, item: &Literal) -> String {
        item.to_json()
    }

    /// The source of a value within another.
    fn source(&self, outer: Self::Source, _step: Step<'_>) -> Self::Source {
        outer
    }
}

/// A lower limit of a length.
pub(crate) fn least(limit: Option<u64>) -> usize {
    usize::try_from(limit.unwrap_or(0)).unwrap_or(usize::MAX)
}

/// An upper limit of a length.
pub(crate) fn most(limit: Option<u64>) -> usize {
    least(limit.or(Some(u64::MAX)))
}
