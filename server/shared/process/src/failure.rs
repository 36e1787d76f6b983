//! Errors that end a command.

use std::error::Error;
use std::fmt;
use std::path::Path;

/// An error as one line of text, together with its causes.
///
/// Every [`Error`] converts into it, so functions of a command can use `?` on anything.
#[derive(Debug)]
pub struct Failure(String);

impl Failure {
    pub fn new(message: impl Into<String>) -> Self {
        Self(message.into())
    }

    /// An error about a file. The message begins with the path.
    pub fn in_file(path: &Path, error: &dyn Error) -> Self {
        Self(format!("`{}`: {}", path.display(), with_causes(error)))
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl<E: Error> From<E> for Failure {
    fn from(error: E) -> Self {
        Self(with_causes(&error))
    }
}

/// The message of an error and those of its causes, in one line.
///
/// Often only the last cause tells an unknown certificate authority from a refused connection. A
/// cause that the line contains already is skipped, since the layers of libraries such as tonic
/// repeat each other's messages.
pub fn with_causes(error: &dyn Error) -> String {
    let mut message = error.to_string();
    for cause in
        std::iter::successors(error.source(), |&cause| cause.source()).map(ToString::to_string)
    {
        if !message.contains(&cause) {
            message = format!("{message}: {cause}");
        }
    }
    message
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug)]
    struct Layer(&'static str, Option<Box<Layer>>);

    impl fmt::Display for Layer {
        fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str(self.0)
        }
    }

    impl Error for Layer {
        fn source(&self) -> Option<&(dyn Error + 'static)> {
            Some(self.1.as_deref()?)
        }
    }

    #[test]
    fn each_cause_is_shown_once() {
        let wrap = |cause, message| Layer(message, Some(Box::new(cause)));
        let error = ["cannot connect", "cannot connect", "the call failed"]
            .into_iter()
            .fold(Layer("refused", None), wrap);
        assert_eq!(with_causes(&error), "the call failed: cannot connect: refused");
    }
}
