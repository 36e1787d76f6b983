//! Webhooks and callbacks: requests that the owner of an API sends to its callers.
//!
//! The module `webhooks` of a generated crate has a `Sender` with a method for each of them, and a
//! trait for their handlers. A contract specifies neither the URLs nor the signatures, so this
//! module adds them:
//!
//! - The owner creates a sender for a [`Subscriber`], which has the URL and signs requests.
//! - A caller mounts its handlers with a [`Receiver`], which checks signatures and tells the
//!   webhooks apart.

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
