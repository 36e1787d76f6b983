//! A response as it arrived, next to its decoded value.

use super::incoming::{Failure, Incoming};
use crate::message::show::{HeaderNames, Length};
use bytes::Bytes;
use http::{HeaderMap, StatusCode};
use std::fmt;

/// A successful response with its status, header fields and body. `Debug` output omits the values
/// of the header fields, and the body.
#[derive(Clone)]
pub struct Reply<R> {
    value: R,
    response: RawResponse,
}

impl<R> Reply<R> {
    pub(crate) fn new(value: R, response: Option<RawResponse>) -> Self {
        Self { value, response: response.expect("a value is decoded from a response") }
    }

    pub(super) fn without_value(self) -> Reply<()> {
        Reply { value: (), response: self.response }
    }

    /// The status code.
    pub fn status(&self) -> StatusCode {
        self.response.status
    }

    /// All header fields, also those that the contract does not document.
    pub fn headers(&self) -> &HeaderMap {
        &self.response.headers
    }

    /// The body as it arrived. It is empty if the value has the body as a stream.
    pub fn body(&self) -> &Bytes {
        &self.response.body
    }

    /// The decoded response, with the header fields that the contract documents.
    pub fn value(&self) -> &R {
        &self.value
    }

    /// Returns the decoded response, and drops the rest.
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

    /// `None` if no complete response has arrived.
    pub(crate) fn of_failure(failure: &Failure) -> Option<Self> {
        let (status, headers, body) = match failure {
            Failure::Undocumented(response) => (response.status, &response.headers, &response.body),
            Failure::Decode(failure) | Failure::TooLarge(failure) => {
                (failure.status, &failure.headers, &failure.body)
            }
            Failure::Transport(_) | Failure::InvalidRequest(_) => return None,
        };
        Some(Self { status, headers: headers.clone(), body: body.clone(), code: None })
    }

    pub(crate) fn show(&self, output: &mut fmt::DebugStruct<'_, '_>) {
        output.field("status", &self.status);
        output.field("headers", &HeaderNames(&self.headers));
        output.field("body", &Length(&self.body));
    }
}
