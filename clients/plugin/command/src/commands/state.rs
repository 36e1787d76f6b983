//! `state`: moves and edits the state, without a provider.

use std::path::Path;

use counterpart_clients::console::{Failure, ImportFlags};
use counterpart_clients::journal::{Existing, ImportError, Setback};
use prost_types::Timestamp;
use serde_json::json;
use uuid::Uuid;

use super::consent::{self, Protection};
use crate::arguments::state::{Edit, StateCommand};
use crate::host::Project;
use crate::report::Report;
use crate::stack::Stack;
use crate::store::{StateError, Store, Update, parse_export};

pub(super) async fn run(project: &Project, command: StateCommand) -> Result<(), Failure> {
    match command {
        StateCommand::Export { path } => export(project, path.as_deref()).await,
        StateCommand::Import { path, replace, flags } => {
            import(
                project,
                &path,
                if replace { Existing::Replace } else { Existing::Refuse },
                flags,
            )
            .await
        }
        StateCommand::Forget(arguments) => forget(project, &arguments).await,
        StateCommand::Unprotect(arguments) => unprotect(project, &arguments).await,
        StateCommand::Versions(stack) => versions(project, &stack.environment).await,
        StateCommand::Rollback { edit, number } => roll_back(project, &edit, number).await,
    }
}

async fn export(project: &Project, path: Option<&Path>) -> Result<(), Failure> {
    let location = project.location()?;
    let nothing = || {
        Failure::work(format!("the state `{location}` has no stacks to export for this project"))
    };
    let mut store = project.find_store().await?.ok_or_else(nothing)?;
    let mut stacks = store.subjects().await?;
    // The secrets of other projects on a server stay there.
    stacks.retain(|stack| !store.is_shared() || project.owns(stack));
    if stacks.is_empty() {
        return Err(nothing());
    }
    let export = store.export(&stacks).await?;
    let Some(path) = path.filter(|path| *path != Path::new("-")) else {
        return Ok(export.write(std::io::stdout())?);
    };
    export.save(path).map_err(|error| {
        Failure::work(format!("failed to create `{}`: {error}", path.display()))
    })?;
    let summary = format!(
        "exported `{}` to `{}`, which contains secrets",
        stacks.join("`, `"),
        path.display()
    );
    project.host.reporter.done(&Report::new(summary).value("stacks", stacks))
}

async fn import(
    project: &Project,
    path: &Path,
    existing: Existing,
    flags: ImportFlags,
) -> Result<(), Failure> {
    let document =
        std::fs::read(if path == Path::new("-") { Path::new("/dev/stdin") } else { path });
    let document = document
        .map_err(|error| Failure::usage(format!("failed to read `{}`: {error}", path.display())))?;
    let export = parse_export(&document).map_err(|error| {
        let is_of_tofu = counterpart_files::decode_text(&document)
            .is_ok_and(|text| text.contains("\"lineage\""));
        let advice =
            if is_of_tofu { "; to import an OpenTofu state file, use `import-state`" } else { "" };
        Failure::usage(format!("{error}{advice}"))
    })?;
    let stacks: Vec<String> = export.subjects().map(str::to_owned).collect();
    let mut store = project.store().await?;
    // Held until the end, so that the import replaces only what the operator was told.
    let mut locks = Vec::new();
    if existing == Existing::Replace {
        for stack in &stacks {
            locks.push(store.lock(stack).await?);
            let setback = store.setback_of_import(&export, stack).await?;
            warn(project, &setback);
            setback.confirm(flags, project.configuration.unknown_effects)?;
        }
        keep_copy(project, &mut store, &stacks).await?;
    }
    store.import(&export, existing).await.map_err(|error| match error {
        ImportError::Exists(_) => Failure::work(format!("{error}; pass `--replace` to replace it")),
        error => error.into(),
    })?;
    drop(locks);
    let summary = format!("imported `{}` into `{}`", stacks.join("`, `"), project.location()?);
    project.host.reporter.done(&Report::new(summary).value("stacks", stacks))
}

async fn forget(project: &Project, arguments: &Edit) -> Result<(), Failure> {
    let (mut stack, record) = project.lock_existing(&arguments.stack.environment).await?;
    let name = stack.name.clone();
    consent::require_unprotected(project, &name, Some(&record))?;
    confirm(arguments, &format!("Forget `{name}` and leave its resources and backups unmanaged?"))?;
    keep_copy(project, &mut stack.store, std::slice::from_ref(&name)).await?;
    stack.store.edit(&name, Update::Forget, "state forget").await?;
    project
        .host
        .reporter
        .done(&Report::new(format!("forgot `{name}`; nothing was deleted in the cloud")))
}

