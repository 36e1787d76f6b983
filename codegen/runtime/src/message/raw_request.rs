//! A request as it is sent, for the signatures of webhooks.

use crate::json::{Tape, Value};
use http::request::Parts;
use http::{Extensions, HeaderMap, Method, Uri};
use std::fmt;

/// A request as it is sent, for computing and checking signatures. `Debug` shows none of its
/// content.
#[derive(Clone, Copy)]
pub struct RawRequest<'r> {
    pub(crate) parts: &'r Parts,
    pub(crate) uri: &'r Uri,
    pub(crate) body: &'r [u8],
}

impl<'r> RawRequest<'r> {
    /// The exact bytes of the body.
    pub fn body(&self) -> &'r [u8] {
        self.body
    }

    /// The value of a header field; `None` if it is missing, occurs several times, or is not ASCII.
    pub fn header(&self, name: &str) -> Option<&'r str> {
        let mut values = self.parts.headers.get_all(name).iter();
        values.next().filter(|_| values.next().is_none())?.to_str().ok()
    }

    /// All header fields.
    pub fn headers(&self) -> &'r HeaderMap {
        &self.parts.headers
    }

    /// The method.
    pub fn method(&self) -> &'r Method {
        &self.parts.method
    }

    /// The target, with the whole path and the query.
    pub fn uri(&self) -> &'r Uri {
        self.uri
    }

    /// Values that tower layers have added, such as the secret of a tenant.
    pub fn extensions(&self) -> &'r Extensions {
        &self.parts.extensions
    }

    /// A property of the body, if that is a JSON object and the property is a string. Each call
    /// parses the body.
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
