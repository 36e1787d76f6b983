//! Finds `tofu`, and decides its environment.

use std::ffi::{OsStr, OsString};
use std::fmt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use tokio::process::Command;

use crate::error::{AtPath, Error};
use crate::layout::Layout;
use crate::unrecorded::RecoveryCommand;
use crate::workspace::Workspace;

/// Prefixes of our variables that are not passed on. OpenTofu's providers would take those of
/// go-plugin for their own. The others would change the plan, move the state, log secrets or delay
/// the writing of the state: OpenTofu crashes if that interval is below its default.
const WITHHELD: &[&str] = &[
    "PLUGIN_",
    "TF_CLI_ARGS",
    "TF_DATA_DIR",
    "TF_LOG",
    "TF_STATE_PERSIST_INTERVAL",
    "TF_WORKSPACE",
];

/// The program `tofu`.
#[derive(Clone)]
pub struct Tofu {
    pub(crate) program: PathBuf,
    pub(crate) lock_wait: Duration,
    pub(crate) own_files: Vec<PathBuf>,
    pub(crate) layout: Layout,
    pub(crate) recovery_command: RecoveryCommand,
    environment: Vec<(OsString, OsString)>,
}

impl Tofu {
    /// The program that `COUNTERPART_TOFU` names, or else `tofu` in `PATH`.
    pub fn find() -> Result<Self, Error> {
        let named = std::env::var_os("COUNTERPART_TOFU").filter(|value| !value.is_empty());
        Self::at(named.unwrap_or_else(|| "tofu".into()))
    }

    /// The program with this path, or with this name in `PATH`.
    pub fn at(program: impl AsRef<Path>) -> Result<Self, Error> {
        let program = program.as_ref();
        let found = which::which(program)
            .map_err(|_| Error::NotInstalled(program.display().to_string()))?;
        let program = std::path::absolute(&found).at(&found)?;
        Ok(Self {
            program,
            lock_wait: Duration::from_mins(1),
            own_files: Vec::new(),
            layout: Layout::default(),
            recovery_command: RecoveryCommand::default(),
            environment: Vec::new(),
        })
    }

    /// Adds a variable to the environment of OpenTofu and of the user's commands.
    #[must_use]
    pub fn env(mut self, name: impl Into<OsString>, value: impl Into<OsString>) -> Self {
        self.environment.push((name.into(), value.into()));
        self
    }

    /// Sets how long [`open`](Self::open) waits for another operation. The default is one minute.
    #[must_use]
    pub fn wait_for_lock(mut self, limit: Duration) -> Self {
        self.lock_wait = limit;
        self
    }

    /// Names the files and folders that the caller writes. If they are in the folder of a module,
    /// they make no difference to a [`Fingerprint`](crate::Fingerprint).
    #[must_use]
    pub fn with_own_files(mut self, paths: impl IntoIterator<Item = PathBuf>) -> Self {
        self.own_files.extend(paths);
        self
    }

    /// Sets the layout of the instances that it opens. Give [`Layout::Checkout`] to each new one.
    #[must_use]
    pub fn with_layout(mut self, layout: Layout) -> Self {
        self.layout = layout;
        self
    }

    /// Sets the command that errors recommend when the instance has unrecorded resources.
    #[must_use]
    pub fn with_recovery_command(mut self, command: RecoveryCommand) -> Self {
        self.recovery_command = command;
        self
    }

    /// Creates and locks the folder of an instance, and copies the module into it. The folder holds
    /// the state.
    ///
    /// The lock lasts until the workspace is dropped and its last `tofu` has ended, even if this
    /// process is killed.
    pub async fn open(&self, module: &Path, folder: &Path) -> Result<Workspace, Error> {
        Workspace::open(self.clone(), module, folder).await
    }

    /// The real paths of the caller's files. One that contains a module would hide all its files,
    /// and is skipped.
    pub(crate) fn own_files_among(&self, modules: &[PathBuf]) -> Vec<PathBuf> {
        let real = |own: &PathBuf| own.canonicalize().or_else(|_| std::path::absolute(own)).ok();
        let paths = self.own_files.iter().filter_map(real);
        paths.filter(|own| !modules.iter().any(|module| module.starts_with(own))).collect()
    }

    pub(crate) fn command(&self, program: &Path) -> Command {
        let mut command = Command::new(program);
        for (name, _) in std::env::vars_os() {
            if WITHHELD.iter().any(|prefix| name.as_encoded_bytes().starts_with(prefix.as_bytes()))
            {
                command.env_remove(name);
            }
        }
        command.envs(self.environment.iter().cloned());
        command
    }

    /// The value that the environment gives to a variable of the module.
    pub(crate) fn preset(&self, variable: &str) -> Option<String> {
        self.variable(&format!("TF_VAR_{variable}"))
    }

    /// A variable of OpenTofu's environment.
    pub(crate) fn variable(&self, name: &str) -> Option<String> {
        let added =
            self.environment.iter().rfind(|(added, _)| added.as_os_str() == OsStr::new(name));
        added.map(|(_, value)| value.clone()).or_else(|| std::env::var_os(name))?.into_string().ok()
    }
}

impl fmt::Debug for Tofu {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Tofu").field("program", &self.program).finish_non_exhaustive()
    }
}
