//! Webhooks and callbacks: requests that an API provider sends to its consumers.
//!
//! A generated crate's `webhooks` module contains a `Sender` with one method per webhook, and a
//! handler trait. Contracts don't specify URLs or signatures, so this module handles both:
//!
//! - The provider creates a sender for a [`Subscriber`], which holds the URL and signs requests.
//! - A consumer mounts its handlers with a [`Receiver`], which verifies signatures and routes each
//!   webhook.

#[cfg(feature = "client")]
mod subscriber;

#[doc(inline)]
pub use crate::message::raw_request::RawRequest;
#[cfg(feature = "server")]
pub use crate::server::receiver::Receiver;
#[cfg(feature = "client")]
pub use subscriber::Subscriber;
#[cfg(feature = "reqwest-no-tls")]
pub use subscriber::SubscriberPool;
