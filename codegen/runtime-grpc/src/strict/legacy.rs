//! This crate with the names that it had as `counterpart::rpc`. See `docs/upgrading.md`.

#![allow(deprecated, reason = "the items refer to each other")]

use std::time::Duration;

pub use crate::__private::Redacted;
pub use crate::{
    Call, CallError, Code, ContractViolation, Effect, ErrorDetail as Detail, EventMessage as Event,
    EventSender, EventStream, Inbound, Interrupted, MessageStream, MethodError as Problems,
    Outcome, Problem, Receiver, RetryRule, Sender, TransportError, server as serve,
};

pub mod client {
    pub use crate::strict::client::{RequestStream as Outgoing, *};
}

#[deprecated = "use `ResponseBody`"]
pub type Body<R> = crate::ResponseBody<R>;
#[deprecated = "use `EventHead`"]
pub type Head = crate::EventHead;
#[deprecated = "use `Method`"]
pub type Rpc = crate::Method;
#[deprecated = "use `ReceivedEvent`"]
pub type Stamped<K> = crate::ReceivedEvent<K>;
#[deprecated = "use `ErrorFields`"]
pub type Stated = crate::strict::problem::ErrorFields;
#[deprecated = "use `MAX_MESSAGE_SIZE`"]
pub const LARGEST_MESSAGE: usize = crate::MAX_MESSAGE_SIZE;

impl Call {
    #[doc(hidden)]
    #[deprecated = "use `method`"]
    pub fn rpc(&self) -> &'static crate::Method {
        self.method()
    }
}

#[allow(non_upper_case_globals, reason = "constants take the place of variants, also in patterns")]
impl Interrupted {
    #[doc(hidden)]
    #[deprecated = "use `Cancelled`"]
    pub const Gone: Self = Self::Cancelled;

    #[doc(hidden)]
    #[deprecated = "use `into`"]
    pub fn into_problem<E: Problems>(self) -> E {
        self.into_error()
    }
}

#[allow(non_upper_case_globals, reason = "constants take the place of variants, also in patterns")]
impl ContractViolation {
    #[doc(hidden)]
    #[deprecated = "use `IncompleteEvent`"]
    pub const EmptyEvent: Self = Self::IncompleteEvent;
    #[doc(hidden)]
    #[deprecated = "use `MissingDone`"]
    pub const NoDone: Self = Self::MissingDone;
}

// Not an alias, because the fields were renamed too.
#[deprecated = "use `RetryPolicy`"]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Retries {
    pub attempts: u32,
    pub first_wait: Duration,
    pub longest_wait: Duration,
}

impl Default for Retries {
    fn default() -> Self {
        let policy = crate::RetryPolicy::default();
        Self {
            attempts: policy.max_attempts,
            first_wait: policy.first_delay,
            longest_wait: policy.max_delay,
        }
    }
}

impl Retries {
    pub async fn run<R, E, F>(self, call: impl FnMut() -> F) -> Result<R, CallError<E>>
    where
        E: Problems,
        F: Future<Output = Result<R, CallError<E>>>,
    {
        let Self { attempts: max_attempts, first_wait: first_delay, longest_wait: max_delay } =
            self;
        crate::RetryPolicy { max_attempts, first_delay, max_delay }.run(call).await
    }
}
