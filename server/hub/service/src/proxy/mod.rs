//! Passes requests on to the user interfaces and backends of providers.
//!
//! The contract has a pass-through operation for each of the two. Its handler decides whether the caller may reach the
//! provider, and gives the original request to the [`Forwarder`]. These operations do not count towards the limits of the
//! server: each provider has a [share](shares) of its own, so that a slow one holds up only its own callers.

mod forward;
mod front;
mod headers;
mod identity;
mod shares;
mod tls;
mod watched;

pub(crate) use self::forward::{Destination, ForwardError, Forwarder};
pub(crate) use self::front::{Front, Mount};
pub(crate) use self::identity::Identity;
pub(crate) use self::shares::Shares;
