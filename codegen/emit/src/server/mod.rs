//! The module `server`: traits with handlers, and the router that calls them.

mod credentials;
mod dispatch;
mod mapping;
mod record;
mod router;
mod selectors;
mod service;
#[cfg(test)]
mod tests;

pub(crate) use dispatch::page_pattern;
pub(crate) use mapping::problem_name;
pub use router::{RouterOutline, router_outline};
pub(crate) use selectors::selectors_file;
pub(crate) use service::{operation_docs, operations as service_operations};

use std::collections::BTreeSet;

use counterpart_model::interface::Difference;
use counterpart_model::{AuditPlace, Contract, Operation, TypeId};

use crate::gate::GateChecks;
use crate::layout::Modules;
use crate::module_names::{ModuleNames, file_stem};
use crate::operations::problem_bodies;
use crate::options::File;
use crate::outline::Outline;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::free_name::with_suffix;
use crate::scope::Scope;

/// The parts of a router besides handlers.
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
        let any = |needs: fn(&Operation) -> bool| contract.operations.iter().any(needs);
        Self {
            authenticator: any(|operation| {
                operation
                    .security
                    .alternatives
                    .iter()
                    .any(|alternative| !alternative.schemes.is_empty())
            }),
            gate: GateChecks::new(contract),
            cursors: any(|operation| operation.policy.page.is_some()),
            audit: any(writes_audit),
        }
    }
}

/// Returns true if the router writes the audit records of an operation. Otherwise its handler does.
fn writes_audit(operation: &Operation) -> bool {
    operation.policy.audit.as_ref().is_some_and(|audit| audit.place == AuditPlace::Adapter)
}

/// Names of the module that are not traits of the contract.
const OWN_NAMES: &[&str] = &["Router", "Authenticator", "Credentials", "Audit"];

/// A name of the module, with the contract's name in front if a trait of the contract has it.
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

/// A module with traits and a router: `server`, or the receiver of webhooks.
pub(crate) struct ServerModule<'m> {
    pub name: &'static str,
    /// The first sentence of its documentation.
    pub lead: String,
    /// The modules of another server in the same crate.
    pub next_to: Option<&'m Modules<'m>>,
    /// The call that makes its service accept more than the contract does, or nothing:
    /// `.read_as_client()`.
    pub leniency: &'static str,
}

/// `server.rs`, and a file for each service if there are many operations.
pub(crate) fn server_files(
    contract: &Contract,
    modules: &Modules<'_>,
    outline: &mut Outline,
) -> Vec<File> {
    let name = &contract.name.wire;
    let lead = format!(
        "The server for the `{name}` contract: traits to implement, and a router that \
                 calls them."
    );
    module_files(
        contract,
        modules,
        &ServerModule { name: "server", lead, next_to: None, leniency: "" },
        outline,
    )
}

pub(crate) fn module_files(
    contract: &Contract,
    modules: &Modules<'_>,
    module: &ServerModule<'_>,
    outline: &mut Outline,
) -> Vec<File> {
    let docs = Paragraphs::sentence(&module.lead).and_line(modules.header);
    let mut scope = server_scope(contract).with_interface(modules.interface);
    scope.runtime = modules.runtime;
    let mut sheet = Sheet::default();
    let mut files = Vec::new();
    files.extend(mapping::problem_file(modules, &docs, &mut sheet));
    if modules.is_split() {
        let services = ModuleNames::default().claim_services(contract);
        let names = BTreeSet::from_iter(&services);
        names.iter().for_each(|name| sheet.line(format!("mod {name};")));
        sheet.blank();
        names.iter().for_each(|name| sheet.line(format!("pub use self::{name}::*;")));
        for (index, (service, name)) in contract.services.iter().zip(&services).enumerate() {
            let stem = file_stem(name);
            let mut sheet = service_sheet(contract, modules, index, &docs);
            sheet.outline.router_field.clone_from(&service.field);
            outline.add(&format!("{}/{stem}", module.name), &mut sheet);
            files.push(File { path: format!("{stem}.rs"), text: sheet.finish() });
        }
    } else {
        service::print_trait(modules, 0, &modules.root(1), &mut scope, &mut sheet);
    }
    router::print_router(modules, module.leniency, &mut scope, &mut sheet);
    print_problem_bodies(modules, module.next_to, &mut scope, &mut sheet);
    files.iter_mut().for_each(|file| file.path = format!("{}/{}", module.name, file.path));
    let mut sheet = scope.file_sheet(&docs, sheet);
    outline.add(module.name, &mut sheet);
    let root = File { path: format!("{}.rs", module.name), text: sheet.finish() };
    std::iter::once(root).chain(files).collect()
}

/// Lists the types that handlers can return as a problem.
///
/// The macro implements a trait, so a type that the `other` server lists too is only listed if that
/// is not compiled.
fn print_problem_bodies(
    modules: &Modules<'_>,
    other: Option<&Modules<'_>>,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let listed = |modules: &Modules<'_>| -> BTreeSet<TypeId> {
        let served = modules.contract.operations.iter().filter(|operation| operation.is_served());
        let bodies = served.flat_map(|operation| problem_bodies(operation, scope));
        bodies.map(|(_, id)| id).filter(|id| can_implement_for(*id, scope)).collect()
    };
    let own = listed(modules);
    let others = other.map(listed).unwrap_or_default();
    let (shared, bodies): (Vec<TypeId>, Vec<TypeId>) =
        own.into_iter().partition(|id| others.contains(id));
    if !shared.is_empty() && other.is_some_and(Modules::has_features) {
        let paths =
            shared.into_iter().map(|id| format!("{}::{}", modules.root(1), scope.named(id)));
        sheet.blank();
        sheet.line("#[cfg(not(feature = \"server\"))]");
        sheet.list("counterpart::problem_bodies! {", paths, "}");
    }
    if bodies.is_empty() {
        return;
    }
    scope.module(&modules.root(1), "types");
    let names: Vec<String> = bodies.into_iter().map(|id| scope.named(id)).collect();
    scope.import_macro("problem_bodies");
    sheet.blank();
    sheet.list("problem_bodies! {", names, "}");
}

/// Returns false for a shared type. Rust allows no implementation for a type of another crate, and
/// in one crate, those of two servers would conflict. Earlier interfaces keep the latter.
fn can_implement_for(id: TypeId, scope: &Scope<'_>) -> bool {
    let Some(import) = &scope.contract.types.get(id).choices.import else { return true };
    let is_in_same_crate = matches!(import.module.split("::").next(), Some("crate"));
    is_in_same_crate && !scope.interface.has(Difference::HandlerResults)
}

/// The trait of a service, and the function that calls its handlers.
fn service_sheet(
    contract: &Contract,
    modules: &Modules<'_>,
    index: usize,
    docs: &Paragraphs,
) -> Sheet {
    let mut scope = server_scope(contract).with_interface(modules.interface);
    scope.runtime = modules.runtime;
    let mut sheet = Sheet::default();
    service::print_trait(modules, index, &modules.root(2), &mut scope, &mut sheet);
    router::print_dispatcher(contract, index, &modules.root(2), &mut scope, &mut sheet);
    scope.file_sheet(docs, sheet)
}

fn server_scope(contract: &Contract) -> Scope<'_> {
    let services = contract.services.iter().map(|service| service.rust.as_str());
    Scope::beside_types(contract, services.chain(OWN_NAMES.iter().copied()).collect())
}
