//! The module `client`: a method for each operation.

mod credential;
mod idempotent;
mod pager;
mod pages;
mod secrets;
mod servers;
mod wait;

pub use idempotent::unknown_idempotent_operations;

use std::collections::BTreeSet;

use counterpart_model::{Contract, Docs, Operation};

use crate::layout::{Modules, Part};
use crate::options::File;
use crate::print::Sheet;
use crate::print::docs::{Paragraphs, one_line};
use crate::print::literal::{list, string};
use crate::scope::Scope;
use crate::server::operation_docs;

/// `client.rs`, and a file with the methods of each part if there are many operations.
pub(crate) fn client_files(contract: &Contract, modules: &Modules<'_>) -> Vec<File> {
    let docs = Paragraphs::sentence(format!("Client of the contract `{}`.", contract.name.wire))
        .and_line(modules.header);
    let mut scope = client_scope(contract).with_interface(modules.interface);
    let mut sheet = Sheet::default();
    let mut files = Vec::new();
    if modules.is_split() {
        modules.print_modules(&mut sheet);
        files = modules.part_files("client", &docs, |part, root| {
            let mut scope = scope.for_another_file();
            let mut sheet = Sheet::default();
            scope.module("super", "Client");
            sheet.open("impl Client {");
            print_methods(part, root, &mut scope, &mut sheet);
            sheet.close("}");
            scope.file_text(&part.docs, sheet)
        });
    }
    print_client(modules, &mut scope, &mut sheet);
    let root = File { path: "client.rs".to_owned(), text: scope.file_text(&docs, sheet) };
    std::iter::once(root).chain(files).collect()
}

/// `with_options` and a method for each security scheme, for a type that wraps the client of the
/// runtime.
pub(crate) fn print_configuration_methods(
    contract: &Contract,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let options = scope.import("counterpart::client::ClientOptions");
    sheet.blank();
    sheet.docs(&Paragraphs::sentence("Replaces the options."));
    sheet.line("#[must_use]");
    sheet.open(format!("pub fn with_options(self, options: {options}) -> Self {{"));
    sheet.line("Self(self.0.with_options(options))");
    sheet.close("}");
    contract
        .schemes
        .iter()
        .for_each(|scheme| credential::print_credential_method(scheme, scope, sheet));
}

fn client_scope(contract: &Contract) -> Scope<'_> {
    let names = contract.operations.iter().map(|operation| &operation.names);
    let mut declared: BTreeSet<&str> = ["Client"].into_iter().collect();
    declared.extend(
        names.flat_map(|names| {
            [names.request.as_str(), names.response.as_str(), names.error.as_str()]
        }),
    );
    Scope::beside_types(contract, declared)
}

fn print_client(modules: &Modules<'_>, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let contract = modules.contract;
    let transport = scope.import("counterpart::client::Transport");
    if modules.is_published {
        scope.module(&modules.root(1), "version");
    }
    sheet.blank();
    let title = Docs {
        summary: Some(format!("Client of {}.", one_line(&contract.title))),
        description: None,
    };
    sheet.docs(&Paragraphs::of(&contract.docs).or(&title));
    sheet.line("#[derive(Debug, Clone)]");
    sheet.line("pub struct Client(counterpart::client::Client);");
    sheet.blank();
    sheet.open("impl Client {");
    let kind = if modules.is_tolerant { "tolerant " } else { "" };
    let lead = Paragraphs::sentence(format!(
        "Creates a {kind}client that sends its requests over `transport`."
    ));
    if modules.is_published {
        let docs = format!(
            "`version` is the one that the calling code was written for: `version::{}`.",
            contract.version.rust
        );
        sheet.docs(&lead.and(docs));
        sheet.open(format!(
            "pub fn new(transport: impl {transport} + 'static, version: impl version::Current) -> \
             Self {{"
        ));
        sheet.line("drop(version);");
    } else {
        sheet.docs(&lead);
        sheet.open(format!("pub fn new(transport: impl {transport} + 'static) -> Self {{"));
    }
    print_construction(modules, sheet);
    sheet.close("}");
    print_configuration_methods(contract, scope, sheet);
    if !modules.is_split() {
        modules.whole(|part, root| print_methods(part, root, scope, sheet));
    }
    sheet.close("}");
    servers::print_servers(modules, scope, sheet);
}

/// The body of `new`, which passes the facts about the whole contract to the client of the runtime.
fn print_construction(modules: &Modules<'_>, sheet: &mut Sheet) {
    let contract = modules.contract;
    let name = string(&contract.name.wire);
    let tolerant = if modules.is_tolerant { ".tolerant()" } else { "" };
    sheet.line(format!("let client = counterpart::client::Client::new(transport){tolerant};"));
    let mut print_names = |method: &str, names: Vec<&str>| {
        if !names.is_empty() {
            sheet.code(format!(
                "let client = client.{method}({});",
                list(names.into_iter().map(string))
            ));
        }
    };
    print_names(
        "with_idempotent_requests",
        idempotent::idempotent_requests(contract, modules.idempotent),
    );
    print_names(
        "with_secret_properties",
        secrets::secret_properties(contract).into_iter().collect(),
    );
    sheet.line(format!("Self(client.named({name}))"));
}

fn print_methods(part: &Part<'_, '_>, root: &str, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    scope.glob(&format!("{root}::operations"));
    for operation in part.operations {
        print_method(operation, scope, sheet);
        pages::print_pages_method(operation, scope, sheet);
        pager::print_pager_method(operation, scope, sheet);
        wait::print_wait_method(operation, scope, sheet);
    }
    if scope.names().next().is_some() {
        scope.module(root, "types");
    }
}

fn print_method(operation: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let names = &operation.names;
    let method = &names.method;
    let request = &names.request;
    let response = &names.response;
    let error = &names.error;
    let future = scope.import("counterpart::client::CallFuture");
    sheet.blank();
    sheet.docs(&servers::and_server(operation_docs(operation), operation, scope.contract));
    crate::deprecation::print_for_method(operation, scope, sheet);
    // Only the operations that a program calls get machine code then.
    sheet.line("#[inline]");
    sheet.open(format!(
        "pub fn {method}(&self, request: &{request}) -> {future}<'_, {response}, {error}> {{"
    ));
    sheet.line("self.0.call(request)");
    sheet.close("}");
}
