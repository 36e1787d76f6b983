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

#![expect(
    clippy::result_large_err,
    reason = "an error occurs at most once for each start of a process"
)]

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
mod redaction;
mod release;
mod signature;
mod start;
mod store;
mod temporary;
mod trust;

pub use connection::{Checkpoints, Connection, PendingCheckpoint};
pub use counterpart_plugin_protocol::{
    LogLevel, TEARDOWN_NEEDS_DESTROY, extensions, preview, transcode,
};
pub use error::{ProviderError, Reason};
pub use install::{Comparison, InstallError, InstallRequest, Installation, Reproduction};
pub use launcher::Launcher;
pub use lock_file::{Digest, LockFile, LockedProvider, ProviderId, Signer};
pub use output::LogLine;
pub use publisher::{PublicKey, Publisher};
pub use redaction::redact;
pub use release::{DownloadLimits, DownloadProgress, ReleaseTokens};
pub use trust::TrustRoot;
