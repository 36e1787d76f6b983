//! A response as it arrived, next to its decoded value.

use super::incoming::{Head, Incoming};
use crate::message::show::{HeaderNames, Length};
use bytes::Bytes;
use http::header::{CONTENT_TYPE, LOCATION};
use http::{HeaderMap, StatusCode};
use std::fmt;
use std::fs::File;
use std::io::{self, Write as _};
use std::path::Path;

/// A successful response, including its status, headers and body. `Debug` output omits header
/// values and the body.
#[doc(alias = "Response")]
#[derive(Clone)]
pub struct Reply<R> {
    value: R,
    response: RawResponse,
}

impl<R> Reply<R> {
    pub(crate) fn new(value: R, response: Option<RawResponse>) -> Self {
        Self { value, response: response.expect("a value is decoded from a response") }
    }

    /// Returns the status code.
    pub fn status(&self) -> StatusCode {
        self.response.status
    }

    /// Returns all response headers, including undocumented ones.
    pub fn headers(&self) -> &HeaderMap {
        &self.response.headers
    }

    /// Returns the raw body. It's empty if the decoded value exposes the body as a stream.
    pub fn body(&self) -> &Bytes {
        &self.response.body
    }

    /// Returns the decoded response, including its documented headers.
    pub fn value(&self) -> &R {
        &self.value
    }

    /// Consumes the reply, returning the decoded response.
    pub fn into_value(self) -> R {
        self.value
    }
}

impl<R> fmt::Debug for Reply<R> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut output = f.debug_struct("Reply");
        self.response.show(&mut output);
        output.finish_non_exhaustive()
    }
}

#[derive(Clone)]
pub(crate) struct RawResponse {
    pub(crate) status: StatusCode,
    pub(crate) headers: HeaderMap,
    /// Empty for a stream.
    pub(crate) body: Bytes,
    /// The code of a coded problem.
    pub(crate) code: Option<&'static str>,
}

impl RawResponse {
    pub(crate) fn of_incoming(incoming: &Incoming) -> Self {
        Self {
            status: incoming.head.status,
            headers: incoming.head.headers.clone(),
            body: incoming.body.clone(),
            code: incoming.spec.code,
        }
    }

    pub(super) fn without_code(head: Head, body: Bytes) -> Self {
        Self { status: head.status, headers: head.headers, body, code: None }
    }

    /// Writes the response in the format of `curl -i`.
    pub(crate) fn save(&self, path: &Path) -> io::Result<()> {
        let mut head = format!("HTTP/1.1 {}\r\n", self.status).into_bytes();
        for name in [CONTENT_TYPE, LOCATION] {
            if let Some(value) = self.headers.get(&name) {
                head.extend([name.as_str().as_bytes(), b": ", value.as_bytes(), b"\r\n"].concat());
            }
        }

        let mut options = File::options();
        #[cfg(unix)]
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        let mut file = options.write(true).create(true).truncate(true).open(path)?;
        file.write_all(&[&head[..], b"\r\n", &self.body].concat())
    }

    pub(crate) fn show(&self, output: &mut fmt::DebugStruct<'_, '_>) {
        output.field("status", &self.status);
        output.field("headers", &HeaderNames(&self.headers));
        output.field("body", &Length(&self.body));
    }
}
