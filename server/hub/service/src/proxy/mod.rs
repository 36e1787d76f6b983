//! Passes requests on to the user interfaces and backends of providers, and to the [control
//! plane](clusters).
//!
//! The contract has a pass-through operation for user interfaces and one for backends. Its handler
//! decides whether the caller may reach the provider, and gives the original request to the
//! [`Forwarder`]. These operations do not count towards the limits of the server: each provider has
//! a [share](shares) of its own, so that a slow one holds up only its own callers.

mod clusters;
mod forward;
mod front;
mod headers;
mod identity;
mod permit;
mod shares;
mod tls;
mod transport;
mod watched;

pub(crate) use self::clusters::PassThrough;
pub(crate) use self::forward::{Destination, Forwarder};
pub(crate) use self::front::{Front, Mount};
pub(crate) use self::identity::Identity;
pub(crate) use self::permit::{ACCESS_ENDED, Access, Lapse, Permit, Renewal};
pub(crate) use self::shares::Shares;
pub(crate) use self::tls::read_authorities;
pub(crate) use self::transport::ForwardError;

use crate::settings::Settings;
use std::time::Duration;

/// The rest of the time of a request is left for reporting that its receiver has timed out.
fn silence_timeout(settings: &Settings) -> Duration {
    settings.limits.request_timeout * 4 / 5
}

/// The responses that one provider, or the control plane, may have open.
fn open_places(settings: &Settings) -> usize {
    settings.provider_requests.max(settings.limits.connections / 2)
}
