//! The client of the interfaces before `v4`. Its methods take a reference to a request, and lists
//! and long-running work have further methods with a suffix.

mod operation_servers;
mod pages;

use counterpart_model::interface::Difference;
use counterpart_model::{Contract, Operation};

use super::credential::print_credential_method;
use super::list::description;
use super::wait::Work;
use super::{client_docs, credential_setter_name, print_constructor};
use crate::decoding::decode_value;
use crate::layout::{Modules, Part};
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::free_name::first_free;
use crate::scope::Scope;
use crate::server::operation_docs;

const SELECTION: &str = "If an operation declares `security`, the client only sends credentials \
                         for the first alternative that it can fully satisfy, unless you use \
                         `ClientOptions::with_all_credentials`.";

pub(super) fn print_client(modules: &Modules<'_>, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let contract = modules.contract;
    let transport = scope.import("counterpart::client::Transport");
    sheet.blank();
    sheet.docs(&client_docs(contract));
    sheet.line("#[derive(Debug, Clone)]");
    sheet.line("pub struct Client(counterpart::client::Client);");
    sheet.blank();
    sheet.open("impl Client {");
    let kind = if modules.is_tolerant { "tolerant " } else { "" };
    let lead = Paragraphs::sentence(format!(
        "Creates a {kind}client that sends requests over `transport`."
    ));
    let parameter = format!("transport: impl {transport} + 'static");
    print_constructor(modules, lead, &parameter, "new(transport)", scope, sheet);
    print_configuration_methods(contract, scope, sheet);
    if !modules.is_split() {
        modules.whole(|part, root| print_methods(part, root, scope, sheet));
    }
    sheet.close("}");
    operation_servers::print_servers(modules, scope, sheet);
}

pub(super) fn print_sender(contract: &Contract, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let subscriber = scope.import("counterpart::webhooks::Subscriber");
    sheet.docs(&Paragraphs::sentence("Sends webhooks and callbacks to a single URL."));
    sheet.line("#[derive(Debug, Clone)]");
    sheet.line("pub struct Sender(counterpart::client::Client);");
    sheet.blank();
    sheet.open("impl Sender {");
    sheet.docs(&Paragraphs::sentence(
        "Creates a sender for `subscriber`, which provides the URL and signs each request.",
    ));
    sheet.open(format!("pub fn new(subscriber: {subscriber}) -> Self {{"));
    sheet.line("Self(counterpart::client::Client::new(subscriber))");
    sheet.close("}");
    print_configuration_methods(contract, scope, sheet);
    contract.operations.iter().for_each(|webhook| print_webhook_method(webhook, scope, sheet));
    sheet.close("}");
}

/// `with_options` and a method for each security scheme, for a type that wraps the client of the
/// runtime.
fn print_configuration_methods(contract: &Contract, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let options = scope.import("counterpart::client::ClientOptions");
    sheet.blank();
    sheet.docs(&Paragraphs::sentence("Replaces the current options."));
    sheet.line("#[must_use]");
    sheet.open(format!("pub fn with_options(self, options: {options}) -> Self {{"));
    sheet.line("Self(self.0.with_options(options))");
    sheet.close("}");
    for scheme in &contract.schemes {
        let name = credential_setter_name(scheme, contract, scope.interface);
        print_credential_method(scheme, &name, SELECTION, scope, sheet);
    }
}

pub(super) fn print_methods(
    part: &Part<'_, '_>,
    root: &str,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    scope.glob(&format!("{root}::operations"));
    for operation in part.operations {
        print_method(operation, scope, sheet);
        pages::print_pages_method(operation, scope, sheet);
        print_pager_method(operation, scope, sheet);
        print_wait_method(operation, scope, sheet);
    }
    if scope.names().next().is_some() {
        scope.module(root, "types");
    }
}

fn print_method(operation: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    sheet.blank();
    sheet.docs(&operation_servers::and_server(
        operation_docs(operation),
        operation,
        scope.contract,
    ));
    crate::deprecation::print_for_method(operation, scope, sheet);
    // Only the operations that a program calls get machine code then.
    sheet.line("#[inline]");
    print_call(operation, scope, sheet);
}

