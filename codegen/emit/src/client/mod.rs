//! The module `client`, and the sender of webhooks: a method and a call type for each operation.
//!
//! | file | prints |
//! |---|---|
//! | this one | the client and its constructor |
//! | `call.rs` | the method and the call type of an operation |
//! | `method_docs.rs` | the documentation of that method |
//! | `list.rs`, `wait.rs` | further methods of a call: `items`, `pages` and `wait` |
//! | `credential.rs`, `servers.rs` | setters for security schemes, and for servers of operations |
//! | `idempotent.rs`, `secrets.rs` | names that the constructor passes to the runtime |
//! | `disabled.rs` | the methods of operations whose feature is off |
//! | `legacy/` | the client and the sender of the interfaces before `v4` |
//!
//! `names.rs` keeps the names of the document apart from those that every client or call has.

mod call;
mod credential;
mod disabled;
mod idempotent;
mod legacy;
mod list;
mod method_docs;
mod names;
mod secrets;
mod servers;
mod wait;

pub use idempotent::unknown_idempotent_operations;
pub(crate) use names::{credential_setter_name, method_name};

use std::collections::BTreeSet;

use counterpart_model::interface::Difference;
use counterpart_model::runtime::Capability;
use counterpart_model::{Contract, Docs};

use crate::forwarding::print_forwarding_methods;
use crate::layout::{Modules, Part};
use crate::options::File;
use crate::print::Sheet;
use crate::print::docs::{Paragraphs, one_line};
use crate::print::literal::{list, string};
use crate::scope::Scope;

const SELECTION: &str = "Each request includes every credential listed in its operation's \
                         `security`. If the operation doesn't declare `security`, all credentials \
                         are sent.";

/// `client.rs`, and a file with the operations of each part if there are many.
pub(crate) fn client_files(contract: &Contract, modules: &Modules<'_>) -> Vec<File> {
    let docs =
        Paragraphs::sentence(format!("The client for the `{}` contract.", contract.name.wire))
            .and_line(modules.header);
    let has_calls = modules.interface.has(Difference::OwnedCalls);
    let mut scope = client_scope("Client", modules);
    let mut sheet = Sheet::default();
    let mut files = Vec::new();
    if modules.is_split() {
        if has_calls {
            modules.print_parts(|_| Vec::new(), &mut sheet);
        } else {
            modules.print_modules(&mut sheet);
        }
        files = modules.part_files("client", &docs, |part, root| {
            part_text(part, root, scope.for_another_file())
        });
    }

    if modules.features.is_some() {
        sheet.blank();
        sheet.line("mod disabled;");
        files.push(disabled::disabled_file(modules));
    }

    if has_calls {
        print_client(modules, &mut scope, &mut sheet);
    } else {
        legacy::print_client(modules, &mut scope, &mut sheet);
    }
    let root = File { path: "client.rs".to_owned(), text: scope.file_text(&docs, sheet) };
    std::iter::once(root).chain(files).collect()
}

/// `sender.rs`, for the contract whose operations are the webhooks.
pub(crate) fn sender_file(modules: &Modules<'_>) -> File {
    let contract = modules.contract;
    let mut scope = client_scope("Sender", modules);
    let mut sheet = Sheet::default();
    scope.glob("super::operations");
    if modules.interface.has(Difference::OwnedCalls) {
        print_sender(contract, &mut scope, &mut sheet);
    } else {
        legacy::print_sender(contract, &mut scope, &mut sheet);
    }
    let docs = Paragraphs::sentence("A client that sends webhooks and callbacks.")
        .and_line(modules.header);
    File { path: "sender.rs".to_owned(), text: scope.file_text(&docs, sheet) }
}

fn client_scope<'c>(client: &'c str, modules: &Modules<'c>) -> Scope<'c> {
    let names = modules.contract.operations.iter().map(|operation| &operation.names);
    let mut declared = BTreeSet::from([client]);
    declared.extend(
        names.flat_map(|names| [&names.request, &names.response, &names.error]).map(String::as_str),
    );
    Scope::beside_types(modules.contract, declared).with_interface(modules.interface)
}

fn part_text(part: &Part<'_, '_>, root: &str, mut scope: Scope<'_>) -> String {
    let mut sheet = Sheet::default();
    scope.module("super", "Client");
    if scope.interface.has(Difference::OwnedCalls) {
        print_part(part, root, &mut scope, &mut sheet);
    } else {
        sheet.open("impl Client {");
        legacy::print_methods(part, root, &mut scope, &mut sheet);
        sheet.close("}");
    }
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
    if scope.names().next().is_some() {
        scope.module(root, "types");
    }
}

