//! A generated crate's dependency on the runtime, which can be pinned to an earlier release.
//!
//! - `source.rs` parses and compares pins, each a version, a git revision or a path.
//! - `older_runtime.rs` finds the release that Cargo will use, with the help of `lock_file.rs`.
//! - `version_warnings.rs` refuses a runtime that's older than the generator.
//! - `workspace_pins.rs` reports a pin that changes, or that differs from other crates' pins.
//! - `credentials.rs` reports a token in a pin's URL, and keeps it out of messages.

mod credentials;
mod lock_file;
mod older_runtime;
mod source;
mod version_warnings;
mod workspace_pins;

pub(crate) use self::credentials::mask_credentials;
pub use self::credentials::{credentials_warning, hide_credentials};
use self::older_runtime::OlderRuntime;
pub(crate) use self::older_runtime::is_held_back;
pub use self::source::{RuntimeSource, git_repository, is_runtime};
pub use self::version_warnings::{
    check_runtime, check_runtime_source, is_source_of_generator, names_version, runtime_warning,
};
pub(crate) use self::version_warnings::{check_runtime_with_caps, source_of_this_library};
pub(crate) use self::workspace_pins::VersionCaps;
pub use self::workspace_pins::{PinChange, mixed_runtimes_warning};

/// The packages of the runtime, with what their folders add to that of `counterpart`. That one is
/// last, because the user can add it to a crate for protos.
pub(crate) const RUNTIMES: [(&str, &str); 4] = [
    ("counterpart-grpc", "-grpc"),
    ("counterpart-kube", "-kube"),
    ("counterpart-kube-any-version", "-kube/any-version"),
    ("counterpart", ""),
];
