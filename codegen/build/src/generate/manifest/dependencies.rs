//! The crates of the user in the manifest of a generated crate.

use counterpart_emit::File;

use crate::settings::{Settings, UsageError};

const TABLE: &str = "\n[dependencies]\n";

/// Adds the user's dependencies. Fails if an extern package is in a crate that the manifest still
/// lacks.
pub(super) fn add(settings: &Settings, manifest: &mut File) -> Result<(), UsageError> {
    for (name, value) in settings.dependencies.iter().rev() {
        manifest.text = manifest.text.replacen(TABLE, &format!("{TABLE}{name} = {value}\n"), 1);
        if let Err(error) = manifest.text.parse::<toml::Table>() {
            return Err(UsageError(format!(
                "failed to add `{name} = {value}` to `Cargo.toml`: {}",
                error.message()
            )));
        }
    }
    let table: toml::Table = manifest.text.parse().unwrap_or_default();
    let present = table.get("dependencies").and_then(toml::Value::as_table);
    // An optional dependency needs a feature that enables it, and ours has taken the place of the
    // implicit one.
    if present.and_then(|all| all.get("serde")?.get("optional")?.as_bool()) == Some(true) {
        manifest.text = manifest.text.replacen("\nserde = [", "\nserde = [\"dep:serde\", ", 1);
    }
    let has_crate = |wanted: &str| {
        present.is_some_and(|all| all.keys().any(|name| name.replace('-', "_") == wanted))
    };
    for (package, module) in settings.extern_paths() {
        let name = module.split("::").nth(1).unwrap_or_default();
        if !has_crate(name) {
            return Err(UsageError(format!(
                "`{package}` comes from the `{name}` crate, which is not a dependency of the \
                 generated crate; add `{0}` to `[dependencies]` in its `counterpart.toml`, or \
                 create it with `--dependency {0}=SOURCE`, where SOURCE is a version, git \
                 repository or directory",
                name.replace('_', "-")
            )));
        }
    }
    Ok(())
}
