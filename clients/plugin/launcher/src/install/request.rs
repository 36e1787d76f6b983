//! What to install, and what the installation may do.

use std::ffi::OsString;
use std::path::Path;

use crate::lock_file::ProviderId;
use crate::publisher::Publisher;
use crate::release::Location;

/// A release to install with [`Launcher::install_release`](crate::Launcher::install_release).
#[derive(Debug, Clone)]
pub struct InstallRequest {
    pub(super) source: OsString,
    pub(super) signature: Option<OsString>,
    pub(super) publisher: Option<Publisher>,
    pub(super) provider: Option<ProviderId>,
    pub(super) executable: Option<String>,
    pub(super) platforms: Vec<String>,
    pub(super) may_update: bool,
}

impl InstallRequest {
    /// `source` is the path or the URL of an executable, a `.tar.gz` or `.zip` archive, or a
    /// checksum file.
    pub fn new(source: impl Into<OsString>) -> Self {
        Self {
            source: source.into(),
            signature: None,
            publisher: None,
            provider: None,
            executable: None,
            platforms: Vec::new(),
            may_update: false,
        }
    }

    /// Sets who must have signed the release. The default is the signer in the lock file.
    #[must_use]
    pub fn with_publisher(self, publisher: Publisher) -> Self {
        Self { publisher: Some(publisher), ..self }
    }

    /// Sets the path or URL of the signature, if it is not next to the source under a usual name.
    #[must_use]
    pub fn with_signature(self, signature: impl Into<OsString>) -> Self {
        Self { signature: Some(signature.into()), ..self }
    }

    /// Requires that the release is one of this provider.
    #[must_use]
    pub fn with_provider(self, provider: ProviderId) -> Self {
        Self { provider: Some(provider), ..self }
    }

    /// Names the provider in an archive with several executables.
    #[must_use]
    pub fn with_executable(self, name: impl Into<String>) -> Self {
        Self { executable: Some(name.into()), ..self }
    }

    /// Adds a platform of a checksum file, or states the platform of a single file. Files for other
    /// platforms never run.
    #[must_use]
    pub fn with_platform(mut self, platform: impl Into<String>) -> Self {
        self.platforms.push(platform.into());
        self
    }

    /// Allows changing an entry that the lock file has already.
    #[must_use]
    pub fn with_update(self) -> Self {
        Self { may_update: true, ..self }
    }

    /// Whether a URL has credentials in its query. They are used for this installation, but the
    /// lock file omits them.
    pub fn has_credentials(&self) -> bool {
        let mut texts = std::iter::once(&self.source).chain(&self.signature);
        texts.any(|text| {
            Location::parse(text, Path::new("")).is_ok_and(|location| location.has_credentials())
        })
    }
}
