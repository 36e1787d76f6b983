//! A request as it is sent, for the signatures of webhooks.

use crate::json::{Tape, Value};
use http::request::Parts;
use http::{Extensions, HeaderMap, Method, Uri};
use std::fmt;

/// A request in its wire format, for computing and verifying signatures. Its contents are omitted
/// from `Debug` output.
#[derive(Clone, Copy)]
pub struct RawRequest<'r> {
    pub(crate) parts: &'r Parts,
    pub(crate) uri: &'r Uri,
    pub(crate) body: &'r [u8],
}

impl<'r> RawRequest<'r> {
    /// Returns the exact bytes of the body.
    pub fn body(&self) -> &'r [u8] {
        self.body
    }

    /// Returns a header's value, or `None` if it's missing, appears more than once or isn't ASCII.
    pub fn header(&self, name: &str) -> Option<&'r str> {
        let mut values = self.parts.headers.get_all(name).iter();
        values.next().filter(|_| values.next().is_none())?.to_str().ok()
    }

    /// Returns the request headers.
    pub fn headers(&self) -> &'r HeaderMap {
        &self.parts.headers
    }

    /// Returns the HTTP method.
    pub fn method(&self) -> &'r Method {
        &self.parts.method
    }

    /// Returns the request URI, including the full path and query.
    pub fn uri(&self) -> &'r Uri {
        self.uri
    }

    /// Returns the request extensions added by tower layers, such as a tenant's secret.
    pub fn extensions(&self) -> &'r Extensions {
        &self.parts.extensions
    }

    /// Looks up a string property, if the body is a JSON object. This parses the body on every
    /// call.
    pub fn property(&self, name: &str) -> Option<String> {
        let tape = Tape::new(self.body).ok()?;
        Value::root(&tape).get(name)?.string()
    }
}

impl fmt::Debug for RawRequest<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "RawRequest({}, {} bytes)", self.parts.method, self.body.len())
    }
}
