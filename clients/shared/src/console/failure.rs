//! Results on standard output, errors on standard error, and the exit code.

use std::error::Error;
use std::fmt;
use std::io::{ErrorKind, Write};
use std::process::ExitCode;

/// Why a program ends without success. Every [`Error`] converts into [`Failure::Work`], together
/// with its causes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Failure {
    /// The work failed. Exit code 1.
    Work(String),
    /// The command line or a file is wrong, so that no work was begun. Exit code 2.
    Usage(String),
}

impl Failure {
    pub fn work(message: impl Into<String>) -> Self {
        Self::Work(message.into())
    }

    pub fn usage(message: impl Into<String>) -> Self {
        Self::Usage(message.into())
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Work(message) | Self::Usage(message) => f.write_str(message),
        }
    }
}

impl<E: Error> From<E> for Failure {
    fn from(error: E) -> Self {
        let mut message = error.to_string();
        let mut source = error.source();
        while let Some(cause) = source {
            message.push_str(&format!(": {cause}"));
            source = cause.source();
        }
        Self::Work(message)
    }
}

/// Prints the error, if there is one, and returns the exit code: 0, 1 or 2. Clap uses 2 as well.
pub fn exit_code(result: Result<(), Failure>) -> ExitCode {
    let Err(failure) = result else { return ExitCode::SUCCESS };
    // If standard error is closed, there is no other place to report to.
    let _ = writeln!(std::io::stderr(), "error: {failure}");
    ExitCode::from(match failure {
        Failure::Work(_) => 1,
        Failure::Usage(_) => 2,
    })
}

/// Writes to standard output. A reader that stops early, as `head` does, is not an error.
pub fn print(text: &str) -> Result<(), Failure> {
    match std::io::stdout().write_all(text.as_bytes()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(error.into()),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_is_printed_with_its_causes() {
        let cause = std::io::Error::new(ErrorKind::NotFound, "no such folder");
        let error = std::io::Error::other(Wrapped(cause));
        assert_eq!(Failure::from(error), Failure::work("the state cannot be read: no such folder"));
    }

    #[derive(Debug)]
    struct Wrapped(std::io::Error);

    impl fmt::Display for Wrapped {
        fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("the state cannot be read")
        }
    }

    impl Error for Wrapped {
        fn source(&self) -> Option<&(dyn Error + 'static)> {
            Some(&self.0)
        }
    }
}
