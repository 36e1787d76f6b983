//! The `server` module: handler traits, and the router that calls them.
//!
//! | File | Prints |
//! |---|---|
//! | `service.rs` | The handler traits |
//! | `credentials.rs`, `audit.rs` | The `Authenticator` and `Audit` traits |
//! | `failure.rs` | The `Failure` wrapper in handlers' signatures |
//! | `problem.rs` | The `Problem` enum's file, and the `problem_bodies!` list |
//! | `router.rs`, `fields.rs`, `handler_impl.rs` | The `Router` struct and its methods |
//! | `dispatch.rs`, `completion.rs` | The code around each handler call |
//! | `selectors.rs` | Constants for operation IDs and tags |
//! | `gate.rs` | The `gate` module, with permissions |
//! | `surface/` | The private tables by which the runtime routes and checks requests |

mod audit;
mod completion;
mod credentials;
mod dispatch;
mod fields;
pub(crate) mod gate;
mod handler_impl;
mod problem;
mod router;
mod selectors;
mod service;
pub(crate) mod surface;
#[cfg(test)]
mod tests;

pub(crate) use problem::problem_name;
pub use router::{RouterOutline, router_outline};
pub(crate) use selectors::selectors_file;
pub(crate) use service::{operation_docs, operations as service_operations};

use std::collections::BTreeSet;

use counterpart_model::{Contract, Operation};

use self::gate::GateChecks;
use crate::context::layout::Modules;
use crate::context::module_names::{ModuleNames, file_stem};
use crate::context::outline::Outline;
use crate::context::scope::Scope;
use crate::options::File;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::free_name::with_suffix;

/// The policies that a router needs in addition to handlers.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Needs {
    pub authenticator: bool,
    pub gate: GateChecks,
    /// Keys that seal cursors.
    pub cursors: bool,
    pub audit: bool,
}

impl Needs {
    pub(crate) fn new(contract: &Contract) -> Self {
        let operations = &contract.operations;
        Self {
            authenticator: operations.iter().any(accepts_credentials),
            gate: GateChecks::new(contract),
            cursors: operations.iter().any(|operation| operation.policy.page.is_some()),
            audit: operations.iter().any(audit::writes_audit),
        }
    }
}

fn accepts_credentials(operation: &Operation) -> bool {
    operation.security.alternatives.iter().any(|alternative| !alternative.schemes.is_empty())
}

fn has_scopes(contract: &Contract) -> bool {
    contract.operations.iter().any(|operation| operation.security.has_scopes())
}

/// The names that the module declares in addition to service traits.
const OWN_NAMES: &[&str] = &["Router", "Authenticator", "Credentials", "Audit"];

/// Returns the name for an item such as `Router`. If a service's trait already uses that name, it's
/// prefixed with the contract's: `PetstoreRouter`.
pub(crate) fn own_name(name: &str, contract: &Contract) -> String {
    if !has_trait(name, contract) {
        return name.to_owned();
    }
    free_name(&format!("{}{name}", contract.name.pascal), contract)
}

/// A name for a helper trait or type parameter that doesn't clash with any tag's trait.
fn free_name(name: &str, contract: &Contract) -> String {
    with_suffix(name, "Type", |name| has_trait(name, contract))
}

pub(crate) fn has_trait(name: &str, contract: &Contract) -> bool {
    contract.services.iter().any(|service| service.rust == name)
}

/// A module with traits and a router: `server`, or the webhook receiver.
pub(crate) struct ServerModule<'m> {
    pub name: &'static str,
    /// The first sentence of its documentation, as for [`Modules::file_docs`].
    pub lead: &'static str,
    /// The modules of another server in the same crate.
    pub next_to: Option<&'m Modules<'m>>,
    /// Set for the webhook receiver: a call that makes its service accept more than the contract
    /// allows, such as `.read_as_client()`. The call can be empty.
    pub receiver_leniency: Option<&'static str>,
}

/// Returns `server.rs` and its submodules.
pub(crate) fn server_files(
    contract: &Contract,
    modules: &Modules<'_>,
    outline: &mut Outline,
) -> Vec<File> {
    let lead = "The server for the `{}` contract: traits to implement, and a router that calls \
                them.";
    module_files(
        contract,
        modules,
        &ServerModule { name: "server", lead, next_to: None, receiver_leniency: None },
        outline,
    )
}

pub(crate) fn module_files(
    contract: &Contract,
    modules: &Modules<'_>,
    module: &ServerModule<'_>,
    outline: &mut Outline,
) -> Vec<File> {
    let docs = modules.file_docs(module.lead);
    let mut scope = server_scope(contract);
    let root = &modules.root(1);
    let mut sheet = Sheet::default();

    let mut files = vec![problem::problem_file(modules, &docs, &mut sheet)];
    if modules.is_split() {
        let services = ModuleNames::default().claim_services(contract);
        let names = BTreeSet::from_iter(&services);
        names.iter().for_each(|name| sheet.line(format!("mod {name};")));
        sheet.blank();
        names.iter().for_each(|name| sheet.line(format!("pub use self::{name}::*;")));

        for (index, (service, name)) in contract.services.iter().zip(&services).enumerate() {
            let stem = file_stem(name);
            let mut sheet = service_sheet(modules, index, &docs);
            sheet.outline.router_field.clone_from(&service.field);
            outline.add(&format!("{}/{stem}", module.name), &mut sheet);
            files.push(File { path: format!("{stem}.rs"), text: sheet.finish() });
        }
    } else {
        service::print_service_trait(modules, 0, root, &mut scope, &mut sheet);
    }
    print_policy_traits(root, &mut scope, &mut sheet);
    router::print_router(modules, module.receiver_leniency, &mut scope, &mut sheet);
    problem::print_problem_bodies(root, module.next_to, &mut scope, &mut sheet);

    files.iter_mut().for_each(|file| file.path = format!("{}/{}", module.name, file.path));
    let mut sheet = scope.file_sheet(&docs, sheet);
    outline.add(module.name, &mut sheet);
    files.insert(0, File { path: format!("{}.rs", module.name), text: sheet.finish() });
    files
}

/// Declares or imports the traits that the router needs in addition to the services'.
fn print_policy_traits(root: &str, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let needs = Needs::new(scope.contract);
    if needs.authenticator {
        credentials::print_credentials(scope, sheet);
        credentials::print_authenticator_trait(scope, sheet);
    }
    if needs.audit {
        audit::print_audit_trait(root, scope, sheet);
    }
    if needs.gate.any() {
        let alias = free_name("Gate", scope.contract);
        let import =
            if has_trait("Gate", scope.contract) { &format!("Gate as {alias}") } else { "Gate" };
        scope.module(&format!("{root}::gate"), import);
    }
}

/// Returns a service's own file, which holds its trait and its dispatcher.
fn service_sheet(modules: &Modules<'_>, index: usize, docs: &Paragraphs) -> Sheet {
    let mut scope = server_scope(modules.contract);
    let root = &modules.root(2);
    let mut sheet = Sheet::default();

    service::print_service_trait(modules, index, root, &mut scope, &mut sheet);
    dispatch::print_dispatcher(index, root, &mut scope, &mut sheet);
    scope.file_sheet(docs, sheet)
}

fn server_scope(contract: &Contract) -> Scope<'_> {
    let services = contract.services.iter().map(|service| service.rust.as_str());
    Scope::beside_types(contract, services.chain(OWN_NAMES.iter().copied()).collect())
}
