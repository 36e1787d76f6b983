//! Code that several test suites share.
//!
//! - [`examples`]: the request and response examples of a contract, from
//!   `contracts/<name>/examples`.
//! - [`cargo`]: runs cargo on generated crates and reads the compiler's errors.
//! - [`drift`]: checks a table of contract changes against the compiler errors that each one must
//!   cause.
//! - `charts`: renders Helm charts and starts their containers, with the feature of this name.
//! - [`chromium`]: the command for a headless browser.
//! - `collector`: receives traces over OTLP, with the feature `traces`.
//! - [`components`]: programs and documents that are not part of this repository.
//! - [`corpus`]: a sample of the public OpenAPI documents.
//! - [`gitea`]: a Gitea server for a test.
//! - `identity`: a private authority, with the feature `certificates`.
//! - [`issuer`]: an authorization server for client credentials.
//! - [`markdown`]: the code in Markdown files.
//! - [`namespace`]: a small disk that only one test sees.
//! - [`nginx`]: a reverse proxy for a test.
//! - [`ports`]: reserves a port for a program.
//! - `postgres`: a PostgreSQL server for a test, with a standby or a PgBouncer.
//! - [`spicedb`]: a SpiceDB server for a test.
//! - `tofu`: OpenTofu with providers that work offline.
//! - `tofu_faults`: fills the disk or stops a system at each phase of an apply.
//! - `traefik`: restarts servers under load behind a load balancer.
//! - [`programs`]: finds and starts the programs under test.
//! - [`sandbox`]: runs commands outside the workspace, with the packaged crates in place of
//!   crates.io.
//! - [`dependencies`]: saves other workspaces from compiling third-party crates again.
//! - [`random`]: seeded choices, and the sizes of samples.
//! - [`records`]: records the errors that servers send during one test.
//! - [`wait`]: waits for a condition.
//! - [`connection`]: an HTTP/1.1 client that costs almost no CPU time, for benchmarks.
//!
//! Servers and clients over TCP are in the crate next to this one, `counterpart-test-http`.

pub mod cargo;
#[cfg(feature = "charts")]
pub mod charts;
pub mod chromium;
#[cfg(feature = "traces")]
pub mod collector;
pub mod components;
pub mod connection;
pub mod corpus;
pub mod dependencies;
pub mod drift;
pub mod examples;
pub mod gitea;
#[cfg(feature = "certificates")]
pub mod identity;
pub mod issuer;
pub mod load;
pub mod markdown;
pub mod namespace;
pub mod nginx;
mod packaged;
pub mod ports;
#[cfg(unix)]
pub mod postgres;
pub mod programs;
pub mod random;
pub mod records;
pub mod sandbox;
pub mod spicedb;
#[cfg(unix)]
pub mod tofu;
#[cfg(unix)]
pub mod tofu_faults;
#[cfg(unix)]
pub mod tofu_kills;
#[cfg(unix)]
pub mod traefik;
pub mod wait;

use std::path::{Path, PathBuf};

/// The root of the repository.
///
/// # Panics
///
/// Never: this crate is a folder of the repository.
#[must_use]
pub fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .ancestors()
        .nth(2)
        .expect("this crate is at `tests/support`")
        .to_owned()
}
