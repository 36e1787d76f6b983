//! The client in the interfaces before `v4`.
//!
//! Its methods take a request struct. Paginated and long-running operations get additional methods,
//! such as `list_pets_pager` and `apply_wait`.

mod operation_servers;
mod pages;

use counterpart_model::interface::Difference;
use counterpart_model::{Contract, Operation, OperationNames};

use super::client_docs;
use super::constructor::Constructor;
use super::credential::print_credential_setters;
use super::wait::Polling;
use crate::context::deprecation;
use crate::context::layout::{Modules, Part};
use crate::context::scope::Scope;
use crate::print::docs::{Paragraphs, one_line};
use crate::print::{Sheet, template};
use crate::server::operation_docs;

const CREDENTIAL_SELECTION: &str = "If an operation declares `security`, the client only sends \
                                    credentials for the first alternative that it can fully \
                                    satisfy, unless you use `ClientOptions::with_all_credentials`.";

pub(super) fn print_client(modules: &Modules<'_>, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    sheet.blank();
    template!(
        sheet,
        "
        {docs}
        #[derive(Debug, Clone)]
        pub struct Client(counterpart::client::Client);

        impl Client {{
            {new}

            {setters}
            {methods}
        }}
        {operation_servers}
        ",
        docs => sheet.docs(&client_docs(modules.contract)),
        new => client_constructor(modules, scope).print(modules, scope, sheet),
        setters => print_setters(scope, sheet),
        methods => if !modules.is_split() {
            modules.whole(|part, root| print_methods(part, root, scope, sheet));
        },
        operation_servers => operation_servers::print_servers(modules, scope, sheet),
    );
}

fn client_constructor(modules: &Modules<'_>, scope: &mut Scope<'_>) -> Constructor {
    let client = if modules.is_tolerant { "tolerant client" } else { "client" };
    let transport = scope.import("counterpart::client::Transport");
    Constructor {
        docs: Paragraphs::sentence(format!(
            "Creates a {client} that sends requests over `transport`."
        )),
        parameter: format!("transport: impl {transport} + 'static"),
        runtime_call: "new(transport)".to_owned(),
    }
}

pub(super) fn print_sender(contract: &Contract, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let subscriber = scope.import("counterpart::webhooks::Subscriber");
    template!(
        sheet,
        "
        /// Sends webhooks and callbacks to a single URL.
        #[derive(Debug, Clone)]
        pub struct Sender(counterpart::client::Client);

        impl Sender {{
            /// Creates a sender for `subscriber`, which provides the URL and signs each request.
            pub fn new(subscriber: {subscriber}) -> Self {{
                Self(counterpart::client::Client::new(subscriber))
            }}

            {setters}
            {methods}
        }}
        ",
        setters => print_setters(scope, sheet),
        methods => for webhook in &contract.operations {
            print_webhook_method(webhook, scope, sheet);
        },
    );
}

/// Prints the setters that `Client` and `Sender` have in common.
fn print_setters(scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let client_options = scope.import("counterpart::client::ClientOptions");
    template!(
        sheet,
        "
        /// Replaces the current options.
        #[must_use]
        pub fn with_options(self, options: {client_options}) -> Self {{
            Self(self.0.with_options(options))
        }}
        {credential_setters}
        ",
        credential_setters => print_credential_setters(CREDENTIAL_SELECTION, scope, sheet),
    );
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
        pages::print_pager_method(operation, scope, sheet);
        print_wait_method(operation, scope, sheet);
    }
    if scope.names().next().is_some() {
        scope.module(root, "types");
    }
}

fn print_method(operation: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    sheet.blank();
    sheet.docs(&operation_servers::with_server_note(operation_docs(operation), operation, scope));
    deprecation::print_for_method(operation, scope, sheet);
    // With this attribute, unused operations produce no machine code.
    sheet.line("#[inline]");
    print_bare_method(operation, scope, sheet);
}

/// Prints the method for an operation or webhook, without documentation or attributes.
fn print_bare_method(operation: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let OperationNames { method, request, response, error, .. } = &operation.names;
    let call_future = scope.import("counterpart::client::CallFuture");
    template!(
        sheet,
        "
        pub fn {method}(&self, request: &{request}) -> {call_future}<'_, {response}, {error}> {{
            self.0.call(request)
        }}
        "
    );
}

/// Prints the `_wait` method, if the operation is long-running.
fn print_wait_method(operation: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let Some(polling) = Polling::for_operation(operation, scope) else { return };
    let OperationNames { method, request, response, error, .. } = &operation.names;
    let OperationNames {
        request: poll_request, response: poll_response, error: poll_error, ..
    } = &polling.poll.names;
    let method = method.trim_start_matches("r#");
    let operation_id = one_line(&operation.names.wire);
    let poll_id = one_line(&polling.poll.names.wire);
    let (future, conversion) = if scope.interface.has(Difference::WaitOutcomes) {
        (scope.import("counterpart::client::WaitFuture"), "")
    } else {
        (scope.import("counterpart::client::Waiting"), ".into_legacy()")
    };

    sheet.blank();
    template!(
        sheet,
        "
        /// Calls `{operation_id}`, then polls `{poll_id}` until the operation finishes.
        {deprecated}
        pub fn {method}_wait(&self, request: &{request}) \
            -> {future}<'_, {response}, {error}, {poll_request}, {poll_response}, {poll_error}> {{
            self.0.wait(
                request,
                {polling_arguments}
            ){conversion}
        }}
        ",
        deprecated => deprecation::print_for_method(operation, scope, sheet),
        polling_arguments => polling.print_arguments(scope, sheet),
    );
}

fn print_webhook_method(webhook: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let docs = Paragraphs::of(&webhook.docs);
    sheet.blank();
    sheet.docs(&if webhook.deprecated { docs.and("Deprecated.") } else { docs });
    print_bare_method(webhook, scope, sheet);
}
