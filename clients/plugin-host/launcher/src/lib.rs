//! Installs, verifies and starts providers, and connects to them.
//!
//! Providers are programs that were written elsewhere. A [`Launcher`] starts only those that are in its [`LockFile`], and
//! only after it has verified who has signed them. There is no way to skip this.
//!
//! ```no_run
//! use counterpart_plugin_launcher::{Launcher, Signer, TrustRoot};
//! use plugin::{method, types::StatusRequest};
//!
//! # async fn example() -> Result<(), Box<dyn std::error::Error>> {
//! let launcher = Launcher::new("providers.lock.json", TrustRoot::sigstore());
//! let signer = Signer { identity: "release@example.com".into(), issuer: "https://accounts.google.com".into() };
//! launcher.install("downloads/aws".as_ref(), signer).await?;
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

#![expect(clippy::result_large_err, reason = "an error occurs at most once for each start of a process")]

mod connection;
mod error;
mod launcher;
mod lock_file;
mod negotiation;
mod output;
mod process;
mod program;
mod redaction;
mod start;
mod temporary;
mod trust;

pub use connection::Connection;
pub use counterpart_plugin_protocol::LogLevel;
pub use error::{ProviderError, Reason};
pub use launcher::Launcher;
pub use lock_file::{Digest, LockFile, LockedProvider, ProviderId, Signer};
pub use output::LogLine;
pub use redaction::redact;
pub use trust::TrustRoot;
