//! The operator's commands for a type: states come in and go out, and downloads are renewed.
//!
//! They take the same locks as `serve`, so they can run next to it.

use std::fs::{self, File};
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};

use counterpart_provisioner_starter::{Failure, Target};
use counterpart_tofu::{State, Unrecorded};

use super::Module;
use super::record::Record;
use super::recovery::{LIKE_SERVE, warn};

/// What `export-state` writes and does.
pub(crate) struct Export<'e> {
    pub(crate) state_file: &'e Path,
    pub(crate) variables_file: Option<&'e Path>,
    /// Whether the provisioner forgets the resource afterwards.
    pub(crate) releases: bool,
}

impl Module {
    /// Makes a state of plain OpenTofu that of a resource which has none. `name` is the value that
    /// `name_variable` had.
    pub(crate) async fn import_state(
        &self,
        target: &Target,
        state: &State,
        name: Option<&str>,
    ) -> Result<(), Failure> {
        match (&self.declaration.name_variable, name) {
            (Some(variable), None) => {
                return Err(Failure::new(format!(
                    "pass the existing value of `{variable}` with `--name`; a generated name \
                     would rename or replace existing resources"
                )));
            }
            (None, Some(_)) => return Err(Failure::new("`--name` needs a `name_variable`")),
            _ => {}
        }
        if state.resources().is_empty() {
            return Err(Failure::new(
                "the state has no resources; add existing objects with `tofu import` first, or if \
                 there are none, skip this command and apply",
            ));
        }
        // The removal of either resource would delete the data of both.
        if let Some(folder) = self.instances.find_lineage(state)? {
            return Err(Failure::new(format!(
                "a version of this state is already in use in `{}`; run `export-state --release` \
                 to release it",
                folder.display()
            )));
        }

        let instance = self.instances.find(target).await?;
        let (mut workspace, _) = self.open(&instance, &instance.workspace(), target).await?;
        if workspace.state()?.is_some_and(|stored| !stored.resources().is_empty()) {
            return Err(Failure::new(
                "the resource already has a state; run `export-state --release` to release it",
            ));
        }

        let mut record = Record::read(&instance).await?;
        record.forget_plans();
        record.name = name.map(str::to_owned);
        record.is_imported = true;
        record.layout = instance.layout;
        record.write(&instance).await?;
        workspace.replace_state(state)?;
        instance.register().await
    }

    /// Returns the number of resources in the state.
    pub(crate) async fn export_state(
        &self,
        target: &Target,
        export: &Export<'_>,
    ) -> Result<usize, Failure> {
        let missing = || {
            Failure::new(
                "the resource has no state; use the names that `status` shows after \"known as\", \
                 and the same `--module-states` as for `serve`",
            )
        };
        let instance = self.instances.find(target).await?;
        if !instance.has_folder().await? {
            return Err(missing());
        }
        let mut workspace = self.open_applied(&instance, target).await?;
        let unrecorded = workspace.unrecorded().await?;
        let Some(state) = workspace.state()? else {
            workspace.check_recorded().await?;
            return Err(missing());
        };

        let mut files = vec![(export.state_file.to_owned(), state.as_bytes().to_vec())];
        if let Some(path) = export.variables_file {
            let variables = self.last_variables(&mut workspace, &instance).await?;
            files.push((path.to_owned(), serde_json::to_vec_pretty(&variables)?));
        }
        let mut saved = Vec::new();
        if export.releases {
            for (name, content) in workspace.unrecorded_files()? {
                let mut path = export.state_file.as_os_str().to_owned();
                path.push(format!(".{name}"));
                saved.push(format!("`{}`", path.display()));
                files.push((path.into(), content));
            }
        }
        if let Some((path, _)) = files.iter().find(|(path, _)| path.exists()) {
            return Err(Failure::new(format!("`{}` already exists", path.display())));
        }
        write_all_or_none(&files)?;

        if !unrecorded.is_empty() {
            let advice = if export.releases {
                format!("see {}, and add those that exist with `tofu import`", saved.join(" and "))
            } else {
                let recover = self.recovery_command_line(target);
                format!(
                    "to include them, run `{recover}` {LIKE_SERVE}, then delete the export and \
                     export again"
                )
            };
            let addresses: Vec<&str> = unrecorded.iter().map(Unrecorded::address).collect();
            warn(&format!(
                "the export is missing unrecorded resources that an interrupted apply may have \
                 created: {}; {advice}",
                addresses.join(", ")
            ));
        }
        if export.releases {
            self.delete_files(&instance).await?;
        }
        Ok(state.resources().len())
    }

    /// Downloads the newest modules and providers that the module allows, and returns a line for
    /// each that differs. The resources then have drift, until they are applied.
    pub(crate) async fn upgrade(&self) -> Result<Vec<String>, Failure> {
        let mut workspace = self.open_scratch().await?;
        let earlier = self.instances.pins.read()?.unwrap_or_default();
        let newest = workspace.upgrade(&self.declaration.fixed("name")).await?;
        self.instances.pins.write(&newest)?;
        Ok(newest.changes_since(&earlier))
    }
}

/// A file that stayed behind would contain secrets, and be in the way of the next attempt.
fn write_all_or_none(files: &[(PathBuf, Vec<u8>)]) -> Result<(), Failure> {
    let mut created = Vec::new();
    for (path, content) in files {
        let written = create_private(path).and_then(|mut file| {
            created.push(path);
            file.write_all(content)?;
            // The file may be the only copy afterwards.
            file.sync_all()
        });
        if let Err(error) = written {
            for path in created {
                let _ = fs::remove_file(path);
            }
            return Err(Failure::in_file(path, &error));
        }
    }
    Ok(())
}

fn create_private(path: &Path) -> io::Result<File> {
    File::options().write(true).create_new(true).mode(0o600).open(path)
}
