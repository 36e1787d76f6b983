//! The scanner of counterpart-core, with the steps that are faster with HTTP's dependencies.

pub(crate) use counterpart_core::json_text::scan::*;

/// Resolves the escapes of a string that has been validated.
pub(crate) fn unescape(text: &str) -> String {
    unescape_with(text, len_to_escape)
}

#[inline]
fn len_to_escape(bytes: &[u8]) -> usize {
    // For prose, `memchr` saves 7% of a response's instructions. It doesn't pay off if the
    // next escape is near. Only HTTP needs that crate.
    #[cfg(any(feature = "client", feature = "server"))]
    if let Some((start, rest)) = bytes.split_first_chunk::<16>()
        && len_to(start, b'\\') == start.len()
    {
        return start.len() + memchr::memchr(b'\\', rest).unwrap_or(rest.len());
    }
    len_to(bytes, b'\\')
}

/// Validates UTF-8.
pub(crate) fn utf8(bytes: &[u8]) -> Result<&str, std::str::Utf8Error> {
    // With AVX2, `encoding_rs` takes a third of the instructions of `std` for ASCII. Only
    // `client` and `server` enable that crate.
    #[cfg(any(feature = "client", feature = "server"))]
    if let Some(std::borrow::Cow::Borrowed(text)) =
        encoding_rs::UTF_8.decode_without_bom_handling_and_without_replacement(bytes)
    {
        return Ok(text);
    }
    std::str::from_utf8(bytes)
}
