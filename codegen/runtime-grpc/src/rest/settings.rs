//! The options of a server, and what they amount to for one route.

use std::time::Duration;

use super::routes::Route;
use crate::bindings::Defaults;
use crate::json::{Encoder, Names, Spelling, Unknown};

#[derive(Debug, Clone)]
pub(super) struct Settings {
    pub(super) accepts_connect: bool,
    pub(super) body_timeout: Duration,
    pub(super) timeout: Option<Duration>,
    /// `None` leaves it to the contract of each route.
    pub(super) reading: Option<Reading>,
    pub(super) ignored_parameters: Vec<String>,
    pub(super) names: Names,
    pub(super) prefixes_metadata: bool,
}

/// The treatment of the parts of a request that would not reach the handler.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Reading {
    Strict,
    Lenient,
}

impl Settings {
    pub(super) fn is_strict(&self, route: &Route) -> bool {
        match self.reading {
            Some(reading) => reading == Reading::Strict,
            None => route.defaults == Defaults::Strict,
        }
    }

    /// Returns an encoder for a JSON request whose encoding may take `limit` bytes.
    pub(super) fn encoder<'r>(&self, route: &'r Route, limit: usize) -> Encoder<'r> {
        if self.is_strict(route) {
            Encoder::lossless(&route.tables, limit)
        } else {
            Encoder::new(&route.tables, Unknown::Ignore, limit)
        }
    }

    /// Returns true if a map's key in a `FieldMask`, such as `myKey` in `labels.myKey`, reaches the
    /// handler unchanged. Otherwise it is converted to snake case, like the name of a field.
    pub(super) fn keeps_keys(&self, route: &Route) -> bool {
        route.defaults == Defaults::Strict || self.is_strict(route)
    }

    /// How the responses of a route spell the names of fields and the paths of masks. A handler
    /// that receives the keys of maps in a mask may return them, so such paths must be writable.
    pub(super) fn spelling(&self, route: &Route) -> Spelling {
        Spelling { names: self.names, writes_any_path: self.keeps_keys(route) }
    }

    pub(super) fn prefixes_metadata(&self, route: &Route) -> bool {
        self.prefixes_metadata || route.defaults == Defaults::Gateway
    }
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            accepts_connect: false,
            body_timeout: Duration::from_secs(30),
            timeout: None,
            reading: None,
            ignored_parameters: Vec::new(),
            names: Names::Json,
            prefixes_metadata: false,
        }
    }
}
