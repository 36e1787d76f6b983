//! The tokens with which the page of a provider calls its backend.
//!
//! The hub reviews the user's right again for those requests, so it needs the user's groups, and
//! any replica may get the request. The groups are therefore part of the token, but encrypted:
//! `<signed claims>~<sealed groups>`. They take as much room as in the user's own token, which has
//! to fit into the same header section.

use crate::tenants::Groups;
use counterpart::server::Caller;
use counterpart_hub_protocol::token::{Claims, SigningKey};

const SEPARATOR: char = '~';

/// Returns `None` if the system has no random numbers.
pub(super) fn issue(key: &SigningKey, claims: &Claims, caller: &Caller) -> Option<String> {
    let signed = key.sign(claims);
    let Some(groups) = caller.get::<Groups>().filter(|groups| !groups.0.is_empty()) else {
        return Some(signed);
    };
    let sealed = key.seal(serde_json::json!(&*groups.0).to_string().as_bytes(), &signed)?;
    Some(format!("{signed}{SEPARATOR}{sealed}"))
}

/// Returns the user of a valid token, with its [`Claims`] and [`Groups`].
pub(in crate::handlers) fn verify(key: &SigningKey, token: &str) -> Option<Caller> {
    let (claims, groups) = match token.split_once(SEPARATOR) {
        Some((signed, sealed)) => (
            key.verify(signed)?,
            Groups::from_claim(&serde_json::from_slice(&key.open(sealed, signed)?).ok()?),
        ),
        None => (key.verify(token)?, Groups::default()),
    };
    Some(Caller::new("page", &claims.user).with(claims).with(groups))
}
