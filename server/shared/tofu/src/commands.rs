//! The user's commands for what OpenTofu cannot do.

use std::path::Path;
use std::process::Stdio;

use serde::{Deserialize, Serialize};
use tokio::process::Command;

use crate::error::Error;
use crate::process::Lifeline;
use crate::workspace::Workspace;

/// The environment variable with the file that `backup` writes and `restore` reads.
pub const BACKUP_FILE: &str = "COUNTERPART_BACKUP_FILE";

/// Optional commands, as a part of settings. Each is a program with its arguments; no shell reads
/// them.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Commands {
    /// Prints the log.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub logs: Option<Vec<String>>,
    /// Runs the command in its further arguments.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exec: Option<Vec<String>>,
    /// Writes the data to [`BACKUP_FILE`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub backup: Option<Vec<String>>,
    /// Reads the data from [`BACKUP_FILE`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub restore: Option<Vec<String>>,
}

impl Workspace {
    /// Prepares a command in the user's module, with each output in a variable such as
    /// `TOFU_OUTPUT_URL`.
    ///
    /// It has no input, and is killed when it is dropped. It does not hold the lock.
    pub fn command(&self, words: &[String]) -> Result<Command, Error> {
        let Some((program, arguments)) = words.split_first() else {
            return Err(Error::Command(
                "the command is empty; it needs at least a program".to_owned(),
            ));
        };
        let program = if program.contains('/') {
            self.module.join(program)
        } else {
            Path::new(program).to_owned()
        };
        let mut command = self.tofu.command(&program);
        command.args(arguments).current_dir(&self.module).stdin(Stdio::null()).kill_on_drop(true);
        for (name, output) in self.outputs()? {
            let name = name
                .to_ascii_uppercase()
                .replace(|character: char| !character.is_ascii_alphanumeric(), "_");
            command.env(format!("TOFU_OUTPUT_{name}"), output.text());
        }
        Ok(command)
    }

    /// Runs a command to its end, and returns its standard output, which is not redacted.
    ///
    /// A cancellation ends the command and the processes that it has started.
    pub async fn run(&mut self, mut command: Command) -> Result<Vec<u8>, Error> {
        self.canceller.check()?;
        let program = Path::new(command.as_std().get_program()).display().to_string();
        let failed =
            |error: std::io::Error| Error::Command(format!("`{program}` cannot be run: {error}"));
        let child = command
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .process_group(0)
            .spawn()
            .map_err(failed)?;
        let lifeline = Lifeline::terminating(&child)?;
        let output = tokio::select! {
            output = child.wait_with_output() => output.map_err(failed)?,
            () = self.canceller.cancelled() => return Err(Error::Cancelled),
        };
        lifeline.release().await;
        if output.status.success() {
            return Ok(output.stdout);
        }
        let errors = self.redact(&String::from_utf8_lossy(&output.stderr));
        let lines: Vec<&str> = errors.lines().collect();
        let end = lines[lines.len().saturating_sub(10)..].join("\n");
        Err(Error::Command(format!("`{program}` failed ({}): {end}", output.status)))
    }
}
