//! The hub on a control plane, with providers and tenants.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod browser;
mod catalogue;
mod deletion;
mod mcp;
mod portal;
mod replicas;
mod sdk;
mod template;

mod converge;
mod enablement;
mod pairs;
mod provision;
mod proxies;