fn print_client(modules: &Modules<'_>, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let contract = modules.contract;
    sheet.blank();
    if !modules.has_features() {
        sheet.line("#[allow(unused_imports, reason = \"may be unused\")]");
    }
    sheet.line("pub use counterpart::client::Error;");

    let constants = servers::constants(contract);
    let kind = if modules.is_tolerant { "tolerant " } else { "" };
    let mut docs = Paragraphs::sentence(format!(
        "Creates a {kind}client. `server` is either a base URL or a transport, such as an \
         in-process service."
    ));
    if !constants.is_empty() {
        let rules = servers::selection("server", contract);
        docs = docs.and(format!(
            "If you pass a URL, the client also uses operation-specific servers. {rules}"
        ));
    }
    let parameter = format!("server: impl {}", scope.import("counterpart::client::IntoTransport"));
    let main = string(&contract.main_url());
    let creation = format!("for_server(server, {main}, {})", servers::names(&constants));

    sheet.blank();
    sheet.open("impl Client {");
    print_constructor(modules, docs, &parameter, &creation, scope, sheet);
    print_credential_methods(contract, scope, sheet);
    if !constants.is_empty() {
        servers::print_setter("with_server", scope, sheet);
    }
    if modules.interface.has(Difference::UpstreamCalls)
        && modules.runtime.has(Capability::UpstreamCalls)
    {
        print_forwarding_methods(
            "counterpart::client",
            |name| names::is_from_document(name, contract, modules.interface),
            sheet,
        );
    }
    sheet.close("}");

    servers::print_constants(&constants, scope, sheet);
    if !modules.is_split() {
        modules.whole(|part, root| print_part(part, root, scope, sheet));
    }
    print_declaration("Client", &client_docs(contract), sheet);
}

fn print_sender(contract: &Contract, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let subscriber = scope.import("counterpart::webhooks::Subscriber");
    sheet.blank();
    sheet.open("impl Sender {");
    sheet.docs(&Paragraphs::sentence(
        "Creates a sender for `subscriber`, which provides the URL and signs each request.",
    ));
    sheet.open(format!("pub fn new(subscriber: {subscriber}) -> Self {{"));
    sheet.line(r#"Self(counterpart::client::Client::for_server(subscriber, "", &[]))"#);
    sheet.close("}");
    print_credential_methods(contract, scope, sheet);
    sheet.close("}");

    sheet.blank();
    call::print_operations("Sender", &Vec::from_iter(&contract.operations), scope, sheet);
    if scope.names().next().is_some() {
        scope.module("super", "types");
    }

    let docs = Paragraphs::sentence("Sends webhooks and callbacks to a single URL.");
    print_declaration("Sender", &docs, sheet);
}

fn client_docs(contract: &Contract) -> Paragraphs {
    let title = Docs {
        summary: Some(format!("A client for {}.", one_line(&contract.title))),
        description: None,
    };
    Paragraphs::of(&contract.docs).or(&title)
}

/// Prints the struct, with the settings that all clients have. It comes last in its file, so that
/// rustdoc lists `new` and the operations before those settings.
fn print_declaration(client: &str, docs: &Paragraphs, sheet: &mut Sheet) {
    sheet.blank();
    sheet.open("counterpart::generated_client! {");
    sheet.docs(docs);
    sheet.line(format!("pub struct {client};"));
    sheet.close("}");
}

fn print_credential_methods(contract: &Contract, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    for scheme in &contract.schemes {
        let name = credential_setter_name(scheme, contract, scope.interface);
        credential::print_credential_method(scheme, &name, SELECTION, scope, sheet);
    }
}

/// Prints `new`, which passes the facts about the whole contract to the client of the runtime.
/// `creation` is the call of its constructor.
fn print_constructor(
    modules: &Modules<'_>,
    docs: Paragraphs,
    parameter: &str,
    creation: &str,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let contract = modules.contract;
    if modules.is_published {
        scope.module(&modules.root(1), "version");
        sheet.docs(&docs.and(format!(
            "`version` is the contract version that your code was written for. The current version \
             is `version::{}`.",
            contract.version.rust
        )));
        sheet.open(format!("pub fn new({parameter}, version: impl version::Current) -> Self {{"));
        sheet.line("drop(version);");
    } else {
        sheet.docs(&docs);
        sheet.open(format!("pub fn new({parameter}) -> Self {{"));
    }

    let name = string(&contract.name.wire);
    let tolerant = if modules.is_tolerant { ".tolerant()" } else { "" };
    sheet.line(format!("let client = counterpart::client::Client::{creation}{tolerant};"));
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
    sheet.close("}");
}
