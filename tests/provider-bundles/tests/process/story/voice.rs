//! The operations that the scenario needs. Each client implements them.

use std::fmt::Debug;

/// The properties of a bundle that the scenario checks.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Bundle {
    pub(crate) id: String,
    pub(crate) display_name: String,
    pub(crate) latest_version: i64,
    /// The version of its first package.
    pub(crate) package: String,
}

/// The properties of a Cloud that the scenario checks.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Cloud {
    pub(crate) id: String,
    pub(crate) pin: Option<(String, i64)>,
    /// The version of its first package.
    pub(crate) package: String,
}

/// The names of a page's rows, and the cursor of the next page.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Page {
    pub(crate) rows: Vec<String>,
    pub(crate) next: Option<String>,
}

/// The problems that the scenario expects.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Refusal {
    Unauthenticated,
    Denied,
    Missing,
    SlugTaken,
    Referenced(Option<i64>),
    NoSuchVersion,
    BundleUnavailable,
    InvalidCursor,
    ForeignCursor,
    Other(String),
}

pub(crate) type Answered<T> = Result<T, Refusal>;

#[derive(Debug, Clone, Copy)]
pub(crate) enum Listing<'a> {
    /// Bundles, sorted by slug.
    Bundles,
    /// Clouds, sorted by slug.
    Clouds,
    /// The versions of a bundle, newest first.
    Versions(&'a str),
    /// The Clouds of a bundle, sorted by ID.
    Roster(&'a str),
}

/// A user with a client.
pub(crate) trait Voice {
    async fn create_bundle(&self, slug: &str, content: usize) -> Answered<Bundle>;

    async fn bundle(&self, id: &str) -> Answered<Bundle>;

    async fn rename(&self, id: &str, display_name: &str) -> Answered<Bundle>;

    async fn publish(&self, id: &str, content: usize) -> Answered<Bundle>;

    async fn delete_bundle(&self, id: &str) -> Answered<()>;

    /// Without a bundle, the Cloud has a declaration of its own.
    async fn create_cloud(&self, slug: &str, bundle: Option<&str>) -> Answered<Cloud>;

    async fn cloud(&self, id: &str) -> Answered<Cloud>;

    async fn pin(&self, id: &str, bundle: &str, version: i64) -> Answered<Cloud>;

    async fn delete_cloud(&self, id: &str) -> Answered<()>;

    async fn page(&self, listing: Listing<'_>, limit: i32, cursor: Option<&str>) -> Answered<Page>;
}
