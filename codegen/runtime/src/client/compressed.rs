//! Responses that arrive compressed because the request had its own `Accept-Encoding` header.
//!
//! The caller gets a [`Body`] as it was sent, but anything that the client decodes has to be
//! decompressed first. Only the contract can tell the two apart, so the transport leaves the
//! decision to the client.

use super::incoming::{ExpectedResponses, Head};
use crate::message::body::Body;
use http::HeaderMap;
use http::header::{CONTENT_ENCODING, CONTENT_LENGTH};

/// A response extension with the transport's decompression function, which also removes the
/// headers that describe the compressed bytes.
#[derive(Clone, Copy)]
#[allow(dead_code, reason = "only the native reqwest transport creates it")]
pub(super) struct Decompressor(pub(super) fn(&mut HeaderMap, Body) -> Body);

impl Decompressor {
    /// Decompresses `body`, keeping any headers that the response's type has a field for.
    #[cold]
    pub(super) fn apply(self, head: &mut Head, body: Body, expected: ExpectedResponses) -> Body {
        let original = head.headers.clone();
        let body = self.0(&mut head.headers, body);
        for name in [CONTENT_ENCODING, CONTENT_LENGTH] {
            let mut fields =
                expected.covering(head.status.as_u16()).flat_map(|one| one.spec.fields);
            if let Some(value) = original.get(&name)
                && fields.any(|field| name == field.name)
            {
                head.headers.insert(name, value.clone());
            }
        }
        body
    }
}

/// Explains a decoding failure if the body appears to still be compressed.
pub(super) fn hint(headers: &HeaderMap, body: &[u8]) -> Option<String> {
    let sent = headers.get(CONTENT_ENCODING).filter(|_| str::from_utf8(body).is_err())?;
    let encoding = ["br", "deflate", "gzip", "zstd"].into_iter().find(|name| sent == name)?;
    Some(format!("the transport can't decompress `{encoding}`, so omit it from `Accept-Encoding`"))
}
