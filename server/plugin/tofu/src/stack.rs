//! The state of a stack, and the folder in which OpenTofu works on it.
//!
//! The host's state replaces that in the folder, even if it is older: the user may have returned to
//! it, or rejected a refresh. The exception is a change that was killed before its last checkpoint.
//! Only the folder knows what OpenTofu has created since, so a mark in it lets the newer state win
//! until the host has caught up.
//!
//! Other machines can't see that mark. So before an apply, the host stores the planned creations as
//! unrecorded, and they block changes until the apply or an operator has accounted for them. Only
//! the folder in which that apply ran can tell more, from OpenTofu's state and log.

use counterpart_plugin_sdk::problem::Integrity;
use counterpart_plugin_sdk::settings::warning;
use counterpart_plugin_sdk::types::{Envelope, Problem, StoredPlan};
use counterpart_plugin_sdk::{Call, Outcome, State};
use counterpart_tofu::{
    Error, Import, Layout, Outputs, Plan, SecretSettings, Snapshot, State as TofuState, Tofu,
    Variables, Workspace,
};
use serde::{Deserialize, Serialize};
use tokio::task::JoinSet;

use crate::ephemeral::{Supplied, Withheld};
use crate::failure::{StackError, unchanged};
use crate::folder::{Folder, LOCK_WAIT, MODULE, WORK};
use crate::outputs::keep_secret;
use crate::provider::PROFILE;
use crate::recovery;
use crate::settings::Settings;

/// What the host stores.
#[derive(Serialize, Deserialize)]
pub(crate) struct StackState {
    pub(crate) settings: Settings,
    pub(crate) module: Snapshot,
    #[serde(default)]
    pub(crate) layout: Layout,
    /// The names of the sensitive variables.
    pub(crate) sensitive: Vec<String>,
    #[serde(default, skip_serializing_if = "Withheld::is_empty")]
    pub(crate) withheld: Withheld,
    #[serde(default, skip_serializing_if = "SecretSettings::is_empty")]
    pub(crate) secret_settings: SecretSettings,
    /// OpenTofu's state file.
    pub(crate) tofu: Option<String>,
    /// The addresses that the latest apply may have created, and that `tofu` doesn't record.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) unrecorded: Vec<String>,
    /// Identifies that apply, until another machine stores the state.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) apply_id: Option<String>,
}

impl State for StackState {}

impl StackState {
    /// Returns one warning for each resource that `destroy` leaves in place.
    pub(crate) fn retained_warnings(&self) -> Vec<Problem> {
        let Ok(Some(state)) = self.tofu_state() else { return Vec::new() };
        let messages = state.retained().iter().map(|address| {
            format!(
                "`{address}` has `destroy = false`, so `destroy` keeps it and its data, but stops \
                 managing it"
            )
        });
        messages.map(|message| warning("/module", "retained", &message)).collect()
    }

    /// Also makes the secrets of the stack known to the log.
    pub(crate) fn open(
        envelope: Option<&Envelope>,
        plan: Option<&StoredPlan>,
    ) -> Result<Self, Integrity> {
        let state: Self = PROFILE.open(envelope, plan)?;
        state
            .sensitive
            .iter()
            .filter_map(|name| state.settings.variables.get(name))
            .for_each(keep_secret);
        state
            .outputs()?
            .values()
            .filter(|output| output.sensitive)
            .for_each(|output| keep_secret(&output.value));
        Ok(state)
    }

    pub(crate) fn outputs(&self) -> Result<Outputs, Integrity> {
        let state = self
            .tofu_state()
            .map_err(|error| Integrity::new(Outcome::NothingChanged, error.to_string()))?;
        Ok(state.map_or_default(|state| state.outputs().clone()))
    }

    pub(crate) fn set_tofu_state(&mut self, state: &TofuState) {
        self.tofu = Some(String::from_utf8_lossy(state.as_bytes()).into_owned());
    }

    pub(crate) fn tofu_state(&self) -> Result<Option<TofuState>, Error> {
        self.tofu.clone().map(|text| TofuState::from_bytes(text.into_bytes())).transpose()
    }
}

/// A stack whose folder is locked. When the call is cancelled, OpenTofu is asked to stop.
pub(crate) struct Stack {
    pub(crate) state: StackState,
    pub(crate) workspace: Workspace,
    pub(crate) folder: Folder,
    /// The task that forwards a cancellation. Dropping the set aborts it.
    _cancellation: JoinSet<()>,
}

