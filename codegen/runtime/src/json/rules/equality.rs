//! Equality of JSON values. Numbers are compared by value, and objects regardless of the order of
//! their properties.

use crate::json::{Kind, Value};
use counterpart_core::formats::decimal::Decimal;
use std::hash::{BuildHasher, DefaultHasher, Hash, Hasher, RandomState};

impl Value<'_> {
    /// Whether two values are equal as defined by JSON Schema.
    pub(crate) fn is_same(self, other: Value<'_>) -> bool {
        let kind = self.kind();
        let tape = self.tape;
        let others = other.tape;
        if kind != other.kind() {
            return false;
        }
        match kind {
            Kind::Null => true,
            Kind::Boolean => self.byte() == other.byte(),
            Kind::String => tape.str(self.node) == others.str(other.node),
            Kind::Number => {
                let left = tape.scalar(self.node);
                let right = others.scalar(other.node);
                left == right || Decimal::parse(left) == Decimal::parse(right)
            }
            Kind::Array => {
                let mut left = tape.elements(self.node);
                let mut right = others.elements(other.node);
                loop {
                    match (left.next(), right.next()) {
                        (Some(left), Some(right)) if self.at(left).is_same(other.at(right)) => {}
                        (left, right) => return left.is_none() && right.is_none(),
                    }
                }
            }
            Kind::Object => self.same_members(other),
        }
    }

    fn same_members(self, other: Value<'_>) -> bool {
        let left = self.sorted_keys();
        let right = other.sorted_keys();
        left.len() == right.len()
            && left.into_iter().zip(right).all(|((left, at), (right, other_at))| {
                left == right && self.at(at + 1).is_same(other.at(other_at + 1))
            })
    }

    pub(crate) fn sorted_keys(&self) -> Vec<(std::borrow::Cow<'_, str>, u32)> {
        let mut keys: Vec<_> =
            self.tape.keys(self.node).map(|key| (self.tape.str(key), key)).collect();
        keys.sort();
        keys
    }

    /// Hashes the value so that equal values have equal hashes.
    pub(crate) fn hash_into(self, state: &RandomState, hasher: &mut DefaultHasher) {
        match self.kind() {
            Kind::Null | Kind::Boolean => hasher.write_u8(self.byte()),
            Kind::String => self.tape.str(self.node).hash(hasher),
            Kind::Number => Decimal::parse(self.tape.scalar(self.node)).hash(hasher),
            Kind::Array => {
                self.tape
                    .elements(self.node)
                    .map(|node| self.at(node).hash_into(state, hasher))
                    .count()
                    .hash(hasher);
            }
            // the order of the properties does not matter, so their hashes are added
            Kind::Object => {
                let member = |key: u32| {
                    let mut hasher = state.build_hasher();
                    self.tape.str(key).hash(&mut hasher);
                    self.at(key + 1).hash_into(state, &mut hasher);
                    hasher.finish()
                };
                let sum = self.tape.keys(self.node).map(member).fold(0_u64, u64::wrapping_add);
                sum.hash(hasher);
            }
        }
    }
}
