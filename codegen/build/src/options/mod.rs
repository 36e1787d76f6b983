//! The builder methods and checks for [`Build`](crate::Build)'s options, with one file per feature.
//!
//! An option that would have no effect is refused rather than ignored. `checks.rs` lists the
//! checks. `applicability.rs` says which contract languages each simple option applies to, and runs
//! the language's checks on paths. `rust_path.rs` validates the Rust paths that options put into
//! generated code.

pub(crate) mod applicability;
pub(crate) mod checks;
pub(crate) mod custom_types;
pub(crate) mod extern_schemas;
mod idempotent;
mod kubernetes;
mod naming;
mod package;
mod pagination;
mod portable_openapi;
#[cfg(feature = "progenitor")]
pub(crate) mod progenitor;
pub(crate) mod prost;
mod proto_paths;
pub(crate) mod query_method;
pub(crate) mod rust_path;
pub(crate) mod sdk;
pub(crate) mod undeclared_properties;
pub(crate) mod warnings;

use std::fmt;

/// The error returned when a [`Build`](crate::Build) has invalid inputs or options. The message
/// refers to options by their CLI flags.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UsageError(pub(crate) String);

impl fmt::Display for UsageError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for UsageError {}

impl From<UsageError> for String {
    fn from(error: UsageError) -> Self {
        error.0
    }
}

fn without_effect(flag: &str, subject: &dyn fmt::Display) -> UsageError {
    UsageError(format!("`{flag}` has no effect on {subject}; remove it"))
}

/// Fails if there are any messages, with one per line.
fn fail_with(messages: &[String]) -> Result<(), UsageError> {
    if messages.is_empty() { Ok(()) } else { Err(UsageError(messages.join("\n"))) }
}
