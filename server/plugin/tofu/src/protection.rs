//! Stops `Destroy` if the user has added a `prevent_destroy` since the last apply.

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use counterpart_plugin_sdk::Call;
use counterpart_plugin_sdk::extensions::Requests;
use counterpart_plugin_sdk::operations::DestroyError;
use counterpart_plugin_sdk::types::{Envelope, StoredPlan};
use counterpart_tofu::{Error, Snapshot};
use parking_lot::Mutex;

use crate::ephemeral::Supplied;
use crate::failure::unchanged;
use crate::stack::{Stack, StackState};

/// The `module` setting in the user's config file, by stack name.
///
/// `Destroy` only receives the applied settings, but the host asks about unapplied edits first.
#[derive(Default)]
pub(crate) struct ConfiguredModules(Mutex<HashMap<String, PathBuf>>);

impl ConfiguredModules {
    pub(crate) fn insert(&self, envelope: Option<&Envelope>, module: &Path) {
        if let Some(envelope) = envelope {
            self.0.lock().insert(envelope.stack.clone(), module.to_owned());
        }
    }

    /// Falls back to the applied path, for a stack that's no longer in the config file.
    pub(crate) fn find(&self, stack: &Stack) -> PathBuf {
        self.0.lock().get(&stack.folder.name).unwrap_or(&stack.state.settings.module).clone()
    }
}

/// Returns the directories that may hold the user's copy of a module.
///
/// The `module` setting is relative to the working directory. But `destroy` only needs the
/// snapshot, so it also works from a wrong one, and the config file's directory is the best guess.
pub(crate) fn module_directories(call: &Call, module: &Path) -> Vec<PathBuf> {
    let mut directories = vec![module.to_owned()];
    directories.extend(Requests::from_call(call).config_directory.map(|base| base.join(module)));
    directories.retain(|directory| directory.is_dir());
    directories.dedup_by_key(|directory| directory.canonicalize().ok());
    directories
}

/// Fails unless the module in `edited` allows destroying the stack. The stack must not be open.
pub(crate) async fn check(
    call: &Call,
    (envelope, plan): (Option<&Envelope>, Option<&StoredPlan>),
    edited: &Path,
    supplied: &Supplied,
) -> Result<(), DestroyError> {
    let refusal = |error: Error| unchanged::<DestroyError>(error.for_new_protection());
    let mut state = StackState::open(envelope, plan)?;
    let pins = std::mem::take(&mut state.module.pins);
    state.module = Snapshot::read(edited).map_err(refusal)?;
    state.module.pins = pins;

    let mut stack = Stack::with_state::<DestroyError>(call, envelope, state).await?;
    let mut variables = stack.variables(supplied).map_err(unchanged::<DestroyError>)?;
    let declared = stack.workspace.variables_with(&variables).await.map_err(refusal)?;
    variables.retain(|name, _| declared.iter().any(|variable| variable.name == *name));

    // A failed refresh would stop the plan before it checks `prevent_destroy`.
    stack.workspace.skip_refresh();
    stack.workspace.plan_destroy(&variables).await.map(drop).map_err(refusal)
}
