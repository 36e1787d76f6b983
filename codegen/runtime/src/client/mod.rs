//! The client: building requests, sending them, and decoding responses.
//!
//! A generated crate has a `Client` with a method for each operation. It sends over a
//! [`Transport`], has [`ClientOptions`], and returns a [`CallFuture`]. Lists have a [`Pager`].

// How the files fit together, in the order of a call:
//
// - This file has the part of the client that generated clients wrap. It encodes the request, and
//   `outgoing.rs` converts that to HTTP.
// - `call_future.rs` is what the caller awaits; `detailed.rs` is the same with the whole response.
// - `send.rs` is the loop of attempts. It adds credentials (`credential.rs`, and `renewal.rs` for
//   tokens from `token_source.rs` or `oauth2/`). `retry.rs` decides about another attempt and its
//   delay, by the settings of `repetition.rs`.
// - `exchange.rs` is one attempt, over a `transport.rs`: `reqwest/`, `plain_http.rs`,
//   `in_process.rs` or `test_double.rs`.
// - `incoming.rs` matches the response with those of the contract, and `closest.rs` does so for a
//   tolerant client. A failure is an `error.rs`, and `verdict.rs` says what it means for the
//   caller.
//
// `paging/` makes one call for each page, and `wait.rs` polls until long-running work has ended.

mod call_future;
mod closest;
mod credential;
mod detailed;
mod error;
mod exchange;
mod idempotency_key;
#[cfg(feature = "server")]
mod in_process;
mod incoming;
#[cfg(any(feature = "plain-http", feature = "reqwest-no-tls"))]
mod misconfiguration;
#[cfg(feature = "oauth2")]
mod oauth2;
mod options;
mod outgoing;
pub(crate) mod paging;
#[cfg(feature = "plain-http")]
mod plain_http;
mod renewal;
mod repetition;
#[cfg(feature = "reqwest-no-tls")]
mod reqwest;
mod retry;
mod send;
mod server_message;
mod servers;
mod span;
mod test_double;
mod token_source;
mod transport;
mod validation;
mod verdict;
mod wait;

#[cfg(feature = "oauth2")]
pub use self::oauth2::{OAuth2, OAuth2Error};
#[cfg(feature = "reqwest-middleware")]
pub use self::reqwest::MiddlewareTransport;
#[cfg(feature = "reqwest-no-tls")]
pub use self::reqwest::ReqwestTransport;
#[cfg(feature = "reqwest-no-tls")]
pub(crate) use self::reqwest::build_client;
#[doc(inline)]
pub use crate::message::ProblemStatus;
pub use call_future::CallFuture;
pub use credential::{Credential, OAuth2Flows};
pub use detailed::{DetailedError, DetailedFuture, Reply};
pub use error::{CallError, DecodeFailure, TransportError, UndocumentedResponse, WaitError};
pub use options::{ClientOptions, Tolerance};
pub use paging::{Page, PageError, PageErrorKind, PageStream, Pager, PagingError};
#[cfg(feature = "plain-http")]
pub use plain_http::PlainHttpTransport;
pub use repetition::{IdempotencyKeys, Repetition};
pub use servers::OperationServer;
pub use test_double::TestDouble;
pub use token_source::{AccessToken, TokenSource};
pub use transport::{Transport, TransportFuture};
pub use verdict::Verdict;
pub use wait::{WaitFuture, WaitOutcome};

// Only generated code uses these.
#[doc(hidden)]
pub use {
    paging::{PageInput, Paging},
    wait::Polling,
};

#[doc(hidden)]
pub use crate::legacy::client::*;

use self::call_future::CallName;
use self::incoming::ExpectedResponses;
use self::outgoing::Outgoing;
use self::retry::RepetitionBudget;
use self::send::UnsentCall;
use crate::json::Mode;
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
    contract: Option<&'static str>,
    /// The names of the request types whose operations are declared idempotent.
    idempotent_requests: &'static [&'static str],
    secret_properties: &'static [&'static str],
    /// Clones share it even if their settings differ, because they call the same server.
    budget: Arc<RepetitionBudget>,
}

/// The part that all generated clients share. A generated client wraps it and adds a method for
/// each operation.
#[doc(hidden)]
#[derive(Clone)]
pub struct Client(Arc<Inner>);

impl Client {
    /// Creates a client that sends its requests through `transport`.
    pub fn new(transport: impl Transport + 'static) -> Self {
        Self(Arc::new(Inner {
            transport: Arc::new(transport),
            options: ClientOptions::default(),
            generated_mode: Mode::Response,
            credentials: BTreeMap::new(),
            contract: None,
            idempotent_requests: &[],
            secret_properties: &[],
            budget: Arc::default(),
            routes: Vec::new(),
        }))
    }

    /// Sets the name of the contract, for errors and spans.
    #[must_use]
    pub fn named(self, contract: &'static str) -> Self {
        self.change(|inner| inner.contract = Some(contract))
    }

    /// Declares operations [idempotent](CallFuture::idempotent), by the names of their request
    /// types.
    #[must_use]
    pub fn with_idempotent_requests(self, names: &'static [&'static str]) -> Self {
        self.change(|inner| inner.idempotent_requests = names)
    }

    /// Names the properties that the contract marks as secret. The
    /// [message](DetailedError::server_message) of an error is never taken from them.
    #[must_use]
    pub fn with_secret_properties(self, names: &'static [&'static str]) -> Self {
        self.change(|inner| inner.secret_properties = names)
    }

    /// Makes the client tolerant, unless its [options](ClientOptions::tolerance) state otherwise.
    #[must_use]
    pub fn tolerant(self) -> Self {
        self.change(|inner| inner.generated_mode = Mode::Tolerant)
    }

    /// Replaces all options, also those of an earlier call of this method.
    #[must_use]
    pub fn with_options(self, options: ClientOptions) -> Self {
        self.change(|inner| inner.set_options(options))
    }

    /// Sets the credential for a security scheme.
    #[must_use]
    pub fn with_credential(self, scheme: &'static str, credential: Credential) -> Self {
        self.change(|inner| inner.set_credential(scheme, credential))
    }

    pub(crate) fn mode(&self) -> Mode {
        match self.0.options.tolerance {
            Tolerance::AsGenerated => self.0.generated_mode,
            Tolerance::Strict => Mode::Response,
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
        self.call_encoded::<Q, R, E>(draft)
    }

    #[inline]
    fn call_encoded<Q, R, E>(&self, mut draft: Draft) -> CallFuture<'_, R, E>
    where
        Q: Request,
        R: Response + Read,
        E: Response + Read,
    {
        if self.0.options.validates_requests && draft.faults.is_empty() {
            draft.faults = validation::violations(Q::SPEC, &draft, Q::check);
        }
        let client = Q::SERVER.map_or(self, |url| self.routed_to(url));
        CallFuture::new(client.prepare(Q::SPEC, draft, ExpectedResponses::of::<R, E>(self.mode())))
    }

    fn prepare(
        &self,
        spec: &'static RequestSpec,
        draft: Draft,
        expected: ExpectedResponses,
    ) -> UnsentCall<'_> {
        let outgoing = Outgoing::new(self, spec, draft, expected);
        let name = CallName { contract: self.0.contract, spec };
        let timeout = self.0.options.timeout;
        UnsentCall {
            client: self,
            name,
            outgoing,
            expected,
            timeout,
            deadline: None,
            is_declared_idempotent: false,
        }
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
