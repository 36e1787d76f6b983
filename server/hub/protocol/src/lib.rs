//! The parts that a hub and its providers share, and that no contract generates.
//!
//! - [`ControlPlane`] gives kube-rs access to the workspaces of a [kcp](https://kcp.io), and
//!   [`kinds`] has the objects of kcp that both sides use.
//! - [`ControlPlane::follow_endpoints`] and [`watch_objects`] keep up with shards, restarts and
//!   expired watches.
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

mod connection;
mod control_plane;
mod endpoints;
mod errors;
pub mod kinds;
mod kubeconfig;
mod pace;
mod pass_through;
mod public_paths;
pub mod token;
mod watch;

pub use self::control_plane::{ControlPlane, create_if_missing, if_found};
pub use self::endpoints::VirtualWorkspace;
pub use self::errors::{error_text, is_unavailable};
pub use self::kubeconfig::InvalidKubeconfig;
pub use self::public_paths::{INVALID_PREFIX, PUBLIC_PATHS, has_invalid_prefix};
pub use self::watch::{is_watch, watch_config, watch_objects};
