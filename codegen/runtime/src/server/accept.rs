//! Content negotiation with the `Accept` header.

use super::surface::Operation;
use crate::message::ResponseSpec;
use crate::message::media::quality;
use http::HeaderMap;
use http::header::ACCEPT;

fn accept(headers: &HeaderMap) -> Option<String> {
    let lines: Vec<_> = headers.get_all(ACCEPT).iter().map(|line| String::from_utf8_lossy(line.as_bytes())).collect();
    Some(lines.join(",")).filter(|accept| !accept.trim().is_empty())
}

/// The media type that the caller prefers; the first one if it prefers several equally.
pub(super) fn preferred(headers: &HeaderMap, media_types: &[&'static str]) -> Option<&'static str> {
    let Some(accept) = accept(headers) else { return media_types.first().copied() };
    let accepted = media_types.iter().rev().map(|media_type| (quality(&accept, media_type), *media_type));
    accepted.filter(|(quality, _)| *quality > 0).max_by_key(|(quality, _)| *quality).map(|(_, media_type)| media_type)
}

/// Whether the caller accepts at least one of the media types that the operation can respond with.
pub(super) fn is_acceptable(headers: &HeaderMap, operation: &Operation) -> bool {
    let Some(accept) = accept(headers) else { return true };
    let mut media = operation.responses.iter().flat_map(ResponseSpec::media).peekable();
    media.peek().is_none() || media.any(|media| quality(&accept, media.media_type) > 0)
}
