//! Webhooks and callbacks: requests that the owner of an API sends to its callers.
//!
//! The module `webhooks` of a generated crate has a `Sender` with a method for each of them, and a
//! trait for their handlers. A contract specifies neither the URLs nor the signatures, so this
//! module adds them:
//!
//! - The owner creates a sender for a [`Subscriber`], which has the URL and signs requests.
//! - A caller mounts its handlers with a [`Receiver`], which checks signatures and tells the
//!   webhooks apart.

#[cfg(feature = "client")]
mod subscriber;

#[cfg(feature = "server")]
pub use crate::server::receiver::Receiver;
#[cfg(feature = "client")]
pub use subscriber::Subscriber;
#[cfg(feature = "reqwest-no-tls")]
pub use subscriber::SubscriberPool;

use crate::tape::Tape;
use crate::value::Value;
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
