//! Reports invalid values of the properties that the conversion removes, since lowering never sees
//! them.

use super::plan::Plan;
use super::root::SCHEMES;
use crate::load::Node;
use counterpart_diagnostic::{Diagnostic, codes};

impl<'w> Plan<'w> {
    pub(super) fn report_invalid(&mut self, holder: Node<'w>, names: &[&str]) {
        for name in names {
            let Some(value) = holder.get(name).filter(|value| !value.is_null()) else { continue };
            let is_list = value.is_array() && matches!(*name, "schemes" | "consumes" | "produces");
            let parts: Vec<Node<'w>> = if is_list { value.items().collect() } else { vec![value] };
            self.work += parts.len();
            for part in parts {
                let Some(expected) = unmet_expectation(name, part) else { continue };
                let message = format!("`{name}` expects {expected}, found {}", part.described());
                self.report(
                    part,
                    Diagnostic::warning(codes::load::NOT_CONVERTED, message)
                        .at(part.place(), "ignored"),
                );
            }
        }
    }
}

/// Describes the valid values of a property, unless `value` is one of them. Lists are checked item
/// by item.
fn unmet_expectation(name: &str, value: Node<'_>) -> Option<&'static str> {
    let is_scheme = |text: &str| SCHEMES.iter().any(|scheme| scheme.eq_ignore_ascii_case(text));
    let (is_valid, expected) = match name {
        "schemes" => (value.as_str().is_some_and(is_scheme), "`https`, `http`, `wss` or `ws`"),
        "consumes" | "produces" => (value.as_str().is_some(), "media types"),
        "host" | "basePath" | "collectionFormat" => (value.as_str().is_some(), "a string"),
        "required" => (value.as_bool().is_some(), "`true` or `false`"),
        _ => (value.is_object(), "an object"),
    };
    (!is_valid).then_some(expected)
}
