//! Writing JSON strings.

use crate::scan::plain_len;

/// The longest string that [`push_short`] writes.
const SHORT: usize = 16;

/// Appends a string in quotes, with escapes where JSON requires them.
#[inline]
pub(super) fn push_quoted(out: &mut Vec<u8>, text: &str) {
    if !push_short(out, text.as_bytes()) {
        push_any(out, text.as_bytes());
    }
}

/// Appends a short string without escapes, as nearly all property names are. Returns `false` for any other.
///
/// Two overlapping words cover the string, so it needs neither a loop nor a call of `memcpy`. This saves a quarter of
/// the instructions of a call that sends 22 KB.
#[inline]
fn push_short(out: &mut Vec<u8>, text: &[u8]) -> bool {
    match text.len() {
        8..=SHORT => push_ends::<8>(out, text),
        4..8 => push_ends::<4>(out, text),
        2..4 => push_ends::<2>(out, text),
        1 => push_ends::<1>(out, text),
        _ => false,
    }
}

/// Appends a string of `N` to `2 * N` bytes by its first and last `N` bytes, unless it needs escapes.
#[inline]
fn push_ends<const N: usize>(out: &mut Vec<u8>, text: &[u8]) -> bool {
    let (Some(first), Some(last)) = (text.first_chunk::<N>(), text.last_chunk::<N>()) else { return false };
    let mut ends = [b' '; SHORT];
    ends[..N].copy_from_slice(first);
    ends[N..2 * N].copy_from_slice(last);
    // Without an early exit, this compiles to vector instructions.
    if ends.iter().fold(false, |found, byte| found | needs_escape(*byte)) {
        return false;
    }
    let start = out.len();
    out.extend_from_slice(&[b'"'; SHORT + 2]);
    if let Some(room) = out.last_chunk_mut::<{ SHORT + 2 }>() {
        let end = 1 + text.len();
        room[1..=N].copy_from_slice(first);
        room[end - N..end].copy_from_slice(last);
    }
    out.truncate(start + text.len() + 2);
    true
}

#[inline]
fn needs_escape(byte: u8) -> bool {
    byte < b' ' || byte == b'"' || byte == b'\\'
}

#[inline(never)]
fn push_any(out: &mut Vec<u8>, text: &[u8]) {
    out.reserve(text.len() + 3);
    out.push(b'"');
    let mut rest = text;
    // all characters that need escapes are single bytes
    while let Some((plain, special)) = rest.split_at_checked(plain_len(rest)) {
        out.extend_from_slice(plain);
        let Some((byte, after)) = special.split_first() else { break };
        push_escape(out, *byte);
        rest = after;
    }
    out.push(b'"');
}

#[cold]
fn push_escape(out: &mut Vec<u8>, byte: u8) {
    let letter = match byte {
        b'"' | b'\\' => byte,
        b'\n' => b'n',
        b'\r' => b'r',
        b'\t' => b't',
        8 => b'b',
        12 => b'f',
        _ => return out.extend_from_slice(format!("\\u{byte:04x}").as_bytes()),
    };
    out.extend_from_slice(&[b'\\', letter]);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_character_at_each_position_is_written_as_by_serde_json() {
        let characters = (0..=0x7f).map(char::from).chain(['é', '€', '😀']);
        for character in characters {
            for length in 0..=SHORT + 2 {
                for position in 0..=length {
                    let mut text: String = ('a'..='z').take(length).collect();
                    text.insert(position, character);
                    let mut out = b"[".to_vec();
                    push_quoted(&mut out, &text);
                    assert_eq!(out[1..], serde_json::to_vec(&text).unwrap(), "{text:?}");
                }
            }
        }
    }
}
