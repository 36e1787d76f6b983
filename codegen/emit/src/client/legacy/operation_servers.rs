//! The `for_url` constructor, which lets a client before `v4` use operation-specific servers.

use counterpart_model::Operation;

use crate::client::names::is_from_document;
use crate::client::servers;
use crate::context::layout::Modules;
use crate::context::scope::Scope;
use crate::print::docs::Paragraphs;
use crate::print::free_name::with_suffix;
use crate::print::literal::string;
use crate::print::{NO_WRAP, Sheet, template};

/// Prints the server constants and the methods that use them, if any operation has its own server.
pub(super) fn print_servers(modules: &Modules<'_>, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let constants = servers::server_constants(modules.contract);
    if constants.is_empty() {
        return;
    }

    let for_url = free_method_name("for_url", scope);
    let with_server = free_method_name("with_server", scope);
    let transport = scope.import("counterpart::client::Transport");
    let selection_docs = servers::selection_docs("base", modules.contract);
    let servers = servers::server_list(&constants);
    let main_url = string(&modules.contract.main_url());
    let (version_parameter, version_argument) = if modules.is_published {
        (", version: impl version::Current", ", version")
    } else {
        ("", "")
    };

    template!(
        sheet,
        "
        {server_constants}

        impl Client {{
            /// Creates a client for the `base` URL that also uses operation-specific servers.
            /// `transport` builds a transport for each URL, like `ReqwestTransport::new`.
            ///
            /// {selection_docs}
            pub fn {for_url}<T: {transport} + 'static>(\
                base: &str, transport: impl Fn(String) -> T{version_parameter}\
            ) -> Self {{{NO_WRAP}
                let client = Self::new(transport(base.to_owned()){version_argument});
                let servers = {servers};
                Self(client.0.with_servers(base, {main_url}, servers, transport))
            }}
            {server_setter}
        }}
        ",
        server_constants => servers::print_constants(&constants, scope, sheet),
        server_setter => servers::print_server_setter(&with_server, scope, sheet),
    );
}

/// Adds a paragraph to `docs` if the operation has its own server.
pub(super) fn with_server_note(
    docs: Paragraphs,
    operation: &Operation,
    scope: &Scope<'_>,
) -> Paragraphs {
    let Some(url) = scope.contract.own_url(operation) else { return docs };
    let for_url = free_method_name("for_url", scope);
    let with_server = free_method_name("with_server", scope);
    docs.and(format!(
        "This operation has its own server, `{url}`. The client only uses it if you call \
         `{for_url}` or `{with_server}`."
    ))
}

/// Appends underscores to `name` while an operation or security scheme uses it.
fn free_method_name(name: &str, scope: &Scope<'_>) -> String {
    with_suffix(name, "_", |name| is_from_document(name, scope.contract, scope.interface))
}
