//! Forwards the deadline, token and request ID of a call that's being handled.

use super::{Client, Credential};
use crate::clock::Instant;
use crate::message::RequestSpec;
use counterpart_core::forwarding::{IncomingCall, REQUEST_ID, upstream_time};

#[doc(inline)]
pub use counterpart_core::forwarding::ForwardRequestId;

/// The forwarded token's key among the credentials. No security scheme can have this name.
pub(super) const FORWARDED: &str = "(forwarded)";

/// The security schemes that decide which of its own credentials a forwarding client may send.
#[derive(Clone, Copy, Default)]
pub(super) struct ForwardingSchemes {
    /// The schemes that use `Authorization`, which the caller's token can satisfy. Empty unless the
    /// client forwards a token.
    tokens: &'static [&'static str],
    /// The `mutualTLS` schemes, which the transport may satisfy without the client's knowledge.
    certificates: &'static [&'static str],
}

impl Client {
    /// Returns a client whose calls all end shortly before `call`'s deadline.
    #[must_use]
    pub fn with_deadline_from(&self, call: &impl IncomingCall) -> Self {
        let deadline = upstream_time(call).and_then(|time| Instant::now().checked_add(time));
        self.clone().change(|settings| settings.forwarded_deadline = deadline)
    }

    /// Returns a client that sends `call`'s `Authorization` header instead of its own.
    #[must_use]
    pub fn with_token_from(&self, call: &impl IncomingCall) -> Self {
        let token = call.authorization();
        let forwarded = Credential::header("authorization", token.unwrap_or_default().to_owned());
        self.clone().change(|settings| {
            // An anonymous caller must not gain the service's own privileges.
            settings.credentials.retain(|_, own| !own.competes_with(&forwarded));
            settings.headers.remove(http::header::AUTHORIZATION);

            if token.is_some() {
                settings.set_credential(FORWARDED, forwarded);
            }
        })
    }

    /// Returns a client that sends `call`'s request ID, if it has one.
    #[must_use]
    pub fn with_request_id_from(&self, call: &impl IncomingCall) -> Self {
        match IncomingCall::request_id_of(call) {
            Some(id) => self.clone().with_header(REQUEST_ID, id),
            None => self.clone(),
        }
    }

    /// Names the contract's `Authorization` and `mutualTLS` schemes, so that a client that forwards
    /// a token can tell which operations accept it.
    #[must_use]
    pub fn with_forwarding_schemes(
        self,
        tokens: &'static [&'static str],
        certificates: &'static [&'static str],
    ) -> Self {
        self.change(|settings| settings.forwarding = ForwardingSchemes { tokens, certificates })
    }

    /// Returns the schemes whose credentials the client must not send with this operation, because
    /// the server would accept them in place of the caller's token.
    pub(super) fn withheld_schemes(&self, spec: &RequestSpec) -> Vec<&'static str> {
        let ForwardingSchemes { tokens, certificates } = self.0.forwarding;
        if tokens.is_empty() {
            return Vec::new();
        }
        let (with_token, without_token): (Vec<&[&str]>, Vec<&[&str]>) = (spec.security.iter())
            .partition(|alternative| alternative.iter().any(|scheme| tokens.contains(scheme)));
        if with_token.is_empty() {
            return Vec::new();
        }

        let mut withheld = Vec::new();
        for alternative in without_token {
            let mut keys = alternative.to_vec();
            keys.retain(|scheme| !certificates.contains(scheme));
            if !keys.iter().all(|key| self.0.credentials.contains_key(key)) {
                continue;
            }
            // Omitting one key is enough, so those that also accompany the token stay if they can.
            let accompanies_token = |key: &&str| with_token.iter().any(|other| other.contains(key));
            if !keys.iter().all(accompanies_token) {
                keys.retain(|key| !accompanies_token(key));
            }
            withheld.extend(keys);
        }
        withheld.sort_unstable();
        withheld.dedup();
        withheld
    }
}
