//! What a request's method says about its effect.

use http::Method;

/// Returns true for `QUERY` (RFC 10008), which the `http` crate only knows from version 1.5.
pub(crate) fn is_query(method: &Method) -> bool {
    method == "QUERY"
}

/// Returns true if the method only reads. Use this instead of [`Method::is_safe`].
pub(crate) fn is_safe(method: &Method) -> bool {
    method.is_safe() || is_query(method)
}
