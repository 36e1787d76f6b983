//! The root of the generated code, which declares its modules and allows lints for them.

use counterpart_model::{Contract, Node, Type};

use super::manifest::Needs;
use super::{front_page, sdk, version};
use crate::context::deprecation;
use crate::context::layout::{Modules, condition};
use crate::extern_types::borrowed;
use crate::options::{File, Layout};
use crate::print::docs::Paragraphs;
use crate::print::{Sheet, literal};

/// In a program or a private module, the compiler reports public items that nothing uses.
const UNUSED_ALLOWANCE: &str =
    "#[allow(dead_code, unreachable_pub, unused_imports, reason = \"some items may be unused\")]";

/// Allows the clippy lints that judge the contract: an operation `from_file`, a schema `New`, a
/// maximum of `3.14159`. Users can't fix those in generated code. Lints that find bugs stay on.
const CLIPPY_ALLOWANCE: &str = "allow(clippy::approx_constant, clippy::complexity, clippy::perf, \
                                clippy::style, reason = \"depends on the contract\")";

/// Replaces [`CLIPPY_ALLOWANCE`] inside the user's crate, where allowing a group is an error (E0453)
/// if they `forbid` any lint in it.
const INCLUDED_CLIPPY_ALLOWANCE: &str =
    "#[cfg_attr(clippy, allow(warnings, reason = \"depends on the contract\"))]";

/// Private modules and what the root re-exports from them. A glob lets users keep their own item
/// with the same name next to an `include!`.
const REEXPORTS: [(&str, &str); 3] =
    [("documented_error", "*"), ("operation_selectors", "*"), ("taxonomy", "TAXONOMY")];

/// `lib.rs` of a crate, or `mod.rs` for a crate that includes it.
pub(crate) fn root_file(contract: &Contract, modules: &Modules<'_>, files: &[File]) -> File {
    let options = modules.options;
    let header = options.header();
    let mut sheet = Sheet::default();
    let is_crate = matches!(options.layout, Layout::Crate(_));
    let lead = format!("{}, version {}.", contract.title.trim(), contract.version.text);
    if is_crate && modules.options.is_sdk {
        sdk::print_crate_docs(modules, &mut sheet);
    } else if is_crate {
        let docs = Paragraphs::titled(&lead, &contract.docs).and_line(header);
        let example = front_page::getting_started(contract, options);
        sheet.file_docs_with_markdown(&docs, &example);
        sheet.line(format!("#![{CLIPPY_ALLOWANCE}]"));
        sheet.blank();
    } else {
        // An included file can have neither documentation nor attributes of its own.
        sheet.line(format!("// {header}"));
        sheet.blank();
    }
    let mut files: Vec<&File> = files.iter().collect();
    files.sort_by(|one, other| one.path.cmp(&other.path));
    let allows_deprecated = deprecation::needs_allowance(contract);
    let allows_constants = !is_crate && may_approximate_constant(contract);
    for file in files.iter().copied() {
        let Some(module) = file.path.strip_suffix(".rs").filter(|module| !module.contains('/'))
        else {
            continue;
        };
        let is_private = module == "surface" || REEXPORTS.iter().any(|(name, _)| *name == module);
        if let Some(condition) = condition(module, modules).filter(|_| is_crate) {
            sheet.line(format!("#[cfg({condition})]"));
        } else if !is_crate && !is_private {
            sheet.line("#[allow(missing_docs, reason = \"the contract may omit descriptions\")]");
        }
        // These crates also contain handwritten code, which clippy should still check.
        if !is_crate {
            sheet.line(INCLUDED_CLIPPY_ALLOWANCE);
        } else if modules.options.is_sdk && module != "extra" {
            sheet.line(format!("#[{CLIPPY_ALLOWANCE}]"));
        }
        if allows_constants {
            sheet.line("#[allow(clippy::approx_constant, reason = \"depends on the contract\")]");
        }
        if allows_deprecated && module != "extra" {
            sheet.line(deprecation::ALLOWANCE);
        }
        if !is_crate {
            sheet.line(UNUSED_ALLOWANCE);
        }
        sheet.line(format!("{}mod {module};", if is_private { "" } else { "pub " }));
    }
    sheet.blank();
    for (module, items) in REEXPORTS {
        if !files.iter().any(|file| file.path.strip_suffix(".rs") == Some(module)) {
            continue;
        }
        if let Some(condition) = condition(module, modules).filter(|_| is_crate) {
            sheet.line(format!("#[cfg({condition})]"));
        }
        if !is_crate {
            sheet.line(UNUSED_ALLOWANCE);
        }
        sheet.line(format!("pub use self::{module}::{items};"));
    }
    if is_crate {
        sheet.docs(&Paragraphs::sentence(
            "The runtime crate, re-exported for use in handlers and client code.",
        ));
        sheet.line("pub use counterpart;");
    }
    sheet.blank();
    sheet.line(version::runtime_check("counterpart", options));
    if !is_crate && let Some(check) = Needs::new(contract).check(options) {
        sheet.line(check);
    }
    borrowed::print_undeclared_guard(options, &mut sheet);
    servers(contract, (!is_crate).then_some(UNUSED_ALLOWANCE), &mut sheet);
    let path = if is_crate { "lib.rs" } else { "mod.rs" };
    File { path: path.to_owned(), text: sheet.finish() }
}

/// Returns true if a minimum or maximum could trigger `approx_constant`, which is an error rather
/// than a warning.
fn may_approximate_constant(contract: &Contract) -> bool {
    // Clippy's constants range from log10(2) to tau, and it ignores a single decimal place.
    let is_suspect = |bound: f64| (0.3..6.3).contains(&bound) && literal::float(bound).len() > 3;
    let mut found = false;
    contract.visit(&mut |node| {
        if let Node::Type(Type::Number(number)) = node {
            let mut bounds = number.minimum.iter().chain(&number.maximum);
            found |= bounds.any(|bound| is_suspect(bound.value.abs()));
        }
    });
    found
}

/// Lists the servers of the contract, with the default values of their variables.
fn servers(contract: &Contract, attribute: Option<&str>, sheet: &mut Sheet) {
    if contract.servers.is_empty() {
        return;
    }
    let urls = contract.servers.iter().map(|server| literal::string(&server.default_url()));
    sheet.blank();
    sheet.docs(&Paragraphs::sentence("The server URLs listed in the contract."));
    if let Some(attribute) = attribute {
        sheet.line(attribute);
    }
    sheet.code(format!("pub const SERVERS: &[&str] = {};", literal::list(urls)));
}
