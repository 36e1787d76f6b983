//! The client of the interfaces before `v4`, and earlier names.
//!
//! Their calls, pagers and waits borrow the client, and have an error type each. They send requests
//! with the same code as the present ones.

mod call_future;
mod detailed;
mod error;
mod pager;
mod pages;
mod retry_policy;
mod wait;

use crate::client;
use crate::client::WaitOutcome;
use std::pin::Pin;
use std::task::{Context, Poll};

pub use call_future::CallFuture;
pub use detailed::{DetailedError, DetailedFuture};
pub use error::{CallError, PagingError, WaitError};
pub use pager::{PageStream, Pager};
pub use pages::Pages;
pub use retry_policy::RetryPolicy;
pub use wait::WaitFuture;

#[doc(hidden)]
#[deprecated = "use `CallFuture`"]
pub type Pending<'c, R, E> = CallFuture<'c, R, E>;
#[doc(hidden)]
#[deprecated = "use `TransportFuture`"]
pub type Sending<'t> = client::TransportFuture<'t>;
#[doc(hidden)]
#[deprecated = "use `UndocumentedResponse`"]
pub type Undocumented = client::UndocumentedResponse;
#[cfg(feature = "reqwest-no-tls")]
#[doc(hidden)]
#[deprecated = "use `ReqwestTransport`"]
pub type Reqwest = client::ReqwestTransport;

#[cfg(feature = "reqwest-no-tls")]
impl client::ReqwestTransport {
    #[doc(hidden)]
    #[deprecated = "use `with_builder`"]
    pub fn with(client: reqwest::Client, base: impl Into<String>) -> Self {
        Self::with_client(client, base)
    }

    /// By default, a client of reqwest follows redirects, and takes API keys and signatures along.
    /// The successor, `with_builder`, follows none.
    #[doc(hidden)]
    pub fn with_client(client: reqwest::Client, base: impl Into<String>) -> Self {
        Self::with_unknown_client(client, base)
    }
}

#[cfg(feature = "reqwest-middleware")]
impl client::MiddlewareTransport {
    /// Its successor is `with_builder`, which follows no redirects.
    #[doc(hidden)]
    pub fn with_client(
        client: reqwest_middleware::ClientWithMiddleware,
        base: impl Into<String>,
    ) -> Self {
        Self { plain: client::ReqwestTransport::with_client(client.as_ref().clone(), base), client }
    }
}

#[cfg(feature = "reqwest-no-tls")]
impl crate::webhooks::Subscriber {
    /// Its successor is `SubscriberPool`, which follows no redirects.
    #[doc(hidden)]
    pub fn with_client(client: reqwest::Client, url: &str) -> Self {
        Self::with_built_client(client, url)
    }
}

// Not an alias, because a variant with a value cannot have a second name.
#[doc(hidden)]
#[deprecated = "use `WaitOutcome`"]
#[derive(Debug)]
pub enum Waited<R, S> {
    Answered(R),
    Finished(S),
}

// Not deprecated, because generated code names it.
#[doc(hidden)]
#[derive(Debug)]
#[must_use = "a call is sent when it is awaited"]
pub struct Waiting<'c, R, E, Q, S, P>(WaitFuture<'c, R, E, Q, S, P>);

impl<'c, R, E, Q, S, P> WaitFuture<'c, R, E, Q, S, P> {
    #[doc(hidden)]
    pub fn into_legacy(self) -> Waiting<'c, R, E, Q, S, P> {
        Waiting(self)
    }
}

impl<'c, R, E, Q, S, P> Future for Waiting<'c, R, E, Q, S, P>
where
    WaitFuture<'c, R, E, Q, S, P>: Future<Output = Result<WaitOutcome<R, S>, WaitError<E, P>>>,
{
    type Output = Result<Waited<R, S>, WaitError<E, P>>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        Pin::new(&mut self.0).poll(context).map_ok(|outcome| match outcome {
            WaitOutcome::Immediate(response) => Waited::Answered(response),
            WaitOutcome::Finished(response) => Waited::Finished(response),
        })
    }
}
