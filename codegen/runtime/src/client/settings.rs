//! A client's settings, their defaults and their setters. The `generated_client!` macro forwards to
//! the setters, and has the documentation that users read.

use super::credential::WITHOUT_SCHEME;
use super::decoded_limit::DecodedLimit;
use super::forwarding::ForwardingSchemes;
use super::into_transport::{IntoTransport, Target};
use super::servers::Route;
use super::{Client, Credential, OperationServer, Repetition, Tolerance, Transport};
use crate::clock::Instant;
use crate::json::Mode;
use crate::message::show::HeaderNames;
use counterpart_core::guards::retry_budget::RetryBudget;
use http::{HeaderMap, HeaderName, HeaderValue, Uri};
use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

/// Without a limit, a stream over a connection that has died silently would wait for ever. Proxies
/// close a quiet connection much sooner, so servers send heartbeats well within this time.
const STREAM_TIMEOUT: Duration = Duration::from_mins(5);

/// Everything that a client knows. Its clones and calls share one value, which a setter copies.
#[derive(Clone)]
pub(super) struct Settings {
    pub(super) transport: Arc<dyn Transport>,
    /// The clients for operations that have their own server.
    pub(super) routes: Vec<Route>,

    // Generated code sets these from the contract.
    pub(super) contract: Option<&'static str>,
    /// The path in the URL of the contract's first server, unless it is empty.
    pub(super) documented_path: Option<String>,
    /// What [`Tolerance::AsGenerated`] stands for.
    pub(super) generated_mode: Mode,
    /// The names of the request types whose operations are declared idempotent.
    pub(super) idempotent_requests: &'static [&'static str],
    pub(super) secret_properties: &'static [&'static str],
    pub(super) forwarding: ForwardingSchemes,

    // The program sets these.
    /// Credentials by scheme name.
    pub(super) credentials: BTreeMap<&'static str, Credential>,
    pub(super) headers: HeaderMap,
    /// The reasons why no request can be sent, such as an invalid header.
    pub(super) faults: Vec<String>,
    pub(super) validates_requests: bool,
    pub(super) tolerance: Tolerance,
    pub(super) body_limit: u64,
    pub(super) decoded_limit: DecodedLimit,
    /// The timeout of each attempt.
    pub(super) timeout: Option<Duration>,
    /// The longest pause in a stream of events or lines.
    pub(super) stream_timeout: Option<Duration>,
    /// The time for all attempts of a call. `None` derives it from the call's timeout.
    pub(super) deadline: Option<Duration>,
    /// The time by which every call must end, whatever its own deadline is.
    pub(super) forwarded_deadline: Option<Instant>,
    pub(super) repetition: Repetition,
    /// The longest delay before a retry. If the server asks for more, the call fails instead.
    pub(super) longest_delay: Duration,
    /// Clones share it even if their settings differ, because they call the same server.
    pub(super) budget: Arc<RetryBudget>,
}

impl Client {
    /// Creates a client with the default settings.
    ///
    /// A client for a URL also uses the `servers` of single operations. `main` is the URL of the
    /// contract's first server.
    pub fn for_server(server: impl IntoTransport, main: &str, servers: &[OperationServer]) -> Self {
        Self::for_target(server.into_target(), main, servers)
    }

    fn for_target(target: Target, main: &str, servers: &[OperationServer]) -> Self {
        let over = |transport| Self(Arc::new(Settings::new(transport, path_of(main))));
        match target {
            Target::Transport(transport) => over(transport),
            Target::Url(base, transport) => {
                over(transport(base.clone())).with_servers(&base, main, servers, transport)
            }
        }
    }

    /// Sets the name of the contract, for errors and spans.
    #[must_use]
    pub fn named(self, contract: &'static str) -> Self {
        self.change(|settings| settings.contract = Some(contract))
    }

