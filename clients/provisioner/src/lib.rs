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

mod adoption;
mod apply;
mod batch;
mod call;
mod control_plane;
mod details;
mod error;
mod extension;
mod files;
mod fingerprint;
mod inspect;
mod judge;
mod loss;
mod moves;
mod plan;
mod proposal;
mod propose;
mod protection;
mod reference;
mod remote;
mod resource;
mod safeguards;
mod saved_plan;
mod secrets;
mod sensitive;
mod stale;
mod state;
mod unchanged_outputs;
mod versions;

pub use self::adoption::Replacement;
pub use self::apply::ChangeOutcome;
pub use self::call::{OnFailure, Polling};
pub use self::control_plane::{ControlPlane, Inspected, Options, Plan};
pub use self::details::Details;
pub use self::error::ControlError;
pub use self::files::{Application, Catalogue, Files, InvalidFiles, ResourceType, read_files};
pub use self::inspect::{DAMAGE, Inspection};
pub use self::loss::Effect;
pub use self::moves::Move;
pub use self::plan::{Difference, PlannedChange, Presence, Reason};
pub use self::proposal::{Proposal, ProtectionChange, Rename, Scope};
pub use self::protection::Protection;
pub use self::resource::{Pair, Resource, ResourceKey, Settings};
pub use self::saved_plan::SavedPlan;
pub use self::secrets::mask_secrets;
pub use self::state::{Progress, Record};
pub use self::versions::Rollback;
