//! `Eq`, `Hash` and `Ord` of generated types.

use std::hash::{Hash, Hasher};

use crate::json::encoding::comparable;
use crate::json::{Encode, Kind, Tape, Value};
use counterpart_core::formats::decimal::Decimal;

/// Hashes the JSON of a value, regardless of the order of properties and the notation of numbers.
/// Values that are [`same`](crate::__private::same) therefore have the same hash.
pub fn hash(value: &dyn Encode, mut state: &mut dyn Hasher) {
    let json = comparable(value).into_bytes();
    match Tape::new(&json) {
        Ok(tape) => hash_value(Value::root(&tape), state),
        Err(_) => json.hash(&mut state),
    }
}

fn hash_value(value: Value<'_>, mut state: &mut dyn Hasher) {
    let tape = value.tape;
    match value.kind() {
        Kind::Null | Kind::Boolean => state.write_u8(value.byte()),
        Kind::String => tape.str(value.node).hash(&mut state),
        Kind::Number => Decimal::parse(tape.scalar(value.node)).hash(&mut state),
        Kind::Array => {
            state.write_usize(tape.elements(value.node).count());
            tape.elements(value.node).for_each(|item| hash_value(value.at(item), state));
        }
        Kind::Object => {
            let keys = value.sorted_keys();
            state.write_usize(keys.len());
            for (name, key) in keys {
                name.hash(&mut state);
                hash_value(value.at(key + 1), state);
            }
        }
    }
}

/// Implements `Hash` for types whose `PartialEq` compares their JSON.
#[doc(hidden)]
#[macro_export]
macro_rules! hash_by_json {
    ($($name:ty),* $(,)?) => { $(
        impl ::std::hash::Hash for $name {
            fn hash<__H: ::std::hash::Hasher>(&self, state: &mut __H) { $crate::__private::hash(self, state) }
        }
    )* };
}

/// Implements `Eq` for types whose `PartialEq` compares their JSON, in which even NaN equals
/// itself.
#[doc(hidden)]
#[macro_export]
macro_rules! eq_by_json {
    ($($name:ty),* $(,)?) => { $(impl ::std::cmp::Eq for $name {})* };
}

/// Orders enumerations of integers by their numbers. The derive would follow the order of the
/// contract.
#[doc(hidden)]
#[macro_export]
macro_rules! ord_by_number {
    ($($name:ty),* $(,)?) => { $(
        impl ::std::cmp::Ord for $name {
            fn cmp(&self, other: &Self) -> ::std::cmp::Ordering { ::std::cmp::Ord::cmp(&self.as_i64(), &other.as_i64()) }
        }
        impl ::std::cmp::PartialOrd for $name {
            fn partial_cmp(&self, other: &Self) -> ::std::option::Option<::std::cmp::Ordering> {
                ::std::option::Option::Some(::std::cmp::Ord::cmp(self, other))
            }
        }
    )* };
}

eq_by_json! { crate::json::Json, crate::json::JsonObject }
hash_by_json! { crate::json::Json, crate::json::JsonObject }
