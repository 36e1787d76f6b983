//! Keeps the service's routing consistent with that of an axum router in front of it.
//!
//! axum picks a route, and with it the middleware, from the path as it was sent. The service also
//! understands other spellings. If it ran `/users/export` for `/users/%65xport`, the request would
//! have passed through the middleware of `/users/{id}` instead, so such a request gets a 404.
//! So does `/api//users/export`, which `nest("/api", …)` passes on as `/users/export`.

use super::captures::Captures;
use super::route::Routes;
use crate::message::encoded_template::needs_encoding;
use crate::message::percent::{Plus, decode};
use crate::server::context::sent_path;
use crate::server::surface::Operation;
use axum::extract::{MatchedPath, NestedPath, OriginalUri};
use http::request::Parts;

/// How a request reached the service, which decides the operations that it may run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Entrance {
    /// The service does all the routing.
    Direct,
    /// Through the application's own axum router, as with `get_service` or `fallback_service`.
    HandwrittenRoute,
    /// Through a route of the router that the service converts into.
    GeneratedRoute,
    /// Through that router's response for unknown paths, which `route_layer` doesn't wrap.
    Fallback,
}

/// The operation that the service found for a request.
pub(crate) struct Match<'a> {
    pub(crate) operation: &'static Operation,
    /// The request's path, without any prefix or base path.
    pub(crate) path: &'a str,
    pub(crate) captures: &'a Captures,
}

impl Entrance {
    /// Detects an axum router by `OriginalUri`. Unlike `MatchedPath`, that extension is also set
    /// under `nest_service` and `fallback_service`.
    pub(crate) fn detect(extensions: &http::Extensions) -> Self {
        if extensions.get::<OriginalUri>().is_some() {
            Self::HandwrittenRoute
        } else {
            Self::Direct
        }
    }

    /// Returns true if axum's `nest` stripped a doubled slash along with its prefix, after routing
    /// the request as if it were for another path.
    #[inline]
    pub(crate) fn hides_doubled_slash(self, parts: &Parts) -> bool {
        self != Self::Direct
            && parts.extensions.get::<NestedPath>().is_some_and(|prefix| {
                lost_empty_segment(prefix.as_str(), sent_path(parts), parts.uri.path())
            })
    }

    /// Returns true if the request may run the operation.
    #[inline]
    pub(crate) fn admits(self, routes: &Routes, found: &Match<'_>, parts: &Parts) -> bool {
        match self {
            Self::Direct => true,
            Self::Fallback => false,
            Self::HandwrittenRoute | Self::GeneratedRoute => {
                let query = parts.uri.query().unwrap_or_default();
                // The captures show whether the path has a percent sign; another search takes 100
                // instructions.
                let needs_decoding = found.captures.has_text()
                    && routes.needs_decoding(parts.method.as_str(), found.path, query);
                let is_misrouted =
                    routes.has_encoded_literals() && self.took_literal_as_parameter(found, parts);
                !needs_decoding && !is_misrouted
            }
        }
    }

    /// Returns true if a handwritten route has a `{parameter}` where the operation has literal
    /// text with several spellings. A guarded route for `/caf%C3%A9` doesn't match `/caf%c3%a9`,
    /// which would otherwise reach the same operation through `/{id}`.
    #[cold]
    fn took_literal_as_parameter(self, found: &Match<'_>, parts: &Parts) -> bool {
        let matched = parts.extensions.get().map(MatchedPath::as_str);
        let nested = parts.extensions.get().map(NestedPath::as_str);
        let Some(route) = matched.or(nested) else { return false };
        let sent_depth = depth(sent_path(parts));

        // Generated routes cover every spelling. If their router is itself the target of a
        // handwritten route, axum reports both routes, the handwritten one first.
        if self == Self::GeneratedRoute && depth(route) <= sent_depth {
            return false;
        }

        let prefix_depth = sent_depth.saturating_sub(depth(found.path));
        let route_segments = route.split('/').take_while(|segment| !segment.contains("{*"));
        let template = found.operation.request.path.split('?').next().unwrap_or_default();
        let mut segments = route_segments.skip(prefix_depth).zip(template.split('/'));
        segments.any(|(routed, declared)| captures_encoded_text(routed, declared))
    }
}

/// Returns true if the sent path has an empty segment within or directly after the nested prefixes,
/// other than those that the prefixes themselves have.
fn lost_empty_segment(prefix: &str, sent: &str, received: &str) -> bool {
    if !sent.contains("//") || sent == received {
        return false;
    }

    // Middleware may have added or removed segments too, so take the longer of two estimates.
    let prefix = prefix.trim_suffix('/');
    let length = usize::max(depth(prefix) + 1, depth(sent).saturating_sub(depth(received)));
    let leading = sent.split_terminator('/').skip(1).take(length);
    count_empty(leading) > count_empty(prefix.split('/').skip(1))
}

fn count_empty<'a>(segments: impl Iterator<Item = &'a str>) -> usize {
    segments.filter(|segment| segment.is_empty()).count()
}

/// The number of segments in a path.
fn depth(path: &str) -> usize {
    path.matches('/').count()
}

/// Returns true if the parameter in a route's segment covers encoded text at the start of the
/// declared segment. axum can't route by text after a parameter, so no guard depends on that.
fn captures_encoded_text(routed: &str, declared: &str) -> bool {
    let Some((routed_text, _)) = routed.split_once('{') else { return false };
    let declared_text = declared.split('{').next().unwrap_or_default();
    let routed_text = decode(routed_text, Plus::Itself).unwrap_or_default();
    declared_text.strip_prefix(&*routed_text).is_some_and(|rest| rest.chars().any(needs_encoding))
}
