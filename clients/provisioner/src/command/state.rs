//! `import`, `forget` and `state`.

use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::time::{SystemTime, UNIX_EPOCH};

use control_plane::{ControlPlane, Protection};
use counterpart_clients::console::{Failure, ImportFlags, UnknownEffects, YesFlag};
use counterpart_clients::journal::{Existing, Export};
use counterpart_clients::private_directory;
use serde_json::json;

use super::arguments::StateCommand;
use super::{Output, failure, inform};
use crate::text;

pub(super) async fn import(
    control: &ControlPlane,
    name: &str,
    known_as: Option<&str>,
    output: Output,
) -> Result<(), Failure> {
    let _lock = control.lock().await?;
    let mut record = control.import(name, known_as).await.map_err(failure)?;
    control.conceal(&mut record);
    output.show(&record, |record| {
        format!("imported {}; run `apply` to update it and fetch its outputs\n", record.key)
    })
}

pub(super) async fn forget(
    control: &ControlPlane,
    name: &str,
    yes: YesFlag,
    output: Output,
) -> Result<(), Failure> {
    control.require_state().await.map_err(failure)?;
    let _lock = control.lock().await?;
    let mut records = control.records_named(name).await.map_err(failure)?;
    let is_protected = records.iter().any(|record| record.protection == Protection::Protected);
    let lost = if is_protected { "record and protection" } else { "record" };
    let question =
        format!("This keeps the resource and its data, but removes its {lost}. Forget `{name}`?");
    if !yes.confirm(&question)? {
        return Err(Failure::work("nothing was changed"));
    }
    control.forget(&records).await.map_err(failure)?;
    records.iter_mut().for_each(|record| control.conceal(record));
    output.show(&records, |records| {
        let lines = records.iter().map(|it| {
            format!("forgot {}; it still exists in the provisioner as {}\n", it.key, it.known_as)
        });
        lines.collect::<Vec<_>>().concat()
    })
}

pub(super) async fn run(
    control: &ControlPlane,
    command: StateCommand,
    unknown_effects: UnknownEffects,
    output: Output,
) -> Result<(), Failure> {
    match command {
        StateCommand::Export { file } => {
            let export = control.export_state().await.map_err(failure)?;
            let Some(file) = file.filter(|file| file != Path::new("-")) else {
                return Ok(export.write(io::stdout())?);
            };
            let name = file.display().to_string();
            export
                .save(&file)
                .map_err(|error| Failure::usage(format!("failed to create `{name}`: {error}")))?;
            output.show(&json!({ "file": name }), |_| {
                format!("exported the state to {name}; the file may contain secrets\n")
            })
        }
        StateCommand::Import { file, replace, flags } => {
            let document = read(&file).map_err(|error| {
                Failure::usage(format!("failed to read `{}`: {error}", file.display()))
            })?;
            if replace {
                replace_state(control, &document, flags, unknown_effects).await?;
            } else {
                control.import_state(&document, Existing::Refuse).await.map_err(failure)?;
            }
            let count = control.records().await?.len();
            let location = control.location().await;
            output.show(&json!({ "resources": count }), |_| {
                format!("imported {count} resource(s) into {location}\n")
            })
        }
        StateCommand::Versions => {
            control.require_state().await.map_err(failure)?;
            output.show(&text::Versions(control.versions().await?), text::versions)
        }
        StateCommand::Rollback { number, yes } => roll_back(control, number, yes, output).await,
    }
}

async fn replace_state(
    control: &ControlPlane,
    document: &[u8],
    flags: ImportFlags,
    unknown_effects: UnknownEffects,
) -> Result<(), Failure> {
    let replacement = control.prepare_replacement(document).await.map_err(failure)?;
    replacement.setback.warnings().iter().for_each(|warning| inform(warning));
    replacement.setback.confirm(flags, unknown_effects)?;
    if let Some(replaced) = &replacement.replaced {
        inform(&format!(
            "note: the previous state was saved to `{}`",
            back_up(replaced)?.display()
        ));
    }
    control.replace_state(&replacement).await.map_err(failure)
}

async fn roll_back(
    control: &ControlPlane,
    number: i64,
    yes: YesFlag,
    output: Output,
) -> Result<(), Failure> {
    control.require_state().await.map_err(failure)?;
    let _lock = control.lock().await?;
    let rollback = control.prepare_rollback(number).await.map_err(failure)?;
    rollback.setback().warnings().iter().for_each(|warning| inform(warning));
    rollback
        .forgotten()
        .iter()
        .for_each(|key| inform(&format!("warning: version {number} doesn't include `{key}`")));
    if !yes.confirm(&format!(
        "The resources themselves won't change. Roll their records back to version {number}?"
    ))? {
        return Err(Failure::work("nothing was changed"));
    }
    control.roll_back(&rollback).await?;
    let text = format!(
        "rolled back to version {number}; run `plan` to compare it with the actual resources\n"
    );
    output.show(&json!({ "version": number }), |_| text)
}

fn back_up(export: &Export) -> Result<PathBuf, Failure> {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    let directory = Path::new(private_directory::NAME);
    let file = directory.join(format!("replaced-{}.json", now.as_millis()));
    let saved = private_directory::create(directory).and_then(|()| export.save(&file));
    saved.map_err(|error| {
        Failure::work(format!("failed to save the current state to `{}`: {error}", file.display()))
    })?;
    Ok(file)
}

fn read(file: &Path) -> io::Result<Vec<u8>> {
    if file != Path::new("-") {
        return fs::read(file);
    }
    let mut document = Vec::new();
    io::stdin().read_to_end(&mut document).map(|_| document)
}
