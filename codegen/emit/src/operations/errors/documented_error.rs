//! The `DocumentedError` enum, with which a caller handles all of a contract's errors in one
//! `match`.
//!
//! It lists codes and statuses but no operations, so its size doesn't grow with their number. A
//! status carries no body, since each operation can give it a different one.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::{Contract, ErrorCase, ErrorKind, Status};

use super::problem_structs::status_and_code;
use crate::context::layout::Modules;
use crate::operations::status;
use crate::options::File;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::free_name::with_suffix;

struct Variant {
    docs: Paragraphs,
    /// The `cfg` attribute of the problem's type, in an SDK with per-tag features.
    condition: Option<String>,
    /// The variant in the enum: `NotFound`.
    declaration: String,
    /// The variant in `documented_errors!`: `NotFound = 404`.
    entry: String,
}

/// The variants by name. Sorting them keeps unrelated additions apart in a diff.
type Variants = BTreeMap<String, Variant>;

pub(crate) fn documented_error_file(modules: &Modules<'_>) -> File {
    let contract = modules.contract;
    let name = with_suffix("DocumentedError", "Enum", |name| declares(contract, name));
    let mut variants = coded_variants(modules);
    add_status_variants(contract, &mut variants);

    let lead = format!("Every error that the `{}` contract documents.", contract.name.wire);
    let mut sheet = Sheet::default();
    sheet.file_docs(&Paragraphs::sentence(&lead).and_line(modules.header));
    sheet.docs(&Paragraphs::sentence(lead).and("Use `from_error` to get it from a failed call."));
    sheet.line("#[derive(Debug, Clone, PartialEq)]");
    if modules.options.is_sdk {
        sheet.line("#[non_exhaustive]");
    }
    sheet.open(format!("pub enum {name} {{"));
    for variant in variants.values() {
        sheet.docs(&variant.docs);
        variant.print(&variant.declaration, &mut sheet);
    }
    sheet.close("}");

    sheet.blank();
    sheet.open("counterpart::documented_errors! {");
    sheet.open(format!("impl {name} for {}::client::Client {{", modules.root(1)));
    for variant in variants.values() {
        variant.print(&variant.entry, &mut sheet);
    }
    sheet.close("}");
    sheet.close("}");
    File { path: "documented_error.rs".to_owned(), text: sheet.finish() }
}

impl Variant {
    fn print(&self, text: &str, sheet: &mut Sheet) {
        if let Some(condition) = &self.condition {
            sheet.code(condition);
        }
        sheet.line(format!("{text},"));
    }
}

/// Returns true if the contract has a type or trait with this name. Reusing the name would make it
/// ambiguous in code that glob-imports both modules.
fn declares(contract: &Contract, name: &str) -> bool {
    let mut operations = contract.all_operations();
    let mut services = contract.services.iter().chain(&contract.webhooks.services);
    contract.types.iter().any(|(_, definition)| definition.name.rust == name)
        || contract.problems.iter().any(|problem| problem.rust == name)
        || operations.any(|operation| operation.names.error == name)
        || services.any(|service| service.rust == name)
}

fn error_cases(contract: &Contract) -> impl Iterator<Item = &ErrorCase> {
    contract.operations.iter().flat_map(|operation| &operation.errors)
}

fn coded_variants(modules: &Modules<'_>) -> Variants {
    let used = error_cases(modules.contract).filter_map(|case| match case.kind {
        ErrorKind::Coded(id) => Some(id),
        ErrorKind::Codeless { .. } | ErrorKind::Bare { .. } => None,
    });

    let mut variants = Variants::new();
    for id in used.collect::<BTreeSet<_>>() {
        let Some(problem) = modules.contract.problems.get(id.0 as usize) else { continue };
        let name = &problem.rust;
        let declaration = format!("{name}({}::problem::{name})", modules.root(1));
        let predicate = modules.features.map(|features| features.of_problem(id).predicate());
        let variant = Variant {
            docs: Paragraphs::labelled(&status_and_code(problem), &problem.docs),
            condition: predicate.map(|predicate| format!("#[cfg({predicate})]")),
            entry: declaration.clone(),
            declaration,
        };
        variants.insert(name.clone(), variant);
    }
    variants
}

fn add_status_variants(contract: &Contract, variants: &mut Variants) {
    let codeless = error_cases(contract).filter(|case| !matches!(case.kind, ErrorKind::Coded(_)));
    let statuses: BTreeMap<Status, &str> =
        codeless.map(|case| (case.status, &*case.rust)).collect();
    for (status, name_in_operation) in statuses {
        let wanted = status::runtime_type(status).unwrap_or_else(|| name_in_operation.to_owned());
        let name = with_suffix(&wanted, "WithoutCode", |name| variants.contains_key(name));
        let variant = Variant {
            docs: Paragraphs::sentence(format!(
                "A `{}` response without an error code.",
                status::sentence(status)
            )),
            condition: None,
            declaration: name.clone(),
            entry: format!("{name} = {}", status::literal(status)),
        };
        variants.insert(name, variant);
    }
}
