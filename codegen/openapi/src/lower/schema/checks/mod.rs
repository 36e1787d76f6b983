//! Checks of values: assertions for the runtime, and checks of the values in the document.

// How the files fit together:
//
// - `assert.rs` turns keywords that no type expresses, such as `not`, `if` and `contains`, into
//   runtime assertions. `assert_object.rs` does so for properties, `dependentRequired`,
//   `dependentSchemas` and `dependencies`.
// - `accept.rs` validates a `default` or an `enum` value against its schema during generation.
// - `sample.rs` makes up valid values, with which `union/overlap.rs` finds ambiguous variants.

pub(super) mod accept;
pub(super) mod assert;
pub(super) mod assert_object;
pub(super) mod sample;
