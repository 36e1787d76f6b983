//! The `operations` module: the request, response and error types of each operation.
//!
//! | File | Subject |
//! |---|---|
//! | `request.rs`, `responses.rs`, `errors/` | Those three types |
//! | `parameter.rs` | Parameters, headers and form fields |
//! | `content.rs`, `bodies.rs`, `body_kind.rs`, `json_body.rs`, `xml.rs` | Bodies |
//! | `results.rs`, `signature.rs` | What a handler returns, and what a caller passes and receives |
//! | `rivals.rs` | Paths that take precedence over an operation's own |
//! | `policy.rs` | Audit contexts |
//! | `status.rs`, `traits.rs` | Statuses and derives, which those types share |

pub(crate) mod bodies;
mod body_kind;
mod content;
pub(crate) mod errors;
mod json_body;
mod parameter;
mod policy;
mod request;
mod responses;
mod results;
mod rivals;
mod signature;
pub(crate) mod status;
#[cfg(test)]
mod tests;
mod traits;
mod xml;

pub(crate) use policy::{audit_context_name, is_recorded};
pub(crate) use request::{place_in_request, request_fields};
pub(crate) use responses::{has_named_fields, response_variant};
pub(crate) use results::{plain_success, result_name};
pub(crate) use signature::{Input, InputKind, Output, argument_order, inputs, output};

use std::collections::BTreeSet;

use counterpart_model::{Contract, ErrorKind, Operation};

use crate::context::layout::Modules;
use crate::context::outline::Outline;
use crate::context::scope::Scope;
use crate::options::File;
use crate::print::Sheet;
use crate::print::declaration::Declaration;
use rivals::Rivals;

/// `operations.rs`, and a file for each part if there are many operations.
pub(crate) fn operation_files(
    contract: &Contract,
    modules: &Modules<'_>,
    outline: &mut Outline,
) -> Vec<File> {
    let lead = "Request, response and error types for the `{}` contract.";
    let rivals = Rivals::new(contract);
    let mut files = modules.files("operations", lead, main_types, |part, root| {
        let declared: BTreeSet<&str> =
            part.operations.iter().flat_map(|operation| main_types(operation)).collect();
        let mut scope = Scope::beside_types(contract, declared);
        scope.sides = modules.options.sides;
        scope.decodes_responses = scope.sides.client() || !modules.has_handlers;
        scope.enums = modules.options.enums;
        scope.is_sdk = modules.options.is_sdk;
        let mut sheet = Sheet::default();
        for operation in part.operations {
            for declaration in declarations(&rivals, operation, &mut scope) {
                if !declaration.keyword.is_empty() {
                    scope.import_macro(declaration.keyword);
                }
                declaration.print(&mut sheet);
            }
            json_body::print_conversion(operation, &mut scope, &mut sheet);
            results::print_result(operation, modules, &mut scope, &mut sheet);
        }
        outline.add_types("operations", &mut sheet);
        import_modules(part.operations, root, &mut scope);
        scope.file_text(&part.docs, sheet)
    });

    // The first file is the module itself, which has the enums of all parts in scope.
    let mut scope = Scope::beside_types(contract, BTreeSet::new());
    let conversions = errors::conversions_text(modules.features, &mut scope);
    if let Some((module, conversions)) = files.first_mut().zip(conversions) {
        module.text.push('\n');
        module.text.push_str(&conversions);
    }
    files
}

fn main_types(operation: &Operation) -> Vec<&str> {
    let names = &operation.names;
    vec![&names.request, &names.response, &names.error]
}

fn import_modules(operations: &[&Operation], root: &str, scope: &mut Scope<'_>) {
    scope.import_used_types(root);
    if operations.iter().any(|operation| has_coded_errors(operation)) {
        scope.module(root, "problem");
    }
}

fn has_coded_errors(operation: &Operation) -> bool {
    operation.errors.iter().any(|case| matches!(case.kind, ErrorKind::Coded(_)))
}

/// All types of one operation.
fn declarations<'c>(
    rivals: &Rivals<'c>,
    operation: &'c Operation,
    scope: &mut Scope<'_>,
) -> Vec<Declaration> {
    let stem = &operation.names.stem;
    scope.name_patterns_after(stem);
    let mut all = vec![request::declare_request(operation, &rivals.of(operation), scope)];
    if let Some(body) = &operation.body {
        let stem = format!("{stem}Body");
        all.extend(bodies::declare_body_types(&body.media, body.choice.as_ref(), &stem, scope));
        if let Some(choice) = all.last_mut().filter(|_| body.choice.is_some()) {
            choice.clauses.extend(content::json_form(body, scope));
        }
    }
    all.push(responses::declare_responses(operation, scope));
    for response in &operation.responses {
        let stem = format!("{stem}{}", response.rust);
        all.extend(bodies::declare_body_types(
            &response.media,
            response.choice.as_ref(),
            &stem,
            scope,
        ));
    }
    all.extend(errors::declare_errors(operation, scope));
    for case in &operation.errors {
        if let ErrorKind::Codeless { media, choice, .. } = &case.kind {
            let stem = format!("{stem}{}", case.rust);
            all.extend(bodies::declare_body_types(media, choice.as_ref(), &stem, scope));
        }
    }
    all.extend(policy::declare_audit_context(operation, scope));
    all
}
