//! Content negotiation with the `Accept` header.

use crate::message::ResponseSpec;
use crate::message::media::quality;
use crate::server::surface::Operation;
use http::header::{ACCEPT, VARY};
use http::{HeaderMap, HeaderValue};

fn accept(headers: &HeaderMap) -> Option<String> {
    let lines: Vec<_> = headers
        .get_all(ACCEPT)
        .iter()
        .map(|line| String::from_utf8_lossy(line.as_bytes()))
        .collect();
    Some(lines.join(",")).filter(|accept| !accept.trim().is_empty())
}

/// The media type that the caller prefers; the first one if it prefers several equally.
pub(crate) fn preferred(headers: &HeaderMap, media_types: &[&'static str]) -> Option<&'static str> {
    let Some(accept) = accept(headers) else { return media_types.first().copied() };
    let accepted =
        media_types.iter().rev().map(|media_type| (quality(&accept, media_type), *media_type));
    accepted
        .filter(|(quality, _)| *quality > 0)
        .max_by_key(|(quality, _)| *quality)
        .map(|(_, media_type)| media_type)
}

/// Whether the caller accepts at least one of the media types that the operation can respond with.
pub(crate) fn is_acceptable(headers: &HeaderMap, operation: &Operation) -> bool {
    let Some(accept) = accept(headers) else { return true };
    let mut media = operation.responses.iter().flat_map(ResponseSpec::media).peekable();
    media.peek().is_none() || media.any(|media| quality(&accept, media.media_type) > 0)
}

/// Returns true if a successful response has several media types.
pub(crate) fn is_negotiated(operation: &Operation) -> bool {
    operation.responses.iter().any(|response| response.media().len() > 1)
}

/// Tells caches that a response depends on `Accept` (RFC 9110, 12.5.5), unless the handler has done
/// so.
pub(crate) fn add_vary(headers: &mut HeaderMap) {
    let names =
        headers.get_all(VARY).iter().flat_map(|line| line.as_bytes().split(|byte| *byte == b','));
    if !names
        .map(<[u8]>::trim_ascii)
        .any(|name| name == b"*" || name.eq_ignore_ascii_case(b"accept"))
    {
        headers.append(VARY, HeaderValue::from_static("Accept"));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_vary_of_a_handler_is_kept() {
        for (own, expected) in
            [("Accept-Language", "Accept-Language+Accept"), ("a, accept", "a, accept"), ("*", "*")]
        {
            let mut headers = HeaderMap::from_iter([(VARY, HeaderValue::from_static(own))]);
            add_vary(&mut headers);
            let lines: Vec<_> =
                headers.get_all(VARY).iter().map(|line| line.to_str().unwrap()).collect();
            assert_eq!(lines.join("+"), expected);
        }
    }
}
