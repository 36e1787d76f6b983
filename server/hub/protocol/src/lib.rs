//! The parts that a hub and its providers share, and that no contract generates.
//!
//! - [`ControlPlane`] gives kube-rs access to the workspaces of a [kcp](https://kcp.io), and [`kinds`] has the objects of
//!   kcp that both sides use.
//! - [`token`] signs and verifies the tokens with which the hub vouches for a user.
//!
//! ```
//! use counterpart_hub_protocol::{ControlPlane, kinds::Workspace};
//!
//! async fn is_ready(config: kube::Config) -> Result<bool, kube::Error> {
//!     let workspaces = ControlPlane::new(config)?.objects::<Workspace>("root");
//!     Ok(workspaces.get("kedge").await?.ready_cluster().is_some())
//! }
//! ```
//!
//! To write a provider, use the crate `counterpart-provider`, which builds on this one.

mod control_plane;
pub mod kinds;
pub mod token;

pub use self::control_plane::{ControlPlane, create_if_missing, if_found, is_unavailable};
