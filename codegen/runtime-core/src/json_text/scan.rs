//! Scanning the tokens of a JSON text: white space, strings, escapes, literals and numbers.

use std::num::NonZeroU64;

use super::syntax;

/// The next byte that is not white space, without consuming it; 0 at the end.
#[expect(clippy::inline_always, reason = "a call costs more than the usual cases")]
#[inline(always)]
pub fn significant(bytes: &[u8], at: &mut usize) -> u8 {
    if let Some(&byte) = bytes.get(*at)
        && byte > b' '
    {
        return byte;
    }
    std::hint::cold_path();
    while let Some(&byte) = bytes.get(*at) {
        if byte != b' ' && !matches!(byte, b'\n' | b'\r' | b'\t') {
            return byte;
        }
        *at += 1;
    }
    0
}

/// `N` bytes from a position in a text that is shorter than 2^32 bytes.
#[inline]
pub fn window<const N: usize>(bytes: &[u8], at: usize) -> Option<&[u8; N]> {
    // With a small position, the bounds check needs no test for an overflow.
    let at = at & u32::MAX as usize;
    bytes.get(at..at + N)?.first_chunk()
}

/// Skips from an escape in a string to its closing quote. The error has a position and a reason.
#[inline(never)]
pub fn skip_escapes(bytes: &[u8], mut at: usize) -> Result<usize, (usize, &'static str)> {
    loop {
        let rest = bytes.get(at..).unwrap_or_default();
        let skipped = match rest {
            [b'"', ..] => return Ok(at),
            [b'\\', b'"' | b'\\' | b'n', ..] => Ok(2),
            [b'\\', ..] => escape(rest).map(|(_, len)| len),
            [_, ..] => Err(syntax::CONTROL_CHARACTER),
            [] => Err(syntax::UNTERMINATED),
        };
        at += skipped.map_err(|message| (at, message))?;
        at = plain_end(bytes, at);
    }
}

/// The position of the next quote, backslash or control character, or the end. The text is shorter
/// than 2^31 bytes.
#[expect(clippy::inline_always, reason = "a call costs as much as a short string")]
#[inline(always)]
pub fn plain_end(bytes: &[u8], mut at: usize) -> usize {
    // Most strings end in the first chunk. Skipping the setup of the loop for them saves 6 % of a
    // scan.
    if let Some(len) = window(bytes, at).and_then(first_special) {
        return at + len;
    }
    while let Some(chunk) = window(bytes, at + 16) {
        at += 16;
        if let Some(len) = first_special(chunk) {
            return at + len;
        }
    }
    plain_end_of_tail(bytes, at)
}

/// The index of the first quote, backslash or control character.
#[expect(clippy::inline_always, reason = "the constants stay in the registers of the caller")]
#[inline(always)]
fn first_special(chunk: &[u8; 16]) -> Option<usize> {
    // The compiler turns this loop into five vector instructions, provided that `black_box` keeps
    // the marks in memory. The crate `wide` needs three instructions less for each chunk, but takes
    // many seconds to compile.
    let mut marks = [0; 16];
    let mut lane = 0;
    while lane < 16 {
        let byte = chunk[lane];
        // Flipping one bit makes the quote the byte after the control characters.
        let is_special = byte ^ (b'"' ^ b' ') <= b' ' || byte == b'\\';
        marks[lane] = if is_special { u8::MAX } else { 0 };
        lane += 1;
    }
    std::hint::black_box(&mut marks);
    let first = |half: &[u8; 8]| {
        NonZeroU64::new(u64::from_le_bytes(*half)).map(|half| half.trailing_zeros() as usize / 8)
    };
    first(marks.first_chunk()?).or_else(|| Some(8 + first(marks.last_chunk()?)?))
}

#[cold]
#[inline(never)]
fn plain_end_of_tail(bytes: &[u8], at: usize) -> usize {
    at + plain_len(bytes.get(at..).unwrap_or_default())
}

