//! Media types, as documents and `Content-Type` write them.

/// The type and subtype, without parameters. Their case is unchanged.
#[inline]
pub fn essence(media_type: &str) -> &str {
    media_type.split(';').next().unwrap_or_default().trim()
}

/// The [`essence`] in lower case, in which equal types have the same text.
pub fn lowercase_essence(media_type: &str) -> String {
    essence(media_type).to_ascii_lowercase()
}

/// Returns true for a token of RFC 9110.
pub fn is_token(text: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"!#$%&'*+-.^_`|~".contains(&byte);
    !text.is_empty() && text.bytes().all(is_allowed)
}
