//! The module `webhooks`: a sender for the owner of the API, and a receiver for its callers.
//!
//! Webhooks are a contract of their own with the sides exchanged, so the emitters of operations and
//! servers print them. They find `types` and `problem` in their parent module, which imports those
//! of the crate.

use counterpart_model::{Contract, Operation, SchemeId, Webhooks};

use crate::arrange::served::served;
use crate::client::sender_file;
use crate::context::layout::Modules;
use crate::context::outline::Outline;
use crate::operations;
use crate::options::{Enums, File, Layout, Options};
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::server::{self, ServerModule, surface};

/// `webhooks.rs` and the files below it. `api` has the modules of the contract's operations, and
/// `siblings` its files.
pub(crate) fn webhook_files(api: &Modules<'_>, siblings: &[File]) -> Vec<File> {
    let options = api.options;
    if api.contract.webhooks.operations.is_empty() {
        return Vec::new();
    }
    let contract = &as_contract(api.contract);
    let modules = api.nested(contract);
    // The CLI writes no handlers for a receiver, so its outline is not kept.
    let outline = &mut Outline::default();
    let mut files = operations::operation_files(contract, &modules, outline);
    if options.sides.server() {
        files.push(sender_file(&modules));
    }
    if has_receiver(api) {
        let received = &*served(contract);
        let modules = api.nested(received);
        let module = ServerModule {
            name: "receiver",
            lead: "The receiver for webhooks and callbacks: traits to implement, and a router that \
                   calls them.",
            next_to: options.sides.server().then_some(api),
            receiver_leniency: Some(leniency(options)),
        };
        files.extend(server::module_files(received, &modules, &module, outline));
        files.extend(surface::surface_files(received, &modules));
    }
    files.iter_mut().for_each(|file| file.path.insert_str(0, "webhooks/"));
    files.push(root_file(api, options, siblings));
    files
}

/// Returns true if the crate receives any webhook.
pub(crate) fn has_receiver(api: &Modules<'_>) -> bool {
    api.options.sides.client() && api.contract.webhooks.operations.iter().any(Operation::is_served)
}

/// The contract whose operations are the webhooks that a receiver handles.
pub(crate) fn received(api: &Contract) -> Contract {
    served(&as_contract(api)).into_owned()
}

/// A receiver belongs to a caller of the API, so it accepts what the client of the same crate does.
fn leniency(options: &Options) -> &'static str {
    match options.enums {
        _ if options.is_tolerant => ".read_as_tolerant_client()",
        Enums::Open => ".read_as_client()",
        Enums::Closed => "",
    }
}

/// The contract whose operations are the webhooks, with only the security schemes that they name.
fn as_contract(api: &Contract) -> Contract {
    let mut contract = api.clone();
    let Webhooks { services, mut operations } = std::mem::take(&mut contract.webhooks);
    let alternatives =
        operations.iter_mut().flat_map(|operation| &mut operation.security.alternatives);
    let mut used: Vec<SchemeId> = Vec::new();
    for (id, _) in alternatives.flat_map(|alternative| &mut alternative.schemes) {
        if !used.contains(id) {
            used.push(*id);
        }
        *id = (0..)
            .map(SchemeId)
            .zip(&used)
            .find(|(_, old)| **old == *id)
            .map_or(*id, |(new, _)| new);
    }
    let schemes = used.iter().filter_map(|id| api.schemes.get(id.0 as usize)).cloned().collect();
    Contract { services, operations, schemes, outside: Vec::new(), ..contract }
}

fn root_file(api: &Modules<'_>, options: &Options, siblings: &[File]) -> File {
    let lead = format!("Webhooks and callbacks for the `{}` contract.", api.contract.name.wire);
    let roles = "The API provider sends these requests, and API consumers receive them.";
    let mut sheet = Sheet::default();
    sheet.file_docs(&Paragraphs::sentence(lead).and(roles).and_line(api.header));
    sheet.line("pub mod operations;");
    let modules = [
        ("client", has_receiver(api), "pub mod receiver;"),
        ("server", options.sides.server(), "pub mod sender;"),
        ("client", has_receiver(api), "mod surface;"),
    ];
    for (feature, _, declaration) in
        modules.into_iter().filter(|(_, is_generated, _)| *is_generated)
    {
        if matches!(options.layout, Layout::Crate(_)) {
            sheet.line(format!("#[cfg(feature = \"{feature}\")]"));
        }
        sheet.line(declaration);
    }
    sheet.blank();
    for module in siblings.iter().filter_map(|file| file.path.strip_suffix(".rs")) {
        if matches!(module, "problem" | "types") {
            sheet.line("#[allow(unused_imports, reason = \"not all webhooks need it\")]");
            sheet.line(format!("use super::{module};"));
        }
    }
    File { path: "webhooks.rs".to_owned(), text: sheet.finish() }
}
