//! Operations that the user declares idempotent.

use counterpart_diagnostic::nearest_name;
use counterpart_model::{Contract, Operation, wildcard};

use crate::options::Settings;

/// Returns a message for each entry of [`Settings::idempotent`] that matches no operation.
pub fn unknown_idempotent_operations(contract: &Contract, settings: &Settings) -> Vec<String> {
    let known = || contract.operations.iter().flat_map(names);
    let message = |pattern: &String| {
        let hint = nearest_name(pattern, known()).map(|meant| format!("; did you mean `{meant}`?"));
        format!(
            "`{pattern}` in `idempotent` matches no generated operation{}",
            hint.unwrap_or_default()
        )
    };
    settings
        .idempotent
        .iter()
        .filter(|pattern| !known().any(|name| wildcard::is_match(pattern, name)))
        .map(message)
        .collect()
}

/// The names of the request types of the operations that match one of the patterns.
pub(super) fn idempotent_requests<'c>(contract: &'c Contract, patterns: &[String]) -> Vec<&'c str> {
    let is_declared = |name: &str| patterns.iter().any(|pattern| wildcard::is_match(pattern, name));
    let declared = contract
        .operations
        .iter()
        .filter(|operation| names(operation).into_iter().any(is_declared));
    declared.map(|operation| operation.names.request.as_str()).collect()
}

fn names(operation: &Operation) -> [&str; 2] {
    [&operation.names.wire, operation.names.method.trim_start_matches("r#")]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_star_stands_for_any_text() {
        for pattern in ["list_pets", "*", "list_*", "*_pets", "l*t_*s", "list_pets*", "**", "*t*t*"]
        {
            assert!(wildcard::is_match(pattern, "list_pets"), "{pattern}");
        }
        for pattern in ["", "list", "List_*", "*_pet", "list_p*_pets", "*t*t*t*", "list.pets"] {
            assert!(!wildcard::is_match(pattern, "list_pets"), "{pattern}");
        }
    }
}
