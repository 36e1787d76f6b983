//! `import`, `forget` and `state`.

use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::time::{SystemTime, UNIX_EPOCH};

use control_plane::{ControlError, ControlPlane, Protection};
use counterpart_clients::console::{Failure, YesFlag};
use counterpart_clients::journal::Existing;
use serde_json::json;

use super::arguments::StateCommand;
use super::{Output, failure, inform};
use crate::text;

const BACKUPS: &str = ".counterpart";

pub(super) async fn import(
    control: &ControlPlane,
    name: &str,
    known_as: Option<&str>,
    output: Output,
) -> Result<(), Failure> {
    let _lock = control.lock().await?;
    let record = control.import(name, known_as).await.map_err(failure)?;
    output.show(&record, |record| format!("imported {}; `apply` updates it and gets its outputs\n", record.key))
}

pub(super) async fn forget(control: &ControlPlane, name: &str, yes: YesFlag, output: Output) -> Result<(), Failure> {
    control.require_state().await.map_err(failure)?;
    let _lock = control.lock().await?;
    let records = control.records_named(name).await.map_err(failure)?;
    let is_protected = records.iter().any(|record| record.protection == Protection::Protected);
    let lost = if is_protected { "its record and its protection are" } else { "its record is" };
    if !yes.confirm(&format!("The resource and its data stay, but {lost} deleted. Forget `{name}`?"))? {
        return Err(Failure::work("nothing was changed"));
    }
    control.forget(&records).await.map_err(failure)?;
    output.show(&records, |records| {
        let lines =
            records.iter().map(|it| format!("forgot {}; the provisioner keeps it as {}\n", it.key, it.known_as));
        lines.collect::<Vec<_>>().concat()
    })
}

pub(super) async fn run(control: &ControlPlane, command: StateCommand, output: Output) -> Result<(), Failure> {
    match command {
        StateCommand::Export { file } => {
            let export = control.export_state().await.map_err(failure)?;
            let Some(file) = file.filter(|file| file != Path::new("-")) else { return Ok(export.write(io::stdout())?) };
            let name = file.display().to_string();
            export.save(&file).map_err(|error| Failure::usage(format!("`{name}` cannot be created: {error}")))?;
            output.show(&json!({ "file": name }), |_| format!("exported the state to {name}; it can contain secrets\n"))
        }
        StateCommand::Import { file, replace } => {
            let document =
                read(&file).map_err(|error| Failure::usage(format!("`{}` cannot be read: {error}", file.display())))?;
            let existing = if replace { Existing::Replace } else { Existing::Refuse };
            let backup = if replace { back_up(control).await? } else { None };
            if let Err(error) = control.import_state(&document, existing).await {
                if let (Some(backup), ControlError::Refused(_)) = (backup, &error) {
                    let _ = fs::remove_file(backup);
                }
                return Err(failure(error));
            }
            backup.iter().for_each(|file| inform(&format!("note: the replaced state is in `{}`", file.display())));
            let (count, location) = (control.records().await?.len(), control.location().await);
            output.show(&json!({ "resources": count }), |_| format!("imported {count} resources into {location}\n"))
        }
        StateCommand::Versions => {
            control.require_state().await.map_err(failure)?;
            output.show(&text::Versions(control.versions().await?), text::versions)
        }
        StateCommand::Rollback { number, yes } => roll_back(control, number, yes, output).await,
    }
}

async fn roll_back(control: &ControlPlane, number: i64, yes: YesFlag, output: Output) -> Result<(), Failure> {
    control.require_state().await.map_err(failure)?;
    let _lock = control.lock().await?;
    let rollback = control.prepare_rollback(number).await.map_err(failure)?;
    rollback.forgotten().iter().for_each(|key| inform(&format!("warning: version {number} does not know `{key}`")));
    if !yes.confirm(&format!("The resources stay as they are. Replace their records by those of version {number}?"))? {
        return Err(Failure::work("nothing was changed"));
    }
    control.roll_back(&rollback).await?;
    let text = format!("returned to version {number}; `plan` compares it with the resources\n");
    output.show(&json!({ "version": number }), |_| text)
}

/// Saves the records that an import replaces. Records that cannot be read must not keep a backup from being restored.
async fn back_up(control: &ControlPlane) -> Result<Option<PathBuf>, Failure> {
    if control.records().await.unwrap_or_default().is_empty() {
        return Ok(None);
    }
    let export = control.export_state().await.map_err(failure)?;
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    let file = Path::new(BACKUPS).join(format!("replaced-{}.json", now.as_millis()));
    let saved = fs::create_dir_all(BACKUPS).and_then(|()| export.save(&file));
    saved.map_err(|error| {
        Failure::work(format!("the present state cannot be saved as `{}`: {error}", file.display()))
    })?;
    Ok(Some(file))
}

fn read(file: &Path) -> io::Result<Vec<u8>> {
    if file != Path::new("-") {
        return fs::read(file);
    }
    let mut document = Vec::new();
    io::stdin().read_to_end(&mut document).map(|_| document)
}
