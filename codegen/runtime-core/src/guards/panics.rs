//! Catches a panic in the application's code, so that it only fails its own call.

use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// A panic that was caught. Its message is for the log, and never for the caller.
#[derive(Debug)]
pub struct Panic(Box<dyn Any + Send>);

impl Panic {
    /// Returns the text that was passed to `panic!`.
    pub fn message(&self) -> &str {
        let literal = self.0.downcast_ref::<&str>().copied();
        let formatted = || self.0.downcast_ref::<String>().map(String::as_str);
        literal.or_else(formatted).unwrap_or("a panic without a message")
    }
}

/// Runs `work`, such as one poll of a handler. Don't resume what has panicked.
#[inline]
pub fn catch<T>(work: impl FnOnce() -> T) -> Result<T, Panic> {
    catch_unwind(AssertUnwindSafe(work)).map_err(Panic)
}
