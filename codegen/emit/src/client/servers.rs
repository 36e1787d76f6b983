//! Constants for the servers that single operations have, and the methods that send operations
//! there.

use std::collections::BTreeSet;

use counterpart_model::Contract;

use crate::print::Sheet;
use crate::print::docs::{Paragraphs, one_line};
use crate::print::free_name::with_suffix;
use crate::print::literal::{list, string};
use crate::scope::Scope;

pub(super) struct Constant {
    name: String,
    url: String,
}

pub(super) fn print_constants(constants: &[Constant], scope: &mut Scope<'_>, sheet: &mut Sheet) {
    for Constant { name, url } in constants {
        let server = scope.import("counterpart::client::OperationServer");
        sheet.blank();
        sheet.docs(&Paragraphs::sentence(format!(
            "The operation-specific server at `{}`.",
            one_line(url)
        )));
        sheet.code(format!("pub const {name}: {server} = {server}::new({});", string(url)));
    }
}

/// Prints the setter for the transport of such a server, with this name.
pub(super) fn print_setter(name: &str, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let server = scope.import("counterpart::client::OperationServer");
    let transport = scope.import("counterpart::client::Transport");
    let lead = "Uses `transport` for the operations hosted on `server`. This client's options and \
                credentials still apply.";
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(lead));
    sheet.line("#[must_use]");
    sheet.open(format!(
        "pub fn {name}(self, server: {server}, transport: impl {transport} + 'static) -> Self {{"
    ));
    sheet.line("Self(self.0.with_server(server, transport))");
    sheet.close("}");
}

/// `&[SERVER_A, SERVER_B]`
pub(super) fn names(constants: &[Constant]) -> String {
    list(constants.iter().map(|constant| constant.name.clone()))
}

/// The sentences that say which of these servers a client for the URL `argument` uses.
pub(super) fn selection(argument: &str, contract: &Contract) -> String {
    let main = contract.main_url();
    let hosts = if main.contains("://") {
        format!("Absolute URLs are only used if `{argument}` is `{}`.", one_line(&main))
    } else {
        "Absolute URLs are ignored, because the contract doesn't specify a main host.".to_owned()
    };
    format!(
        "Relative URLs are resolved against `{argument}`. {hosts} All other requests go to \
         `{argument}`."
    )
}

/// `SERVER_UPLOADS_EXAMPLE_COM` for `https://uploads.example.com`. They are sorted, so that the
/// order of operations has no effect on names.
pub(super) fn constants(contract: &Contract) -> Vec<Constant> {
    let urls: BTreeSet<String> =
        contract.operations.iter().filter_map(|operation| contract.own_url(operation)).collect();
    let mut constants: Vec<Constant> = Vec::new();
    for url in urls {
        let location = url.split_once("://").map_or(url.as_str(), |(_, location)| location);
        let words = location
            .split(|character: char| !character.is_ascii_alphanumeric())
            .filter(|word| !word.is_empty());
        let name = words.fold("SERVER".to_owned(), |name, word| {
            format!("{name}_{}", word.to_ascii_uppercase())
        });
        let name = with_suffix(&name, "_", |name| constants.iter().any(|one| one.name == name));
        constants.push(Constant { name, url });
    }
    constants
}
