//! Lists and resolves the resources that an interrupted apply left unrecorded, for the host's
//! `recover` command. The list is in the stack's directory, so only this machine has it.

use counterpart_plugin_sdk::event::now;
use counterpart_plugin_sdk::extensions::{Requests, Resolution};
use counterpart_plugin_sdk::operations::{RefreshError, StatusError};
use counterpart_plugin_sdk::problem::Invalid;
use counterpart_plugin_sdk::types::{Check, Health, StackResult, StatusResponse};
use counterpart_plugin_sdk::{Call, Checkpoint, Outcome, State, checkpoint};
use counterpart_tofu::{Error, ImportedObject, RecoveryCommand, Unrecorded};

use crate::ephemeral::Supplied;
use crate::failure::{failure, unchanged};
use crate::folder::{Folder, WORK};
use crate::stack::Stack;

/// A stack's name needs no quoting, and hosts accept it in place of an environment.
pub(crate) fn command(folder: &Folder) -> RecoveryCommand {
    RecoveryCommand::new(format!("counterpart-plugins recover {}", folder.name))
}

pub(crate) async fn list(stack: &mut Stack) -> Result<StatusResponse, StatusError> {
    let unrecorded = stack.workspace.unrecorded().await.map_err(unchanged::<StatusError>)?;
    let to_check = |entry: &Unrecorded| Check {
        id: entry.address().to_owned(),
        layer: "resource".to_owned(),
        service: entry.address().to_owned(),
        health: Health::Unhealthy.into(),
        detail: entry.status(),
    };
    let overall = if unrecorded.is_empty() { Health::Healthy } else { Health::Unhealthy };
    let checks = unrecorded.iter().map(to_check).collect();
    Ok(StatusResponse { overall: overall.into(), checks, lock: None, observed_at: now() })
}

pub(crate) async fn resolve(
    call: &Call,
    stack: &mut Stack,
    supplied: &Supplied,
) -> Result<StackResult, RefreshError> {
    let failed = unchanged::<RefreshError>;
    let unknown = |error| failure::<RefreshError>(Outcome::Unknown, error);
    let resolution = Requests::from_call(call).resolution;
    let allows_duplicate = matches!(resolution, Some(Resolution::ImportDuplicate { .. }));
    match resolution {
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
        }
        Some(Resolution::Absent { resource }) => {
            stack.workspace.declare_absent(&resource).await.map_err(failed)?;
        }
        _ => return Err(Invalid::new(Outcome::NothingChanged, "invalid recovery request").into()),
    }

    stack.collect_state().map_err(unknown)?;
    if checkpoint(call, &stack.state).await? == Checkpoint::Stored {
        stack.folder.unmark();
    }
    Ok(StackResult { state: Some(stack.state.store()?), ..StackResult::default() })
}

/// Fails if another stack on this machine records the object. Either stack could then delete it.
fn check_unmanaged(importer: &Folder, object: &ImportedObject) -> Result<(), Error> {
    let address = object.address();
    let others = importer.other_stacks();
    let others =
        others.map_err(|error| Error::Io(format!("failed to list the stacks: {error}")))?;
    for other in others {
        let state = counterpart_tofu::State::read(&other.join(WORK)).map_err(|error| {
            Error::State(format!("failed to check who manages `{address}`: {error}"))
        })?;
        if let Some(recorded) = state.as_ref().and_then(|state| object.find_in(state)) {
            return Err(Error::State(format!(
                "refusing to import `{address}`, because `{}` already manages an object with the \
                 same type and ID, as `{recorded}`; if it's a different object, add \
                 `--allow-duplicate-id` with the address",
                other.file_name().unwrap_or_default().display()
            )));
        }
    }
    Ok(())
}
