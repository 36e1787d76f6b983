//! The commands that install and check providers.

use std::ffi::OsString;
use std::path::PathBuf;

use clap::{Args, Subcommand};
use counterpart_plugin_launcher::ProviderId;

/// Their order in `--help`.
pub(super) const COMMANDS: &[&str] = &["install", "verify", "uninstall", "prune"];

const TOKENS_HELP: &str = "For private releases, put entries such as `https://git.example.com=TOKEN` into \
     COUNTERPART_RELEASE_TOKENS, or into a file that COUNTERPART_RELEASE_TOKENS_FILE names.";

#[derive(Debug, Subcommand)]
pub(crate) enum ProviderCommand {
    /// Install the providers of the lock file, or add a release to it
    #[command(after_help = TOKENS_HELP)]
    Install(Install),
    /// Check the files and signatures of all installed providers
    Verify,
    /// Remove a provider from the lock file, and delete its files
    Uninstall {
        /// ID of the provider
        #[arg(value_parser = provider_id)]
        provider: ProviderId,
    },
    /// Delete installed releases that the lock file does not name
    Prune,
}

#[derive(Debug, Args)]
pub(crate) struct Install {
    /// Path or URL of a signed executable, archive or checksum file [default: what the lock file
    /// names]
    pub(crate) source: Option<OsString>,
    /// Who must have signed it: an email address, or the URI of a workflow [default: the locked
    /// signer, or ask]
    #[arg(long, requires = "issuer", requires = "source")]
    pub(crate) identity: Option<String>,
    /// URL of the service that has authenticated the signer
    #[arg(long, requires = "identity")]
    pub(crate) issuer: Option<String>,
    /// Public key of the signer, such as `cosign.pub`. The lock file keeps a copy
    #[arg(long, value_name = "FILE", requires = "source", conflicts_with_all = ["identity", "issuer"])]
    pub(crate) key: Option<PathBuf>,
    /// Change the provider's entry in the lock file, and show the old and the new one
    #[arg(long, requires = "source")]
    pub(crate) update: bool,
    /// Also lock this platform of a checksum file, such as `darwin/arm64`; for a single file, its
    /// platform
    #[arg(long = "platform", value_name = "OS/ARCH", value_delimiter = ',', requires = "source")]
    pub(crate) platforms: Vec<String>,
    /// Only this provider
    #[arg(long, value_name = "ID", value_parser = provider_id)]
    pub(crate) provider: Option<ProviderId>,
    /// Path or URL of the bundle or signature [default: next to the source]
    #[arg(long, value_name = "SOURCE", requires = "source")]
    pub(crate) signature: Option<OsString>,
    /// Name of the provider in an archive with several executables
    #[arg(long, value_name = "NAME", requires = "source")]
    pub(crate) executable: Option<String>,
    /// Limit for each download
    #[arg(long, value_name = "DURATION", default_value = "30m")]
    pub(crate) download_timeout: humantime::Duration,
}

fn provider_id(text: &str) -> Result<ProviderId, &'static str> {
    text.to_owned().try_into()
}
