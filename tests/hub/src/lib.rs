//! A hub on a control plane, for tests.
//!
//! Each [`World`] has an embedded control plane and a hub of its own. With `KUBECONFIG=… cargo xtask test hub`, the
//! worlds take turns on that kcp instead.

#![expect(clippy::unwrap_used, clippy::panic, clippy::missing_panics_doc, reason = "a test fails by a panic")]

mod backend;
mod control_plane;
mod external;
mod program;
mod provider;
mod relay;
mod world;

pub use self::backend::Backend;
pub use self::control_plane::Account;
pub use self::program::Program;
pub use self::provider::{ENTRIES, PROVIDERS, ProviderAccess, SECRETS, WORKSPACES, catalogue_entry};
pub use self::relay::{Relay, Trouble};
pub use self::world::{LEASE, Reply, World, token};
pub use counterpart_test_support::wait::eventually;
