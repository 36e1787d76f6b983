//! A provider of greetings.
//!
//! Tenants create `Greeting` objects with `kubectl`, on the page in `ui`, or through an AI
//! assistant. The controller writes a message into each. The crate `api` has the types, which are
//! generated from the folder `crds`.

mod backend;
mod controller;
mod tools;

use api::Greeting;
use axum::Router;
use counterpart_provider::{Manifest, Provider, mcp};

/// The catalogue entry and the kinds that `init` creates.
pub fn manifest() -> Manifest {
    Manifest::new(include_str!("../manifest.yaml"), &[Greeting::DEFINITION])
}

/// Starts the controller, and returns the routes for `serve`.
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
