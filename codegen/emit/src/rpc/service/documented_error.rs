//! `DocumentedError`, an exhaustive enum of every error that the contract's methods declare.

use std::collections::BTreeSet;

use counterpart_model::rpc::{Contract, DeclaredError};

use super::problem::error_docs;
use super::{Input, file, sheet};
use crate::options::File;
use crate::print::free_name::with_suffix;
use crate::print::{Sheet, template};

/// Returns the enum's file and exports it from `root`, if a client has declared errors.
pub(in crate::rpc) fn documented_error_file(input: Input<'_>, root: &mut Sheet) -> Option<File> {
    let errors = method_errors(input.contract);
    if errors.is_empty() || !input.options.sides.client() {
        return None;
    }

    let module = with_suffix("documented_error", "_", |name| has_service(input.contract, name));
    root.blank();
    // With a glob, an item that the user declares next to an `include!` keeps its name.
    template!(
        root,
        r#"
        #[allow(clippy::all, dead_code, unreachable_pub, reason = "depends on the contract")]
        mod {module};
        #[allow(unreachable_pub, unused_imports, reason = "may be unused")]
        pub use self::{module}::*;
        "#
    );

    let name = with_suffix("DocumentedError", "Enum", |name| has_type(input.contract, name));
    let mut sheet = sheet(input, "The declared errors of all methods.");
    print_enum(&name, &errors, &mut sheet);
    Some(file(input, &format!("{module}.rs"), sheet))
}

fn print_enum(name: &str, errors: &[&DeclaredError], sheet: &mut Sheet) {
    template!(
        sheet,
        "
        use super::{{grpc, problem}};

        /// A declared error from any method. An exhaustive `match` stops compiling when the
        /// contract gains or loses an error.
        #[derive(Debug, Clone)]
        pub enum {name} {{
            {variants}
        }}

        impl {name} {{
            /// Returns the declared error of a failed call, even if it was erased. Returns `None`
            /// for an undeclared status, a transport failure or another contract's error.
            pub fn from_error<E: grpc::MethodError>(error: &grpc::CallError<E>) -> Option<Self> {{
                let declared = E::declared_error(error.problem()?)?;
                {downcasts}
                None
            }}
        }}
        ",
        variants => for error in errors {
            let variant = &error.name;
            sheet.docs(&error_docs(error));
            sheet.line(format!("{variant}(problem::{variant}),"));
        },
        downcasts => for error in errors {
            print_downcast(&error.name, sheet);
        },
    );
}

fn print_downcast(variant: &str, sheet: &mut Sheet) {
    template!(
        sheet,
        "
        if let Some(found) = declared.downcast_ref::<problem::{variant}>() {{
            return Some(Self::{variant}(found.clone()));
        }}
        "
    );
}

/// Returns the errors that at least one method can report.
fn method_errors(contract: &Contract) -> Vec<&DeclaredError> {
    let methods = contract.services.iter().flat_map(|service| &service.methods);
    let indices: BTreeSet<_> = methods.flat_map(|method| method.errors.iter().flatten()).collect();
    indices.into_iter().filter_map(|index| contract.errors.get(*index)).collect()
}

fn has_service(contract: &Contract, module: &str) -> bool {
    contract.services.iter().any(|service| service.name.rust == module)
        || contract.strict_services.iter().any(|service| service.snake == module)
}

/// Returns true if glob imports could make `name` ambiguous with one of the contract's types.
fn has_type(contract: &Contract, name: &str) -> bool {
    let messages = contract.messages.iter().map(|one| &one.name.rust);
    let enums = contract.enums.iter().map(|one| &one.name.rust);
    let errors = contract.errors.iter().map(|one| &one.name);
    let methods = contract.services.iter().flat_map(|service| &service.methods);
    let mut paths = messages.chain(enums).chain(errors).chain(methods.map(|one| &one.error_type));
    paths.any(|path| path.rsplit("::").next() == Some(name))
}
