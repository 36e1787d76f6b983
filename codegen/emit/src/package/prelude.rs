//! The `prelude` module: everything that a handler or caller needs, for `use api::prelude::*`.
//!
//! Its built-in names mean the same in every crate, whatever the sides and features. A service
//! trait that collides with one is exported with a `Service` suffix, just like a trait that
//! collides with Rust's prelude.

use counterpart_model::Contract;

use crate::context::layout::{Modules, condition};
use crate::context::outline::Outline;
use crate::operations::{is_recorded, result_name};
use crate::options::File;
use crate::print::Sheet;
use crate::print::free_name::with_suffix;
use crate::server::{Needs, has_trait, own_name, problem_name};

/// The types and traits that a prelude can have, besides those with names from the contract. The
/// last three are in Rust's prelude, and lowering does not avoid them.
const OWN_NAMES: &[&str] = &[
    "Audit",
    "Authenticator",
    "Call",
    "Caller",
    "Client",
    "Credentials",
    "Failure",
    "Granted",
    "Problem",
    "Recorded",
    "Router",
    "SecurityRequirement",
    "Service",
    "Unauthenticated",
    "AsyncFn",
    "AsyncFnMut",
    "AsyncFnOnce",
];

/// Returns `prelude.rs`, if there are operations or webhooks.
pub(crate) fn prelude_file(
    served: &Contract,
    modules: &Modules<'_>,
    outline: &mut Outline,
) -> Option<File> {
    let contract = modules.contract;
    let has_operations = !contract.operations.is_empty();
    let has_webhooks = !contract.webhooks.operations.is_empty();
    if !has_operations && !has_webhooks {
        return None;
    }

    let has_client = modules.options.sides.client() && has_operations;
    let has_server = modules.options.sides.server() && !served.operations.is_empty();
    let has_receiver = crate::webhooks::has_receiver(modules);
    // These are exported as modules, because their contents would clash with each other.
    let whole_modules = [
        ("client", has_client),
        ("gate", has_server && Needs::new(served).gate.any()),
        ("problem", !contract.problems.is_empty()),
        ("types", !contract.types.is_empty()),
        ("version", modules.is_published),
        ("webhooks", has_webhooks),
    ];

    let sheet = modules.new_sheet("Common imports for implementing or calling the `{}` contract.");
    let mut prelude = Prelude { modules, sheet };
    let root = modules.root(1);
    let needs = |module: &str| condition(module, modules);
    for (module, _) in whole_modules.into_iter().filter(|(_, exists)| *exists) {
        prelude.export(needs(module), &root, &[module.to_owned()]);
    }
    if has_operations {
        if modules.features.is_some() {
            prelude.sheet.line("#[allow(unused_imports, reason = \"empty if no tag is enabled\")]");
        }
        prelude.export(needs("operations"), &format!("{root}::operations"), &["*".to_owned()]);
    }
    if has_client {
        prelude.export(needs("client"), &format!("{root}::client"), &["Client".to_owned()]);
    }
    if has_server {
        prelude.export(needs("server"), &format!("{root}::server"), &server_names(served));
        prelude.export(needs("server"), "counterpart::server", &policy_names(served));
    }

    // The webhook receiver has handlers too, and belongs to the client.
    let handlers = match (has_server, has_receiver) {
        (true, true) => Some("webhooks"),
        (true, false) => Some("server"),
        (false, true) if modules.features.is_some() => Some("webhooks"),
        (false, true) => Some("client"),
        (false, false) => None,
    };
    if let Some(module) = handlers {
        let names = ["Call", "Failure", "Service", "status"].map(str::to_owned);
        prelude.export(needs(module), "counterpart::server", &names);
        prelude.export_serve();
    }
    outline.add("prelude", &mut prelude.sheet);
    Some(File { path: "prelude.rs".to_owned(), text: prelude.sheet.finish() })
}

struct Prelude<'m> {
    modules: &'m Modules<'m>,
    sheet: Sheet,
}

impl Prelude<'_> {
    fn export(&mut self, condition: Option<&str>, module: &str, names: &[String]) {
        let list = match names {
            [] => return,
            [name] => name.clone(),
            names => format!("{{{}}}", names.join(", ")),
        };
        if let Some(condition) = condition.filter(|_| self.modules.has_features()) {
            self.sheet.line(format!("#[cfg({condition})]"));
        }
        self.sheet.code(format!("pub use {module}::{list};"));
        names.iter().for_each(|name| self.sheet.record_name(module, name));
    }

    fn export_serve(&mut self) {
        if self.modules.has_features() {
            self.export(Some("feature = \"serve\""), "counterpart::server", &["serve".to_owned()]);
        } else {
            self.export(None, "counterpart::__private::serving", &["*".to_owned()]);
        }
    }
}

/// Returns the traits and types to export from the `server` module.
fn server_names(contract: &Contract) -> Vec<String> {
    let needs = Needs::new(contract);
    let own = [
        ("Audit", needs.audit),
        ("Authenticator", needs.authenticator),
        ("Credentials", needs.authenticator),
        ("Router", true),
    ];
    let own = own.into_iter().filter(|(_, exists)| *exists);
    let mut names: Vec<String> =
        own.map(|(name, _)| renamed(&own_name(name, contract), name)).collect();
    names.push(renamed(&problem_name(contract), "Problem"));

    let traits = contract.services.iter().map(|service| &service.rust);
    names.extend(traits.map(|name| renamed(name, &exported_trait(name, contract))));
    names.sort();
    names
}

/// Returns the runtime types that appear in this contract's trait signatures.
fn policy_names(contract: &Contract) -> Vec<String> {
    let needs = Needs::new(contract);
    let names = [
        ("Caller", needs.authenticator || needs.gate.any()),
        ("Granted", needs.gate.calls),
        ("Recorded", contract.operations.iter().any(is_recorded)),
        ("SecurityRequirement", needs.authenticator),
        ("Unauthenticated", needs.authenticator),
    ];
    names.into_iter().filter(|(_, is_used)| *is_used).map(|(name, _)| name.to_owned()).collect()
}

/// Returns a service trait's name in the prelude.
pub(crate) fn exported_trait(name: &str, contract: &Contract) -> String {
    let is_of_operation = contract.operations.iter().any(|operation| {
        let names = &operation.names;
        name.starts_with(&names.stem)
            && [&names.request, &names.response, &names.error, &result_name(operation)]
                .into_iter()
                .any(|own| own == name)
    });
    if !is_of_operation && !OWN_NAMES.contains(&name) {
        return name.to_owned();
    }

    // The trait itself has the name, so there is at least one suffix.
    with_suffix(name, "Service", |name| has_trait(name, contract))
}

fn renamed(name: &str, exported: &str) -> String {
    if name == exported { name.to_owned() } else { format!("{name} as {exported}") }
}
