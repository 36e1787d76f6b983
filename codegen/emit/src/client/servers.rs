//! Operation-specific servers: a constant for each, and the method that sets its transport.

use std::collections::BTreeSet;

use counterpart_model::Contract;

use crate::context::scope::Scope;
use crate::print::docs::one_line;
use crate::print::free_name::with_suffix;
use crate::print::literal::{list, string};
use crate::print::{Sheet, template};

pub(super) struct ServerConstant {
    name: String,
    url: String,
}

pub(super) fn print_constants(
    constants: &[ServerConstant],
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    for ServerConstant { name, url } in constants {
        let server = scope.import("counterpart::client::OperationServer");
        let url_in_docs = one_line(url);
        let url = string(url);

        sheet.blank();
        template!(
            sheet,
            "
            /// The operation-specific server at `{url_in_docs}`.
            pub const {name}: {server} = {server}::new({url});
            "
        );
    }
}

pub(super) fn print_server_setter(name: &str, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let server = scope.import("counterpart::client::OperationServer");
    let transport = scope.import("counterpart::client::Transport");

    sheet.blank();
    template!(
        sheet,
        "
        /// Uses `transport` for the operations hosted on `server`. This client's options and
        /// credentials still apply.
        #[must_use]
        pub fn {name}(self, server: {server}, transport: impl {transport} + 'static) -> Self {{
            Self(self.0.with_server(server, transport))
        }}
        "
    );
}

/// Returns an expression like `&[SERVER_A, SERVER_B]`.
pub(super) fn server_list(constants: &[ServerConstant]) -> String {
    list(constants.iter().map(|constant| constant.name.clone()))
}

/// Explains which servers a client uses. `argument` is its constructor's base URL parameter.
pub(super) fn selection_docs(argument: &str, contract: &Contract) -> String {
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

/// Names each server after its URL: `SERVER_UPLOADS_EXAMPLE_COM` for `https://uploads.example.com`.
///
/// The URLs are sorted, so that reordering operations doesn't rename a constant.
pub(super) fn server_constants(contract: &Contract) -> Vec<ServerConstant> {
    let urls: BTreeSet<String> =
        contract.operations.iter().filter_map(|operation| contract.own_url(operation)).collect();
    let mut constants: Vec<ServerConstant> = Vec::new();
    for url in urls {
        let location = url.split_once("://").map_or(url.as_str(), |(_, location)| location);
        let words = location
            .split(|character: char| !character.is_ascii_alphanumeric())
            .filter(|word| !word.is_empty());
        let name = words.fold("SERVER".to_owned(), |name, word| {
            format!("{name}_{}", word.to_ascii_uppercase())
        });
        let name = with_suffix(&name, "_", |name| constants.iter().any(|one| one.name == name));
        constants.push(ServerConstant { name, url });
    }
    constants
}
