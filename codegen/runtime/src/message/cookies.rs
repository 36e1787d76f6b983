//! Merges a request's cookies, which all share one `Cookie` header.

use http::header::COOKIE;
use http::{HeaderMap, HeaderValue};

/// Changes the headers, and then restores the cookies whose names the change didn't set.
#[inline]
pub(crate) fn keeping_cookies(headers: &mut HeaderMap, change: impl FnOnce(&mut HeaderMap)) {
    let earlier = headers.get(COOKIE).cloned();
    change(headers);
    if let Some(earlier) = earlier {
        restore(headers, &earlier);
    }
}

fn restore(headers: &mut HeaderMap, earlier: &HeaderValue) {
    let lines = headers.get_all(COOKIE);
    let later: Vec<&[u8]> = lines.iter().flat_map(cookies).collect();
    let is_kept = |cookie: &&[u8]| later.iter().all(|other| name(other) != name(cookie));
    let all: Vec<&[u8]> = cookies(earlier).filter(is_kept).chain(later.iter().copied()).collect();

    let mut merged = HeaderValue::from_bytes(&all.join(&b"; "[..]))
        .expect("pieces of valid header values make a valid one");
    merged.set_sensitive(earlier.is_sensitive() || lines.iter().any(HeaderValue::is_sensitive));
    headers.insert(COOKIE, merged);
}

fn cookies(header: &HeaderValue) -> impl Iterator<Item = &[u8]> {
    let pieces = header.as_bytes().split(|byte| *byte == b';');
    pieces.map(<[u8]>::trim_ascii).filter(|cookie| !cookie.is_empty())
}

fn name(cookie: &[u8]) -> Option<&[u8]> {
    cookie.split(|byte| *byte == b'=').next()
}
