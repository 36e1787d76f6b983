//! The texts of responses that are sent without calling the handler, or instead of its response:
//! 400, 401, 404 and others.
//!
//! `error_text.rs` has the texts about single values, which responses to invalid requests list.

pub(crate) const PATH_NOT_FOUND: &str = "no operation has this path";
pub(crate) const TARGET_TOO_LONG: &str = "the request target is too long";
pub(crate) const UNAUTHENTICATED: &str = "the request has no valid credentials";
pub(crate) const WRONG_SIGNATURE: &str = "the request has no valid signature";
pub(crate) const UNKNOWN_WEBHOOK: &str =
    "the request matches none of the webhooks that this URL receives";
pub(crate) const NO_OBJECT_ID: &str = "the path contains no valid id";
pub(crate) const AUTHORIZATION_UNAVAILABLE: &str = "the authorization backend cannot be reached";
#[cfg(feature = "cursors")]
pub(crate) const CURSOR_INVALID: &str = "the cursor is not valid for this operation";
#[cfg(feature = "cursors")]
pub(crate) const CURSOR_FOREIGN: &str = "the cursor belongs to another caller";
pub(crate) const CONTENT_ENCODING: &str = "`Content-Encoding` is not supported";
pub(crate) const BODY_TIMEOUT: &str = "the request body did not arrive in time";
pub(crate) const FILE_TOO_SHORT: &str =
    "the request body has fewer bytes than the operation requires";
pub(crate) const BODY_INCOMPLETE: &str = "is incomplete";
pub(crate) const EMPTY_PATCH: &str = "the request body must set at least one property";
pub(crate) const INVALID_REQUEST: &str = "the request is invalid";
pub(crate) const HANDLER_TIMEOUT: &str = "the operation took too long";
pub(crate) const OVERLOADED: &str = "the server is overloaded; try again later";
/// For failures whose cause is in the log only.
pub(crate) const INTERNAL: &str = "the server failed";

pub(crate) fn method_not_allowed(allowed: &[&str]) -> String {
    format!("method not allowed; allowed methods: {}", allowed.join(", "))
}

pub(crate) fn not_provisioned(operation: &str) -> String {
    format!("`{operation}` is not provisioned")
}

pub(crate) fn not_acceptable(available: &[&str]) -> String {
    format!("the response is only available as {}", available.join(" or "))
}

pub(crate) fn media_type(expected: &[&str]) -> String {
    format!("the request body must have the media type {}", expected.join(" or "))
}

pub(crate) fn body_too_large(limit: u64) -> String {
    format!("the request body exceeds {limit} bytes")
}

pub(crate) fn decoded_too_large(limit: usize) -> String {
    format!("the decoded request exceeds {limit} bytes of memory")
}

pub(crate) fn rejected_property(name: &str) -> String {
    format!("the request body must not contain `{name}`")
}

pub(crate) fn scopes(required: &[&str]) -> String {
    format!("the credentials lack a scope; required scopes: {}", required.join(", "))
}
