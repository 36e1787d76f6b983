//! The modules `operations` and `problem`: types of requests, responses and errors.

mod any_problem;
mod bodies;
mod content;
mod parameter;
mod policy;
pub(crate) mod problem;
mod problems;
mod request;
mod responses;
mod results;
mod rivals;
mod signature;
#[cfg(test)]
mod tests;
mod traits;
mod xml;

pub(crate) use any_problem::declare_any_problem;
pub(crate) use policy::{audit_context_name, is_recorded};
pub(crate) use problems::problem_bodies;
pub(crate) use request::{place_in_request, request_fields};
pub(crate) use results::{plain_success, result_name};
pub(crate) use signature::{Input, argument_order, inputs, output};

use std::collections::BTreeSet;

use counterpart_model::{Contract, ErrorKind, Operation};

use crate::features::Features;
use crate::layout::Modules;
use crate::options::File;
use crate::print::Sheet;
use crate::print::declaration::Declaration;
use crate::scope::Scope;
use rivals::Rivals;

/// With more operations, errors convert into fewer others: the number of conversions grows with the
/// square.
const MOST_CONVERTED: usize = 50;

/// `operations.rs`, and a file for each part if there are many operations.
pub(crate) fn operation_files(contract: &Contract, modules: &Modules<'_>) -> Vec<File> {
    let lead = "Requests, responses and errors of the operations of contract `{}`.";
    let others = Others::new(contract, modules.features);
    modules.files("operations", lead, main_types, |part, root| {
        let declared: BTreeSet<&str> =
            part.operations.iter().flat_map(|operation| main_types(operation)).collect();
        let mut scope = Scope::beside_types(contract, declared).with_interface(modules.interface);
        scope.sides = modules.sides;
        scope.is_sdk = modules.is_sdk;
        let mut sheet = Sheet::default();
        for operation in part.operations {
            for declaration in declarations(&others, operation, part.operations, &mut scope) {
                if !declaration.keyword.is_empty() {
                    scope.import_macro(declaration.keyword);
                }
                declaration.print(&mut sheet);
            }
            results::print_result(operation, modules, &mut scope, &mut sheet);
        }
        import_modules(part.operations, root, &mut scope);
        scope.file_text(&part.docs, sheet)
    })
}

fn main_types(operation: &Operation) -> Vec<&str> {
    let names = &operation.names;
    vec![&names.request, &names.response, &names.error]
}

fn import_modules(operations: &[&Operation], root: &str, scope: &mut Scope<'_>) {
    if scope.names().next().is_some() {
        scope.module(root, "types");
    }
    if operations.iter().any(|operation| has_coded_errors(operation)) {
        scope.module(root, "problem");
    }
}

fn has_coded_errors(operation: &Operation) -> bool {
    operation.errors.iter().any(|case| matches!(case.kind, ErrorKind::Coded(_)))
}

/// All types of one operation. `here` are the operations in the same file.
fn declarations<'c>(
    others: &Others<'c>,
    operation: &'c Operation,
    here: &[&Operation],
    scope: &mut Scope<'_>,
) -> Vec<Declaration> {
    let stem = &operation.names.stem;
    scope.name_patterns_after(stem);
    let mut all = vec![request::declare_request(operation, &others.rivals.of(operation), scope)];
    if let Some(body) = &operation.body {
        let stem = format!("{stem}Body");
        all.extend(bodies::declare_body_types(&body.media, body.choice.as_ref(), &stem, scope));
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
    let smaller = problems::with_fewer_errors(operation, &others.conversion_candidates(operation));
    for other in &smaller {
        if !here.iter().any(|operation| operation.names == other.names) {
            scope.module("super", &other.names.error);
        }
    }
    all.extend(problems::declare_errors(operation, &smaller, scope));
    for case in &operation.errors {
        if let ErrorKind::Codeless { media, choice, .. } = &case.kind {
            let stem = format!("{stem}{}", case.rust);
            all.extend(bodies::declare_body_types(media, choice.as_ref(), &stem, scope));
        }
    }
    all.extend(policy::declare_audit_context(operation, scope));
    all
}

/// The facts about all operations that the types of each one depend on. They are collected once for
/// the contract.
struct Others<'c> {
    rivals: Rivals<'c>,
    /// The operations whose errors may convert into others.
    converted: Vec<&'c Operation>,
    /// True if at most [`MOST_CONVERTED`] operations have errors.
    is_small: bool,
    features: Option<&'c Features>,
}

impl<'c> Others<'c> {
    fn new(contract: &'c Contract, features: Option<&'c Features>) -> Self {
        let mut converted: Vec<_> =
            contract.operations.iter().filter(|one| !one.errors.is_empty()).collect();
        let is_small = converted.len() <= MOST_CONVERTED;
        converted.retain(|operation| is_small || has_coded_errors(operation));
        Self { rivals: Rivals::new(contract), converted, is_small, features }
    }

    /// Operations whose errors can convert into those of `operation`. Errors without codes mostly
    /// have a type in common, which converts into all of them, so that fewer conversions are
    /// enough.
    fn conversion_candidates(&self, operation: &Operation) -> Vec<&'c Operation> {
        let is_candidate = |other: &&Operation| {
            (self.is_small && has_coded_errors(other)) || other.service == operation.service
        };
        let is_compiled = |other: &&Operation| {
            self.features
                .is_none_or(|all| all.of_operation(operation).implies(all.of_operation(other)))
        };
        self.converted.iter().copied().filter(is_candidate).filter(is_compiled).collect()
    }
}
