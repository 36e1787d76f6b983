//! Placeholder methods for operations whose feature is off.
//!
//! The compiler names the missing feature for a type that's configured out, but not for a method.
//! A placeholder has an unsatisfied bound whose error message names the feature.

use std::collections::BTreeSet;

use counterpart_model::Operation;

use super::names::method_name;
use crate::context::layout::Modules;
use crate::context::scope::Scope;
use crate::operations::{inputs, request_fields};
use crate::options::File;
use crate::print::literal::string;
use crate::print::{NO_WRAP, template};

pub(super) fn disabled_file(modules: &Modules<'_>) -> File {
    let lead = "Placeholders for disabled operations, so that the compiler can name the missing \
                feature.";
    let mut sheet = modules.new_sheet(lead);

    let mut scope = Scope::beside_types(modules.contract, BTreeSet::new());
    for group in modules.groups() {
        let is_enabled = group.condition.predicate();
        let feature = group.condition.in_words();
        let message = string(&format!("this operation requires the {feature} feature"));

        sheet.blank();
        template!(
            sheet,
            "
            #[cfg(not({is_enabled}))]{NO_WRAP}
            counterpart::disabled_operations! {{
                super::Client, {message};
                {methods}
            }}
            ",
            methods => for operation in &group.items {
                sheet.line(placeholder_signature(operation, &mut scope));
            },
        );
    }
    File { path: "client/disabled.rs".to_owned(), text: sheet.finish() }
}

/// Returns a signature like `get_pet(_, _)`.
///
/// It takes as many arguments as the real method, or a correct call would cause a second error.
fn placeholder_signature(operation: &Operation, scope: &mut Scope<'_>) -> String {
    let method = method_name(operation, scope.contract);
    let count = match request_fields(operation, scope) {
        Some(_) => 1,
        None => inputs(operation, scope).iter().filter(|input| input.is_required).count(),
    };
    let arguments = vec!["_"; count].join(", ");
    format!("{method}({arguments})")
}
