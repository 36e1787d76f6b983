//! Constants for the servers that single operations have, and the methods that send operations
//! there.

use std::collections::BTreeSet;

use counterpart_model::{Contract, Operation};

use super::pages::is_method_taken;
use crate::layout::Modules;
use crate::print::Sheet;
use crate::print::docs::{Paragraphs, one_line};
use crate::print::literal::{list, string};
use crate::scope::Scope;

struct Constant {
    name: String,
    url: String,
}

/// Prints nothing unless an operation has a server of its own.
pub(super) fn print_servers(modules: &Modules<'_>, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let constants = constants(modules.contract);
    if constants.is_empty() {
        return;
    }
    let server = scope.import("counterpart::client::OperationServer");
    let transport = scope.import("counterpart::client::Transport");
    for Constant { name, url } in &constants {
        sheet.blank();
        sheet.docs(&Paragraphs::sentence(format!(
            "The server `{}`, which some operations have.",
            one_line(url)
        )));
        sheet.code(format!("pub const {name}: {server} = {server}::new({});", string(url)));
    }
    sheet.blank();
    sheet.open("impl Client {");
    print_constructor(modules, &constants, &transport, sheet);
    sheet.blank();
    let lead = "Sends the operations of `server` over `transport`, with the options and \
                credentials of this client.";
    sheet.docs(&Paragraphs::sentence(lead));
    sheet.line("#[must_use]");
    let name = free_method("with_server", modules.contract);
    sheet.open(format!(
        "pub fn {name}(self, server: {server}, transport: impl {transport} + 'static) -> Self {{"
    ));
    sheet.line("Self(self.0.with_server(server, transport))");
    sheet.close("}");
    sheet.close("}");
}

/// Adds a sentence to the documentation of an operation that has a server of its own.
pub(super) fn and_server(
    docs: Paragraphs,
    operation: &Operation,
    contract: &Contract,
) -> Paragraphs {
    let Some(url) = contract.own_url(operation) else { return docs };
    let [for_url, with_server] = ["for_url", "with_server"].map(|name| free_method(name, contract));
    docs.and(format!(
        "It has the server `{}`, which a client only uses with `{for_url}` or `{with_server}`.",
        one_line(&url)
    ))
}

fn print_constructor(
    modules: &Modules<'_>,
    constants: &[Constant],
    transport: &str,
    sheet: &mut Sheet,
) {
    let main = modules.contract.main_url();
    let lead = "Creates a client for the URL `base` that also uses the servers of single \
                operations. `transport` creates the transport for a URL, as \
                `ReqwestTransport::new` does.";
    let hosts = if main.contains("://") {
        format!("Absolute URLs are only used if `base` is `{}`.", one_line(&main))
    } else {
        "Absolute URLs are not used, since the contract names no host that they belong to."
            .to_owned()
    };
    let rules = format!(
        "Relative URLs are resolved against `base`. {hosts} All other requests go to `base`."
    );
    sheet.docs(&Paragraphs::sentence(lead).and(rules));
    let (parameter, argument) = if modules.is_published {
        (", version: impl version::Current", ", version")
    } else {
        ("", "")
    };
    let name = free_method("for_url", modules.contract);
    sheet.open_unbroken(format!(
        "pub fn {name}<T: {transport} + 'static>(base: &str, transport: impl Fn(String) -> \
         T{parameter}) -> Self {{"
    ));
    sheet.line(format!("let client = Self::new(transport(base.to_owned()){argument});"));
    sheet.code(format!(
        "let servers = {};",
        list(constants.iter().map(|constant| constant.name.clone()))
    ));
    sheet.code(format!("Self(client.0.with_servers(base, {}, servers, transport))", string(&main)));
    sheet.close("}");
}

/// `SERVER_UPLOADS_EXAMPLE_COM` for `https://uploads.example.com`. They are sorted, so that the
/// order of operations has no effect on names.
fn constants(contract: &Contract) -> Vec<Constant> {
    let urls: BTreeSet<String> =
        contract.operations.iter().filter_map(|operation| contract.own_url(operation)).collect();
    let mut constants: Vec<Constant> = Vec::new();
    for url in urls {
        let location = url.split_once("://").map_or(url.as_str(), |(_, location)| location);
        let words = location
            .split(|character: char| !character.is_ascii_alphanumeric())
            .filter(|word| !word.is_empty());
        let mut name = words.fold("SERVER".to_owned(), |name, word| {
            format!("{name}_{}", word.to_ascii_uppercase())
        });
        while constants.iter().any(|constant| constant.name == name) {
            name.push('_');
        }
        constants.push(Constant { name, url });
    }
    constants
}

fn free_method(name: &str, contract: &Contract) -> String {
    let mut name = name.to_owned();
    while is_method_taken(&name, contract) {
        name.push('_');
    }
    name
}
