//! Reads keys from a file or from an issuer.

use counterpart_oidc::verification::KeyFormat;
#[cfg(feature = "discovery")]
use counterpart_oidc::verification::discovery;
use std::path::PathBuf;
use std::time::Duration;

/// How often the key file is checked. Operators are promised that new keys are in force within ten
/// seconds.
const POLL_INTERVAL: Duration = Duration::from_secs(4);

/// The origin of the keys.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum KeySource {
    /// One shared secret for HS256.
    Secret(PathBuf),
    /// A JSON Web Key Set (RFC 7517) with public keys.
    Jwks(PathBuf),
    /// The URL of an OpenID Connect issuer, which publishes its keys.
    #[cfg(feature = "discovery")]
    Issuer(String),
}

impl KeySource {
    /// Blocks until the keys are there.
    pub(crate) fn read(&self) -> Result<Vec<u8>, String> {
        match self {
            // A secret needn't be text.
            Self::Secret(path) => std::fs::read(path).map_err(|error| error.to_string()),
            Self::Jwks(path) => counterpart_files::read_text(path)
                .map(String::into_bytes)
                .map_err(|error| error.to_string()),
            #[cfg(feature = "discovery")]
            Self::Issuer(url) => fetch_blocking(url),
        }
    }

    pub(crate) fn format(&self) -> KeyFormat {
        if matches!(self, Self::Secret(_)) { KeyFormat::Secret } else { KeyFormat::Jwks }
    }

    /// Returns the path or URL.
    pub(crate) fn name(&self) -> String {
        match self {
            Self::Secret(path) | Self::Jwks(path) => path.display().to_string(),
            #[cfg(feature = "discovery")]
            Self::Issuer(url) => url.clone(),
        }
    }

    pub(crate) fn poll_interval(&self) -> Duration {
        match self {
            Self::Secret(_) | Self::Jwks(_) => POLL_INTERVAL,
            #[cfg(feature = "discovery")]
            Self::Issuer(_) => discovery::REFRESH_INTERVAL,
        }
    }
}

/// Fetches an issuer's keys on a new thread, since the current one may already run a Tokio runtime.
#[cfg(feature = "discovery")]
fn fetch_blocking(issuer: &str) -> Result<Vec<u8>, String> {
    let fetch = || {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        let runtime = runtime.map_err(|error| error.to_string())?;
        let keys = runtime.block_on(discovery::fetch_keys(issuer));
        // Dropping the runtime would wait for a DNS lookup that has timed out.
        runtime.shutdown_background();
        keys
    };
    let fetched = std::thread::scope(|scope| scope.spawn(fetch).join());
    fetched.unwrap_or_else(|_| Err("the request panicked".to_owned()))
}
