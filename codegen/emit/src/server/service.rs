//! Service traits: one per tag, with a handler method for each operation.

use counterpart_model::{Contract, Operation, Served};

use super::audit::print_record_impl;
use crate::context::layout::Modules;
use crate::context::scope::Scope;
use crate::operations::{is_recorded, result_name};
use crate::print::docs::Paragraphs;
use crate::print::{Sheet, template};

/// Returns the operations of the service at `index`.
pub(crate) fn operations(contract: &Contract, index: usize) -> impl Iterator<Item = &Operation> {
    contract.operations.iter().filter(move |operation| operation.service.0 as usize == index)
}

/// Prints the trait for the service at `index`. `root` is the path to the generated modules.
pub(super) fn print_service_trait(
    modules: &Modules<'_>,
    index: usize,
    root: &str,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let contract = modules.contract;
    let Some(service) = contract.services.get(index) else { return };
    let name = &service.rust;
    let default_docs = format!("Handlers for the `{}` operations.", service.wire);

    sheet.blank();
    sheet.record_trait(name);
    sheet.trait_docs(Paragraphs::of_or(&service.docs, default_docs));
    template!(
        sheet,
        "
        pub trait {name}: Send + Sync + 'static {{
            {version}
            {handlers}
        }}
        ",
        version => if modules.is_published {
            scope.module(root, "version");
            sheet.required_version(&contract.version.rust, &modules.version_trait(name));
        },
        handlers => for operation in operations(contract, index) {
            print_handler(operation, root, scope, sheet);
        },
    );
    for operation in operations(contract, index) {
        if is_recorded(operation) {
            print_record_impl(operation, scope, sheet);
        }
    }

    scope.glob(&format!("{root}::operations"));
    scope.import_used_types(root);
}

/// Returns an operation's description from the contract, followed by its method and path.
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
    let method = &operation.names.method;
    let mut call = scope.server_item("Call");
    if let Some(gate) = &operation.policy.gate {
        scope.module(root, "gate");
        let granted = scope.server_item("Granted");
        let object = &gate.object.rust;
        let permission = &gate.permission.rust;
        call = format!("{call}<{granted}<gate::{object}::{permission}>>");
    }
    let (request, result) = handler_types(operation, root, scope);
    let original = if operation.policy.pass_through.is_some() {
        let ty = original_request(scope);
        &format!(", original: {ty}")
    } else {
        ""
    };

    sheet.blank();
    sheet.required_method(
        &operation_docs(operation),
        format!(
            "fn {method}(&self, call: {call}, request: {request}{original}) \
             -> impl Future<Output = {result}> + Send"
        ),
    );
}

/// Returns the types of a handler's request and result.
pub(super) fn handler_types(
    operation: &Operation,
    root: &str,
    scope: &mut Scope<'_>,
) -> (String, String) {
    let request = &operation.names.request;
    (
        operation_type(request, operation, root, scope.contract),
        operation_type(&result_name(operation), operation, root, scope.contract),
    )
}

/// Returns a type from the `operations` module, qualified if the service's trait shadows it.
fn operation_type(name: &str, operation: &Operation, root: &str, contract: &Contract) -> String {
    let service = contract.services.get(operation.service.0 as usize);
    if service.is_some_and(|service| service.rust == name) {
        format!("{root}::operations::{name}")
    } else {
        name.to_owned()
    }
}

/// Returns the runtime's `OriginalRequest` type. It's qualified if an import would shadow the
/// request type of an operation named `Original`.
fn original_request(scope: &mut Scope<'_>) -> String {
    const PATH: &str = "counterpart::server::OriginalRequest";
    let is_taken = scope
        .contract
        .operations
        .iter()
        .any(|operation| operation.names.request == "OriginalRequest");
    if is_taken { format!("::{PATH}") } else { scope.import(PATH) }
}
