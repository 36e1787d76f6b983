//! The options of a server.

use std::time::Duration;

use counterpart_core::guards::cross_site::TrustedOrigins;

use super::routes::Route;
use crate::json::read::Reader;
use crate::json::write::Style;
use crate::json::{Names, Unknown, Unset};
use crate::receiving::DEFAULT_BODY_TIMEOUT;

#[derive(Debug, Clone)]
pub(super) struct Settings {
    pub(super) accepts_connect: bool,
    pub(super) body_timeout: Duration,
    pub(super) timeout: Option<Duration>,
    /// True if a request is rejected when a part of it would not reach the handler.
    pub(super) is_strict: bool,
    pub(super) ignored_parameters: Vec<String>,
    pub(super) names: Names,
    pub(super) prefixes_metadata: bool,
    pub(super) trusted_origins: TrustedOrigins,
}

impl Settings {
    /// Returns a reader for a JSON request whose encoding may take `limit` bytes.
    pub(super) fn reader<'r>(&self, route: &'r Route, limit: usize) -> Reader<'r> {
        let unknown = if self.is_strict { Unknown::RejectLosses } else { Unknown::Ignore };
        Reader::new(&route.tables, unknown, limit)
    }

    /// The style of REST responses. A handler receives the keys of maps in a mask and may return
    /// them, so such paths must be writable.
    pub(super) fn style(&self) -> Style {
        Style { unset: Unset::Write, names: self.names, writes_any_path: true }
    }
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            accepts_connect: false,
            body_timeout: DEFAULT_BODY_TIMEOUT,
            timeout: None,
            is_strict: true,
            ignored_parameters: Vec::new(),
            names: Names::Json,
            prefixes_metadata: false,
            trusted_origins: TrustedOrigins::default(),
        }
    }
}
