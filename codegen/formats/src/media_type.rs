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
