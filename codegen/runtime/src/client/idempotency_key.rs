//! Generated values of the header field `Idempotency-Key`.

use super::repetition::IdempotencyKeys;
use crate::message::random::random_bytes;
use crate::message::{Parameter, Place, RequestSpec};
use http::{HeaderName, HeaderValue, Method};

pub(super) const NAME: &str = "idempotency-key";

/// Returns true if a request should have a key. `is_documented` is the result of that function for
/// its operation.
pub(super) fn is_wanted(keys: IdempotencyKeys, method: &Method, is_documented: bool) -> bool {
    match keys {
        IdempotencyKeys::Never => false,
        IdempotencyKeys::Documented => is_documented,
        IdempotencyKeys::Always => is_documented || matches!(*method, Method::POST | Method::PATCH),
    }
}

/// Returns true if the operation has the header parameter.
pub(super) fn is_documented(spec: &RequestSpec) -> bool {
    let is_key =
        |field: &Parameter| field.place == Place::Header && field.name.eq_ignore_ascii_case(NAME);
    spec.fields.iter().any(is_key)
}

/// The header field with a new UUID of version 4. It has no quotes, because documents specify
/// `format: uuid`.
pub(super) fn generate() -> (HeaderName, HeaderValue) {
    let uuid = uuid::Builder::from_random_bytes(random_bytes()).into_uuid();
    let value = HeaderValue::try_from(uuid.to_string())
        .expect("a UUID consists of digits, letters and hyphens");
    (HeaderName::from_static(NAME), value)
}
