//! The `match` expressions that pass a request to its handler.
//!
//! In a single-file server, the router's `call` method matches on the operation. Otherwise it
//! matches on the service, and a *dispatcher* trait in that service's file does the rest.

use counterpart_model::{Contract, Operation, Service};

use super::audit::{has_context_method, writes_audit};
use super::completion::print_completion;
use super::fields::field_name;
use super::service::{handler_types, operations};
use super::{free_name, own_name};
use crate::context::layout::Modules;
use crate::context::scope::Scope;
use crate::operations::{plain_success, response_variant};
use crate::print::literal::{integer, string};
use crate::print::{Sheet, template};

/// The most names that a `match` compares one by one, at about 5.5 instructions each.
const MAX_COMPARED: usize = 64;

/// The expressions and paths that match arms use.
struct Targets<'a> {
    /// The service's implementation: `self.pets` in the router, or `self` in a dispatcher.
    handlers: &'a str,
    /// The `Audit` implementation: `self.audit` in the router, or `audit` in a dispatcher.
    audit: &'a str,
    /// The path to the generated modules, such as `crate`.
    root: &'a str,
}

/// Prints the router's `Handler::call` method.
pub(super) fn print_call(modules: &Modules<'_>, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let contract = modules.contract;
    let exchange = scope.server_item("Exchange");
    let future = scope.server_item("HandlerFuture");
    let audit = field_name("audit", contract);
    let audit = &format!("self.{audit}");

    template!(
        sheet,
        "
        fn call<'a>(&'a self, exchange: {exchange}<'a>) -> {future}<'a> {{
            {match_expression}
        }}
        ",
        match_expression => if modules.is_split() {
            print_service_match(contract, audit, sheet);
        } else if let Some(Service { field, .. }) = contract.services.first() {
            let handlers = &format!("self.{field}");
            let targets = Targets { handlers, audit, root: &modules.root(1) };
            print_operation_match(contract.operations.iter(), &targets, scope, sheet);
        },
    );
}

pub(super) fn dispatcher_name(service: &Service, contract: &Contract) -> String {
    free_name(&format!("{}Handlers", service.rust), contract)
}

/// Prints the dispatcher for the service at `index`, such as `PetsHandlers` for the `Pets` trait.
pub(super) fn print_dispatcher(index: usize, root: &str, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let contract = scope.contract;
    let Some(service) = contract.services.get(index) else { return };
    let dispatcher = dispatcher_name(service, contract);
    let service = &service.rust;
    let s = free_name("S", contract);
    let exchange = scope.server_item("Exchange");
    let future = scope.server_item("HandlerFuture");
    let unimplemented = scope.server_item("Unimplemented");
    let targets = Targets { handlers: "self", audit: "audit", root };
    let (generics, audit, unused_audit) = if takes_audit(contract, index) {
        let audit_trait = own_name("Audit", contract);
        scope.module("super", &audit_trait);
        (format!("'a, A: {audit_trait}"), "audit: &'a A, ", "_: &'a A, ")
    } else {
        ("'a".to_owned(), "", "")
    };

    sheet.blank();
    template!(
        sheet,
        "
        /// An implementation of [`{service}`], or [`{unimplemented}`].
        #[diagnostic::on_unimplemented(\
            message = \"the trait `{service}` is not implemented for `{{Self}}`\"\
        )]
        pub trait {dispatcher}: Send + Sync + 'static {{
            #[doc(hidden)]
            fn dispatch<{generics}>(&'a self, {audit}exchange: {exchange}<'a>) -> {future}<'a>;
        }}

        impl<{s}: {service}> {dispatcher} for {s} {{
            fn dispatch<{generics}>(&'a self, {audit}exchange: {exchange}<'a>) -> {future}<'a> {{
                {operation_match}
            }}
        }}

        impl {dispatcher} for {unimplemented} {{
            fn dispatch<{generics}>(&'a self, {unused_audit}exchange: {exchange}<'a>) \
            -> {future}<'a> {{
                exchange.unimplemented()
            }}
        }}
        ",
        operation_match =>
            print_operation_match(operations(contract, index), &targets, scope, sheet),
    );
}

