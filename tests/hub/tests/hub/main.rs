//! The hub on a control plane, with providers and tenants.

mod access;
mod bootstrap;
mod browser;
mod catalogue;
mod changes;
mod charts;
mod clusters;
mod converge;
mod deletion;
mod delivery;
mod enablement;
mod forwarding;
mod lifecycle;
mod mcp;
mod pairs;
mod portal;
mod provision;
mod proxies;
mod replicas;
mod resilience;
mod sdk;
mod settings;
mod shards;
mod sign_in;
mod streams;
mod template;
