//! Checks the paths in the options for protos: include directories and extern packages.

use std::path::{Path, PathBuf};

use counterpart_emit::Layout;
use counterpart_proto::Include;

use super::rust_path::is_identifier;
use super::{Settings, UsageError, without_effect};
use crate::read::Reading;

const WELL_KNOWN: &str = "google.protobuf";

pub(super) fn check_options(settings: &Settings) -> Result<(), UsageError> {
    let is_missing = |folder: &PathBuf| folder != Path::new("") && !folder.is_dir();
    if let Some(folder) = settings
        .includes
        .iter()
        .map(|include| Include::new(include).folder().to_owned())
        .find(is_missing)
    {
        return Err(UsageError(format!(
            "include path `{}` does not exist or is not a directory",
            folder.display()
        )));
    }
    for (package, module) in settings.extern_paths() {
        if !package.split('.').all(is_identifier) {
            return Err(UsageError(format!(
                "`{package}` is not a valid package or type name, such as `google.type`"
            )));
        }
        // Only modules are a part of the user's crate.
        let own = module.strip_prefix("crate::").filter(|_| settings.layout == Layout::Modules);
        let path = module.strip_prefix("::").or(own);
        if !path.is_some_and(|path| {
            path.split("::").all(|name| is_identifier(name.trim_start_matches("r#")))
        }) {
            return Err(UsageError(format!(
                "`{module}` is not an absolute path to a module or type in another crate, such as \
                 `::google_types::r#type`"
            )));
        }
    }
    Ok(())
}

/// A misspelled package would be generated after all, and its types would differ from those of the
/// other crate.
pub(super) fn check_extern_packages(
    settings: &Settings,
    reading: &Reading,
) -> Result<(), UsageError> {
    let Some(contract) = reading.grpc_contract().filter(|_| !reading.has_errors()) else {
        return Ok(());
    };
    // Many projects replace the well-known types before their protos import one.
    let is_known = |outer: &str| {
        let types = contract.extern_types.iter().map(|name| &name.wire);
        outer == WELL_KNOWN
            || reading.facts.packages.iter().chain(types).any(|name| is_within(name, outer))
    };
    let Some((name, _)) = settings.extern_paths().find(|(name, _)| !is_known(name)) else {
        return Ok(());
    };
    let option =
        if settings.prost.has_extern_path(name) { "prost.extern-path" } else { "--extern-package" };
    Err(without_effect(
        &format!("{option} {name}"),
        &"protos that don't define or import a package or type with this name",
    ))
}

/// Whether a package is another one, or is below it.
fn is_within(package: &str, outer: &str) -> bool {
    package.strip_prefix(outer).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}