/// For a stack on which no `apply` can succeed without a deletion.
async fn unprotect(project: &Project, arguments: &Edit) -> Result<(), Failure> {
    let (mut stack, mut record) = project.lock_existing(&arguments.stack.environment).await?;
    let name = stack.name.clone();
    consent::require_unprotected(project, &name, None)?;
    if Protection::of(project, &name, Some(&record)).is_some() {
        confirm(arguments, &format!("Unprotect `{name}`, allowing its data to be deleted?"))?;
        record.facts.is_protected = false;
        stack.store.edit(&name, Update::Replace(&record), "state unprotect").await?;
    }
    project.host.reporter.done(&Report::new(format!("`{name}` is unprotected")))
}

async fn versions(project: &Project, environment: &str) -> Result<(), Failure> {
    let name = project.stack_name(environment);
    let mut store = project.find_store().await?.ok_or_else(|| project.missing(environment))?;
    let versions = store.versions(&name).await?;
    let summary = if versions.is_empty() {
        format!("the state has no earlier versions of `{name}`")
    } else {
        String::new()
    };
    let rows = versions.into_iter().map(|version| {
        json!([version.number, Timestamp::from(version.kept_at).to_string(), version.action])
    });
    project.host.reporter.done(&Report::new(summary).table(
        "versions",
        &["version", "kept_at", "before"],
        rows,
    ))
}

/// It also brings back a stack that was forgotten, or whose present record is damaged.
async fn roll_back(project: &Project, arguments: &Edit, number: i64) -> Result<(), Failure> {
    let environment = &arguments.stack.environment;
    let name = project.stack_name(environment);
    let store = project.find_store().await?.ok_or_else(|| project.missing(environment))?;
    let mut stack = Stack::lock(store, name.clone(), project.host.folder()).await?;
    match project.recover(&mut stack).await {
        Ok(()) | Err(StateError::Damaged(_)) => {}
        Err(error) => return Err(error.into()),
    }
    let version =
        stack.store.versions(&name).await?.into_iter().find(|version| version.number == number);
    let version = version.ok_or_else(|| {
        Failure::usage(format!(
            "`{name}` has no version {number}; run `state versions {environment}` to list its \
             versions"
        ))
    })?;
    let mut record = stack.store.read_version(&name, &version).await?;
    warn(project, &stack.store.setback_of_rollback(&name, &version).await?);
    if let Some(present) = &stack.record {
        if present.facts.is_protected {
            project.host.reporter.note(&format!("note: `{name}` will remain protected"));
        }
        record = record.in_place_of(present);
    }
    let action = &version.action;
    let time = Timestamp::from(version.kept_at);
    confirm(
        arguments,
        &format!(
            "The resources themselves won't change. Roll `{name}` back to its state before the \
             `{action}` at {time}?"
        ),
    )?;
    stack.store.edit(&name, Update::Replace(&record), "state rollback").await?;
    let summary = format!(
        "rolled back `{name}` to version {number}; run `refresh` to sync it with the cloud"
    );
    project.host.reporter.done(&Report::new(summary).value("version", number))
}

fn warn(project: &Project, setback: &Setback) {
    setback.warnings().iter().for_each(|warning| project.host.reporter.note(warning));
}

fn confirm(arguments: &Edit, question: &str) -> Result<(), Failure> {
    if arguments.yes.confirm(question)? {
        Ok(())
    } else {
        Err(Failure::work("not confirmed; nothing was changed"))
    }
}

/// A state can hold the only copy of a password, so one that is replaced or forgotten is exported
/// first.
async fn keep_copy(project: &Project, store: &mut Store, stacks: &[String]) -> Result<(), Failure> {
    let mut present = store.stacks().await?;
    present.retain(|stack| stacks.contains(stack));
    if present.is_empty() {
        return Ok(());
    }
    let path = project.host.private_folder()?.join(format!("previous-{}.json", Uuid::now_v7()));
    let saved = store.export(&present).await?.save(&path);
    saved.map_err(|error| {
        Failure::work(format!(
            "failed to create `{}`: {error}; nothing was changed",
            path.display()
        ))
    })?;
    project
        .host
        .reporter
        .note(&format!("note: the previous state was saved to `{}`", path.display()));
    Ok(())
}
