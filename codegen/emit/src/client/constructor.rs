//! `Client::new`, which passes contract-wide settings to the runtime's client.

use super::idempotent::idempotent_requests;
use super::secrets::secret_properties;
use super::servers::{self, ServerConstant};
use crate::context::layout::Modules;
use crate::context::scope::Scope;
use crate::package::version::version_parameter_docs;
use crate::print::docs::Paragraphs;
use crate::print::literal::{string, string_list};
use crate::print::{NO_WRAP, Sheet, template};

pub(super) fn print_constructor(
    modules: &Modules<'_>,
    servers: &[ServerConstant],
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let client = if modules.options.is_tolerant { "tolerant client" } else { "client" };
    let mut docs = Paragraphs::sentence(format!(
        "Creates a {client}. `server` is either a base URL or a transport, such as an in-process \
         service."
    ));
    if !servers.is_empty() {
        let rules = servers::selection_docs("server", modules.contract);
        docs = docs.and(format!(
            "If you pass a URL, the client also uses operation-specific servers. {rules}"
        ));
    }

    let into_transport = scope.import("counterpart::client::IntoTransport");
    let main_url = string(&modules.contract.main_url());
    let servers = servers::server_list(servers);
    let for_server = format!("for_server(server, {main_url}, {servers})");
    let contract = modules.contract;
    if modules.is_published {
        scope.module(&modules.root(1), "version");
        docs = docs.and(version_parameter_docs(&contract.version.rust));
    }

    let version = if modules.is_published { ", version: impl version::Current" } else { "" };
    let tolerant = if modules.options.is_tolerant { ".tolerant()" } else { "" };
    let idempotent = idempotent_requests(contract, &modules.options.idempotent);
    let secrets = secret_properties(contract);
    let contract_name = string(&contract.name.wire);

    template!(
        sheet,
        "
        {docs}
        pub fn new(server: impl {into_transport}{version}) -> Self {{
            {drop_version}
            let client = counterpart::client::Client::{for_server}{tolerant};{NO_WRAP}
            {idempotent_requests}
            {secret_properties}
            Self(client.named({contract_name})){NO_WRAP}
        }}
        ",
        docs => sheet.docs(&docs),
        drop_version => if modules.is_published {
            sheet.line("drop(version);");
        },
        idempotent_requests => if !idempotent.is_empty() {
            let names = string_list(&idempotent);
            sheet.code(format!("let client = client.with_idempotent_requests({names});"));
        },
        secret_properties => if !secrets.is_empty() {
            let names = string_list(&secrets);
            sheet.code(format!("let client = client.with_secret_properties({names});"));
        },
    );
}
