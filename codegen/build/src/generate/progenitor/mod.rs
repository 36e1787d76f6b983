//! Clients with progenitor's interface, for teams that have call sites written for it.

mod files;

use counterpart_diagnostic::codes;
use counterpart_emit::Layout;
use counterpart_model::Contract;
use counterpart_progenitor::{InterfaceStyle, Output, ProgenitorOptions, Request};

use crate::config::ClientInterface;
use crate::settings::rust_path::{self, Kind};
use crate::settings::{Settings, UsageError};

/// All types have these, under other paths, so progenitor would derive them twice.
const DERIVED: [&str; 4] = ["Serialize", "Deserialize", "serde::Serialize", "serde::Deserialize"];

/// Returns the number of operations in the client. `expanded` is the document as one JSON text.
pub(super) fn emit(
    settings: &Settings,
    contract: &Contract,
    expanded: Option<&str>,
    generated: &mut super::Output,
) -> Result<usize, UsageError> {
    for path in &settings.own.derives {
        rust_path::crates_of(path, Kind::Derive).map_err(UsageError)?;
    }
    let output = request(settings, contract, expanded).generate().map_err(UsageError)?;
    if output.is_exact {
        // This client is made from the document, so it has the bodies and header parameters that
        // the model lacks.
        generated
            .diagnostics
            .remove_codes(&[codes::operation::BODY_IGNORED, codes::operation::PARAMETER_RESERVED]);
    }
    if settings.layout != Layout::Modules && !output.client.omitted.has_errors() {
        check_crates(settings, &output)?;
    }
    generated.files = files::all(settings, &contract.name.wire, &settings.emit_options(), &output);
    generated.diagnostics.extend(output.client.omitted);
    Ok(output.operations)
}

fn request<'a>(
    settings: &Settings,
    contract: &'a Contract,
    expanded: Option<&'a str>,
) -> Request<'a> {
    let is_builder = settings.client == ClientInterface::ProgenitorBuilder;
    let style = if is_builder { InterfaceStyle::Builder } else { InterfaceStyle::Positional };
    let request = Request::new(contract, expanded, style)
        .options(settings.progenitor.options.clone().unwrap_or_default());
    let mut own = settings.progenitor.settings.as_ref().map(|make| make());
    for derive in settings.own.derives.iter().filter(|derive| !DERIVED.contains(&derive.as_str())) {
        own.get_or_insert_default().with_derive(derive);
    }
    own.into_iter().fold(request, Request::settings)
}

fn has_extra(settings: &Settings) -> bool {
    settings.progenitor.options.as_ref().is_some_and(ProgenitorOptions::has_extra)
}

/// Checks that a generated crate can reach the paths in the options. Closures and the like are left
/// to the compiler.
fn check_crates(settings: &Settings, output: &Output) -> Result<(), UsageError> {
    let mut known: Vec<String> =
        files::dependencies(output).map(|one| one.name.replace('-', "_")).collect();
    known.extend(settings.dependencies.keys().map(|name| name.replace('-', "_")));
    known.extend(["std", "core", "crate", "types"].map(str::to_owned));
    let options = settings.progenitor.options.iter().flat_map(ProgenitorOptions::rust_paths);
    for path in options.chain(settings.own.derives.iter().map(String::as_str)) {
        let is_reachable = path.starts_with("crate::types::")
            || path.starts_with("crate::extra::") && has_extra(settings);
        if path.starts_with("crate::") && !is_reachable {
            return Err(UsageError(format!(
                "`{path}` is not in the generated crate; set `extra = true` in `[progenitor]`, \
                 define the item in `src/extra.rs`, and start its path with `crate::extra`"
            )));
        }
        let crates = rust_path::crates_of(path, Kind::Type).unwrap_or_default();
        if let Some(name) = crates.into_iter().find(|name| !known.iter().any(|known| known == name))
        {
            return Err(crate::settings::custom_types::missing_dependency(path, name));
        }
    }
    Ok(())
}
