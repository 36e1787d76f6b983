//! Earlier names of the server, and handlers with the interface `legacy`.

use crate::server;
use crate::server::{Failure, Internal, ResponseFuture, Service, ServiceError};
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

#[allow(non_upper_case_globals, reason = "constants take the place of variants, also in patterns")]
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
    pub fn outside(&self, error: ServiceError, path: &str, detail: &str) -> http::Response<Body> {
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
