//! Request ids.

#[doc(inline)]
pub use counterpart_core::forwarding::is_request_id;
use http::{HeaderMap, HeaderValue};
use std::hash::{BuildHasher, RandomState};
use std::sync::LazyLock;
use std::sync::atomic::{AtomicU64, Ordering};

/// The name of the request ID header.
pub const NAME: http::HeaderName = http::HeaderName::from_static("x-request-id");

/// The id that the caller sent, if it is accepted and valid; otherwise a new one.
pub(super) fn of(headers: &HeaderMap, accepted: bool) -> RequestId {
    let given = headers.get(NAME).filter(|id| accepted && is_request_id(id.as_bytes()));
    RequestId(given.cloned().unwrap_or_else(new))
}

#[derive(Debug, Clone)]
pub(super) struct RequestId(HeaderValue);

impl RequestId {
    pub(super) fn as_str(&self) -> &str {
        self.0.to_str().unwrap_or_default()
    }

    pub(super) fn to_header(&self) -> HeaderValue {
        self.0.clone()
    }
}

/// Generates 128 bits that start at a random value and never repeat within a process.
fn new() -> HeaderValue {
    static STATE: LazyLock<(RandomState, u64)> =
        LazyLock::new(|| (RandomState::new(), RandomState::new().hash_one(0)));
    static NEXT: AtomicU64 = AtomicU64::new(0);
    let next = NEXT.fetch_add(1, Ordering::Relaxed);
    let (random, process) = &*STATE;
    let id = uuid::Uuid::from_u64_pair(*process, random.hash_one(next)).simple();
    HeaderValue::from_str(id.encode_lower(&mut [0; uuid::fmt::Simple::LENGTH]))
        .unwrap_or(HeaderValue::from_static(""))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_sane_ids_are_kept() {
        let id = |given: &[u8]| {
            let headers = HeaderMap::from_iter([(NAME, HeaderValue::from_bytes(given).unwrap())]);
            of(&headers, true).as_str().to_owned()
        };
        assert_eq!(id(b"abc-1"), "abc-1");
        for hostile in [&b""[..], b"a b", b"a\"", "\u{fc}".as_bytes(), &[b'a'; 129]] {
            assert_eq!(id(hostile).len(), 32);
        }
        assert_ne!(new(), new());
    }
}