/// The number of leading bytes that are neither quotes, backslashes nor control characters.
#[inline]
pub fn plain_len(bytes: &[u8]) -> usize {
    len_before(bytes, special_bytes, |byte| byte < 0x20 || byte == b'"' || byte == b'\\')
}

/// The number of bytes before the first one with this value, or of all. For a few words, it is
/// quicker than `memchr`.
#[inline]
pub fn len_to(bytes: &[u8], end: u8) -> usize {
    let hits =
        |word: u64| (word ^ each(end)).wrapping_sub(each(1)) & !(word ^ each(end)) & each(0x80);
    len_before(bytes, hits, |byte| byte == end)
}

/// The number of bytes before the first one that matches. Eight bytes are tested at once; `hits`
/// sets the highest bit of each match.
#[inline]
fn len_before(bytes: &[u8], hits: impl Fn(u64) -> u64, is_meant: impl Fn(u8) -> bool) -> usize {
    let (words, rest) = bytes.as_chunks::<8>();
    let mut n = 0;
    for word in words {
        let hits = hits(u64::from_le_bytes(*word));
        if hits != 0 {
            return n + hits.trailing_zeros() as usize / 8;
        }
        n += 8;
    }
    n + rest.iter().take_while(|byte| !is_meant(**byte)).count()
}

/// Whether two texts are equal. Optimised for short texts such as property names.
#[inline(always)]
pub fn same_bytes(left: &[u8], right: &[u8]) -> bool {
    fn ends<const N: usize>(bytes: &[u8]) -> Option<([u8; N], [u8; N])> {
        Some((*bytes.first_chunk()?, *bytes.last_chunk()?))
    }
    if left.len() != right.len() {
        return false;
    }
    // Without a call of `memcmp`, callers need not save registers.
    if left.len() > 16 {
        let mut words = left.as_chunks::<8>().0.iter().zip(right.as_chunks::<8>().0);
        left.last_chunk::<8>() == right.last_chunk::<8>()
            && words.all(|(left, right)| left == right)
    } else if left.len() >= 8 {
        ends::<8>(left) == ends::<8>(right)
    } else if left.len() >= 4 {
        ends::<4>(left) == ends::<4>(right)
    } else if left.len() >= 2 {
        ends::<2>(left) == ends::<2>(right)
    } else {
        left.first() == right.first()
    }
}

/// Decodes the escape at the start of `bytes` and returns its length.
#[inline]
pub fn escape(bytes: &[u8]) -> Result<(char, usize), &'static str> {
    let simple = match bytes.get(1) {
        Some(b'n') => '\n',
        Some(b't') => '\t',
        Some(b'r') => '\r',
        Some(b'b') => '\u{8}',
        Some(b'f') => '\u{c}',
        Some(c @ (b'"' | b'\\' | b'/')) => char::from(*c),
        Some(b'u') => return unicode_escape(bytes),
        _ => return Err(syntax::ESCAPE),
    };
    Ok((simple, 2))
}

fn unicode_escape(bytes: &[u8]) -> Result<(char, usize), &'static str> {
    let code = hex(bytes, 2).ok_or(syntax::ESCAPE)?;
    if let Some(simple) = char::from_u32(code) {
        return Ok((simple, 6));
    }
    let low = hex(bytes, 8)
        .filter(|low| bytes.get(6..8) == Some(b"\\u") && (0xDC00..0xE000).contains(low));
    match low {
        Some(low) if code < 0xDC00 => {
            let pair = 0x10000 + ((code - 0xD800) << 10) + (low - 0xDC00);
            Ok((char::from_u32(pair).ok_or(syntax::SURROGATE)?, 12))
        }
        _ => Err(syntax::SURROGATE),
    }
}

fn hex(bytes: &[u8], at: usize) -> Option<u32> {
    let digits = bytes.get(at..at + 4)?;
    digits.iter().try_fold(0, |code, digit| Some(code * 16 + char::from(*digit).to_digit(16)?))
}

