//! `Client::new`, which passes contract-wide settings to the runtime's client.

use super::idempotent::idempotent_requests;
use super::secrets::secret_properties;
use crate::context::layout::Modules;
use crate::context::scope::Scope;
use crate::package::version::version_parameter_docs;
use crate::print::docs::Paragraphs;
use crate::print::literal::{list, string};
use crate::print::{NO_WRAP, Sheet, template};

/// The parts of `Client::new` that differ between interfaces.
pub(super) struct Constructor {
    pub docs: Paragraphs,
    /// The first parameter, such as `server: impl IntoTransport`.
    pub parameter: String,
    /// The call that creates the runtime's client, such as `for_server(server, "/v1", &[])`.
    pub runtime_call: String,
}

impl Constructor {
    pub(super) fn print(self, modules: &Modules<'_>, scope: &mut Scope<'_>, sheet: &mut Sheet) {
        let Self { mut docs, parameter, runtime_call } = self;
        let contract = modules.contract;
        if modules.is_published {
            scope.module(&modules.root(1), "version");
            docs = docs.and(version_parameter_docs(&contract.version.rust));
        }

        let version = if modules.is_published { ", version: impl version::Current" } else { "" };
        let tolerant = if modules.is_tolerant { ".tolerant()" } else { "" };
        let idempotent = idempotent_requests(contract, modules.idempotent);
        let secrets = secret_properties(contract);
        let contract_name = string(&contract.name.wire);

        template!(
            sheet,
            "
            {docs}
            pub fn new({parameter}{version}) -> Self {{
                {drop_version}
                let client = counterpart::client::Client::{runtime_call}{tolerant};{NO_WRAP}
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
                let names = list(idempotent.iter().copied().map(string));
                sheet.code(format!("let client = client.with_idempotent_requests({names});"));
            },
            secret_properties => if !secrets.is_empty() {
                let names = list(secrets.iter().copied().map(string));
                sheet.code(format!("let client = client.with_secret_properties({names});"));
            },
        );
    }
}
