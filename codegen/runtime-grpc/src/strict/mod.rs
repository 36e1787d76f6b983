//! The runtime of strict services, whose errors have a message of the contract. The root of the
//! crate exports its items.
//!
//! It differs from [`standard`](crate::standard) on purpose: a handler outlives its call, so that
//! it can clean up, and every call has a deadline.

pub(crate) mod call;
pub(crate) mod call_error;
#[doc(hidden)]
pub mod client;
pub(crate) mod codec;
pub(crate) mod contract;
pub(crate) mod contract_violation;
pub(crate) mod event_sender;
mod handler;
pub(crate) mod interrupted;
mod macros;
pub(crate) mod message_sender;
pub(crate) mod problem;
pub(crate) mod receiver;
pub(crate) mod response_stream;
pub(crate) mod retry_policy;
#[doc(hidden)]
pub mod server;
pub(crate) mod service;
mod status;
