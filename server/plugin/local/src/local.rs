//! The provider's place on the machine, and its description.

use std::path::{Path, PathBuf};

use counterpart_plugin_sdk::output::Declaration;
use counterpart_plugin_sdk::problem::{Integrity, NotFound};
use counterpart_plugin_sdk::types::{Envelope, OwnedResource, StoredPlan, Tier};
use counterpart_plugin_sdk::{Outcome, Profile};

use crate::stack::{SCHEMA, Stack, StackState};

/// The only workload of a stack, and the only audience of its credentials.
pub(crate) const WORKLOAD: &str = "application";

pub(crate) const PROFILE: Profile = Profile {
    id: "local",
    version: env!("CARGO_PKG_VERSION"),
    runtimes: &[("process", Tier::Certified)],
    settings_schema: SCHEMA,
    outputs: &[
        Declaration { key: "url", secret: false, description: "Address of the application" },
        Declaration { key: "database", secret: false, description: "Path of the database" },
        Declaration { key: "password", secret: true, description: "Token for new notes" },
    ],
    capabilities: &["logs.follow"],
    unsupported: &[],
};

/// The provider. Everything that it manages is in one folder.
#[derive(Debug, Clone)]
pub struct Local {
    /// The folder for all stacks.
    pub root: PathBuf,
    /// The program that runs the application: [`application::run`](crate::application::run).
    pub program: PathBuf,
}

impl Local {
    /// Keeps stacks in `COUNTERPART_LOCAL_ROOT` or the user's folder for data, and runs the application from this program.
    pub fn new() -> Self {
        let folder = |name: &str| std::env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from);
        let data = folder("XDG_DATA_HOME").or_else(|| Some(folder("HOME")?.join(".local/share")));
        let root = folder("COUNTERPART_LOCAL_ROOT").and_then(|root| std::path::absolute(root).ok());
        // Hosts can start a provider from memory, and then its path does not exist. The link does.
        let link = PathBuf::from("/proc/self/exe");
        Self {
            root: root.unwrap_or_else(|| data.unwrap_or_else(std::env::temp_dir).join("counterpart-local")),
            program: if link.exists() { link } else { std::env::current_exe().unwrap_or_default() },
        }
    }

    /// The stack that a request refers to, if its plan belongs to it.
    pub(crate) fn open(
        &self,
        envelope: Option<&Envelope>,
        plan: Option<&StoredPlan>,
    ) -> Result<(Stack, StackState), Integrity> {
        let state = PROFILE.open(envelope, plan)?;
        let name = envelope.map_or("", |envelope| &envelope.stack);
        let stack = Stack::new(&self.root, name);
        Ok((stack.map_err(|invalid| Integrity::new(invalid.outcome, invalid.message))?, state))
    }
}

impl Default for Local {
    fn default() -> Self {
        Self::new()
    }
}

/// Fails unless the stack exists and has the workload. No name stands for all workloads.
pub(crate) fn check_workload(stack: &Stack, name: &str) -> Result<(), NotFound> {
    if !stack.site().exists() {
        return Err(NotFound::new(Outcome::NothingChanged, "the stack does not exist; apply its plan first"));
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
