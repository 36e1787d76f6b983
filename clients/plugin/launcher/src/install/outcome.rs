//! Results of installations: what has changed in the lock file, or why nothing was installed.

use std::collections::BTreeSet;
use std::fmt;

use itertools::Itertools;

use crate::error::{ProviderError, Reason};
use crate::lock::Entry;
use crate::lock_file::{Digest, LockedProvider, ProviderId, Signer};
use crate::publisher::Publisher;
use crate::release::shown_source;

const UPDATE: &str = "to change the lock file, add `--update`";

/// A release that was installed.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Installation {
    pub id: ProviderId,
    /// The entry in the lock file.
    pub provider: LockedProvider,
    pub publisher: Publisher,
    /// The old and the new entry, if an entry was changed.
    pub changes: Vec<Comparison>,
}

/// One property of two entries of the lock file. The values can be equal.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Comparison {
    /// Such as `version`, `signer` or `linux/amd64`.
    pub subject: String,
    pub old: Option<String>,
    pub new: Option<String>,
}

/// What [`Launcher::install_locked`](crate::Launcher::install_locked) has done.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Reproduction {
    /// The installed files are intact, and nothing was fetched.
    AlreadyInstalled,
    Installed,
}

/// Why nothing was installed. The lock file is unchanged.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum InstallError {
    /// A file cannot be fetched or verified, or the provider does not start.
    #[error(transparent)]
    Provider(#[from] ProviderError),
    /// The request is wrong or incomplete.
    #[error("{0}")]
    Request(String),
    /// The signature is valid, but neither the request nor the lock file names its signer for this
    /// provider.
    #[error(
        "the provider was signed by {0}; if you trust this signer, pass both values with \
         `--identity` and `--issuer`"
    )]
    UnknownSigner(Signer),
    /// The executable is not the locked one. It was not started.
    #[error(
        "the executable's SHA-256 digest is {offered}, but the lock file has {} for `{provider}`; \
         {UPDATE}; to add a different provider, specify its signer",
        .required.as_ref().map_or("none for this platform".to_owned(), Digest::to_string)
    )]
    OtherDigest { provider: ProviderId, offered: Digest, required: Option<Digest> },
    /// The release differs from the locked one, and the request allows no update.
    #[error(
        "the lock file has a different release of `{provider}`; {UPDATE}\n  {}",
        .changes.iter().join("\n  ")
    )]
    OtherRelease { provider: ProviderId, changes: Vec<Comparison> },
}

/// Version, signer and platforms are always compared, and the rest where it differs.
pub(super) fn compare(old: &Entry, new: &Entry) -> Vec<Comparison> {
    let property = |subject: &str, value: &dyn Fn(&Entry) -> Option<String>| Comparison {
        subject: subject.to_owned(),
        old: value(old),
        new: value(new),
    };
    let versions =
        semver::Version::parse(&old.version).ok().zip(semver::Version::parse(&new.version).ok());
    let is_downgrade = versions.is_some_and(|(old, new)| new.cmp_precedence(&old).is_lt());
    let mut all = vec![
        property(if is_downgrade { "version (downgrade)" } else { "version" }, &|entry| {
            Some(entry.version.clone())
        }),
        property("signer", &|entry| Some(entry.signer.to_string())),
    ];
    let mut details = vec![property("trust root", &|entry| entry.trust_root.clone())];
    for platform in old.sha256.keys().chain(new.sha256.keys()).collect::<BTreeSet<_>>() {
        all.push(property(platform, &|entry| entry.sha256.get(platform).map(Digest::to_string)));
        let subject = format!("source for {platform}");
        details.push(property(&subject, &|entry| {
            Some(shown_source(&entry.sources.get(platform)?.file))
        }));
    }
    all.extend(details.into_iter().filter(|detail| detail.old != detail.new));
    all
}

impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [old, new] = [&self.old, &self.new].map(|value| value.as_deref().unwrap_or("none"));
        if old == new {
            write!(f, "{}: {old} (unchanged)", self.subject)
        } else {
            write!(f, "{}: {old} -> {new}", self.subject)
        }
    }
}

impl From<Reason> for InstallError {
    fn from(reason: Reason) -> Self {
        Self::Provider(reason.into())
    }
}
