//! An example provider that manages greetings.
//!
//! Tenants create `Greeting` objects with `kubectl`, the web UI in `ui/`, or an AI assistant. The
//! controller then writes a message to each object's status. The Rust types live in the `api`
//! crate, which is generated from `crds/`.

mod backend;
mod controller;
mod tools;

use api::Greeting;
use axum::Router;
use counterpart_provider::{Manifest, Provider, mcp};

/// Returns the catalog entry and resource definitions for the `init` command to register.
pub fn manifest() -> Manifest {
    Manifest::new(include_str!("../manifest.yaml"), &[Greeting::DEFINITION])
}

/// Spawns the controller and returns the router for the `serve` command.
pub fn start(provider: &Provider) -> Router {
    tokio::spawn(provider.clone().control(controller::reconcile));
    backend::routes().route("/mcp", mcp(tools::Tools))
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_manifest_is_valid() {
        assert_eq!(super::manifest().check().map_err(|error| error.to_string()), Ok(()));
    }
}
