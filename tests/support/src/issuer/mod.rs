//! The npm package `oidc-provider`, as an authorization server that issues access tokens for client
//! credentials.
//!
//! The component `COUNTERPART_OIDC_PROVIDER` is the folder with its `node_modules`.

use std::net::SocketAddr;
use std::path::Path;
use std::process::{Command, Stdio};

use crate::programs::Program;

/// The ID of the only client, which may ask for the scope `charges`.
pub const CLIENT: &str = "deploy@example.com";
/// The secret of the client.
pub const SECRET: &str = "secret";

const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/src/issuer/issuer.mjs");

/// A running server. Dropping it kills the server.
#[derive(Debug)]
pub struct Issuer {
    address: SocketAddr,
    _process: Program,
}

impl Issuer {
    /// Starts a server, and waits until it listens. Each start has a new key, with which it signs
    /// at once.
    pub fn start(modules: &Path, address: SocketAddr, algorithm: &str) -> Self {
        Self::run(modules, address, &[algorithm], None)
    }

    /// Starts a server whose tokens name another URL than its address, as under Docker Compose.
    pub fn start_with_public_url(modules: &Path, address: SocketAddr, url: &str) -> Self {
        Self::run(modules, address, &["ES256"], Some(url))
    }

    /// Starts a server whose first token expires within two seconds. Later ones last, even on a
    /// busy machine.
    pub fn start_with_short_first_token(modules: &Path, address: SocketAddr) -> Self {
        Self::run(modules, address, &["ES256", "2"], None)
    }

    pub fn token_url(&self) -> String {
        format!("http://{}/token", self.address)
    }

    /// The URL at which the client can ask if a token is active (RFC 7662).
    pub fn introspection_url(&self) -> String {
        self.token_url() + "/introspection"
    }

    fn run(modules: &Path, address: SocketAddr, arguments: &[&str], url: Option<&str>) -> Self {
        let mut command = Command::new("node");
        command.arg(SCRIPT).arg(modules).arg(address.port().to_string()).args(arguments);
        command.env("PUBLIC_URL", url.unwrap_or_default());
        let mut process = Program::start(command.stdout(Stdio::piped()));
        process.read_address().expect("the issuer listens");
        Self { address, _process: process }
    }
}