/// Prints the method of an operation or a webhook, below its documentation and attributes.
fn print_call(operation: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let names = &operation.names;
    let method = &names.method;
    let request = &names.request;
    let response = &names.response;
    let error = &names.error;
    let future = scope.import("counterpart::client::CallFuture");
    sheet.open(format!(
        "pub fn {method}(&self, request: &{request}) -> {future}<'_, {response}, {error}> {{"
    ));
    sheet.line("self.0.call(request)");
    sheet.close("}");
}

/// Prints the method that returns a pager, if a rule covers the operation.
fn print_pager_method(operation: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let (Some(paging), Some(body)) = (&operation.policy.paging, operation.page_body()) else {
        return;
    };
    let contract = scope.contract;
    // The rule was checked with the types of the document. Arranging them for Rust changes no path
    // in a response.
    let Some(item) = contract.types.item_at(body.ty, &paging.items) else { return };
    let names = &operation.names;
    let request = &names.request;
    let response = &names.response;
    let error = &names.error;
    let method = derived_method(operation, "pager", contract);
    let pager = scope.import("counterpart::client::Pager");
    let returned = format!("{pager}<'_, {response}, {error}, {}>", scope.ty(item));
    scope.name_patterns_after(&method);
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(format!(
        "Streams the items from every page of `{}`, starting at the page that `request` specifies.",
        names.wire
    )));
    crate::deprecation::print_for_method(operation, scope, sheet);
    sheet.open(format!("pub fn {method}(&self, request: &{request}) -> {returned} {{"));
    sheet.code(format!("let paging = {};", description(paging, body.accept, scope)));
    sheet.code(format!(
        "self.0.pager(request, paging, {})",
        decode_value(item, scope).typed_closure()
    ));
    sheet.close("}");
}

/// Prints the method, if the operation starts work that continues after the response.
fn print_wait_method(operation: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let Some(work) = Work::of(operation, scope) else { return };
    let poll = work.poll;
    let names = &operation.names;
    let (future, conversion) = if scope.interface.has(Difference::WaitOutcomes) {
        (scope.import("counterpart::client::WaitFuture"), "")
    } else {
        (scope.import("counterpart::client::Waiting"), ".into_legacy()")
    };
    let request = &names.request;
    let response = &names.response;
    let error = &names.error;
    let polled = format!("{}, {}, {}", poll.names.request, poll.names.response, poll.names.error);
    let method = format!("{}_wait", names.method.trim_start_matches("r#"));
    let docs = format!(
        "Calls `{}`, then polls `{}` until the operation finishes.",
        names.wire, poll.names.wire
    );
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(docs));
    crate::deprecation::print_for_method(operation, scope, sheet);
    sheet.open(format!(
        "pub fn {method}(&self, request: &{request}) -> {future}<'_, {response}, {error}, \
         {polled}> {{"
    ));
    sheet.open("self.0.wait(");
    sheet.line("request,");
    work.print_arguments(scope, sheet);
    sheet.close(format!("){conversion}"));
    sheet.close("}");
}

fn print_webhook_method(webhook: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let docs = Paragraphs::of(&webhook.docs);
    sheet.blank();
    sheet.docs(&if webhook.deprecated { docs.and("Deprecated.") } else { docs });
    print_call(webhook, scope, sheet);
}

/// The name of a further method of an operation: `list_pets_pages`, or `list_pets_pages_2` if the
/// document takes that name.
fn derived_method(operation: &Operation, suffix: &str, contract: &Contract) -> String {
    let name = format!("{}_{suffix}", operation.names.method.trim_start_matches("r#"));
    first_free(&name, |name| is_method_taken(name, contract))
}

/// Operations and security schemes keep the names of their methods.
fn is_method_taken(name: &str, contract: &Contract) -> bool {
    let mut schemes =
        contract.schemes.iter().map(|scheme| scheme.name.rust.trim_start_matches("r#"));
    contract.operations.iter().any(|operation| operation.names.method == name)
        || schemes.any(|scheme| name.strip_prefix("with_") == Some(scheme))
}
