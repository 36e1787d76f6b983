//! The provider's place on the machine, and its description.

use std::path::{Path, PathBuf};

use counterpart_plugin_sdk::output::Declaration;
use counterpart_plugin_sdk::problem::{Conflict, Integrity, Invalid, NotFound, Upstream};
use counterpart_plugin_sdk::settings::warning;
use counterpart_plugin_sdk::types::{Envelope, OwnedResource, Problem, StoredPlan, Tier};
use counterpart_plugin_sdk::{Outcome, Profile};

use crate::settings::SCHEMA;
use crate::stack::{Stack, StackLock, StackState, machine, refusal};

/// The only workload of a stack, and the only audience of its credentials.
pub(crate) const WORKLOAD: &str = "application";

pub(crate) const PROFILE: Profile = Profile {
    id: "local",
    version: env!("CARGO_PKG_VERSION"),
    runtimes: &[("process", Tier::Certified)],
    settings_schema: SCHEMA,
    outputs: &[
        Declaration { key: "url", secret: false, description: "Address of the application" },
        Declaration {
            key: "database",
            secret: false,
            description: "Path of the data folder, or of the notes",
        },
        Declaration {
            key: "password",
            secret: true,
            description: "Value of `{password}`, or token for new notes",
        },
    ],
    capabilities: &["logs.follow"],
    unsupported: &[],
};

/// The provider. Everything that it manages is in one folder.
#[derive(Debug, Clone)]
pub struct Local {
    /// The folder for all stacks.
    pub root: PathBuf,
    /// The program that runs the application: [`application::run`](crate::application::run), and
    /// [`supervisor::run`](crate::supervisor::run) for a command.
    pub program: PathBuf,
}

impl Local {
    /// Keeps stacks in `COUNTERPART_LOCAL_ROOT` or the user's folder for data, and runs the
    /// application from this program.
    pub fn new() -> Self {
        let folder = |name: &str| {
            std::env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from)
        };
        let data = folder("XDG_DATA_HOME").or_else(|| Some(folder("HOME")?.join(".local/share")));
        let root = folder("COUNTERPART_LOCAL_ROOT").and_then(|root| std::path::absolute(root).ok());
        // Hosts can start a provider from memory, and then its path does not exist. The link does.
        let link = PathBuf::from("/proc/self/exe");
        Self {
            root: root.unwrap_or_else(|| {
                data.unwrap_or_else(std::env::temp_dir).join("counterpart-local")
            }),
            program: if link.exists() { link } else { std::env::current_exe().unwrap_or_default() },
        }
    }

    /// The stack that a request refers to, if its plan belongs to it.
    pub(crate) fn open(
        &self,
        envelope: Option<&Envelope>,
        plan: Option<&StoredPlan>,
    ) -> Result<(Stack, StackState), Integrity> {
        let state: StackState = PROFILE.open(envelope, plan)?;
        let name = envelope.map_or("", |envelope| &envelope.stack);
        let stack = Stack::new(&self.root, name);
        let stack = stack.map_err(|invalid| Integrity::new(invalid.outcome, invalid.message))?;
        if !state.adopts && is_foreign(&stack, &state)? {
            return Err(Integrity::new(Outcome::NothingChanged, foreign_message(&stack)));
        }
        check_place(&stack, &state)
            .map_err(|message| Integrity::new(Outcome::NothingChanged, message))?;
        Ok((stack, state))
    }

    /// Like [`Self::open`], for an operation that changes the stack.
    pub(crate) fn lock<E: From<Integrity> + From<Conflict> + From<Upstream>>(
        &self,
        envelope: Option<&Envelope>,
        plan: Option<&StoredPlan>,
    ) -> Result<(Stack, StackState, StackLock), E> {
        let (stack, _) = self.open(envelope, plan)?;
        let lock = stack.lock()?;
        // Again, since another checkout can have created the stack in between.
        let (stack, state) = self.open(envelope, plan)?;
        stack.site().recover_data().map_err(machine(Outcome::Unknown))?;
        Ok((stack, state, lock))
    }
}

impl Default for Local {
    fn default() -> Self {
        Self::new()
    }
}

/// Refuses to plan a stack that belongs to another state, unless the user wants to adopt it.
/// Returns a warning about that.
pub(crate) fn check_owner<E: From<Integrity> + From<Invalid>>(
    stack: &Stack,
    state: &StackState,
) -> Result<Option<Problem>, E> {
    check_place(stack, state).map_err(refusal)?;
    match (is_foreign(stack, state)?, state.adopts) {
        (true, false) => Err(refusal(foreign_message(stack)).into()),
        (true, true) => {
            let message = "`apply` takes over the existing stack with its data, and locks out its \
                           former state";
            Ok(Some(warning("/adopt", "adopt", message)))
        }
        (false, true) => {
            let message = "there is nothing to adopt; remove `adopt`, since it lets any checkout \
                           take over the stack";
            Ok(Some(warning("/adopt", "needless-adopt", message)))
        }
        (false, false) => Ok(None),
    }
}

/// Fails if the stack was applied elsewhere. A folder that was moved here, or mounted on a new
/// machine, is accepted.
fn check_place(stack: &Stack, state: &StackState) -> Result<(), String> {
    let here = stack.place();
    let Some(there) =
        state.place.as_ref().filter(|there| **there != here && !stack.site().exists())
    else {
        return Ok(());
    };
    Err(format!(
        "the stack was applied in {there}, and is not in {here}; \
         run the command on that machine, with the same user and `COUNTERPART_LOCAL_ROOT`; \
         if the stack is gone, remove it with `state forget`"
    ))
}

fn is_foreign(stack: &Stack, state: &StackState) -> Result<bool, Integrity> {
    let unreadable =
        |error| format!("the owner of `{}` cannot be read: {error}", stack.folder.display());
    stack
        .site()
        .is_foreign(state)
        .map_err(|error| Integrity::new(Outcome::NothingChanged, unreadable(error)))
}

fn foreign_message(stack: &Stack) -> String {
    format!(
        "the stack exists in `{}`, but was created with another state, such as that of another \
         checkout; get that state with `state export` and `state import`, or share it; if it is \
         lost, set `adopt: true` for the provider and run `apply --take-over`, which keeps the \
         data",
        stack.folder.display()
    )
}

/// Fails unless the stack exists and has the workload. No name stands for all workloads.
pub(crate) fn check_workload(stack: &Stack, name: &str) -> Result<(), NotFound> {
    if !stack.site().exists() {
        return Err(NotFound::new(
            Outcome::NothingChanged,
            "the stack does not exist; apply its plan first",
        ));
    }
    if !["", WORKLOAD].contains(&name) {
        let message = format!("there is no workload `{}`, only `{WORKLOAD}`", name.escape_debug());
        return Err(NotFound::new(Outcome::NothingChanged, message));
    }
    Ok(())
}

/// A folder that belongs to a stack.
pub(crate) fn owned_folder(id: &str, folder: &Path, protected: bool) -> OwnedResource {
    let location = folder.display().to_string();
    OwnedResource { id: id.to_owned(), r#type: "folder".to_owned(), location, protected }
}
