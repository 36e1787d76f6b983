//! Operations that the user declares idempotent.

use counterpart_diagnostic::nearest_name;
use counterpart_model::{Contract, Operation, wildcard};

use crate::options::Options;

/// Returns a message for each entry of [`Options::idempotent`] that matches no operation.
pub fn unknown_idempotent_operations(contract: &Contract, options: &Options) -> Vec<String> {
    let mut messages = Vec::new();
    for pattern in &options.idempotent {
        if contract.operations.iter().any(|operation| is_match(pattern, operation)) {
            continue;
        }
        let hint = nearest_name(pattern, contract.operations.iter().flat_map(matchable_names))
            .map_or_default(|meant| format!("; did you mean `{meant}`?"));
        messages.push(format!("`{pattern}` in `idempotent` matches no generated operation{hint}"));
    }
    messages
}

/// Returns the request type of each operation that matches one of the patterns.
pub(super) fn idempotent_requests<'c>(contract: &'c Contract, patterns: &[String]) -> Vec<&'c str> {
    contract
        .operations
        .iter()
        .filter(|operation| patterns.iter().any(|pattern| is_match(pattern, operation)))
        .map(|operation| operation.names.request.as_str())
        .collect()
}

fn is_match(pattern: &str, operation: &Operation) -> bool {
    matchable_names(operation).iter().any(|name| wildcard::is_match(pattern, name))
}

fn matchable_names(operation: &Operation) -> [&str; 2] {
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
