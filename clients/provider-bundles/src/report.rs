//! The results of a promotion.

use crate::PortalError;
use provider_bundles::types::{CloudId, ProviderBundleId, Slug, VersionNumber};
use std::fmt;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Promotion {
    Moved {
        from: VersionNumber,
        to: VersionNumber,
    },
    /// The Cloud already used the version.
    Unchanged(VersionNumber),
}

/// The result for one Cloud.
#[derive(Debug)]
pub struct CloudResult {
    pub cloud: CloudId,
    pub slug: Slug,
    pub outcome: Result<Promotion, PortalError>,
}

/// The progress of [`Portal::promote_all`](crate::Portal::promote_all).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Progress {
    /// Number of Clouds that were processed, including failures.
    pub done: usize,
    pub all: usize,
}

/// The results for all Clouds of a bundle. It displays as a table.
#[derive(Debug)]
pub struct Report {
    pub bundle: ProviderBundleId,
    /// The version that the Clouds were moved to.
    pub version: VersionNumber,
    /// One result per Cloud, in the order of completion.
    pub results: Vec<CloudResult>,
}

impl Report {
    /// Number of Clouds that were moved.
    pub fn moved(&self) -> usize {
        self.results
            .iter()
            .filter(|result| matches!(result.outcome, Ok(Promotion::Moved { .. })))
            .count()
    }

    /// Number of Clouds that already used the version.
    pub fn unchanged(&self) -> usize {
        self.results
            .iter()
            .filter(|result| matches!(result.outcome, Ok(Promotion::Unchanged(_))))
            .count()
    }

    pub fn failed(&self) -> impl Iterator<Item = (&CloudResult, &PortalError)> {
        self.results.iter().filter_map(|result| Some((result, result.outcome.as_ref().err()?)))
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let failed = self.failed().count();
        let version = self.version.get();
        write!(
            f,
            "version {version}: {} moved, {} unchanged, {failed} failed",
            self.moved(),
            self.unchanged()
        )?;
        for result in &self.results {
            let slug = result.slug.as_str();
            match &result.outcome {
                Ok(Promotion::Moved { from, to }) => {
                    write!(f, "\n  {slug}: {} -> {}", from.get(), to.get())?;
                }
                Ok(Promotion::Unchanged(_)) => write!(f, "\n  {slug}: unchanged")?,
                Err(error) => write!(f, "\n  {slug}: {error}")?,
            }
        }
        Ok(())
    }
}
