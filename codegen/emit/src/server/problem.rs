//! The errors that handlers can return: the `Problem` enum and the `problem_bodies!` list.

use std::collections::BTreeSet;

use counterpart_model::{Contract, TypeId};

use super::own_name;
use crate::context::layout::Modules;
use crate::context::scope::Scope;
use crate::operations::errors::{declare_any_problem, problem_bodies};
use crate::options::File;
use crate::print::docs::Paragraphs;
use crate::print::{Sheet, template};

/// Returns the name of the `Problem` enum.
pub(crate) fn problem_name(contract: &Contract) -> String {
    own_name("Problem", contract)
}

/// Returns the `Problem` enum's file, and declares its module in `parent`.
///
/// A separate file keeps service traits from shadowing the types that the enum refers to. A
/// service's module is never named `problem`.
pub(super) fn problem_file(modules: &Modules<'_>, docs: &Paragraphs, parent: &mut Sheet) -> File {
    let contract = modules.contract;
    let name = problem_name(contract);
    template!(
        parent,
        "
        mod problem;

        pub use self::problem::{name};
        "
    );
    parent.blank();

    let root = modules.root(2);
    let mut scope = Scope::beside_types(contract, [].into());
    let mut sheet = Sheet::default();
    let declaration = declare_any_problem(&name, &root, &mut scope);
    scope.import_macro(declaration.keyword);
    declaration.print(&mut sheet);
    scope.import_used_types(&root);
    File { path: "problem.rs".to_owned(), text: scope.file_text(docs, sheet) }
}

/// Prints a `problem_bodies!` call with the types that handlers can return as a problem.
///
/// The macro implements a trait, so a type that the `other` server also lists is only included when
/// that server isn't compiled.
pub(super) fn print_problem_bodies(
    root: &str,
    other: Option<&Modules<'_>>,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let own = body_types(scope.contract, scope);
    let others = other.map_or_default(|other| body_types(other.contract, scope));

    if !own.is_disjoint(&others) && other.is_some_and(Modules::has_features) {
        let types = own.intersection(&others).map(|id| scope.named(*id));
        sheet.blank();
        sheet.line("#[cfg(not(feature = \"server\"))]");
        sheet.list("counterpart::problem_bodies! {", types.map(|ty| format!("{root}::{ty}")), "}");
    }
    if !own.is_subset(&others) {
        scope.module(root, "types");
        scope.import_macro("problem_bodies");
        sheet.blank();
        sheet.list("problem_bodies! {", own.difference(&others).map(|id| scope.named(*id)), "}");
    }
}

fn body_types(contract: &Contract, scope: &Scope<'_>) -> BTreeSet<TypeId> {
    let served = contract.operations.iter().filter(|operation| operation.is_served());
    let bodies = served.flat_map(|operation| problem_bodies(operation, scope));
    bodies.map(|(_, id)| id).filter(|id| can_implement_for(*id, scope)).collect()
}

/// Returns true if the server can implement a runtime trait for this type.
///
/// The orphan rule forbids that for a shared type from another crate. For one from the same crate,
/// two servers' implementations would conflict.
fn can_implement_for(id: TypeId, scope: &Scope<'_>) -> bool {
    scope.contract.types.get(id).choices.import.is_none()
}
