//! The commands that install and check providers.

use std::path::PathBuf;

use clap::{Args, Subcommand};

/// Their order in `--help`.
pub(super) const COMMANDS: &[&str] = &["install", "verify"];

#[derive(Debug, Subcommand)]
pub(crate) enum ProviderCommand {
    /// Install a provider, and lock its version and signer
    Install(Install),
    /// Check the files and signatures of all installed providers
    Verify,
}

#[derive(Debug, Args)]
pub(crate) struct Install {
    /// The executable of the provider, next to its Sigstore bundle `PATH.sigstore.json`
    pub(crate) path: PathBuf,
    /// Who must have signed it: an email address, or the URI of a workflow [default: ask]
    #[arg(long, requires = "issuer")]
    pub(crate) identity: Option<String>,
    /// URL of the service that has authenticated the signer
    #[arg(long, requires = "identity")]
    pub(crate) issuer: Option<String>,
}
