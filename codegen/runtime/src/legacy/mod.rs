//! Earlier names of renamed items, and the support for code with the interface `legacy`. See
//! `docs/upgrading.md`.
//!
//! Each module here is re-exported by the public module of the same name.

#![allow(deprecated, reason = "the items refer to each other")]

pub(crate) mod root;

#[cfg(any(feature = "client", feature = "server"))]
pub(crate) mod message;

#[cfg(feature = "client")]
pub(crate) mod client;

#[cfg(feature = "server")]
pub(crate) mod server;
