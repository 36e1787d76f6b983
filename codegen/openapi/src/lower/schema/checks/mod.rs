//! Checks of values: assertions for the runtime, and checks of the values in the document.

pub(super) mod accept;
pub(super) mod assert;
pub(super) mod assert_object;
pub(super) mod sample;
