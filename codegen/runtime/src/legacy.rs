//! Earlier names of renamed items, and the support for code with the interface `legacy`. See
//! `docs/upgrading.md`.
//!
//! Each module here is re-exported by the public module of the same name.

#![allow(deprecated, reason = "the items refer to each other")]

pub(crate) mod root {
    #[cfg(feature = "rpc")]
    #[doc(hidden)]
    pub use counterpart_grpc::legacy as rpc;

    #[doc(hidden)]
    #[deprecated = "use `SyntaxError`"]
    pub type Unreadable = crate::SyntaxError;
    #[cfg(any(feature = "client", feature = "server"))]
    #[doc(hidden)]
    #[deprecated = "use `ConstraintError`"]
    pub type Violated = crate::ConstraintError;
}

#[cfg(any(feature = "client", feature = "server"))]
pub(crate) mod message {
    use crate::message;
    #[doc(hidden)]
    pub use message::CodedProblem as Coded;

    #[doc(hidden)]
    #[deprecated = "use `RequestSpec`"]
    pub type Asked = message::RequestSpec;
    #[doc(hidden)]
    #[deprecated = "use `ResponseSpec`"]
    pub type Answered = message::ResponseSpec;
}

#[cfg(feature = "client")]
pub(crate) mod client {
    use crate::client::{self, WaitError, WaitFuture, WaitOutcome};
    use std::pin::Pin;
    use std::task::{Context, Poll};

    #[doc(hidden)]
    #[deprecated = "use `CallFuture`"]
    pub type Pending<'c, R, E> = client::CallFuture<'c, R, E>;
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
        #[deprecated = "use `with_client`"]
        pub fn with(client: reqwest::Client, base: impl Into<String>) -> Self {
            Self::with_client(client, base)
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
}

#[cfg(feature = "server")]
pub(crate) mod server {
    use crate::server::{self, Failure, Internal, ResponseFuture, Service, ServiceError};
    use axum::body::Body;
    use std::fmt::{Debug, Display};
    use std::panic::{Location, resume_unwind};

    #[doc(hidden)]
    pub use server::deny as refused;

    #[doc(hidden)]
    #[deprecated = "use `HandlerResponse`"]
    pub type Answer = server::HandlerResponse;
    #[doc(hidden)]
    #[deprecated = "use `HandlerFuture`"]
    pub type Answering<'a> = server::HandlerFuture<'a>;
    #[doc(hidden)]
    #[deprecated = "use `AuditFuture`"]
    pub type Auditing<'a> = server::AuditFuture<'a>;
    #[doc(hidden)]
    #[deprecated = "use `AuthenticationFuture`"]
    pub type Authenticating<'a> = server::AuthenticationFuture<'a>;
    #[doc(hidden)]
    #[deprecated = "use `CheckFuture`"]
    pub type Checking<'a> = server::CheckFuture<'a>;
    #[doc(hidden)]
    #[deprecated = "use `RowCheckFuture`"]
    pub type CheckingRows<'a> = server::RowCheckFuture<'a>;
    #[doc(hidden)]
    #[deprecated = "use `SecurityRequirement`"]
    pub type Demand = server::SecurityRequirement;
    #[doc(hidden)]
    #[deprecated = "use `CompletionError`"]
    pub type Failed = server::CompletionError;
    #[doc(hidden)]
    #[deprecated = "use `Completion`"]
    pub type Finish<'a> = server::Completion<'a>;
    #[doc(hidden)]
    #[deprecated = "use `ServiceError`"]
    pub type Outside = ServiceError;
    #[doc(hidden)]
    #[deprecated = "use `PreparedResponse`"]
    pub type Prepared = server::PreparedResponse;
    #[doc(hidden)]
    #[deprecated = "use `PresentedCredentials`"]
    pub type Presented<'a> = server::PresentedCredentials<'a>;
    #[doc(hidden)]
    #[deprecated = "use `Denial`"]
    pub type Refused = server::Denial;

    #[allow(
        non_upper_case_globals,
        reason = "constants take the place of variants, also in patterns"
    )]
    impl ServiceError {
        #[doc(hidden)]
        #[deprecated = "use `PathNotFound`"]
        pub const NoPath: Self = Self::PathNotFound;
        #[doc(hidden)]
        #[deprecated = "use `MethodNotAllowed`"]
        pub const NoMethod: Self = Self::MethodNotAllowed;
        #[doc(hidden)]
        #[deprecated = "use `RequestTimeout`"]
        pub const SlowRequest: Self = Self::RequestTimeout;
        #[doc(hidden)]
        #[deprecated = "use `UriTooLong`"]
        pub const LongTarget: Self = Self::UriTooLong;
        #[doc(hidden)]
        #[deprecated = "use `HeadersTooLarge`"]
        pub const LargeHeaders: Self = Self::HeadersTooLarge;
        #[doc(hidden)]
        #[deprecated = "use `Overloaded`"]
        pub const Overload: Self = Self::Overloaded;
    }

    impl Service {
        #[doc(hidden)]
        #[deprecated = "use `handle`"]
        pub fn answer(&self, request: http::Request<Body>) -> ResponseFuture {
            self.handle(request)
        }

        #[doc(hidden)]
        #[deprecated = "use `error_response`"]
        pub fn outside(
            &self,
            error: ServiceError,
            path: &str,
            detail: &str,
        ) -> http::Response<Body> {
            self.error_response(error, path, detail)
        }
    }

    #[doc(hidden)]
    #[deprecated = "return `Failure`, and use `?` alone"]
    pub trait OrInternal<T> {
        /// Logs the cause. `?` converts the result into the operation's problem for internal
        /// errors.
        fn or_internal(self) -> Result<T, Internal>;

        /// Logs the cause, and ends the handler like a panic.
        fn or_abandon(self) -> T;
    }

    impl<T, C: Display + Debug> OrInternal<T> for Result<T, C> {
        #[track_caller]
        fn or_internal(self) -> Result<T, Internal> {
            // A closure would lose the location of the caller.
            let place = Location::caller();
            match self {
                Ok(value) => Ok(value),
                Err(cause) => {
                    tracing::error!(%cause, ?cause, %place, "the operation failed");
                    Err(Internal::from(cause.to_string()))
                }
            }
        }

        #[track_caller]
        fn or_abandon(self) -> T {
            self.or_internal()
                .unwrap_or_else(|_| resume_unwind(Box::new("the handler called `or_abandon`")))
        }
    }

    /// Adapts a handler or an authenticator that returns its error without [`Failure`].
    #[doc(hidden)]
    pub async fn with_failure<R, E>(
        outcome: impl Future<Output = Result<R, E>>,
    ) -> Result<R, Failure<E>> {
        outcome.await.map_err(Failure::Problem)
    }
}
