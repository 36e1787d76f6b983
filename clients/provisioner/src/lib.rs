//! A control plane for [provisioners](provisioner).
//!
//! An application file declares resources, and a catalogue names the provisioner of each type.
//! [`ControlPlane::propose`] asks the provisioners for the present state and computes the changes,
//! and [`ControlPlane::execute`] makes them. The program `counterpart-control` does this on the
//! command line:
//!
//! ```text
//! files ──▶ move ──▶ inspect ──▶ compare ──▶ plan ──▶ confirm ──▶ apply ──▶ poll ──▶ judge ──▶ state
//! ```
//!
//! Every change is recorded before it is sent. If the process is killed, [`ControlPlane::resume`]
//! continues with the operations that provisioners have accepted, and changes without a known
//! outcome are applied again.

// `protocol`, `planning`, `control_plane` and `applying` build on each other in that order, and all
// use the remaining modules. `cargo xtask tidy` rejects imports in the other direction.
mod applying;
mod batch;
mod control_plane;
mod error;
mod files;
mod moves;
mod planning;
mod protection;
mod protocol;
mod reference;
mod resource;
mod secrets;
mod state;

pub use self::applying::adoption::Replacement;
pub use self::applying::apply::ChangeOutcome;
pub use self::applying::versions::Rollback;
pub use self::control_plane::{ControlPlane, Inspected};
pub use self::error::ControlError;
pub use self::files::{Application, Catalogue, Files, InvalidFiles, ResourceType};
pub use self::moves::Move;
pub use self::planning::loss::Effect;
pub use self::planning::plan::{Difference, PlannedChange, Presence, Reason};
pub use self::planning::proposal::{Plan, Proposal, ProtectionChange, Rename, Scope};
pub use self::planning::saved_plan::SavedPlan;
pub use self::protection::Protection;
pub use self::protocol::call::{OnFailure, Polling};
pub use self::protocol::extension::Details;
pub use self::protocol::inspect::{DAMAGE, Inspection};
pub use self::protocol::remote::Options;
pub use self::resource::{MASK, Pair, Resource, ResourceKey, Settings};
pub use self::secrets::mask_secrets;
pub use self::state::{Progress, Record};