    /// Declares operations [idempotent](super::CallOptions::idempotent), by the names of their
    /// request types.
    #[must_use]
    pub fn with_idempotent_requests(self, names: &'static [&'static str]) -> Self {
        self.change(|settings| settings.idempotent_requests = names)
    }

    /// Names the properties that the contract marks as secret. The
    /// [message](super::Error::server_message) of an error is never taken from them.
    #[must_use]
    pub fn with_secret_properties(self, names: &'static [&'static str]) -> Self {
        self.change(|settings| settings.secret_properties = names)
    }

    /// Makes the client tolerant, unless the program chooses otherwise.
    #[must_use]
    pub fn tolerant(self) -> Self {
        self.change(|settings| settings.generated_mode = Mode::Tolerant)
    }

    /// Sets the credential for a security scheme.
    #[must_use]
    pub fn with_credential(self, scheme: &'static str, credential: Credential) -> Self {
        self.change(|settings| settings.set_credential(scheme, credential))
    }

    /// Sets the timeout of each attempt.
    #[must_use]
    pub fn with_timeout(self, timeout: Option<Duration>) -> Self {
        self.change(|settings| settings.timeout = timeout)
    }

    /// Sets the time for all attempts of a call.
    #[must_use]
    pub fn with_deadline(self, deadline: Duration) -> Self {
        self.change(|settings| settings.deadline = Some(deadline))
    }

    /// Sets the longest pause in a stream of events or lines.
    #[must_use]
    pub fn with_stream_timeout(self, timeout: Option<Duration>) -> Self {
        self.change(|settings| settings.stream_timeout = timeout)
    }

    /// Replaces the retry policy.
    #[must_use]
    pub fn with_repetition(self, repetition: Repetition) -> Self {
        self.change(|settings| settings.repetition = repetition)
    }

    /// Leaves no budget for retries. The rest of the policy stays, since it also selects the
    /// requests that get a key, and the failures that count as transient.
    #[must_use]
    pub fn without_repetition(self) -> Self {
        self.change(|settings| settings.repetition.budget = 0)
    }

    /// Sets the longest delay before another attempt.
    #[must_use]
    pub fn with_longest_delay(self, delay: Duration) -> Self {
        self.change(|settings| settings.longest_delay = delay)
    }

    /// Sets the maximum size of response bodies.
    #[must_use]
    pub fn with_body_limit(self, bytes: u64) -> Self {
        self.change(|settings| settings.body_limit = bytes)
    }

    /// Sets the maximum memory of one decoded response, or of one item of a stream.
    #[must_use]
    pub fn with_decoded_limit(self, bytes: usize) -> Self {
        self.change(|settings| settings.decoded_limit = DecodedLimit(bytes))
    }

    /// Sets the treatment of responses that depart from the contract.
    #[must_use]
    pub fn with_tolerance(self, tolerance: Tolerance) -> Self {
        self.change(|settings| settings.tolerance = tolerance)
    }

    /// Checks requests against the contract before they are sent.
    #[must_use]
    pub fn with_request_validation(self) -> Self {
        self.change(|settings| settings.validates_requests = true)
    }

    /// Sets a header field of every request. An invalid one fails every call.
    #[must_use]
    pub fn with_header(
        self,
        name: impl TryInto<HeaderName>,
        value: impl TryInto<HeaderValue>,
    ) -> Self {
        match super::outgoing::header_field(name.try_into().ok(), value.try_into().ok()) {
            Ok((name, value)) => self.change(|settings| {
                settings.headers.insert(name, value);
            }),
            Err(fault) => self.change(|settings| settings.faults.push(fault)),
        }
    }

    /// Sets a credential that the document does not describe.
    #[must_use]
    pub fn with_undocumented_credential(self, credential: Credential) -> Self {
        self.with_credential(WITHOUT_SCHEME, credential)
    }

    pub(super) fn change(self, change: impl FnOnce(&mut Settings)) -> Self {
        let mut settings = Arc::unwrap_or_clone(self.0);
        change(&mut settings);
        settings.update_routes();
        Self(Arc::new(settings))
    }
}

impl Settings {
    fn new(transport: Arc<dyn Transport>, documented_path: Option<String>) -> Self {
        Self {
            transport,
            routes: Vec::new(),
            contract: None,
            documented_path,
            generated_mode: Mode::Response,
            idempotent_requests: &[],
            secret_properties: &[],
            forwarding: ForwardingSchemes::default(),
            credentials: BTreeMap::new(),
            headers: HeaderMap::new(),
            faults: Vec::new(),
            validates_requests: false,
            tolerance: Tolerance::AsGenerated,
            body_limit: 64 << 20,
            decoded_limit: DecodedLimit::DEFAULT,
            timeout: Some(Duration::from_secs(30)),
            stream_timeout: Some(STREAM_TIMEOUT),
            deadline: None,
            forwarded_deadline: None,
            repetition: Repetition::default(),
            longest_delay: Duration::from_secs(60),
            budget: Arc::default(),
        }
    }
}

/// Omits the values of headers and credentials.
impl fmt::Debug for Settings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Settings")
            .field("credentials", &self.credentials.keys())
            .field("headers", &HeaderNames(&self.headers))
            .field("validates_requests", &self.validates_requests)
            .field("tolerance", &self.tolerance)
            .field("body_limit", &self.body_limit)
            .field("timeout", &self.timeout)
            .field("stream_timeout", &self.stream_timeout)
            .field("deadline", &self.deadline)
            .field("repetition", &self.repetition)
            .field("longest_delay", &self.longest_delay)
            .finish_non_exhaustive()
    }
}

fn path_of(url: &str) -> Option<String> {
    let url: Uri = url.parse().ok()?;
    let path = url.path().trim_end_matches('/');
    path.starts_with('/').then(|| path.to_owned())
}