/// Returns true if a service's dispatcher needs the `Audit` implementation.
fn takes_audit(contract: &Contract, index: usize) -> bool {
    operations(contract, index).any(has_context_method)
}

fn print_service_match(contract: &Contract, audit: &str, sheet: &mut Sheet) {
    let arms = contract.services.iter().enumerate();
    let arms = arms.map(|(index, service)| (&*service.wire, (index, &service.field))).collect();
    print_match("exchange.service()", arms, sheet, |tag, (index, field), sheet| {
        let audit = if takes_audit(contract, index) { &format!("&{audit}, ") } else { "" };
        sheet.code(format!("{tag} => self.{field}.dispatch({audit}exchange),"));
    });
}

fn print_operation_match<'o>(
    operations: impl Iterator<Item = &'o Operation>,
    targets: &Targets<'_>,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let arms = operations.map(|operation| (&*operation.names.wire, operation)).collect();
    print_match("exchange.operation()", arms, sheet, |id, operation, sheet| {
        print_operation_arm(id, operation, targets, scope, sheet);
    });
}

/// Prints a `match` on a name. `print_arm` receives the pattern for each name.
///
/// Rust compares strings one by one, so a long `match` first jumps by the sum of the name's bytes.
/// Unlike an index, the sum doesn't change when another operation is added.
fn print_match<T>(
    name: &str,
    arms: Vec<(&str, T)>,
    sheet: &mut Sheet,
    mut print_arm: impl FnMut(&str, T, &mut Sheet),
) {
    let is_long = arms.len() > MAX_COMPARED;
    if is_long {
        sheet.code(format!("let sum: u32 = {name}.bytes().map(u32::from).sum();"));
        sheet.open(format!("match (sum, {name}) {{"));
    } else {
        sheet.open(format!("match {name} {{"));
    }

    for (name, arm) in arms {
        let sum = integer(name.bytes().map(i128::from).sum());
        let pattern = if is_long { format!("({sum}, {})", string(name)) } else { string(name) };
        print_arm(&pattern, arm, sheet);
    }
    sheet.code("_ => exchange.unknown(),");
    sheet.close("}");
}

fn print_operation_arm(
    id: &str,
    operation: &Operation,
    targets: &Targets<'_>,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let handler = handler_closure(operation, targets.handlers);
    let policy = &operation.policy;

    if policy.pass_through.is_some() {
        sheet.code(format!("{id} => exchange.pass_through({handler}),"));
    } else if policy.rows.is_some() || policy.page.is_some() || writes_audit(operation) {
        template!(
            sheet,
            "
            {id} => exchange.respond_then(
                {handler},
                {completion}
            ),
            ",
            completion => print_completion(operation, targets.audit, scope, sheet),
        );
    } else {
        let respond = respond_call(operation, &handler, targets.root, scope);
        sheet.code(format!("{id} => exchange.{respond},"));
    }
}

/// Returns a closure such as `|call, request| self.get_pet(call, request)`.
fn handler_closure(operation: &Operation, handlers: &str) -> String {
    let method = &operation.names.method;
    let arguments = if operation.policy.pass_through.is_some() {
        "call, request, original"
    } else {
        "call, request"
    };
    format!("|{arguments}| {handlers}.{method}({arguments})")
}

/// Returns the `Exchange` method call for an operation whose response needs no completion.
///
/// ```text
/// respond_by(adapter!(AddPetRequest, AddPetResult, AddPetResponse::Created), HANDLER)
/// ```
fn respond_call(operation: &Operation, handler: &str, root: &str, scope: &mut Scope<'_>) -> String {
    // If the handler returns just the body, an extra argument wraps it in the response enum.
    let plain_response = plain_success(operation);
    let wrap = plain_response.map_or_default(|response| {
        let variant = response_variant(operation, response);
        if response.media.is_empty() { format!(", |()| {variant}") } else { format!(", {variant}") }
    });

    scope.import_macro("adapter");
    let (request, result) = handler_types(operation, root, scope);
    format!("respond_by(adapter!({request}, {result}{wrap}), {handler})")
}
