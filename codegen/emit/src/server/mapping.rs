//! The enum `Problem`, and the method of the router that maps the application's errors to it.

use counterpart_model::Contract;
use counterpart_model::interface::Difference;

use super::own_name;
use crate::layout::Modules;
use crate::operations::declare_any_problem;
use crate::options::File;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::scope::Scope;

/// The name of the enum in the module with the traits.
pub(crate) fn problem_name(contract: &Contract) -> String {
    own_name("Problem", contract)
}

/// The file with the enum, which `parent` declares. In a file of its own, no trait can hide a type
/// that the enum names. No service has a module `problem`.
pub(super) fn problem_file(
    modules: &Modules<'_>,
    docs: &Paragraphs,
    parent: &mut Sheet,
) -> Option<File> {
    if !modules.interface.has(Difference::HandlerResults) {
        return None;
    }
    let contract = modules.contract;
    let name = problem_name(contract);
    parent.line("mod problem;");
    parent.blank();
    parent.line(format!("pub use self::problem::{name};"));
    parent.blank();

    let root = modules.root(2);
    let mut scope = Scope::beside_types(contract, [].into()).with_interface(modules.interface);
    let mut sheet = Sheet::default();
    let declaration = declare_any_problem(&name, &root, &mut scope);
    scope.import_macro(declaration.keyword);
    declaration.print(&mut sheet);
    if scope.names().next().is_some() {
        scope.module(&root, "types");
    }
    Some(File { path: "problem.rs".to_owned(), text: scope.file_text(docs, sheet) })
}

pub(super) fn print_map_error(contract: &Contract, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    if !scope.interface.has(Difference::HandlerResults) {
        return;
    }
    let problem = problem_name(contract);
    let mapped = scope.import("counterpart::server::MappedRouter");
    let docs = Paragraphs::sentence(
        "Maps errors of type `E`, which handlers propagate with `?`, to the contract's documented \
         errors.",
    );
    let docs = docs.and(
        "If `map` returns `None` or a problem that the operation doesn't declare, the \
                  error is treated as an internal error. Call this once for each error type.",
    );

    sheet.blank();
    sheet.docs(&docs);
    sheet.open_unbroken("pub fn map_error<E: ::std::error::Error + 'static>(");
    sheet.line("self,");
    sheet.line(format!("map: impl Fn(&E) -> Option<{problem}> + Send + Sync + 'static,"));
    sheet.dedent();
    sheet.open_unbroken(format!(") -> {mapped}<{problem}> {{"));
    sheet.line(format!("{mapped}::new(self.into_service()).map_error(map)"));
    sheet.close("}");
}
