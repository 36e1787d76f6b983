//! Write a provider: a program that adds an API, a user interface and tools to a platform with a
//! Counterpart hub.
//!
//! `counterpart new greetings --template provider` creates a complete one. The smallest has only a
//! backend:
//!
//! ```no_run
//! use axum::{Router, routing::get};
//! use counterpart_provider::{Caller, Manifest};
//!
//! const ENTRY: &str = "
//! metadata: { name: hello }
//! spec: { displayName: Hello, backend: { url: 'http://hello.kedge.svc:8081' } }
//! ";
//!
//! fn main() -> std::process::ExitCode {
//!     counterpart_provider::run(Manifest::new(ENTRY, &[]), |_provider| {
//!         Router::new().route("/", get(async |caller: Caller| format!("Hello, {}", caller.user)))
//!     })
//! }
//! ```
//!
//! [`run`] gives the program two commands:
//!
//! - `init` creates the API of the provider in the control plane, and enters the catalogue:
//!   [`Provider::bootstrap_with`].
//! - `serve` serves the routes, and sends heartbeats to the hub: [`Provider::serve_with`]. It is
//!   the default.
//!
//! [`Provider::control`] runs a controller for the objects of all tenants, [`Caller`] is the
//! verified user of a request, and [`mcp`] serves tools for AI assistants. This crate has no
//! features.

#![warn(missing_docs)]

mod backend;
mod bootstrap;
mod command;
mod controller;
mod entry;
mod error;
mod files;
mod heartbeat;
mod keys;
mod manifest;
mod provider;
mod readiness;
mod schemas;
mod shards;

pub use self::backend::{Caller, mcp};
pub use self::bootstrap::BootstrapOptions;
pub use self::command::run;
pub use self::error::Error;
pub use self::heartbeat::Hub;
pub use self::manifest::Manifest;
pub use self::provider::Provider;
pub use counterpart_hub_protocol::token::Tenant;
pub use {k8s_openapi, kube, rmcp};
