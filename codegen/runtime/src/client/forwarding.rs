//! Forwards the deadline and token of a call that's being handled.

use super::{Client, Credential};
use crate::clock::Instant;
use counterpart_formats::forwarding::{IncomingCall, upstream_time};

/// The forwarded token's key among the credentials. No security scheme can have this name.
pub(super) const FORWARDED: &str = "(forwarded)";

impl Client {
    /// Returns a client whose calls all end shortly before `call`'s deadline.
    #[must_use]
    pub fn with_deadline_from(&self, call: &impl IncomingCall) -> Self {
        let deadline = upstream_time(call).and_then(|time| Instant::now().checked_add(time));
        self.clone().change(|inner| inner.forwarded_deadline = deadline)
    }

    /// Returns a client that sends `call`'s `Authorization` header instead of its own.
    #[must_use]
    pub fn with_token_from(&self, call: &impl IncomingCall) -> Self {
        let token = call.authorization();
        let forwarded = Credential::header("authorization", token.unwrap_or_default().to_owned());
        self.clone().change(|inner| {
            // An anonymous caller must not gain the service's own privileges.
            inner.credentials.retain(|_, own| !own.competes_with(&forwarded));
            inner.options.credential.take_if(|own| own.competes_with(&forwarded));
            inner.options.headers.remove(http::header::AUTHORIZATION);

            if token.is_some() {
                inner.set_credential(FORWARDED, forwarded);
            }
        })
    }
}
