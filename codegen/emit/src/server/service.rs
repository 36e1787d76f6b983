//! Traits with the handlers of operations: one for each tag.

use counterpart_model::interface::Difference;
use counterpart_model::{Contract, Operation, Served};

use super::record;
use crate::layout::Modules;
use crate::legacy;
use crate::operations::result_name;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::scope::Scope;

/// The operations of a service.
pub(crate) fn operations(contract: &Contract, index: usize) -> impl Iterator<Item = &Operation> {
    contract.operations.iter().filter(move |operation| operation.service.0 as usize == index)
}

/// Prints the trait, and what its handlers store. `root` is the path of the generated modules.
pub(super) fn print_trait(
    modules: &Modules<'_>,
    index: usize,
    root: &str,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let contract = modules.contract;
    let Some(service) = contract.services.get(index) else { return };
    scope.glob(&format!("{root}::operations"));
    sheet.blank();
    let docs = Paragraphs::of_or(
        &service.docs,
        format!("Handlers for the `{}` operations.", service.wire),
    );
    sheet.open_trait(docs, &service.rust);
    if modules.is_published {
        scope.module(root, "version");
        sheet.required_version(&contract.version.rust, &modules.version_trait(&service.rust));
    }
    operations(contract, index).for_each(|operation| print_handler(operation, root, scope, sheet));
    sheet.close("}");
    operations(contract, index).for_each(|operation| record::print_record(operation, scope, sheet));
    if scope.names().next().is_some() {
        scope.module(root, "types");
    }
}

/// The documentation of the contract, then method and path.
pub(crate) fn operation_docs(operation: &Operation) -> Paragraphs {
    let docs = Paragraphs::of(&operation.docs);
    let docs = if operation.deprecated { docs.and("Deprecated.") } else { docs };
    let docs = docs.and_line(format!(
        "`{} {}`",
        operation.method.as_str(),
        operation.path_with_patterns()
    ));
    let docs = match &operation.policy.pass_through {
        None => docs,
        Some(passing) => {
            let methods = if operation.has_any_method() { " for all methods" } else { "" };
            docs.and(format!(
                "This is a pass-through operation{methods}. `{}` holds the rest of the path, \
                 exactly as sent.",
                passing.rest
            ))
        }
    };
    match &operation.served {
        Served::Itself => docs,
        Served::By(other) => docs.and(format!(
            "This operation is client-only. Its requests are indistinguishable from `{other}` \
             requests, so the server calls that handler instead."
        )),
    }
}

fn print_handler(operation: &Operation, root: &str, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let names = &operation.names;
    let mut call = scope.import("counterpart::server::Call");
    if let Some(gate) = &operation.policy.gate {
        scope.module(root, "gate");
        let granted = scope.import("counterpart::server::Granted");
        call = format!("{call}<{granted}<gate::{}::{}>>", gate.object.rust, gate.permission.rust);
    }
    let method = &names.method;
    let (request, result) = handler_types(operation, root, scope);
    let outcome = format!("impl Future<Output = {result}> + Send");
    let original = operation
        .policy
        .pass_through
        .as_ref()
        .map(|_| format!(", original: {}", original_request(scope)));
    let original = original.unwrap_or_default();
    sheet.blank();
    sheet.required_method(
        &operation_docs(operation),
        format!("fn {method}(&self, call: {call}, request: {request}{original}) -> {outcome}"),
    );
}

/// Returns the types of a handler's request and result.
pub(super) fn handler_types(
    operation: &Operation,
    root: &str,
    scope: &mut Scope<'_>,
) -> (String, String) {
    let request = &operation.names.request;
    if !scope.interface.has(Difference::HandlerResults) {
        return (request.clone(), legacy::handler_result(operation, scope));
    }
    (
        operation_type(request, operation, root, scope.contract),
        operation_type(&result_name(operation), operation, root, scope.contract),
    )
}

/// A type of the module `operations`, with its path if the trait of the operation hides it.
fn operation_type(name: &str, operation: &Operation, root: &str, contract: &Contract) -> String {
    let service = contract.services.get(operation.service.0 as usize);
    if service.is_some_and(|service| service.rust == name) {
        format!("{root}::operations::{name}")
    } else {
        name.to_owned()
    }
}

/// An import would hide the request of an operation that is called `Original`.
fn original_request(scope: &mut Scope<'_>) -> String {
    const PATH: &str = "counterpart::server::OriginalRequest";
    let is_taken = scope
        .contract
        .operations
        .iter()
        .any(|operation| operation.names.request == "OriginalRequest");
    if is_taken { format!("::{PATH}") } else { scope.import(PATH) }
}
