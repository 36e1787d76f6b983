//! Client support: building and sending requests, and decoding responses.
//!
//! A generated crate contains a `Client`, which you create from a URL or a [`Transport`]. It has
//! one method per operation, which takes the required inputs and returns a call with setters for
//! the optional ones:
//!
//! ```
//! # use gitea::prelude::*;
//! # async fn example() -> Result<(), client::Error> {
//! let client = Client::new("https://git.example/api/v1");
//! let site = client.create_current_user_repo().body(types::CreateRepoOption::new("site")).await?;
//! let all = client.user_current_list_repos().limit(50).items().collect_all().await?;
//! # Ok(())
//! # }
//! ```
//!
//! Awaiting a call returns the response body or an [`Error`]. To get the status and headers too,
//! use its `reply` method, which returns a [`Reply`]. Paginated calls can also return a
//! [`ListItems`] stream, and [`ResumableEvents`] reconnects an event stream.
//!
//! Calls don't borrow anything, so you can return one from a function or pass it to `tokio::spawn`.
//! They take the body by value, so clone it if you still need it. Calls can't be cloned and are
//! consumed by `.await`, so a loop must build a new one each time.

// How the files fit together, in the order of a call:
//
// - This file has the part of the client that generated clients wrap, and `settings.rs` its
//   setters. `into_transport.rs` turns a URL into a transport, and `forwarding.rs` applies a
//   handler's deadline and token.
// - `call.rs` is what the caller awaits, with the settings of `call_options.rs`. It encodes the
//   request, and `outgoing.rs` converts that to HTTP.
// - `send.rs` is the loop of attempts. It adds credentials (`credential.rs`, and `renewal.rs` for
//   tokens from `token_source.rs` or `oauth2/`). `repetition.rs` has the settings for further
//   attempts and the statuses that count as temporary, and `retry.rs` computes the delay.
// - `exchange.rs` is one attempt, over a `transport.rs`: `reqwest/`, `plain_http.rs`,
//   `in_process.rs` or `test_double.rs`.
// - `incoming.rs` matches the response with those of the contract, and `closest.rs` does so for a
//   tolerant client.
// - `decoding.rs` decodes it within the `decoded_limit.rs`, and `ended.rs` makes that a value, a
//   `reply.rs` or an `error/`. `verdict.rs` says what a failure means for the caller.
//
// `paging/` makes one call for each page, and `wait.rs` polls until long-running work has ended.
// `resume/` makes one for each connection of an event stream. `raw.rs` makes a call of a request
// that the contract does not describe.

mod call;
mod call_options;
mod closest;
mod compressed;
mod credential;
mod decoded_limit;
mod decoding;
mod detach;
mod ended;
pub(crate) mod error;
mod exchange;
pub mod forwarding;
mod idempotency_key;
#[cfg(feature = "server")]
mod in_process;
pub(crate) mod incoming;
mod into_transport;
#[cfg(any(feature = "plain-http", feature = "reqwest-no-tls"))]
mod misconfiguration;
#[cfg(feature = "oauth2")]
mod oauth2;
mod options;
mod outgoing;
pub(crate) mod paging;
#[cfg(feature = "plain-http")]
mod plain_http;
mod raw;
mod renewal;
mod repetition;
pub(crate) mod reply;
#[cfg(feature = "reqwest-no-tls")]
mod reqwest;
mod resume;
mod retry;
mod second_pass;
pub(crate) mod send;
mod server_message;
mod servers;
mod settings;
pub(crate) mod span;
mod test_double;
mod token_source;
mod transport;
mod validation;
pub(crate) mod verdict;
mod wait;

