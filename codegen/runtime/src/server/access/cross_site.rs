//! Keeps pages on other sites from writing with the credentials that a browser attaches.

use super::security::{ApiKeyPlace, SchemeKind};
use crate::server::context::Context;
use crate::server::refusals::rejection::Rejection;
use crate::server::service::Inner;
use crate::server::surface::{Fault, Surface};
use counterpart_core::guards::cross_site::{
    Forgeable, REFUSAL, Request, TrustedOrigins, is_automatic_scheme,
};
use http::request::Parts;
use http::uri::Authority;

/// What a service needs in order to recognize a forgeable request.
#[derive(Clone)]
pub(crate) struct CrossSite {
    pub(crate) trusted: TrustedOrigins,
    key_headers: Vec<&'static str>,
}

impl CrossSite {
    pub(crate) fn new(surface: &Surface) -> Self {
        let key_headers = surface.schemes.iter().filter_map(|scheme| match scheme.kind {
            SchemeKind::ApiKey(ApiKeyPlace::Header, name) => Some(name),
            _ => None,
        });
        Self { trusted: TrustedOrigins::default(), key_headers: key_headers.collect() }
    }

    pub(crate) fn find_forgeable<'r>(&'r self, parts: &'r Parts) -> Option<Forgeable<'r>> {
        self.trusted.find_forgeable(&Request {
            method: parts.method.as_str(),
            authority: parts.uri.authority().map(Authority::as_str),
            headers: || parts.headers.iter().map(|(name, value)| (name.as_str(), value.as_bytes())),
            key_headers: &self.key_headers,
        })
    }
}

/// Returns true if a browser sends such credentials by itself, whichever page causes the request.
pub(super) fn is_automatic(kind: SchemeKind) -> bool {
    match kind {
        SchemeKind::Basic | SchemeKind::ApiKey(ApiKeyPlace::Cookie, _) | SchemeKind::MutualTls => {
            true
        }
        SchemeKind::Http(name) => is_automatic_scheme(name),
        SchemeKind::Bearer | SchemeKind::ApiKey(ApiKeyPlace::Header | ApiKeyPlace::Query, _) => {
            false
        }
    }
}

/// Checks a request that [automatic](is_automatic) credentials alone could authenticate.
pub(crate) fn check(inner: &Inner, context: &Context) -> Result<(), Rejection> {
    let Some(forgeable) = inner.cross_site.find_forgeable(&context.parts) else { return Ok(()) };
    tracing::warn!(
        operation = context.operation().id,
        origin = forgeable.origin,
        help = forgeable.help("Service::with_trusted_origins"),
        "refused a cross-site request"
    );
    Err(Rejection::fault(Fault::Denied, REFUSAL))
}
