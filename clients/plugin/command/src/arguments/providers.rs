//! The commands that install and check providers.

use std::ffi::OsString;
use std::path::PathBuf;

use clap::{Args, Subcommand};
use counterpart_plugin_launcher::ProviderId;

/// Their order in `--help`.
pub(super) const COMMANDS: &[&str] = &["install", "verify", "uninstall", "prune"];

const TOKENS_HELP: &str = "\
    For private releases, add entries such as \
     `https://git.example.com=TOKEN` to COUNTERPART_RELEASE_TOKENS, or to the file given by \
     COUNTERPART_RELEASE_TOKENS_FILE.";

#[derive(Debug, Subcommand)]
pub(crate) enum ProviderCommand {
    /// Install the providers in the lock file, or add a release to it
    ///
    /// Without a source, `install` fetches every locked release whose files are missing or corrupt.
    /// It only accepts the locked digest and signer, and never starts a provider or changes the
    /// lock file. If an entry has no source or its source is unreachable, use `install SOURCE` to
    /// install the locked executable from elsewhere.
    ///
    /// After verifying an unknown executable's signature, `install` runs it once to get its ID and
    /// version. Without `--update`, this only happens if you specified or accepted the signer, and
    /// never if `--provider` refers to a locked provider.
    #[command(after_help = TOKENS_HELP)]
    Install(Install),
    /// Check the files and signatures of all installed providers
    Verify,
    /// Remove a provider from the lock file and delete its files
    ///
    /// Deletes the provider's entry and all of its installed releases. Its stacks and their state
    /// are kept.
    Uninstall {
        /// Provider ID
        #[arg(value_parser = provider_id)]
        provider: ProviderId,
    },
    /// Delete installed releases that aren't in the lock file
    ///
    /// Earlier releases stay installed until you run `prune`, so you can go back to an older lock
    /// file without downloading them again.
    Prune,
}

#[derive(Debug, Args)]
pub(crate) struct Install {
    /// Path or URL of a signed executable, archive or checksum file [default: the sources in the
    /// lock file]
    ///
    /// URLs must use `https`, or `http` on a loopback address. Redirects from `https` to `http`
    /// aren't followed. After a 429, a 5xx or a broken connection, a download is retried up to
    /// three times, with delays of up to 30 seconds. Downloads respect `HTTPS_PROXY`, `NO_PROXY`
    /// and, on Linux, `SSL_CERT_FILE`.
    ///
    /// URLs can't contain a username or password, and their query is omitted from error messages.
    /// Because the lock file is committed, it omits any query parameter that may be a credential:
    /// either its name suggests one, or its value contains a UUID or 16 consecutive letters and
    /// digits. Parameters that select a file, such as `ref`, are kept.
    pub(crate) source: Option<OsString>,
    /// Required signer, as an email address or workflow URI [default: the signer in the lock file,
    /// or prompt]
    #[arg(long, requires = "issuer", requires = "source")]
    pub(crate) identity: Option<String>,
    /// URL of the identity provider that authenticated the signer
    #[arg(long, requires = "identity")]
    pub(crate) issuer: Option<String>,
    /// Signer's public key, such as `cosign.pub`. A copy is stored in the lock file
    ///
    /// Messages identify keys by fingerprint. To compute one, run
    /// `openssl pkey -pubin -in cosign.pub -outform DER | sha256sum`.
    #[arg(long, value_name = "FILE", requires = "source", conflicts_with_all = ["identity", "issuer"])]
    pub(crate) key: Option<PathBuf>,
    /// Update the provider's lock file entry, and show the old and new values
    ///
    /// `install SOURCE` can add a new provider, but requires `--update` to change an existing
    /// entry. It then shows the old and new version, signer and digests, and flags downgrades.
    /// `--update` alone doesn't accept a different signer: specify one with `--identity` and
    /// `--issuer`, or with `--key`.
    #[arg(long, requires = "source")]
    pub(crate) update: bool,
    /// Additional platform to lock from a checksum file, such as `darwin/arm64`, or the platform of
    /// a single file
    ///
    /// Platform names are the same as for container images: `linux/amd64`, `linux/arm64`,
    /// `darwin/arm64`. `macos` is an alias for `darwin`. Files for other platforms are verified and
    /// hashed, but never run or stored.
    ///
    /// For a checksum file, these platforms are locked in addition to the current one. An update
    /// also refreshes any already locked platforms that the file lists. Each entry's platform is
    /// inferred from its file name: `linux_amd64`, `Darwin_x86_64` and `aarch64-apple-darwin` are
    /// all recognized.
    ///
    /// For an executable or archive, this specifies the file's platform. The file is added to the
    /// locked release that has the same signer. If several releases share that signer, add
    /// `--provider ID`. The file's version is checked the first time it runs on its platform.
    #[arg(long = "platform", value_name = "OS/ARCH", value_delimiter = ',', requires = "source")]
    pub(crate) platforms: Vec<String>,
    /// Only install this provider
    #[arg(long, value_name = "ID", value_parser = provider_id)]
    pub(crate) provider: Option<ProviderId>,
    /// Path or URL of the bundle or signature [default: next to the source]
    ///
    /// Without `--signature`, the signature for `FILE` is the first of these that exists:
    /// `FILE.sigstore.json`, `.sigstore`, `.bundle`, `.cosign.bundle`, `.sig.bundle` or `.sig`. If
    /// there's none, `install` looks for a checksum file next to it. For
    /// `aws_1.4.0_linux_amd64.tar.gz`, it tries `aws_1.4.0_checksums.txt`, `aws_1.4.0_SHA256SUMS`,
    /// `checksums.txt` and `SHA256SUMS`.
    #[arg(long, value_name = "SOURCE", requires = "source")]
    pub(crate) signature: Option<OsString>,
    /// Name of the provider executable, if the archive contains several
    #[arg(long, value_name = "NAME", requires = "source")]
    pub(crate) executable: Option<String>,
    /// Timeout for each download
    #[arg(long, value_name = "DURATION", default_value = "30m")]
    pub(crate) download_timeout: humantime::Duration,
}

fn provider_id(text: &str) -> Result<ProviderId, &'static str> {
    text.to_owned().try_into()
}
