//! Paths of generated files. If a contract has several services, each has a folder of its own.

use counterpart_model::rpc::{Contract, Method, Output, Service};

use super::Input;
use crate::options::{File, Layout};
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::uses::Uses;

/// A service and its folder.
pub(super) struct ServiceFolder<'a> {
    pub(super) service: &'a Service,
    /// Empty, or `storage/`.
    pub(super) prefix: String,
}

impl<'a> ServiceFolder<'a> {
    pub(super) fn new(contract: &Contract, service: &'a Service) -> Self {
        let alone = is_compact(contract) && contract.services.len() == 1;
        let prefix = if alone { String::new() } else { format!("{}/", file_stem(&service.snake)) };
        Self { service, prefix }
    }

    pub(super) fn file(&self, input: Input<'_>, name: &str, sheet: Sheet) -> File {
        file(input, &format!("{}{name}", self.prefix), sheet)
    }

    /// Whether the modules of the service are next to those that all services share.
    pub(super) fn is_root(&self) -> bool {
        self.prefix.is_empty()
    }

    /// The path from a module of this service to those that all services share.
    pub(super) fn shared(&self) -> &'static str {
        if self.is_root() { "super" } else { "super::super" }
    }

    /// Imports modules of the service, and modules that all services share.
    pub(super) fn print_uses(&self, own: &[&str], shared: &[&str], sheet: &mut Sheet) {
        let mut uses = Uses::default();
        own.iter().for_each(|module| uses.add("super", module));
        shared.iter().for_each(|module| uses.add(self.shared(), module));
        uses.print(sheet);
    }

    /// The services before this one. Types that several services use are declared for the first of
    /// them.
    pub(super) fn earlier<'i>(
        &self,
        input: Input<'i>,
    ) -> impl Iterator<Item = &'i Service> + use<'i, 'a, '_> {
        input.contract.services.iter().take_while(|service| service.name != self.service.name)
    }

    /// The modules of the service, each with the feature that it needs.
    pub(super) fn modules(&self, input: Input<'_>) -> Vec<(&'static str, Option<&'static str>)> {
        let sides = input.options.sides;
        let modules = [
            ("client", Some("client"), sides.client()),
            ("code", None, true),
            ("events", None, self.has_events()),
            ("method", None, true),
            ("operations", None, true),
            ("problem", None, true),
            ("server", Some("server"), sides.server()),
        ];
        modules
            .into_iter()
            .filter(|(.., is_there)| *is_there)
            .map(|(name, feature, _)| (name, feature))
            .collect()
    }

    /// The documentation of a method, in client and server.
    pub(super) fn method_docs(&self, method: &Method) -> Paragraphs {
        Paragraphs::of(&method.docs)
            .and_line(format!("`{}/{}`", self.service.name.wire, method.name.wire))
    }

    /// Returns true if a method responds with events.
    pub(super) fn has_events(&self) -> bool {
        self.service.methods.iter().any(|method| matches!(method.output, Output::Events(_)))
    }
}

/// Whether the contract has only strict services. A single one then needs no folder.
pub(super) fn is_compact(contract: &Contract) -> bool {
    contract.standard_services.is_empty() && !contract.services.is_empty()
}

/// The name of the file or folder of a module. `mod.rs` is the file of its parent.
pub(super) fn file_stem(module: &str) -> String {
    match module.trim_start_matches("r#") {
        "mod" => "mod_".to_owned(),
        other => other.to_owned(),
    }
}

/// Makes the next item depend on a feature of the generated crate. The modules of a build script
/// have no features.
pub(super) fn feature_gate(input: Input<'_>, feature: &str, sheet: &mut Sheet) {
    if let Layout::Crate(_) = input.options.layout {
        sheet.line(format!("#[cfg(feature = \"{feature}\")]"));
    }
}

pub(super) fn file(input: Input<'_>, name: &str, sheet: Sheet) -> File {
    File { path: path(input, name), text: sheet.finish() }
}

/// The path of a module in the output folder.
pub(super) fn path(input: Input<'_>, name: &str) -> String {
    match input.options.layout {
        Layout::Crate(_) => format!("src/{name}"),
        Layout::Modules => name.to_owned(),
    }
}

/// Begins a file with its documentation and the header of generated files.
pub(super) fn sheet(input: Input<'_>, about: &str) -> Sheet {
    let options = input.options;
    let mut sheet = Sheet::default();
    let header = options.header();
    sheet.file_docs(&Paragraphs::sentence(about).and_line(header));
    sheet
}
