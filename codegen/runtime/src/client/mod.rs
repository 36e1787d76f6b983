//! The client: building requests, sending them, and decoding responses.

mod call_future;
mod credential;
mod error;
mod exchange;
#[cfg(feature = "reqwest-no-tls")]
mod gzip;
#[cfg(feature = "server")]
mod in_process;
mod incoming;
mod options;
mod outgoing;
mod pages;
#[cfg(feature = "reqwest-no-tls")]
mod reqwest;
mod retry;
mod send;
mod servers;
mod test_double;
mod token_source;
mod transport;
mod validation;
mod wait;

#[cfg(feature = "reqwest-no-tls")]
pub use self::reqwest::ReqwestTransport;
#[cfg(feature = "reqwest-no-tls")]
pub(crate) use self::reqwest::build_client;
#[doc(inline)]
pub use crate::message::ProblemStatus;
pub use call_future::CallFuture;
pub use credential::Credential;
pub use error::{CallError, DecodeFailure, TransportError, UndocumentedResponse, WaitError};
pub use options::{ClientOptions, RetryPolicy, Tolerance};
pub use pages::Pages;
pub use servers::OperationServer;
pub use test_double::TestDouble;
pub use token_source::{AccessToken, TokenSource};
pub use transport::{Transport, TransportFuture};
pub use wait::{Polling, WaitFuture, WaitOutcome};

#[doc(hidden)]
pub use crate::legacy::client::*;

use self::incoming::ExpectedResponses;
use self::outgoing::Outgoing;
use self::send::UnsentCall;
use crate::decode::Mode;
use crate::message::{Draft, Read, Request, RequestSpec, Response, Write};
use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

#[derive(Clone)]
struct Inner {
    transport: Arc<dyn Transport>,
    options: ClientOptions,
    /// It is not among the options, because those are replaced as a whole.
    generated_mode: Mode,
    /// Credentials by scheme name.
    credentials: BTreeMap<&'static str, Credential>,
    routes: Vec<servers::Route>,
}

/// The part that all generated clients share. A generated client wraps it and adds a method for each operation.
#[derive(Clone)]
pub struct Client(Arc<Inner>);

impl Client {
    /// Creates a client that sends its requests through `transport`.
    pub fn new(transport: impl Transport + 'static) -> Self {
        let (transport, options, credentials) = (Arc::new(transport), ClientOptions::default(), BTreeMap::new());
        Self(Arc::new(Inner { transport, options, generated_mode: Mode::Lenient, credentials, routes: Vec::new() }))
    }
    /// Makes the client tolerant, unless its [options](ClientOptions::tolerance) state otherwise.
    #[must_use]
    pub fn tolerant(self) -> Self {
        self.change(|inner| inner.generated_mode = Mode::Tolerant)
    }
    /// Replaces the default options.
    #[must_use]
    pub fn with_options(self, options: ClientOptions) -> Self {
        self.change(|inner| inner.options = options)
    }
    /// Sets the credential for a security scheme.
    #[must_use]
    pub fn with_credential(self, scheme: &'static str, credential: Credential) -> Self {
        self.change(|inner| {
            inner.credentials.insert(scheme, credential);
        })
    }
    fn mode(&self) -> Mode {
        match self.0.options.tolerance {
            Tolerance::AsGenerated => self.0.generated_mode,
            Tolerance::Strict => Mode::Lenient,
            Tolerance::Tolerant => Mode::Tolerant,
        }
    }
    fn change(self, change: impl FnOnce(&mut Inner)) -> Self {
        let mut inner = Arc::unwrap_or_clone(self.0);
        change(&mut inner);
        inner.update_routes();
        Self(Arc::new(inner))
    }

    /// Calls an operation. The request is encoded immediately and sent when the future is awaited.
    pub fn call<Q, R, E>(&self, request: &Q) -> CallFuture<'_, R, E>
    where
        Q: Request + Write,
        R: Response + Read,
        E: Response + Read,
    {
        let mut draft = Draft::request(Q::SPEC.fields);
        draft.keeps_percent_signs = self.mode().is_tolerant();
        request.write(&mut draft);
        if self.0.options.validates_requests && draft.faults.is_empty() {
            draft.faults = validation::violations(Q::SPEC, &draft, Q::check);
        }
        let client = Q::SERVER.map_or(self, |url| self.routed_to(url));
        CallFuture::new(client.prepare(Q::SPEC, draft, ExpectedResponses { responses: R::SPECS, problems: E::SPECS }))
    }

    fn prepare(&self, spec: &'static RequestSpec, draft: Draft, expected: ExpectedResponses) -> UnsentCall<'_> {
        let outgoing = Outgoing::new(self, spec, draft, expected);
        UnsentCall { client: self, spec, outgoing, expected, timeout: self.0.options.timeout }
    }
}

impl fmt::Debug for Client {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Client")
            .field("options", &self.0.options)
            .field("credentials", &self.0.credentials.keys())
            .finish_non_exhaustive()
    }
}