/// Resolves the escapes of a string that has been validated. `len_to_escape` counts the bytes before
/// a backslash.
#[inline(never)]
pub fn unescape_with(text: &str, len_to_escape: impl Fn(&[u8]) -> usize) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((plain, special)) = rest.split_at_checked(len_to_escape(rest.as_bytes())) {
        out += plain;
        let (c, len) = match special.as_bytes() {
            [_, simple @ (b'"' | b'\\' | b'/'), ..] => (char::from(*simple), 2),
            [_, b'n', ..] => ('\n', 2),
            special => match escape(special) {
                Ok(escape) => escape,
                Err(_) => break,
            },
        };
        out.push(c);
        rest = special.get(len..).unwrap_or_default();
    }
    out
}

/// The end of the `true`, `false`, `null` or number at a position.
#[expect(clippy::inline_always, reason = "a call costs as much as a literal")]
#[inline(always)]
pub fn scalar_end(bytes: &[u8], at: usize) -> Option<usize> {
    let has = |at: usize, word: &[u8; 4]| bytes.get(at..at + 4).is_some_and(|found| found == word);
    match bytes.get(at)? {
        b't' => has(at, b"true").then_some(at + 4),
        b'f' => has(at + 1, b"alse").then_some(at + 5),
        b'n' => has(at, b"null").then_some(at + 4),
        _ => number_end(bytes, at),
    }
}

/// The length of the number at the start of `bytes`.
#[inline]
pub fn number_len(bytes: &[u8]) -> Option<usize> {
    number_end(bytes, 0)
}

#[expect(clippy::inline_always, reason = "a call costs as much as a short number")]
#[inline(always)]
fn number_end(bytes: &[u8], at: usize) -> Option<usize> {
    let digits = |at: usize| {
        let mut end = at;
        while bytes.get(end).is_some_and(u8::is_ascii_digit) {
            end += 1;
        }
        (end > at).then_some(end)
    };
    let start = at + usize::from(bytes.get(at) == Some(&b'-'));
    let mut at = digits(start)?;
    if at > start + 1 && bytes.get(start) == Some(&b'0') {
        return None;
    }
    if bytes.get(at) == Some(&b'.') {
        at = digits(at + 1)?;
    }
    if let Some(b'e' | b'E') = bytes.get(at) {
        let sign = matches!(bytes.get(at + 1), Some(b'+' | b'-'));
        at = digits(at + 1 + usize::from(sign))?;
    }
    Some(at)
}

/// Repeats a byte eight times.
#[inline]
const fn each(byte: u8) -> u64 {
    u64::MAX / 255 * byte as u64
}

/// Sets the highest bit of the first quote, backslash or control character among eight bytes, and
/// of none before it.
#[inline]
pub(super) const fn special_bytes(word: u64) -> u64 {
    // Subtracting sets the highest bit of each byte that is smaller; bytes in which it was set
    // before are not candidates. Exchanging the quote and the space puts the quote next to the
    // control characters.
    let less = (word ^ each(b'"' ^ b' ')).wrapping_sub(each(b' ' + 1))
        | (word ^ each(b'\\')).wrapping_sub(each(1));
    less & !word & each(0x80)
}

#[cfg(test)]
mod tests {
    use super::{plain_end, same_bytes};

    #[test]
    fn each_byte_at_each_position_ends_plain_text_or_not() {
        for byte in 0..=u8::MAX {
            for position in 1..40 {
                let mut bytes = [b'a'; 40];
                (bytes[0], bytes[position]) = (b'"', byte);
                let is_special = byte < b' ' || byte == b'"' || byte == b'\\';
                assert_eq!(
                    plain_end(&bytes, 1),
                    if is_special { position } else { 40 },
                    "{byte} at {position}"
                );
            }
        }
    }

    #[test]
    fn a_difference_at_any_position_is_found() {
        for length in 0..40 {
            let text = vec![b'a'; length];
            assert!(same_bytes(&text, &text.clone()) && !same_bytes(&text, &[b'a'; 40]));
            for position in 0..length {
                let mut other = text.clone();
                other[position] = b'b';
                assert!(!same_bytes(&text, &other), "{position} of {length}");
            }
        }
    }
}
