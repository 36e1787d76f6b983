//! The fields that a server clears or refuses, apart from validating them.

use std::collections::{BTreeMap, BTreeSet};

/// The fields that servers clear or refuse, and the methods in which they occur.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct FieldGuards {
    /// Clears the `INPUT_ONLY` fields of responses and error details.
    pub input_only: Filter,
    /// Clears the `OUTPUT_ONLY` fields of requests.
    pub output_only: Filter,
    /// The methods that need a guard, by their service's full name and their own name.
    pub methods: BTreeMap<(String, String), MethodGuards>,
}

/// The action for each affected field, by its message's full name and its number.
pub type Filter = BTreeMap<(String, u32), FilterAction>;

/// What a [`Filter`] does to a field.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FilterAction {
    Clear,
    /// Replaces a proto2 `required` field, which receivers insist on, with this encoded default.
    Reset(Vec<u8>),
    /// Filters the field's message, which has this full name.
    Enter(String),
    /// Filters the value of an `Any`.
    Unpack,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MethodGuards {
    /// The response's full name, if it can contain an `INPUT_ONLY` field.
    pub response: Option<String>,
    /// The request's full name, if its `OUTPUT_ONLY` fields are cleared.
    pub request: Option<String>,
    /// The `OUTPUT_ONLY` fields that stay because a route's path sets them. Each is the list of
    /// field numbers that leads to it from the request.
    pub kept: BTreeSet<Vec<u32>>,
    /// The request's fields in which an unknown enum number is refused.
    pub enums: Vec<ClosedEnum>,
}

/// An enum field that only takes the numbers that its enum defines.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClosedEnum {
    pub number: u32,
    pub name: String,
    /// In ascending order.
    pub values: Vec<i32>,
}

impl FieldGuards {
    pub fn is_empty(&self) -> bool {
        self.input_only.is_empty() && self.output_only.is_empty() && self.methods.is_empty()
    }
}
