//! Writing JSON strings.
//!
//! Nearly all property names and most values are short and need no escapes. Two overlapping words
//! cover such a string, so it needs neither a loop nor any call. This saves over a third of the
//! instructions of a call that sends 22 KB.

#![expect(clippy::inline_always, reason = "a function without calls has no registers to save")]

use super::scan::{plain_len, special_bytes};

/// The longest string that [`push_short`] writes.
const SHORT: usize = 32;
/// The same with a comma, quotes and a colon.
const ROOM: usize = SHORT + 4;

/// The punctuation around the quotes of a string.
#[derive(Clone, Copy)]
struct Punctuation {
    comma: bool,
    colon: bool,
}

/// Appends UTF-8 text in quotes, with escapes where JSON requires them.
#[inline(never)]
pub fn push_value(out: &mut Vec<u8>, text: &[u8]) {
    push(out, text, Punctuation { comma: false, colon: false });
}

/// Appends the name of a property and its colon, after a comma unless it is the first.
#[inline(never)]
pub fn push_name(out: &mut Vec<u8>, name: &str) {
    push(out, name.as_bytes(), Punctuation { comma: out.last() != Some(&b'{'), colon: true });
}

#[inline(always)]
fn push(out: &mut Vec<u8>, text: &[u8], around: Punctuation) {
    let is_written = out.capacity() - out.len() >= ROOM
        && match text.len() {
            0 => false,
            1 => push_short::<1>(out, text, around),
            2..4 => push_short::<2>(out, text, around),
            4..8 => push_short::<4>(out, text, around),
            8..16 => push_short::<8>(out, text, around),
            16..=SHORT => push_short::<16>(out, text, around),
            _ => false,
        };
    if !is_written {
        push_any(out, text, around);
    }
}

/// Appends a string of `N` to `2 * N` bytes by its first and last `N` bytes. Returns `false` if it
/// needs escapes.
#[inline(always)]
fn push_short<const N: usize>(out: &mut Vec<u8>, text: &[u8], around: Punctuation) -> bool {
    let (Some(first), Some(last)) = (text.first_chunk::<N>(), text.last_chunk::<N>()) else {
        return false;
    };
    let mut ends = [b' '; SHORT];
    ends[..N].copy_from_slice(first);
    ends[N..2 * N].copy_from_slice(last);
    // The compiler vectorises a loop over the bytes only in some builds, and otherwise takes twice
    // the instructions.
    let (words, _) = ends.as_chunks::<8>();
    let mut special = 0;
    let mut index = 0;
    while index < N.div_ceil(4) {
        special |= special_bytes(u64::from_le_bytes(words[index]));
        index += 1;
    }
    if special != 0 {
        return false;
    }
    let before = out.len();
    out.extend_from_slice(&[b'"'; ROOM]);
    let start = usize::from(around.comma) + 1;
    let end = start + text.len();
    if let Some(room) = out.last_chunk_mut::<ROOM>() {
        room[0] = if around.comma { b',' } else { b'"' };
        room[start..start + N].copy_from_slice(first);
        room[end - N..end].copy_from_slice(last);
        room[end + 1] = b':';
    }
    out.truncate(before + end + 1 + usize::from(around.colon));
    true
}

#[inline(never)]
fn push_any(out: &mut Vec<u8>, text: &[u8], around: Punctuation) {
    out.reserve(text.len() + ROOM);
    out.extend(around.comma.then_some(b','));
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
    out.extend(around.colon.then_some(b':'));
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
                    let mut text: String = ('a'..='z').cycle().take(length).collect();
                    text.insert(position, character);
                    let quoted = serde_json::to_string(&text).unwrap();
                    for capacity in [1, 200] {
                        let mut out = Vec::with_capacity(capacity);
                        out.push(b'{');
                        for _ in 0..2 {
                            push_name(&mut out, &text);
                            push_value(&mut out, text.as_bytes());
                        }
                        assert_eq!(
                            String::from_utf8(out).unwrap(),
                            format!("{{{quoted}:{quoted},{quoted}:{quoted}")
                        );
                    }
                }
            }
        }
    }
}
