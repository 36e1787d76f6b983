//! Output and exit status of the commands of a service.

use crate::failure::Failure;
use crate::settings::InvalidSettings;
use std::error::Error;
use std::io::{ErrorKind, Write};
use std::process::ExitCode;

/// What a command returns. Pass it to [`exit_code`] at the end of `main`.
pub type CommandResult = Result<ExitCode, CommandError>;

/// Why a command failed. Every [`Error`] converts into it.
#[derive(Debug)]
pub enum CommandError {
    /// Exit status 2.
    InvalidSettings(InvalidSettings),
    /// Exit status 1.
    Failed(Failure),
}

impl From<InvalidSettings> for CommandError {
    fn from(invalid: InvalidSettings) -> Self {
        Self::InvalidSettings(invalid)
    }
}

impl From<Failure> for CommandError {
    fn from(failure: Failure) -> Self {
        Self::Failed(failure)
    }
}

impl<E: Error> From<E> for CommandError {
    fn from(error: E) -> Self {
        Self::Failed(error.into())
    }
}

/// Prints the error, if there is one, and returns the exit status.
pub fn exit_code(result: CommandResult) -> ExitCode {
    #[cfg(feature = "traces")]
    crate::traces::finish();
    let (message, code) = match result {
        Ok(code) => return code,
        Err(CommandError::InvalidSettings(invalid)) => (invalid.to_string(), 2),
        Err(CommandError::Failed(failure)) => (failure.to_string(), 1),
    };
    // If standard error is closed, there is no other place to report to.
    let _ = writeln!(std::io::stderr(), "error: {message}");
    ExitCode::from(code)
}

/// Writes to standard output. A reader that stops early, as `head` does, is not an error.
pub fn print(text: &str) -> CommandResult {
    match std::io::stdout().write_all(text.as_bytes()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(error.into()),
        _ => Ok(ExitCode::SUCCESS),
    }
}
