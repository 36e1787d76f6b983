//! Write a provisioner: a service that creates, changes and removes resources for a control plane.
//!
//! Implement [`Resource`] for each type of resource, and pass it to [`run`]. The starter implements
//! the rest of the provisioner API 0.2.0: it validates requests, dispatches by kind and type,
//! reports a result for each change, continues slow work in the background and after a restart, and
//! keeps all texts within their limits.
//!
//! ```no_run
//! use std::process::ExitCode;
//!
//! use counterpart_provisioner_starter::{Failure, Kind, Provisioner, Resource, Target, run};
//! use serde::{Deserialize, Serialize};
//!
//! /// Notes in a folder, one file for each.
//! struct Notes;
//!
//! #[derive(Serialize, Deserialize)]
//! struct Settings {
//!     text: String,
//! }
//!
//! impl Resource for Notes {
//!     const KIND: Kind = Kind::ManagedResource;
//!     const TYPE: &'static str = "note";
//!     type Settings = Settings;
//!     type Outputs = ();
//!
//!     async fn apply(&self, target: &Target, settings: Settings) -> Result<(), Failure> {
//!         Ok(std::fs::write(target.safe_name(), settings.text)?)
//!     }
//!
//!     async fn remove(&self, target: &Target) -> Result<(), Failure> {
//!         if std::fs::exists(target.safe_name())? {
//!             std::fs::remove_file(target.safe_name())?;
//!         }
//!         Ok(())
//!     }
//!
//!     async fn inspect(&self, target: &Target) -> Result<Option<Settings>, Failure> {
//!         if !std::fs::exists(target.safe_name())? {
//!             return Ok(None);
//!         }
//!         Ok(Some(Settings { text: std::fs::read_to_string(target.safe_name())? }))
//!     }
//! }
//!
//! fn main() -> ExitCode {
//!     run(async |()| Ok(Provisioner::new().with(Notes)))
//! }
//! ```

#![warn(missing_docs)]

mod authentication;
mod batch;
mod details;
mod dynamic;
mod effect;
mod engine;
mod fingerprint;
mod operations;
mod outcome;
mod program;
mod provisioner_service;
mod readiness;
mod resource;
mod resource_type;
mod secret_url;
mod settings;
mod target;
mod text;
mod token;
mod turns;

/// The generated code of the provisioner API, with its client for tests.
pub use ::provisioner as api;
pub use ::provisioner::types::Kind;
pub use counterpart_process::Failure;
pub use details::Details;
pub use dynamic::{DynamicResource, Inspected, Planned};
pub use effect::Effect;
pub use operations::Operations;
pub use program::{ServerFlags, default_database, run};
pub use provisioner_service::Provisioner;
pub use readiness::Readiness;
pub use resource::{DAMAGE, Resource};
pub use secret_url::{InvalidSecretUrl, SecretUrl};
pub use target::Target;
pub use token::{Token, TokenFlag};

/// Parses the command line of this process, with the file of settings that `--config` names.
///
/// # Errors
///
/// The file cannot be read, or has an invalid setting.
// Not a re-export, which cargo-semver-checks would take for a removal.
pub fn parse<C: clap::Parser>() -> Result<C, counterpart_process::settings::InvalidSettings> {
    counterpart_process::settings::parse()
}
