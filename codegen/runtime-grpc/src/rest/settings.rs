//! The options of a server.

use std::time::Duration;

use counterpart_core::guards::cross_site::TrustedOrigins;

use super::routes::Route;
use crate::json::{Encoder, Names, Spelling, Unknown};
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
    /// Returns an encoder for a JSON request whose encoding may take `limit` bytes.
    pub(super) fn encoder<'r>(&self, route: &'r Route, limit: usize) -> Encoder<'r> {
        if self.is_strict {
            Encoder::lossless(&route.tables, limit)
        } else {
            Encoder::new(&route.tables, Unknown::Ignore, limit)
        }
    }

    /// How responses spell the names of fields and the paths of masks. A handler receives the keys
    /// of maps in a mask and may return them, so such paths must be writable.
    pub(super) fn spelling(&self) -> Spelling {
        Spelling { names: self.names, writes_any_path: true }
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
