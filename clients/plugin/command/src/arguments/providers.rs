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
    ///
    /// `install` without a source fetches each locked release whose installed files are missing or
    /// damaged. It refuses any other digest or signer, starts no provider, and never changes the
    /// lock file. If an entry has no source, or the source is out of reach, `install SOURCE`
    /// installs the locked executable from elsewhere.
    ///
    /// After verifying its signature, `install` starts an unknown executable once, to learn its ID
    /// and version. Without `--update`, that happens only if you have named or accepted the signer,
    /// and not if `--provider` names a locked provider.
    #[command(after_help = TOKENS_HELP)]
    Install(Install),
    /// Check the files and signatures of all installed providers
    Verify,
    /// Remove a provider from the lock file, and delete its files
    ///
    /// It deletes the entry and all installed releases of a provider; its stacks and their states
    /// stay.
    Uninstall {
        /// ID of the provider
        #[arg(value_parser = provider_id)]
        provider: ProviderId,
    },
    /// Delete installed releases that the lock file does not name
    ///
    /// Earlier releases stay installed, so an older lock file works without a download, until
    /// `prune` deletes them.
    Prune,
}

#[derive(Debug, Args)]
pub(crate) struct Install {
    /// Path or URL of a signed executable, archive or checksum file [default: what the lock file
    /// names]
    ///
    /// URLs must be `https`, or `http` on a loopback address, and a redirect never leads from
    /// `https` to `http`. After a 429, a 5xx or a broken connection, a download is repeated up to
    /// three times, with pauses of up to 30 seconds. Downloads honour `HTTPS_PROXY`, `NO_PROXY`
    /// and, on Linux, `SSL_CERT_FILE`.
    ///
    /// A URL cannot have a user or a password, and errors omit its query. The lock file is
    /// committed, so it omits each query parameter that may be a credential. These are the
    /// parameters that are named like one, and those whose value has a UUID or 16 letters and
    /// digits in a row. A parameter that selects a file, such as `ref`, is kept.
    pub(crate) source: Option<OsString>,
    /// Who must have signed it: an email address, or the URI of a workflow [default: the locked
    /// signer, or ask]
    #[arg(long, requires = "issuer", requires = "source")]
    pub(crate) identity: Option<String>,
    /// URL of the service that has authenticated the signer
    #[arg(long, requires = "identity")]
    pub(crate) issuer: Option<String>,
    /// Public key of the signer, such as `cosign.pub`. The lock file keeps a copy
    ///
    /// Messages name a key by its fingerprint, which
    /// `openssl pkey -pubin -in cosign.pub -outform DER | sha256sum` prints.
    #[arg(long, value_name = "FILE", requires = "source", conflicts_with_all = ["identity", "issuer"])]
    pub(crate) key: Option<PathBuf>,
    /// Change the provider's entry in the lock file, and show the old and the new one
    ///
    /// `install SOURCE` adds a new provider, but changes no existing entry without `--update`. With
    /// it, the command shows the old and new version, signer and digests, and marks a downgrade.
    /// `--update` does not accept another signer; name that one with `--identity` and `--issuer`,
    /// or with `--key`.
    #[arg(long, requires = "source")]
    pub(crate) update: bool,
    /// Also lock this platform of a checksum file, such as `darwin/arm64`; for a single file, its
    /// platform
    ///
    /// Platforms have the names of container images: `linux/amd64`, `linux/arm64`, `darwin/arm64`.
    /// `macos` is read as `darwin`. Files for other platforms are verified and hashed, but never
    /// started or stored.
    ///
    /// With a checksum file, it locks these platforms in addition to this one. An update also
    /// renews the platforms that are locked already, if the file lists them. In a checksum file,
    /// the name of a file tells its platform: `linux_amd64`, `Darwin_x86_64` and
    /// `aarch64-apple-darwin` are all understood.
    ///
    /// With an executable or an archive, it states its platform. The file joins the locked release
    /// with the same signer. If several locked releases have the signer of an executable or an
    /// archive, add `--provider ID`. The version of such a file is checked when it first starts on
    /// its platform.
    #[arg(long = "platform", value_name = "OS/ARCH", value_delimiter = ',', requires = "source")]
    pub(crate) platforms: Vec<String>,
    /// Only this provider
    #[arg(long, value_name = "ID", value_parser = provider_id)]
    pub(crate) provider: Option<ProviderId>,
    /// Path or URL of the bundle or signature [default: next to the source]
    ///
    /// The signature of `FILE` is the first of `FILE.sigstore.json`, `.sigstore`, `.bundle`,
    /// `.cosign.bundle`, `.sig.bundle` and `.sig` that exists; `--signature` names another one.
    /// Without any, `install` looks for a checksum file next to it: for
    /// `aws_1.4.0_linux_amd64.tar.gz`, these are `aws_1.4.0_checksums.txt`, `aws_1.4.0_SHA256SUMS`,
    /// `checksums.txt` and `SHA256SUMS`.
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
