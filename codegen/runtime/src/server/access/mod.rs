//! Decides who the caller is, and what the caller may do.
//!
//! `security.rs` finds the credentials, from which an authenticator makes a `caller.rs`.
//! `cross_site.rs` keeps other sites from using them. `authorization.rs` checks permissions, and
//! `signature.rs` the signature of a body. `challenge.rs` adds `WWW-Authenticate` to a 401 that
//! has none.

pub(super) mod authorization;
pub(super) mod caller;
pub(super) mod challenge;
pub(super) mod cross_site;
pub(super) mod security;
pub(super) mod signature;
