//! Lists and resolves the resources that an interrupted apply left unrecorded, for the host's
//! `recover` command.

use std::path::Path;

use counterpart_plugin_sdk::event::{Steps, log, now};
use counterpart_plugin_sdk::events::RefreshEventSender;
use counterpart_plugin_sdk::extensions::{CORRECTABLE_IMPORTS, Requests, Resolution};
use counterpart_plugin_sdk::operations::{RefreshError, StatusError};
use counterpart_plugin_sdk::types::log_line::Level;
use counterpart_plugin_sdk::types::{Check, Health, StackResult, StatusResponse};
use counterpart_plugin_sdk::{Call, Checkpoint, Outcome, State, checkpoint};
use counterpart_tofu::{Error, ImportedObject, RecoveryCommand, Unrecorded};

use crate::ephemeral::Supplied;
use crate::failure::{failure, refusal, unchanged};
use crate::folder::{Folder, WORK};
use crate::reports::check;
use crate::stack::Stack;

/// A stack's name needs no quoting, and hosts accept it in place of an environment.
pub(crate) fn command(folder: &Folder) -> RecoveryCommand {
    RecoveryCommand::new(format!("counterpart-plugins recover {}", folder.name))
}

pub(crate) async fn list(call: &Call, stack: &mut Stack) -> Result<StatusResponse, StatusError> {
    let unrecorded = stack.workspace.unrecorded().await.map_err(unchanged::<StatusError>)?;
    let to_check = |entry: &Unrecorded| check(entry.address(), Health::Unhealthy, entry.status());
    let overall = if unrecorded.is_empty() { Health::Healthy } else { Health::Unhealthy };
    let mut checks: Vec<Check> = unrecorded.iter().map(to_check).collect();

    if Requests::from_call(call).correctable_imports {
        let decided = stack.workspace.recent_decisions().await;
        checks.extend(decided.map_err(unchanged::<StatusError>)?.into_iter().map(|address| {
            let layer = CORRECTABLE_IMPORTS.to_owned();
            Check { layer, ..check(&address, Health::Healthy, String::new()) }
        }));
    }
    Ok(StatusResponse { overall: overall.into(), checks, lock: None, observed_at: now() })
}

pub(crate) async fn resolve(
    call: &Call,
    stack: &mut Stack,
    supplied: &Supplied,
    steps: &Steps<RefreshEventSender>,
) -> Result<StackResult, RefreshError> {
    let failed = unchanged::<RefreshError>;
    let unknown = |error| failure::<RefreshError>(Outcome::Unknown, error);
    let resolution = Requests::from_call(call).resolution;
    let allows_duplicate = matches!(resolution, Some(Resolution::ImportDuplicate { .. }));
    let (note, warning) = match resolution {
        Some(
            Resolution::Import { resource, id } | Resolution::ImportDuplicate { resource, id },
        ) => {
            let variables = stack.variables(supplied).map_err(failed)?;
            let draft = stack.workspace.draft_import(&variables, &resource, &id).await;
            let draft = draft.map_err(failed)?;
            if !allows_duplicate {
                check_unmanaged(&stack.folder, draft.object()).map_err(failed)?;
            }
            // Until the host has stored the import, its older state mustn't replace this one.
            stack.folder.mark()?;
            stack.workspace.finish_import(&draft).map_err(unknown)?;
            (Some(draft.note()), draft.warning().map(str::to_owned))
        }
        Some(Resolution::Absent { resource }) => {
            let draft = stack.workspace.draft_absence(&resource).await.map_err(failed)?;
            if draft.is_correction() {
                stack.folder.mark()?;
                stack.workspace.finish_absence(&draft).map_err(unknown)?;
            } else {
                stack.workspace.finish_absence(&draft).map_err(failed)?;
            }
            (draft.note(), draft.warning().map(str::to_owned))
        }
        _ => return Err(refusal("invalid recovery request").into()),
    };

    stack.collect_outcome().await.map_err(unknown)?;
    if checkpoint(call, &stack.state).await? == Checkpoint::Stored {
        stack.folder.unmark();
    }
    if let Some(note) = note {
        steps.log(log(Level::Info, "tofu", &note)).await?;
    }
    if let Some(warning) = warning {
        steps.log(log(Level::Warn, "tofu", &warning)).await?;
    }
    Ok(StackResult { state: Some(stack.state.store()?), ..StackResult::default() })
}

/// Fails if another stack on this machine records the object. Either stack could then delete it.
fn check_unmanaged(importer: &Folder, object: &ImportedObject) -> Result<(), Error> {
    let others = importer.other_stacks();
    let others =
        others.map_err(|error| Error::Io(format!("failed to list the stacks: {error}")))?;
    let Some(owner) = object.find_owner(others.iter().map(|stack| stack.join(WORK)))? else {
        return Ok(());
    };
    let name = owner.directory().parent().and_then(Path::file_name).unwrap_or_default();
    Err(Error::State(format!(
        "{}; if it's a different object, add `--allow-duplicate-id` with the address",
        owner.refusal(&format!("`{}`", name.display()))
    )))
}
