//! The constructor `for_url`, which a client before `v4` needs to use the servers of operations.

use counterpart_model::{Contract, Operation};

use super::is_method_taken;
use crate::client::servers;
use crate::layout::Modules;
use crate::print::Sheet;
use crate::print::docs::{Paragraphs, one_line};
use crate::print::free_name::with_suffix;
use crate::print::literal::string;
use crate::scope::Scope;

/// Prints nothing unless an operation has a server of its own.
pub(super) fn print_servers(modules: &Modules<'_>, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let constants = servers::constants(modules.contract);
    if constants.is_empty() {
        return;
    }
    servers::print_constants(&constants, scope, sheet);

    sheet.blank();
    sheet.open("impl Client {");
    print_for_url(modules, &constants, &scope.import("counterpart::client::Transport"), sheet);
    servers::print_setter(&free_method("with_server", modules.contract), scope, sheet);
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
        "This operation has its own server, `{}`. The client only uses it if you call `{for_url}` \
         or `{with_server}`.",
        one_line(&url)
    ))
}

fn print_for_url(
    modules: &Modules<'_>,
    constants: &[servers::Constant],
    transport: &str,
    sheet: &mut Sheet,
) {
    let main = modules.contract.main_url();
    let lead = "Creates a client for the `base` URL that also uses operation-specific servers. \
                `transport` builds a transport for each URL, like `ReqwestTransport::new`.";
    sheet.docs(&Paragraphs::sentence(lead).and(servers::selection("base", modules.contract)));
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
    sheet.code(format!("let servers = {};", servers::names(constants)));
    sheet.code(format!("Self(client.0.with_servers(base, {}, servers, transport))", string(&main)));
    sheet.close("}");
}

fn free_method(name: &str, contract: &Contract) -> String {
    with_suffix(name, "_", |name| is_method_taken(name, contract))
}
