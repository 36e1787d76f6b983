//! The id of a request, which the response, the log and the audit log contain.

use counterpart::server::{REQUEST_ID, is_request_id};
use http::{HeaderMap, HeaderValue};
use uuid::Uuid;

/// Keeps the id that the caller sent if it is valid, and generates one otherwise. Afterwards the
/// request has exactly one.
pub(super) fn assign(headers: &mut HeaderMap) -> HeaderValue {
    let id = match headers.get(REQUEST_ID) {
        Some(sent) if is_request_id(sent.as_bytes()) => sent.clone(),
        _ => HeaderValue::try_from(Uuid::now_v7().simple().to_string())
            .unwrap_or(HeaderValue::from_static("none")),
    };
    headers.insert(REQUEST_ID, id.clone());
    id
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn valid_ids_are_kept_and_others_replaced() {
        let assigned = |sent: &[u8]| {
            let mut headers = HeaderMap::new();
            headers.append(REQUEST_ID, HeaderValue::from_bytes(sent).unwrap());
            headers.append(REQUEST_ID, HeaderValue::from_static("second"));
            let id = assign(&mut headers);
            assert_eq!(headers.get_all(REQUEST_ID).iter().collect::<Vec<_>>(), [&id]);
            id
        };
        assert_eq!(assigned(b"abc-1"), "abc-1");
        for invalid in [&b""[..], b"a b", b"a\"", b"\xfc", &[b'a'; 129]] {
            assert_eq!(assigned(invalid).len(), 32);
        }
        assert_ne!(assigned(b""), assigned(b""));
    }
}
