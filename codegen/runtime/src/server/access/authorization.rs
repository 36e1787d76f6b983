//! Authorization checks.

use crate::message::Write;
use std::fmt;
use std::pin::Pin;

/// A permission to check for a single object.
#[derive(Debug, Clone, Copy)]
pub struct Check<'a> {
    /// The object type.
    pub object: &'static str,
    /// The object ID.
    pub id: &'a str,
    /// The required permission.
    pub permission: &'static str,
    /// The operation that needs the permission.
    pub operation: &'static str,
}

/// A permission to check for several objects.
#[derive(Debug, Clone, Copy)]
pub struct RowCheck<'a> {
    /// The object type.
    pub object: &'static str,
    /// The object IDs, in row order.
    pub ids: &'a [String],
    /// The required permission.
    pub permission: &'static str,
    /// The operation that needs the permission.
    pub operation: &'static str,
}

/// The error returned when a backend needed for an access decision is unreachable. The reason is
/// logged, but not sent to the caller.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unavailable(String);

impl Unavailable {
    /// Creates the error with a reason to log.
    pub fn new(reason: impl Into<String>) -> Self {
        Self(reason.into())
    }
}

impl fmt::Display for Unavailable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Unavailable {}

/// The problem with which an authorization check denies access.
pub struct Denial(pub(crate) Option<Box<dyn Write + Send>>);

/// Denies access with this problem.
pub fn deny(problem: impl Write + Send + 'static) -> Denial {
    Denial(Some(Box::new(problem)))
}

/// The future of an authorization check.
pub type CheckFuture<'a> = Pin<Box<dyn Future<Output = Result<(), Denial>> + Send + 'a>>;
/// The future of a check of several objects, with a decision for each of them.
pub type RowCheckFuture<'a> =
    Pin<Box<dyn Future<Output = Result<Vec<bool>, Unavailable>> + Send + 'a>>;
