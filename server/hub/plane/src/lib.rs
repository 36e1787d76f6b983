//! An embedded control plane that answers like [kcp](https://docs.kcp.io), for trying and testing.
//!
//! It speaks HTTP, so clients and controllers do not notice the difference: workspaces, API exports
//! and bindings, custom kinds with validation, watches, server-side apply, service accounts and
//! roles. `docs/hub/embedded-control-plane.md` lists what it leaves out. It has no TLS and no
//! replication: use a real kcp for everything that matters.
//!
//! ```
//! # async fn example() -> std::io::Result<()> {
//! use counterpart_plane::{Plane, Settings};
//!
//! let plane = Plane::start(Settings::default()).await?;
//! println!("{}/clusters/root is ready for {}", plane.url(), plane.admin_token());
//! # Ok(())
//! # }
//! ```

mod access;
mod admission;
mod controllers;
mod discovery;
mod failure;
mod http;
mod json;
mod kind;
mod list;
mod names;
mod ownership;
mod patch;
mod plane;
mod request;
mod review;
mod roles;
mod schema;
mod scope;
mod selector;
mod state;
mod store;
mod table;
mod versions;
mod watch;
mod write;

pub use self::plane::{Plane, Settings};
