//! The `client` module and the webhook sender, with a method and a call type for each operation.
//!
//! | File | Prints |
//! |---|---|
//! | This one | `Client` and `Sender` |
//! | `constructor.rs` | `Client::new` |
//! | `idempotent.rs`, `secrets.rs` | The names that `Client::new` passes to the runtime |
//! | `call.rs` | An operation's method and call type |
//! | `method_docs.rs` | That method's documentation |
//! | `list.rs`, `wait.rs` | A call's `items`, `pages` and `wait` methods |
//! | `credential.rs`, `servers.rs` | Setters for credentials and operation-specific servers |
//! | `forwarding.rs` | Methods that forward a handler's deadline and token, also for gRPC |
//! | `example.rs` | Example calls for the docs and for `init` |
//! | `disabled.rs` | Placeholders for operations whose feature is off |
//!
//! `names.rs` keeps names from the document from colliding with built-in methods.

mod call;
mod constructor;
mod credential;
mod disabled;
pub(crate) mod example;
pub(crate) mod forwarding;
mod idempotent;
mod list;
mod method_docs;
mod names;
mod secrets;
mod servers;
mod wait;

pub use idempotent::unknown_idempotent_operations;
pub(crate) use names::{credential_setter_name, method_name};

use std::collections::BTreeSet;

use counterpart_model::{Contract, Docs};

use self::constructor::print_constructor;
use self::credential::print_credential_setters;
use self::forwarding::{Protocol, print_forwarding_methods, print_forwarding_traits, schemes_call};
use crate::context::layout::{Modules, Part};
use crate::context::scope::Scope;
use crate::options::File;
use crate::print::docs::{Paragraphs, one_line};
use crate::print::{Sheet, template};

const CREDENTIAL_SELECTION: &str = "Each request includes every credential listed in its \
                                    operation's `security`. If the operation doesn't declare \
                                    `security`, all credentials are sent.";

/// Returns `client.rs`, plus a file for each part if the operations are split up.
pub(crate) fn client_files(modules: &Modules<'_>) -> Vec<File> {
    let docs = modules.file_docs("The client for the `{}` contract.");
    let mut scope = client_scope("Client", modules);
    let mut sheet = Sheet::default();
    let mut files = Vec::new();
    if modules.is_split() {
        modules.print_parts(|_| Vec::new(), &mut sheet);
        files = modules.part_files("client", &docs, |part, root| {
            part_text(part, root, scope.for_another_file())
        });
    }

    if modules.features.is_some() {
        sheet.blank();
        sheet.line("mod disabled;");
        files.push(disabled::disabled_file(modules));
    }

    print_client(modules, &mut scope, &mut sheet);
    let root = File { path: "client.rs".to_owned(), text: scope.file_text(&docs, sheet) };
    std::iter::once(root).chain(files).collect()
}

/// Returns `sender.rs`. The operations in `modules` are the webhooks.
pub(crate) fn sender_file(modules: &Modules<'_>) -> File {
    let contract = modules.contract;
    let mut scope = client_scope("Sender", modules);
    let mut sheet = Sheet::default();
    scope.glob("super::operations");
    print_sender(contract, &mut scope, &mut sheet);
    let docs = modules.file_docs("A client that sends webhooks and callbacks.");
    File { path: "sender.rs".to_owned(), text: scope.file_text(&docs, sheet) }
}

fn client_scope<'c>(client: &'c str, modules: &Modules<'c>) -> Scope<'c> {
    let names = modules.contract.operations.iter().map(|operation| &operation.names);
    let mut declared = BTreeSet::from([client]);
    declared.extend(
        names.flat_map(|names| [&names.request, &names.response, &names.error]).map(String::as_str),
    );
    Scope::beside_types(modules.contract, declared)
}

fn part_text(part: &Part<'_, '_>, root: &str, mut scope: Scope<'_>) -> String {
    let mut sheet = Sheet::default();
    scope.module("super", "Client");
    print_part(part, root, &mut scope, &mut sheet);
    scope.file_text(&part.docs, sheet)
}

fn print_part(part: &Part<'_, '_>, root: &str, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    scope.glob(&format!("{root}::operations"));
    sheet.blank();
    if let Some(condition) = part.condition {
        sheet.docs(&Paragraphs::sentence(format!(
            "These methods require the {} feature.",
            condition.in_words()
        )));
    }
    call::print_operations("Client", part.operations, scope, sheet);
    scope.import_used_types(root);
}

/// Prints the contents of `client.rs`.
///
/// The struct comes last, so that rustdoc lists `new` and the operations before the settings that
/// `generated_client!` adds.
fn print_client(modules: &Modules<'_>, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let contract = modules.contract;
    let servers = servers::server_constants(contract);
    let forwarding_schemes = schemes_call(&contract.schemes);
    let protocol = Protocol::Http { schemes: &forwarding_schemes };
    let is_taken = |name: &str| names::is_from_document(name, contract);

    sheet.blank();
    template!(
        sheet,
        "
        {allow_unused}
        pub use counterpart::client::Error;

        impl Client {{
            {new}
            {credential_setters}
            {with_server}
            {forwarding_methods}
        }}
        {forwarding_traits}
        {server_constants}
        {operations}

        counterpart::generated_client! {{
            {docs}
            pub struct Client;
        }}
        ",
        allow_unused => if !modules.has_features() {
            sheet.line(r#"#[allow(unused_imports, reason = "may be unused")]"#);
        },
        new => print_constructor(modules, &servers, scope, sheet),
        credential_setters => print_credential_setters(CREDENTIAL_SELECTION, scope, sheet),
        with_server => if !servers.is_empty() {
            servers::print_server_setter("with_server", scope, sheet);
        },
        forwarding_methods => print_forwarding_methods(protocol, is_taken, sheet),
        forwarding_traits => print_forwarding_traits(protocol, sheet),
        server_constants => servers::print_constants(&servers, scope, sheet),
        operations => if !modules.is_split() {
            modules.whole(|part, root| print_part(part, root, scope, sheet));
        },
        docs => sheet.docs(&client_docs(contract)),
    );
}

/// Prints the contents of `sender.rs`, in the same order as [`print_client`].
fn print_sender(contract: &Contract, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let subscriber = scope.import("counterpart::webhooks::Subscriber");
    let webhooks = Vec::from_iter(&contract.operations);

    template!(
        sheet,
        r#"
        impl Sender {{
            /// Creates a sender for `subscriber`, which provides the URL and signs each request.
            pub fn new(subscriber: {subscriber}) -> Self {{
                Self(counterpart::client::Client::for_server(subscriber, "", &[]))
            }}
            {credential_setters}
        }}

        {operations}

        counterpart::generated_client! {{
            /// Sends webhooks and callbacks to a single URL.
            pub struct Sender;
        }}
        "#,
        credential_setters => print_credential_setters(CREDENTIAL_SELECTION, scope, sheet),
        operations => call::print_operations("Sender", &webhooks, scope, sheet),
    );
    scope.import_used_types("super");
}

fn client_docs(contract: &Contract) -> Paragraphs {
    let title = Docs {
        summary: Some(format!("A client for {}.", one_line(&contract.title))),
        description: None,
    };
    Paragraphs::of(&contract.docs).or(&title)
}
