//! A control plane for [provisioners](provisioner).
//!
//! An application file declares resources, and a catalogue names the provisioner of each type. [`ControlPlane::plan`] asks
//! the provisioners for the present state and computes the changes, and [`ControlPlane::apply`] makes them. The program
//! `counterpart-control` does this on the command line:
//!
//! ```text
//! files ──▶ inspect ──▶ compare ──▶ plan ──▶ confirm ──▶ apply ──▶ poll ──▶ judge ──▶ state
//! ```
//!
//! Every change is recorded before it is sent. If the process is killed, [`ControlPlane::resume`] continues with the
//! operations that provisioners have accepted, and changes without a known outcome are applied again.

mod apply;
mod call;
mod control_plane;
mod files;
mod inspect;
mod judge;
mod plan;
mod reference;
mod resource;
mod state;

pub use self::apply::ChangeOutcome;
pub use self::call::{OnFailure, Polling};
pub use self::control_plane::{ControlPlane, Inspected, Options, Plan};
pub use self::files::{Application, Catalogue, InvalidFiles, ResourceType, read_files};
pub use self::inspect::Inspection;
pub use self::plan::{Difference, PlannedChange, Reason};
pub use self::resource::{Pair, Resource, ResourceKey, Settings};
pub use self::state::{Progress, Record};
