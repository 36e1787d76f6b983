//! Guards the URL-encoded forms that are only decoded because they share a schema with JSON.
//!
//! Their handlers were written for JSON, and can't tell that a request was a form.

use super::receive::wrong_media_type;
use crate::message::{Format, Media};
use crate::server::context::Context;
use crate::server::refusals::rejection::Rejection;
use crate::server::service::Inner;

/// Rejects a mislabeled or cross-site form as if the operation accepted no forms.
pub(crate) fn check(
    inner: &Inner,
    context: &Context,
    accepted: &[Media],
    body: &[u8],
) -> Result<(), Rejection> {
    // Any website can submit multipart too, so such an operation already needs its own defense.
    let takes_multipart = accepted.iter().any(|media| matches!(media.format, Format::Multipart(_)));
    let is_forgeable =
        !takes_multipart && inner.cross_site.find_forgeable(&context.parts).is_some();
    if !is_forgeable && !looks_like_json(body) {
        return Ok(());
    }

    let others = accepted.iter().filter(|media| !matches!(media.format, Format::Form(_)));
    Err(wrong_media_type(context, others))
}

/// `curl -d` labels JSON as a form, which would decode as an object without any known property.
fn looks_like_json(body: &[u8]) -> bool {
    let text = body.trim_prefix("\u{feff}".as_bytes());
    matches!(text.trim_ascii_start().first(), Some(b'{' | b'['))
}
