//! Installs, verifies and starts providers, and connects to them.
//!
//! Providers are programs that were written elsewhere. A [`Launcher`] starts only those that are in
//! its [`LockFile`], and only after it has verified who has signed them. There is no way to skip
//! this.
//!
//! ```no_run
//! use counterpart_plugin_launcher::{InstallRequest, Launcher, Publisher, Signer, TrustRoot};
//! use plugin::{method, types::StatusRequest};
//!
//! # async fn example() -> Result<(), Box<dyn std::error::Error>> {
//! let launcher = Launcher::new("providers.lock.json", TrustRoot::sigstore());
//! let signer = Signer { identity: "release@example.com".into(), issuer: "https://accounts.google.com".into() };
//! let release = InstallRequest::new("https://example.com/aws/v1.4.0/checksums.txt");
//! launcher.install_release(release.with_publisher(Publisher::Identity(signer)), |_| false).await?;
//!
//! let provider = launcher.start("aws", &[&method::STATUS]).await?;
//! match provider.status(StatusRequest::default()).await {
//!     Ok(status) => println!("{status:?}"),
//!     Err(error) => match provider.crash(&error).await {
//!         Some(crash) => println!("{crash}"),
//!         None => println!("{error}"),
//!     },
//! }
//! provider.stop().await;
//! # Ok(())
//! # }
//! ```
//!
//! Each start makes these checks, and the first failure ends it:
//!
//! 1. The lock file is valid.
//! 2. It has an entry for the provider, with this host's major version of the protocol and a digest
//!    for this platform.
//! 3. The executable or archive is a regular file, not a link. It belongs to you or to root, and no
//!    other user can change it.
//! 4. The installed files are copied to memory, so later changes have no effect.
//! 5. The signer from the lock file has signed that file, or a checksum file that lists its digest.
//!    For a key pair, the signature matches the locked key. For an identity:
//!    - A trusted authority has issued the certificate, and a trusted log has recorded it.
//!    - The certificate names exactly this identity and this issuer. There are no patterns.
//!    - The signature matches the certificate's key and the digest.
//!    - A trusted log has recorded the signature while the certificate was valid. The bundle proves
//!      the inclusion in the log; the old format of Cosign 2 has only the log's signed promise.
//! 6. The executable has the digest from the lock file. An archive is unpacked anew for this, after
//!    its signature was verified.
//! 7. The started copy connects with mutual TLS, which HashiCorp's go-plugin calls AutoMTLS.
//! 8. It is healthy, reports the ID and the versions of the lock file, and supports the operations
//!    that the command needs.

#[cfg(not(unix))]
compile_error!(
    "the launcher needs Unix sockets and signals: it does not support Windows, but you can use it \
     in WSL"
);

mod connection;
mod error;
mod files;
mod install;
mod launcher;
mod lock;
mod lock_file;
mod negotiation;
mod output;
mod platform;
mod process;
mod program;
mod publisher;
mod release;
mod signature;
mod start;
mod store;
mod temporary;
mod trust;

pub use connection::{Checkpoints, Connection, PendingCheckpoint};
pub use counterpart_plugin_protocol::{
    LogLevel, TEARDOWN_NEEDS_DESTROY, extensions, internal, preview, transcode,
};
pub use error::{ProviderError, Reason};
pub use install::{Comparison, InstallError, InstallRequest, Installation, Reproduction};
pub use launcher::Launcher;
pub use lock_file::{Digest, LockFile, LockedProvider, ProviderId, Signer};
pub use output::LogLine;
pub use publisher::{PublicKey, Publisher};
pub use release::{DownloadLimits, DownloadProgress, ReleaseTokens};
pub use trust::TrustRoot;

/// Replaces text that looks like a secret with `[redacted]`, such as the value in `password=…`.
///
/// This is a second line of defense, since providers must not log secrets.
pub fn redact(text: &str) -> String {
    counterpart_secret_names::redact_patterns(text, "[redacted]")
}