#[cfg(feature = "oauth2")]
pub use self::oauth2::{OAuth2, OAuth2Error};
#[cfg(feature = "reqwest-middleware")]
pub use self::reqwest::MiddlewareTransport;
#[cfg(feature = "reqwest-no-tls")]
pub use self::reqwest::ReqwestTransport;
#[cfg(feature = "reqwest-no-tls")]
pub(crate) use self::reqwest::build_client;
#[doc(hidden)]
pub use crate::message::ProblemStatus;
pub use call::{Operation, ReplyFuture};
pub use call_options::CallOptions;
#[doc(inline)]
pub use counterpart_formats::forwarding::IncomingCall;
pub use credential::{Credential, OAuth2Flows};
pub use error::{
    AnyProblem, DecodeFailure, Error, ErrorKind, TransportError, UndocumentedResponse,
};
pub use into_transport::IntoTransport;
pub use options::{ClientOptions, Tolerance};
pub use paging::{ListItems, ListPages, Page, PageError, PageErrorKind};
#[cfg(feature = "plain-http")]
pub use plain_http::PlainHttpTransport;
pub use raw::SendRaw;
pub(crate) use repetition::TEMPORARY_STATUSES;
pub use repetition::{IdempotencyKeys, Repetition};
pub use reply::Reply;
pub use resume::ResumableEvents;
pub use servers::OperationServer;
pub use test_double::TestDouble;
pub use token_source::{AccessToken, TokenSource};
pub use transport::{Transport, TransportFuture};
pub use verdict::Verdict;
pub use wait::{Wait, WaitOutcome};

// Only generated code uses these.
#[doc(hidden)]
pub use {
    call::{Conversions, PendingCall},
    error::StoredProblem,
    paging::{PageInput, Paging},
    wait::Polling,
};

// Only `counterpart conform` uses these.
#[doc(hidden)]
pub use {
    crate::json::decoding::failure::reports_failure,
    paging::{ListStart, ListWalk},
};

#[doc(hidden)]
pub use crate::legacy::client::*;

use self::decoded_limit::DecodedLimit;
use self::retry::RepetitionBudget;
use crate::json::Mode;
use crate::message::{Draft, Request, Write};
use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

#[derive(Clone)]
struct Inner {
    transport: Arc<dyn Transport>,
    options: ClientOptions,
    defaults: Defaults,
    /// The time for all attempts of a call, if the program has set it.
    deadline: Option<Duration>,
    /// The time by which every call must end, whatever its own deadline is.
    forwarded_deadline: Option<crate::clock::Instant>,
    forwarding: forwarding::ForwardingSchemes,
    decoded_limit: Option<DecodedLimit>,
    /// The reasons why no request can be sent, such as an invalid header field.
    faults: Vec<String>,
    /// The path in the URL of the contract's first server, unless it is empty.
    documented_path: Option<String>,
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

/// The behavior of a client where the program has chosen none.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Defaults {
    /// Calls have a deadline, and are repeated without a delay if the server is in this process.
    Recommended,
    /// Those of the interfaces before `v4`.
    Legacy,
}

/// The part that all generated clients share. A generated client wraps it and adds a method for
/// each operation.
#[doc(hidden)]
#[derive(Clone)]
pub struct Client(Arc<Inner>);

impl Client {
    /// Creates a client that sends its requests through `transport`.
    pub fn new(transport: impl Transport + 'static) -> Self {
        Self::over(Arc::new(transport))
    }

    fn over(transport: Arc<dyn Transport>) -> Self {
        Self(Arc::new(Inner {
            transport,
            options: ClientOptions::default(),
            defaults: Defaults::Legacy,
            deadline: None,
            forwarded_deadline: None,
            forwarding: forwarding::ForwardingSchemes::default(),
            decoded_limit: None,
            faults: Vec::new(),
            documented_path: None,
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

    /// Declares operations [idempotent](CallOptions::idempotent), by the names of their request
    /// types.
    #[must_use]
    pub fn with_idempotent_requests(self, names: &'static [&'static str]) -> Self {
        self.change(|inner| inner.idempotent_requests = names)
    }

    /// Names the properties that the contract marks as secret. The
    /// [message](Error::server_message) of an error is never taken from them.
    #[must_use]
    pub fn with_secret_properties(self, names: &'static [&'static str]) -> Self {
        self.change(|inner| inner.secret_properties = names)
    }

    /// Makes the client tolerant, unless its options state otherwise.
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

    pub(crate) fn transport(&self) -> &dyn Transport {
        &*self.0.transport
    }

    pub(crate) fn encode<Q: Request + Write>(&self, request: &Q) -> Draft {
        let mut draft = Draft::request(Q::SPEC.fields);
        draft.keeps_percent_signs = self.mode().is_tolerant();
        request.write(&mut draft);
        draft
    }

    /// Records how a request violates the contract, if this client checks that.
    #[inline]
    pub(crate) fn validate<Q: Request>(&self, draft: &mut Draft) {
        if self.0.options.validates_requests && draft.faults.is_empty() {
            draft.faults = validation::violations(Q::SPEC, draft, Q::check);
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
