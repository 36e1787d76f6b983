//! The source of the parts that a change adds to a value.

use counterpart_model::{Array, Member, Shape, Type, UnionVariant};
use serde_json::Value;

use crate::{Sampler, Validator};

/// Builds valid parts for a [`Variator`](super::Variator), and knows which of them refer to the
/// data of a server.
///
/// A `name` is that of the nearest parameter or property.
pub trait Supplier<'c> {
    /// Knows the types.
    fn validator(&self) -> &Validator<'c>;

    /// For random values and characters.
    fn sampler(&mut self) -> &mut Sampler<'c>;

    /// Whether a property belongs into the message at all.
    fn sends(&self, member: &Member) -> bool;

    /// The value of a property that an object declares.
    fn property(&mut self, member: &Member) -> Option<Value>;

    /// The value of any other property.
    fn entry(&mut self, ty: &Type) -> Option<Value>;

    /// An array with this many items, whatever its limits are.
    fn array(&mut self, name: &str, array: &Array, count: u64) -> Option<Value>;

    /// A value of one variant of a union, with its tag.
    fn usual_variant(&mut self, name: &str, union: &Shape, variant: &UnionVariant)
    -> Option<Value>;

    /// The same with its optional properties.
    fn full_variant(&mut self, union: &Shape, variant: &UnionVariant) -> Option<Value>;

    /// A value that the server does not know.
    fn unknown(&mut self, name: &str, ty: &Type) -> Option<Value>;

    /// A value that the server has sent.
    fn seen(&self, name: &str, ty: &Type) -> Option<Value>;

    /// The string to derive others from, if the present one is a secret.
    fn substitute(&mut self, name: &str, ty: &Type) -> Option<Value>;

    /// Whether the server's data decides if a value is accepted, as for an id.
    fn refers_to_data(&self, name: &str, ty: &Type) -> bool;

    /// The number of such values that were built so far.
    fn opaque_count(&self) -> usize;

    /// Whether the strings with this name have the [format of a number](crate::numerals).
    fn holds_number(&self, _name: &str) -> bool {
        false
    }
}
