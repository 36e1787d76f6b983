//! A generated crate's dependency on the runtime, which can be pinned to an earlier release.
//!
//! - `source.rs` parses and compares pins, each a version, a git revision or a path.
//! - `version_warnings.rs` reports a runtime that may be older than the generator, with the help
//!   of `lock_file.rs`. Cargo refuses an older release, since manifests state the version.
//! - `workspace_pins.rs` reports a pin that changes, or that differs from other crates' pins.
//! - `credentials.rs` reports a token in a pin's URL, and keeps it out of messages.

mod credentials;
mod lock_file;
mod source;
mod version_warnings;
mod workspace_pins;

pub(crate) use self::credentials::mask_credentials;
pub use self::credentials::{credentials_warning, hide_credentials};
pub use self::source::{RuntimeSource, git_repository, is_runtime};
pub(crate) use self::version_warnings::source_of_this_library;
pub use self::version_warnings::{
    check_requirement, is_source_of_generator, names_version, runtime_warning,
};
pub use self::workspace_pins::{PinChange, mixed_runtimes_warning};

/// The packages of the runtime, with what their folders add to that of `counterpart`. That one is
/// last, because the user can add it to a crate for protos.
pub(crate) const RUNTIMES: [(&str, &str); 3] =
    [("counterpart-grpc", "-grpc"), ("counterpart-kube", "-kube"), ("counterpart", "")];
