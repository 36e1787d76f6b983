//! `Debug` output without secret fields of messages, and without the values of metadata.

mod macros;

use std::fmt;

use tonic::Status;
use tonic::metadata::MetadataMap;

/// Prints `[redacted]` instead of a secret value.
pub struct Redacted;

impl fmt::Debug for Redacted {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("[redacted]")
    }
}

/// Shows metadata without its values, any of which can be a credential.
pub(crate) struct MetadataKeys<'m>(pub(crate) &'m MetadataMap);

impl fmt::Debug for MetadataKeys<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.0.as_ref().keys()).finish()
    }
}

/// Shows a status without the values of its metadata, and without its encoded details.
pub(crate) struct ShownStatus<'s>(pub(crate) &'s Status);

impl fmt::Debug for ShownStatus<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Status")
            .field("code", &self.0.code())
            .field("message", &self.0.message())
            .field("metadata", &MetadataKeys(self.0.metadata()))
            .field("source", &std::error::Error::source(self.0))
            .finish_non_exhaustive()
    }
}

/// The name of a type without its path.
pub fn last_segment(path: &'static str) -> &'static str {
    path.rsplit("::").next().unwrap_or(path).trim()
}
