//! Finds the bytes that a JSON string must escape, eight at a time.

/// Repeats a byte eight times.
#[inline]
pub const fn each(byte: u8) -> u64 {
    u64::MAX / 255 * byte as u64
}

/// Sets the highest bit of the first quote, backslash or control character among eight bytes, and
/// of none before it.
#[inline]
pub const fn special_bytes(word: u64) -> u64 {
    // Subtracting sets the highest bit of each byte that is smaller; bytes in which it was set
    // before are not candidates. Exchanging the quote and the space puts the quote next to the
    // control characters.
    let less = (word ^ each(b'"' ^ b' ')).wrapping_sub(each(b' ' + 1))
        | (word ^ each(b'\\')).wrapping_sub(each(1));
    less & !word & each(0x80)
}
