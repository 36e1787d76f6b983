//! Runs an unchanged OpenTofu module with the real `tofu`, version 1.11 or later.
//!
//! Each instance of a module has a folder with a copy of the module and the state. [`Tofu::open`]
//! locks that folder for one operation:
//!
//! ```no_run
//! use std::path::Path;
//!
//! use counterpart_tofu::{Effect, Error, Tofu, Variables};
//!
//! async fn update(variables: &Variables) -> Result<(), Error> {
//!     let mut workspace = Tofu::find()?.open(Path::new("modules/database"), Path::new("instances/shop")).await?;
//!     let plan = workspace.plan(variables).await?;
//!     if plan.effect() != Effect::DeletesData {
//!         workspace.apply(&plan).await?;
//!     }
//!     Ok(())
//! }
//! ```

mod commands;
mod corrections;
mod encryption;
mod error;
mod fingerprint;
mod folder;
mod foreign_state;
mod import;
mod layout;
mod local_states;
mod messages;
mod pins;
mod plan;
mod plan_text;
mod process;
mod program;
mod recovery;
mod secret_settings;
mod secrets;
mod snapshot;
mod state;
mod state_file;
mod unrecorded;
mod variables;
mod workspace;

pub use commands::{BACKUP_FILE, Commands};
pub use corrections::DraftAbsence;
pub use error::{Error, Problem};
pub use fingerprint::Fingerprint;
pub use import::{DraftImport, ImportedObject, Owner};
pub use layout::Layout;
pub use local_states::local_states;
pub use messages::Event;
pub use pins::Pins;
pub use plan::{Action, Change, Effect, Plan};
pub use process::Canceller;
pub use program::Tofu;
pub use secret_settings::SecretSettings;
pub use snapshot::{Snapshot, check_unambiguous, is_configuration, is_skipped};
pub use state::{Import, Output, Outputs, State};
pub use unrecorded::{RecoveryCommand, Unrecorded, check_recorded};
pub use variables::{Variable, Variables, texts};
pub use workspace::Workspace;
