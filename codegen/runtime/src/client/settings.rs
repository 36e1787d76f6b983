//! The constructor and the setters of a client. The macro `generated_client!` forwards to them,
//! and has the documentation that users read.

use super::decoded_limit::DecodedLimit;
use super::into_transport::{IntoTransport, Target};
use super::{Client, ClientOptions, Credential, Defaults, OperationServer, Repetition, Tolerance};
use http::{HeaderName, HeaderValue, Uri};
use std::time::Duration;

/// Without a limit, a stream over a connection that has died silently would wait for ever. Proxies
/// close a quiet connection much sooner, so servers send heartbeats well within this time.
const STREAM_TIMEOUT: Duration = Duration::from_secs(5 * 60);

impl Client {
    /// Creates a client with the recommended defaults.
    ///
    /// A client for a URL also uses the `servers` of single operations. `main` is the URL of the
    /// contract's first server.
    pub fn for_server(server: impl IntoTransport, main: &str, servers: &[OperationServer]) -> Self {
        Self::for_target(server.into_target(), main, servers)
    }

    fn for_target(target: Target, main: &str, servers: &[OperationServer]) -> Self {
        let client = match target {
            Target::Transport(transport) => Self::over(transport),
            Target::Url(base, transport) => {
                Self::over(transport(base.clone())).with_servers(&base, main, servers, transport)
            }
        };
        client.change(|inner| {
            inner.documented_path = path_of(main);
            inner.defaults = Defaults::Recommended;
            inner.decoded_limit = Some(DecodedLimit::DEFAULT);
            inner.options.repetition = Some(Repetition::default());
            inner.options.stream_timeout = Some(STREAM_TIMEOUT);
            inner.options.sends_all_credentials = true;
        })
    }

    /// Sets the timeout of each attempt.
    #[must_use]
    pub fn with_timeout(self, timeout: Option<Duration>) -> Self {
        self.change_options(|options| options.timeout = timeout)
    }

    /// Sets the time for all attempts of a call.
    #[must_use]
    pub fn with_deadline(self, deadline: Duration) -> Self {
        self.change(|inner| inner.deadline = Some(deadline))
    }

    /// Sets the longest pause in a stream of events or lines.
    #[must_use]
    pub fn with_stream_timeout(self, timeout: Option<Duration>) -> Self {
        self.change_options(|options| options.stream_timeout = timeout)
    }

    /// Sets the repetition, and turns it on.
    #[must_use]
    pub fn with_repetition(self, repetition: Repetition) -> Self {
        self.change_options(|options| {
            options.repetition = Some(repetition);
            options.retries = true;
        })
    }

    /// The settings of the repetition stay, since they also select the requests that get a key.
    #[must_use]
    pub fn without_repetition(self) -> Self {
        self.change_options(|options| options.retries = false)
    }

    /// Sets the longest delay before another attempt.
    #[must_use]
    pub fn with_longest_delay(self, delay: Duration) -> Self {
        self.change_options(|options| options.longest_delay = delay)
    }

    /// Sets the maximum size of response bodies.
    #[must_use]
    pub fn with_body_limit(self, bytes: u64) -> Self {
        self.change_options(|options| options.body_limit = bytes)
    }

    /// Sets the maximum memory of one decoded response, or of one item of a stream.
    #[must_use]
    pub fn with_decoded_limit(self, bytes: usize) -> Self {
        self.change(|inner| inner.decoded_limit = Some(DecodedLimit(bytes)))
    }

    /// Sets the treatment of responses that depart from the contract.
    #[must_use]
    pub fn with_tolerance(self, tolerance: Tolerance) -> Self {
        self.change_options(|options| options.tolerance = tolerance)
    }

    /// Checks requests against the contract before they are sent.
    #[must_use]
    pub fn with_request_validation(self) -> Self {
        self.change_options(|options| options.validates_requests = true)
    }

    /// Sets a header field of every request. An invalid one fails every call.
    #[must_use]
    pub fn with_header(
        self,
        name: impl TryInto<HeaderName>,
        value: impl TryInto<HeaderValue>,
    ) -> Self {
        match super::outgoing::header_field(name.try_into().ok(), value.try_into().ok()) {
            Ok((name, value)) => self.change_options(|options| {
                options.headers.insert(name, value);
            }),
            Err(fault) => self.change(|inner| inner.faults.push(fault)),
        }
    }

    /// Sets a credential that the document does not describe.
    #[must_use]
    pub fn with_undocumented_credential(self, credential: Credential) -> Self {
        self.change(|inner| inner.set_options(inner.options.clone().with_credential(credential)))
    }

    fn change_options(self, change: impl FnOnce(&mut ClientOptions)) -> Self {
        self.change(|inner| change(&mut inner.options))
    }
}

fn path_of(url: &str) -> Option<String> {
    let url: Uri = url.parse().ok()?;
    let path = url.path().trim_end_matches('/');
    path.starts_with('/').then(|| path.to_owned())
}
