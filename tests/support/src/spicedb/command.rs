//! The command line of a SpiceDB server.
//!
//! `cargo xtask up` includes this file, so it uses only the standard library.

use std::net::SocketAddr;
use std::path::Path;
use std::process::{Command, Stdio};

/// A server that only listens for gRPC, and contacts no other host. Without further flags, its data
/// is in memory.
pub(crate) fn serve_command(program: &Path, address: SocketAddr, key: &str) -> Command {
    let mut command = Command::new(program);
    command.args(["serve", "--http-enabled=false", "--metrics-enabled=false"]);
    command.args(["--telemetry-endpoint=", "--skip-release-check", "--log-level=warn"]);
    command
        .arg(format!("--grpc-addr={address}"))
        .env("SPICEDB_GRPC_PRESHARED_KEY", key)
        .stdin(Stdio::null());
    command
}
