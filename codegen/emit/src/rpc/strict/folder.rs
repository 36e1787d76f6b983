//! Where a strict service's modules are. With several services, each gets its own directory.

use counterpart_model::rpc::{Contract, Output, StrictMethod, StrictService};

use crate::options::File;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::uses::Uses;
use crate::rpc::Input;
use crate::rpc::folder::{file, file_stem, has_only_strict_services};

/// A strict service and its directory.
pub(in crate::rpc) struct ServiceFolder<'a> {
    pub(in crate::rpc) service: &'a StrictService,
    /// The directory with a trailing slash, such as `storage/`. It's empty for the root.
    pub(in crate::rpc) prefix: String,
}

impl<'a> ServiceFolder<'a> {
    pub(in crate::rpc) fn new(contract: &Contract, service: &'a StrictService) -> Self {
        let alone = has_only_strict_services(contract) && contract.strict_services.len() == 1;
        let prefix = if alone { String::new() } else { format!("{}/", file_stem(&service.snake)) };
        Self { service, prefix }
    }

    pub(in crate::rpc) fn file(&self, input: Input<'_>, name: &str, sheet: Sheet) -> File {
        file(input, &format!("{}{name}", self.prefix), sheet)
    }

    /// Returns true if the service's modules are next to the shared ones, such as `types`.
    pub(in crate::rpc) fn is_root(&self) -> bool {
        self.prefix.is_empty()
    }

    /// Returns the path from this service's modules to the shared ones.
    pub(in crate::rpc) fn path_to_shared(&self) -> &'static str {
        if self.is_root() { "super" } else { "super::super" }
    }

    /// Prints imports for the service's `own` modules and for `shared` ones.
    pub(in crate::rpc) fn print_uses(&self, own: &[&str], shared: &[&str], sheet: &mut Sheet) {
        let mut uses = Uses::default();
        own.iter().for_each(|module| uses.add("super", module));
        shared.iter().for_each(|module| uses.add(self.path_to_shared(), module));
        uses.print(sheet);
    }

    /// Returns the services before this one. The first service that uses a type declares it.
    pub(in crate::rpc) fn earlier<'i>(
        &self,
        input: Input<'i>,
    ) -> impl Iterator<Item = &'i StrictService> + use<'i, 'a, '_> {
        input
            .contract
            .strict_services
            .iter()
            .take_while(|service| service.name != self.service.name)
    }

    /// Returns the service's modules, each with the feature that it requires.
    pub(in crate::rpc) fn modules(
        &self,
        input: Input<'_>,
    ) -> Vec<(&'static str, Option<&'static str>)> {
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

    /// Returns a method's doc comment, for both the client and the server.
    pub(in crate::rpc) fn method_docs(&self, method: &StrictMethod) -> Paragraphs {
        Paragraphs::of(&method.docs)
            .and_line(format!("`{}/{}`", self.service.name.wire, method.name.wire))
    }

    /// Returns true if a method responds with events.
    pub(in crate::rpc) fn has_events(&self) -> bool {
        self.service.methods.iter().any(|method| matches!(method.output, Output::Events(_)))
    }
}
