//! `cargo xtask up hub`: runs the tour in `server/hub/tour`.

use std::net::SocketAddr;
use std::os::unix::process::CommandExt;
use std::path::PathBuf;

use crate::components::{KCP, kcp};
use crate::workspace::{Outcome, cargo, root};

pub(super) const SELECTION: &[&str] = &["--package", "counterpart-hub-tour"];

#[derive(Debug, clap::Args)]
pub(super) struct Arguments {
    /// The address on which the hub listens.
    #[arg(long, default_value = "127.0.0.1:8080", value_name = "ADDRESS")]
    listen: SocketAddr,
    /// The folder for kubeconfigs.
    #[arg(long, value_name = "FOLDER", default_value = "target/up/hub")]
    data: PathBuf,
}

/// Replaces this process, so that the tour receives all signals.
pub(super) fn run_up(arguments: &Arguments) -> Outcome {
    let mut tour = cargo();
    tour.arg("run").args(SELECTION).args(["--", "--listen", &arguments.listen.to_string()]);
    tour.envs(kcp().map(|program| (KCP, program)));
    let error = tour.arg("--data").arg(root().join(&arguments.data)).current_dir(root()).exec();
    Err(format!("cargo cannot be started: {error}"))
}
