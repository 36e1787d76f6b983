//! The stored records. They use the validated types of the contract, so invalid data cannot be
//! written.

use counterpart::DateTime;
use provider_bundles::types::{
    CloudId, CloudProvider, DisplayName, ProviderBundleId, ProviderConfigApiVersion,
    ProviderPackages, Publisher, Slug, VersionNumber,
};

/// The packages that a bundle or a Cloud installs.
#[derive(Debug, Clone, PartialEq)]
pub struct Declaration {
    /// Sorted by source.
    pub packages: ProviderPackages,
    /// API version of the `ProviderConfig` resources of all packages.
    pub config_api_version: ProviderConfigApiVersion,
}

/// A bundle with the declaration of its latest version.
#[derive(Debug, Clone, PartialEq)]
pub struct Bundle {
    pub id: ProviderBundleId,
    pub display_name: DisplayName,
    /// Unique, and never changes.
    pub slug: Slug,
    /// Never changes.
    pub provider: CloudProvider,
    pub declaration: Declaration,
    pub latest_version: VersionNumber,
    pub created_at: DateTime,
    /// Never before `created_at`, even if the clock is set back.
    pub updated_at: DateTime,
    /// Increases with every change. An update names the revision that it is based on.
    pub revision: i64,
}

/// A bundle to be inserted, with its version 1.
#[derive(Debug, Clone)]
pub struct NewBundle {
    /// A new UUIDv7.
    pub id: ProviderBundleId,
    pub display_name: DisplayName,
    pub slug: Slug,
    pub provider: CloudProvider,
    pub declaration: Declaration,
    /// The caller, such as `user:ada`.
    pub created_by: Publisher,
}

/// Changes to a bundle. New content is published as a new version.
#[derive(Debug, Clone)]
pub struct BundlePatch {
    pub display_name: Option<DisplayName>,
    /// The complete new content, including the parts that stay the same.
    pub content: Option<Content>,
}

/// The content of a new version.
#[derive(Debug, Clone)]
pub struct Content {
    pub declaration: Declaration,
    pub created_by: Publisher,
}

/// A published version of a bundle. It never changes.
#[derive(Debug, Clone, PartialEq)]
pub struct Version {
    /// Counts from 1 without gaps.
    pub version: VersionNumber,
    pub declaration: Declaration,
    pub created_by: Publisher,
    pub created_at: DateTime,
}

/// The version of a bundle that a Cloud uses.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Pin {
    pub bundle: ProviderBundleId,
    pub version: VersionNumber,
}

/// A Cloud with its declaration.
#[derive(Debug, Clone, PartialEq)]
pub struct Cloud {
    pub id: CloudId,
    pub display_name: DisplayName,
    /// Unique among Clouds, and never changes.
    pub slug: Slug,
    /// Never changes.
    pub provider: CloudProvider,
    /// The bundle that the declaration comes from. `None` if the Cloud has its own.
    pub pin: Option<Pin>,
    pub declaration: Declaration,
    pub created_at: DateTime,
    pub updated_at: DateTime,
    /// Increases with every change.
    pub revision: i64,
}

/// Where a Cloud gets its declaration.
#[derive(Debug, Clone)]
pub enum Source {
    /// A version of a bundle. Without a number, the latest version at the time of the write.
    Bundle(ProviderBundleId, Option<VersionNumber>),
    /// A declaration of its own.
    Own(Declaration),
}

/// A Cloud to be inserted.
#[derive(Debug, Clone)]
pub struct NewCloud {
    /// A new UUIDv7.
    pub id: CloudId,
    pub display_name: DisplayName,
    pub slug: Slug,
    pub provider: CloudProvider,
    pub source: Source,
}

#[derive(Debug, Clone)]
pub struct CloudPatch {
    pub display_name: Option<DisplayName>,
    pub source: Option<Source>,
}

/// A Cloud that uses a bundle.
#[derive(Debug, Clone, PartialEq)]
pub struct BundleCloud {
    pub id: CloudId,
    pub slug: Slug,
    pub display_name: DisplayName,
    /// The version that the Cloud uses.
    pub version: VersionNumber,
}

/// One page of a list.
#[derive(Debug, Clone, PartialEq)]
pub struct Page<T> {
    /// At most the requested number.
    pub rows: Vec<T>,
    /// Whether there are rows after the last one.
    pub more: bool,
}
