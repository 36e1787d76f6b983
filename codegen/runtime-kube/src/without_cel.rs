//! Takes the place of the module `cel` if that feature is disabled.

#![allow(
    clippy::extra_unused_type_parameters,
    clippy::unused_self,
    reason = "the signatures are those of the other module"
)]

use serde_json::Value;

use crate::Violation;

/// No rule is checked.
#[derive(Debug, Default)]
pub struct Rules(());

impl Rules {
    pub(crate) fn are_present<K>(&self) -> bool {
        false
    }

    pub(crate) fn violations<K>(&self, _new: &Value, _old: Option<&Value>) -> Vec<Violation> {
        Vec::new()
    }
}
