//! Runs OpenTofu to change resources, and passes its events and states to the host.

use counterpart_plugin_sdk::event::{StepSender, Steps, log};
use counterpart_plugin_sdk::operations::ApplyError;
use counterpart_plugin_sdk::types::log_line::Level;
use counterpart_plugin_sdk::{Call, Checkpoint, Outcome, checkpoint};
use counterpart_tofu::{Error, Event, Plan, Variables};

use crate::failure::{failure, interrupted, unchanged};
use crate::reports::action;
use crate::stack::{Stack, StackState};

#[derive(Clone, Copy)]
pub(crate) enum Change<'p> {
    Apply(&'p Plan),
    Destroy(&'p Variables),
}

impl Change<'_> {
    /// Returns only when OpenTofu has ended, also after a cancellation, and the host has been sent
    /// its last state.
    pub(crate) async fn run<S: StepSender>(
        self,
        call: &Call,
        stack: &mut Stack,
        mut steps: Steps<S>,
    ) -> Result<(), ApplyError> {
        stack.folder.mark()?;
        stack.collect_outcome().await.map_err(unchanged::<ApplyError>)?;
        let before = stack.state.tofu_state().map_err(unchanged::<ApplyError>)?;
        if let Self::Apply(plan) = self
            && !plan.creations().is_empty()
        {
            stack.state.apply_id = Some(stack.folder.begin_apply()?);
            stack.state.unrecorded = plan.creations().into_iter().map(str::to_owned).collect();
            checkpoint(call, &stack.state).await?;
        }

        let mut events = stack.workspace.events();
        let canceller = stack.workspace.canceller();
        let Stack { workspace, state, .. } = &mut *stack;
        let work = async {
            let result = match self {
                Self::Apply(plan) => workspace.apply(plan).await.map(drop),
                Self::Destroy(variables) => workspace.destroy(variables).await,
            };
            // Closes the channel of `relay`.
            drop(workspace.events());
            result
        };
        let relay = async {
            while let Some(event) = events.recv().await {
                if let Event::State(written) = &event {
                    state.unrecorded.retain(|it| !written.has_created(it, before.as_ref()));
                }
                // Nothing more may be created that no stored state would name.
                if forward(event, call, state, &mut steps).await.is_err() {
                    canceller.cancel();
                }
            }
        };
        let (result, ()) = tokio::join!(work, relay);
        let result = match result {
            // OpenTofu finds that while it plans. The host would take a checkpoint for a change.
            Err(error) if matches!(self, Self::Destroy(_)) && error.is_prevented_destroy() => {
                return Err(failure(Outcome::NothingChanged, error));
            }
            result => result,
        };
        let collected = stack.collect_outcome().await;
        collected.map_err(|error| failure::<ApplyError>(Outcome::Unknown, error))?;
        if checkpoint(call, &stack.state).await? == Checkpoint::Stored {
            stack.folder.unmark();
        }

        let Err(error) = result else { return Ok(()) };
        let unrecorded = stack.workspace.unrecorded().await.unwrap_or_default();
        Err(match error {
            Error::Failed(_) | Error::Io(_) if !unrecorded.is_empty() => interrupted(&error).into(),
            _ => failure(Outcome::PartlyChanged, error),
        })
    }
}

async fn forward<S: StepSender>(
    event: Event,
    call: &Call,
    state: &mut StackState,
    steps: &mut Steps<S>,
) -> Result<(), ApplyError> {
    match event {
        Event::Started { address, action: started } => {
            steps.next(action(started), &address, "").await?;
        }
        Event::Finished { .. } => {}
        Event::Message(text) => steps.log(log(Level::Info, "tofu", &text)).await?,
        Event::Warning(text) => steps.log(log(Level::Warn, "tofu", &text)).await?,
        Event::State(written) => {
            state.set_tofu_state(&written);
            checkpoint(call, &*state).await?;
        }
    }
    Ok(())
}
