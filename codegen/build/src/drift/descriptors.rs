//! Reads the `FILE_DESCRIPTOR_SET` constant back from generated code.

use std::str::Lines;

/// The start of the constant's declaration.
pub(super) const DECLARATION: &str = "const FILE_DESCRIPTOR_SET: &[u8] = ";

/// Returns the encoded descriptors in a file, or `None` if it has anything unexpected, such as
/// conflict markers.
pub(super) fn read(source: &str) -> Option<Vec<u8>> {
    let (_, value) = source.split_once(DECLARATION)?;
    let mut lines = value.lines();
    if lines.next()? != "b\"\\" {
        return read_parts(&mut lines);
    }

    // Crates for older runtimes have a single literal.
    let mut bytes = Vec::new();
    for line in lines.take_while(|line| *line != "\";") {
        bytes.extend(unescape(line.strip_suffix('\\')?)?);
    }
    Some(bytes)
}

/// Encodes the parts in `descriptor_set!`, up to the end of the current message.
fn read_parts(lines: &mut Lines<'_>) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    loop {
        let line = lines.next()?.trim();
        if let Some(field) = line.strip_prefix("Field(b\"") {
            bytes.extend(unescape(field.strip_suffix("\"),")?)?);
        } else if let Some(number) = line.strip_prefix("Message(") {
            let number: usize = number.strip_suffix(", &[")?.parse().ok()?;
            let message = read_parts(lines)?;
            // The wire type of a length-delimited field is 2.
            push_varint(&mut bytes, number << 3 | 2);
            push_varint(&mut bytes, message.len());
            bytes.extend(message);
        } else if !line.is_empty() {
            return matches!(line, "])," | "};").then_some(bytes);
        }
    }
}

fn push_varint(bytes: &mut Vec<u8>, mut value: usize) {
    while value >= 0x80 {
        bytes.push(value.to_le_bytes()[0] | 0x80);
        value >>= 7;
    }
    bytes.push(value.to_le_bytes()[0]);
}

/// Reverses [`escape_ascii`](slice::escape_ascii).
fn unescape(text: &str) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    let mut rest = text;
    while let Some((plain, escape)) = rest.split_once('\\') {
        let (byte, length) = match escape.bytes().next()? {
            b'x' => (u8::from_str_radix(escape.get(1..3)?, 16).ok()?, 3),
            b'n' => (b'\n', 1),
            b'r' => (b'\r', 1),
            b't' => (b'\t', 1),
            quoted => (quoted, 1),
        };
        bytes.extend(plain.bytes().chain([byte]));
        rest = escape.get(length..)?;
    }
    bytes.extend(rest.bytes());
    Some(bytes)
}
