//! Settings of the hub.
//!
//! `flags` declares flags and variables, and `parse` turns their text into [`Settings`].

mod flags;
mod options;
mod parse;

pub(crate) use self::flags::{ControlPlaneFlag, Hub, ServeFlags};
pub use self::options::Options;

use crate::catalogue::AddressPolicy;
use counterpart_identity::{ExpectedClaims, KeySource, PrincipalTypeClaim};
use counterpart_process::{Limits, LogFormat};
use std::net::SocketAddr;
use std::path::PathBuf;

/// Everything that a hub needs to start.
#[derive(Debug, Clone)]
pub struct Settings {
    /// The server listens on the first of these addresses that can be bound.
    pub listen: Vec<SocketAddr>,
    /// The kubeconfig of an administrator of the control plane.
    pub kubeconfig: PathBuf,
    /// The keys that verify users' tokens.
    pub keys: KeySource,
    pub expected: ExpectedClaims,
    pub principal_type: PrincipalTypeClaim,
    /// The URL of the control plane for providers. `None` selects that of the kubeconfig.
    pub provider_server_url: Option<String>,
    /// The hosts that providers may name as their addresses.
    pub provider_hosts: AddressPolicy,
    pub log: LogFormat,
    pub limits: Limits,
}
