//! Reads the packages in `Cargo.lock`.

use std::path::Path;

use semver::Version;
use toml::Value;

use super::source::canonical_url;
use crate::config::{read_toml, resolve, root_around};

/// A package in `Cargo.lock`.
pub(super) struct Locked {
    pub(super) version: Version,
    /// Empty for a path dependency.
    source: String,
}

impl Locked {
    /// The oldest package with one of these names, in the lock file for the crate in `folder`.
    pub(super) fn find(folder: &Path, names: &[&str]) -> Option<Self> {
        let packages = locked_packages(folder)?;
        let found = packages.iter().filter_map(|package| Self::parse(package, names));
        found.min_by(|one, other| one.version.cmp(&other.version))
    }

    fn parse(package: &Value, names: &[&str]) -> Option<Self> {
        package.get("name")?.as_str().filter(|name| names.contains(name))?;
        let version = package.get("version")?.as_str()?.parse().ok()?;
        let source = package.get("source").and_then(Value::as_str).unwrap_or_default();
        Some(Self { version, source: source.to_owned() })
    }

    /// The git source, such as `https://git.example/counterpart?rev=v0.1.3#3f2a…`.
    pub(super) fn repository(&self) -> Option<&str> {
        self.source.strip_prefix("git+")
    }

    pub(super) fn commit(&self) -> Option<&str> {
        Some(self.repository()?.rsplit_once('#')?.1)
    }

    /// Returns true if the package is from `location`, a URL with an optional query such as
    /// `?rev=3f2a`.
    pub(super) fn is_from_git(&self, location: &str) -> bool {
        let locked = self.repository().and_then(|repository| repository.split('#').next());
        locked.is_some_and(|locked| url_and_query(locked) == url_and_query(location))
    }
}

/// The packages in the workspace's `Cargo.lock`, or else in the nearest one. A member may have a
/// leftover lock file of its own, which Cargo ignores.
pub(super) fn locked_packages(folder: &Path) -> Option<Vec<Value>> {
    let root = root_around(folder);
    let folder = resolve(folder).ok()?;
    let mut candidates = root.as_deref().into_iter().chain(folder.ancestors());
    let lock = candidates.find_map(|above| read_toml(&above.join("Cargo.lock")))?;
    lock.get("package")?.as_array().cloned()
}

fn url_and_query(location: &str) -> (&str, String) {
    let (url, query) = location.split_once('?').unwrap_or((location, ""));
    // Version 4 lock files encode the slashes in a reference such as `refs/pull/1/head`.
    (canonical_url(url), query.replace("%2F", "/"))
}