impl Stack {
    pub(crate) async fn open<E: StackError>(
        call: &Call,
        envelope: Option<&Envelope>,
        plan: Option<&StoredPlan>,
    ) -> Result<Self, E> {
        Self::with_state(call, envelope, StackState::open(envelope, plan)?).await
    }

    pub(crate) async fn with_state<E: StackError>(
        call: &Call,
        envelope: Option<&Envelope>,
        state: StackState,
    ) -> Result<Self, E> {
        let folder = Folder::lock::<E>(envelope.map_or("", |envelope| &envelope.stack)).await?;
        let tofu = Tofu::find().map_err(unchanged::<E>)?.wait_for_lock(LOCK_WAIT);
        let tofu = tofu.with_layout(state.layout).with_recovery_command(recovery::command(&folder));
        let place = folder.path.join(MODULE);
        let work = folder.path.join(WORK);
        let opened = tokio::select! {
            opened = tofu.open_snapshot(&state.module, &place, &work) => opened,
            () = call.cancelled() => Err(Error::Cancelled),
        };
        let mut workspace = opened.map_err(unchanged::<E>)?;
        // The variables always come from the host.
        workspace.supply_again(state.settings.variables.keys().cloned());
        let call = call.clone();
        let canceller = workspace.canceller();
        let mut cancellation = JoinSet::new();
        cancellation.spawn(async move {
            call.cancelled().await;
            canceller.cancel();
        });
        let mut stack = Self { state, workspace, folder, _cancellation: cancellation };
        stack.take_state_of_host().map_err(unchanged::<E>)?;
        if stack.state.apply_id.is_none() || stack.state.apply_id != stack.folder.apply_id() {
            // A state that's stored here can replace the newer one in that apply's folder.
            stack.state.apply_id = None;
            stack.workspace.add_unrecorded(stack.state.unrecorded.clone());
        }
        Ok(stack)
    }

    /// The stored variables with those that the host supplies.
    pub(crate) fn variables(&self, supplied: &Supplied) -> Result<Variables, Error> {
        self.state.withheld.complete(&self.state.settings.variables, supplied)
    }

    pub(crate) async fn plan(&mut self, supplied: &Supplied) -> Result<Plan, Error> {
        let variables = self.variables(supplied)?;
        self.workspace.plan(&variables).await
    }

    /// OpenTofu's text of the latest plan, without the secrets of the module and of the host.
    pub(crate) async fn describe(&mut self, plan: &Plan) -> Result<String, Error> {
        let secrets = self.state.secret_settings.texts(&self.state.settings.variables);
        self.workspace.describe(plan, secrets).await
    }

    /// Copies OpenTofu's present state into the one for the host, and returns the number of its
    /// resources.
    pub(crate) fn collect_state(&mut self) -> Result<usize, Error> {
        let Some(present) = self.workspace.state()? else { return Ok(0) };
        // After a full disk, the last checkpoint can be newer than any whole state in the folder.
        let newer = self.state.tofu_state()?.filter(|known| {
            known.lineage() == present.lineage() && known.serial() > present.serial()
        });
        let present = newer.unwrap_or(present);
        self.state.set_tofu_state(&present);
        Ok(present.resources().len())
    }

    /// Like [`collect_state`](Self::collect_state), and drops the unrecorded resources that this
    /// folder has accounted for.
    pub(crate) async fn collect_outcome(&mut self) -> Result<(), Error> {
        // If the list can't be read, as on a full disk, the state must still reach the host.
        let listed = self.workspace.unrecorded().await;
        self.collect_state()?;
        if let Ok(listed) = listed {
            let is_listed = |address: &String| listed.iter().any(|it| it.address() == address);
            self.state.unrecorded.retain(is_listed);
        }
        Ok(())
    }

    fn take_state_of_host(&mut self) -> Result<(), Error> {
        // If the host has lost its state, it learns from the preview that the resources in the
        // folder exist.
        let Some(stored) = self.state.tofu_state()? else { return Ok(()) };
        if self.folder.is_ahead() {
            if self.workspace.import_state(&stored)? == Import::Stored {
                self.folder.unmark();
            }
        } else if self.workspace.state().ok().flatten().as_ref() != Some(&stored) {
            self.workspace.replace_state(&stored)?;
        }
        Ok(())
    }
}
