//! A hub on a control plane, for tests.
//!
//! Each [`World`] has a hub and a control plane to itself: an embedded one, or a kcp if `KCP_BIN`
//! names the program or `COUNTERPART_TEST_KUBECONFIG` a running one. See `docs/hub/testing.md`.

#![allow(
    clippy::unwrap_used,
    clippy::panic,
    clippy::missing_panics_doc,
    reason = "a test fails by a panic"
)]

mod backend;
mod control_plane;
mod host;
mod leftovers;
mod program;
mod provider;
mod relay;
mod wait;
mod world;

pub use self::backend::Backend;
pub use self::control_plane::Account;
pub use self::host::external_turn;
pub use self::program::Program;
pub use self::provider::{
    ENTRIES, PROVIDERS, ProviderAccess, SECRETS, WORKSPACES, catalogue_entry,
};
pub use self::relay::{Relay, Trouble};
pub use self::wait::eventually;
pub use self::world::{LEASE, Reply, World, can_restart, token};
pub use counterpart_test_support::identity::Identity;
