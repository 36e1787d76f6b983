//! Versions in generated code: the module `version`, and the check that generated code and runtime
//! fit.
//!
//! A trait implementation and a caller each name the version of the contract that they were written
//! for. The name is a type, and the module's traits are implemented for every version that still
//! fits. When the contract changes, naming the old version is a compiler error that lists the
//! changes.

use counterpart_model::Version;

use crate::options::{Acceptance, Evolution, Layout, Options};
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::literal::string;

/// The contract whose versions are printed.
pub(crate) struct Versioned<'a> {
    pub name: &'a str,
    pub version: &'a Version,
    /// Names of the traits that a server implements.
    pub services: Vec<&'a str>,
}

/// A sealed trait that is implemented for the accepted versions.
struct Bound<'a> {
    name: &'a str,
    docs: String,
    /// The code that names a version: `this client`.
    subject: &'a str,
    acceptance: &'a Acceptance,
}

/// Prints the items of the module.
pub(crate) fn print_versions(contract: &Versioned<'_>, evolution: &Evolution, sheet: &mut Sheet) {
    sheet.open("mod sealed {");
    sheet.line("pub trait Version {}");
    sheet.close("}");
    let current = contract.version;
    let earlier = evolution.versions.iter().filter(|version| version.rust != current.rust);
    for Version { text, rust } in earlier.chain([current]) {
        print_version(text, rust, sheet);
    }
    let clients = Bound {
        name: "Current",
        docs: "The contract versions that client code can target, because no later change can \
               break it."
            .to_owned(),
        subject: "this client",
        acceptance: &evolution.clients,
    };
    print_bound(&clients, contract, sheet);
    let unchanged = Acceptance::default();
    for (index, name) in contract.services.iter().enumerate() {
        let bound = Bound {
            name,
            docs: format!(
                "The contract versions that `{name}` handlers can target, because none of their \
                 operations have changed since."
            ),
            subject: "this implementation",
            acceptance: evolution.services.get(index).unwrap_or(&unchanged),
        };
        print_bound(&bound, contract, sheet);
    }
}

fn print_version(text: &str, rust: &str, sheet: &mut Sheet) {
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(format!("Version `{text}` of the contract.")));
    sheet.line("#[derive(Debug, Clone, Copy, PartialEq, Eq)]");
    sheet.line(format!("pub struct {rust};"));
    sheet.blank();
    sheet.line(format!("impl sealed::Version for {rust} {{}}"));
}

fn print_bound(bound: &Bound<'_>, contract: &Versioned<'_>, sheet: &mut Sheet) {
    let current = &contract.version.rust;
    let name = without_braces(contract.name);
    let text = without_braces(&contract.version.text);
    let message =
        format!("contract `{name}` is now {text}, but {} is written for `{{Self}}`", bound.subject);
    let advice =
        if bound.acceptance.notes.is_empty() { "" } else { "review the changes below, then " };
    let notes = bound
        .acceptance
        .notes
        .iter()
        .map(|note| format!("note = {}", string(&without_braces(note))));
    let label = format!("label = {}", string(&format!("{advice}write `{current}`")));
    let lines: Vec<String> =
        [format!("message = {}", string(&message)), label].into_iter().chain(notes).collect();
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(&bound.docs));
    sheet.open("#[diagnostic::on_unimplemented(");
    for (index, line) in lines.iter().enumerate() {
        let comma = if index + 1 < lines.len() { "," } else { "" };
        sheet.line(format!("{line}{comma}"));
    }
    sheet.close(")]");
    sheet.line(format!("pub trait {}: sealed::Version {{}}", bound.name));
    sheet.blank();
    let accepted = bound.acceptance.accepted.iter().filter(|version| *version != current);
    for version in accepted.chain([current]) {
        sheet.line(format!("impl {} for {version} {{}}", bound.name));
    }
}

/// `on_unimplemented` reads braces as placeholders.
fn without_braces(text: &str) -> String {
    text.replace(['{', '}'], "")
}

/// The line that fails to compile with an incompatible version of the crate `runtime`, and says how
/// to fix it.
pub(crate) fn runtime_check(runtime: &str, options: &Options) -> String {
    let fix = match options.layout {
        Layout::Crate(_) => format!("run `{}` again", options.command),
        Layout::Modules => {
            format!("depend on the same version of `{runtime}` and `counterpart-build`")
        }
    };
    let path = runtime.replace('-', "_");
    format!("{path}::generated_for!({}, {});", string(compatible_version()), string(&fix))
}

/// Returns the paragraph that documents a client constructor's `version` parameter.
pub(crate) fn version_parameter_docs(current: &str) -> String {
    format!(
        "`version` is the contract version that your code was written for. The current version is \
         `version::{current}`."
    )
}

/// The part of this crate's version that a compatible runtime shares: `0.1` of `0.1.3`, and `1` of
/// `1.2.0`.
fn compatible_version() -> &'static str {
    let version = env!("CARGO_PKG_VERSION");
    let parts = if version.starts_with("0.") { 2 } else { 1 };
    let end = version.match_indices('.').nth(parts - 1).map_or(version.len(), |(at, _)| at);
    &version[..end]
}
