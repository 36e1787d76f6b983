//! Settings of a client that the contract does not specify.

use super::RetryPolicy;
use super::repetition::Repetition;
use crate::message::show::HeaderNames;
use std::fmt;
use std::time::Duration;

/// Settings of a client that the contract does not specify. Before the interface `v4`, programs
/// replaced them as a whole.
#[doc(hidden)]
#[derive(Clone)]
#[non_exhaustive]
pub struct ClientOptions {
    /// The timeout of each attempt, until the response is complete. For streams, until the header
    /// fields have arrived.
    ///
    /// It does not limit the length of uploads and downloads, but their pauses: it starts again
    /// with each chunk.
    pub timeout: Option<Duration>,
    /// The longest pause in a stream of events or lines; a heartbeat ends a pause. Default: none,
    /// because not every server sends heartbeats.
    pub stream_timeout: Option<Duration>,
    /// The maximum size of response bodies in bytes. Streams are not limited.
    pub body_limit: u64,
    /// Whether to check requests against limits of the contract such as `maximum`, and fail with
    /// [`CallError::InvalidRequest`](super::CallError::InvalidRequest) instead of sending them.
    /// Streamed bodies are not checked. Default: `false`.
    pub validates_requests: bool,
    /// The treatment of responses that depart from the contract.
    pub tolerance: Tolerance,
    /// Whether to retry calls whose problem allows it, and those that `repetition` covers.
    pub retries: bool,
    /// Repeats calls after temporary failures. Default: `None`.
    pub repetition: Option<Repetition>,
    /// The predecessor of `repetition`. It has no effect if that is set.
    #[doc(hidden)]
    pub retry_policy: Option<RetryPolicy>,
    /// The longest delay before a retry. If the server asks for more, the call fails instead.
    pub longest_delay: Duration,
    /// Header fields to add to every request. `Debug` output omits their values.
    pub headers: http::HeaderMap,
    pub(super) credential: Option<super::Credential>,
    pub(super) sends_all_credentials: bool,
}

impl Default for ClientOptions {
    fn default() -> Self {
        Self {
            timeout: Some(Duration::from_secs(30)),
            stream_timeout: None,
            body_limit: 64 << 20,
            validates_requests: false,
            tolerance: Tolerance::AsGenerated,
            retries: true,
            repetition: None,
            retry_policy: None,
            longest_delay: Duration::from_secs(60),
            headers: http::HeaderMap::new(),
            credential: None,
            sends_all_credentials: false,
        }
    }
}

impl ClientOptions {
    /// Repeats calls after temporary failures.
    #[must_use]
    pub fn with_repetition(self, repetition: Repetition) -> Self {
        Self { repetition: Some(repetition), ..self }
    }
}

impl fmt::Debug for ClientOptions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ClientOptions")
            .field("timeout", &self.timeout)
            .field("stream_timeout", &self.stream_timeout)
            .field("body_limit", &self.body_limit)
            .field("validates_requests", &self.validates_requests)
            .field("tolerance", &self.tolerance)
            .field("retries", &self.retries)
            .field("repetition", &self.repetition)
            .field("retry_policy", &self.retry_policy)
            .field("longest_delay", &self.longest_delay)
            .field("headers", &HeaderNames(&self.headers))
            .field("credential", &self.credential)
            .field("sends_all_credentials", &self.sends_all_credentials)
            .finish()
    }
}

/// The treatment of responses that depart from the contract.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum Tolerance {
    /// Tolerant if the client was generated with `--tolerant`, and otherwise strict.
    #[default]
    AsGenerated,
    /// They are errors.
    Strict,
    /// They are accepted as far as the generated types can hold them:
    ///
    /// - Values may exceed limits, spell formats in other ways, and have undeclared properties.
    /// - `null` stands for an absent optional property, and otherwise for an empty array, map or
    ///   `byte` string.
    /// - JSON may repeat a property with an equal value, or have another media type. Broken
    ///   characters become U+FFFD.
    /// - The only body of a status may have any media type, and a string may lack its quotes.
    ///   A web page or a problem is not taken for that body.
    /// - A header field may be ISO-8859-1, or repeated with an equal value. An optional one that
    ///   cannot be read is absent.
    /// - An unlisted 2xx status other than 206 and 207 is read as a documented success that can
    ///   hold its body.
    ///
    /// Values that an enumeration does not list need open enumerations, which `--tolerant`
    /// generates.
    ///
    /// A 2xx status that is not listed stays an error if its meaning is unclear. That is the case
    /// if successes with different types can hold its body, or if the error for `default` can.
    ///
    /// These are the special cases of a body under another media type, where `Undocumented` is the
    /// kind of the error:
    ///
    /// | case | result |
    /// |---|---|
    /// | a web page without `Content-Disposition`, such as the sign-in page of a proxy | `Undocumented` |
    /// | `application/problem+json` or `application/problem+xml` | `Undocumented` |
    /// | a file or JSON lines that are labelled `text/html`, without `Content-Disposition` | read into memory first, to check that they are no web page, so `with_body_limit` applies |
    /// | the error for `default` lists the media type, and can hold the body | that error |
    /// | a form or a stream of events that does not look like one | `Undocumented` |
    /// | a stream of events under another media type | delivered only after it has ended, which must be within the timeout |
    /// | `application/json; version=3`, if the status lists `application/json` only with other versions | `Undocumented` |
    Tolerant,
}
