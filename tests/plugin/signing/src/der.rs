//! The few pieces of DER that certificates with proofs of logs need.

pub(crate) const OCTET_STRING: u8 = 0x04;
pub(crate) const UTF8_STRING: u8 = 0x0c;

/// Encodes an element of up to 64 KiB.
pub(crate) fn encode(tag: u8, content: &[u8]) -> Vec<u8> {
    let length = u16::try_from(content.len()).expect("contents are short");
    let [high, low] = length.to_be_bytes();
    let header = match length {
        0..0x80 => vec![tag, low],
        0x80..0x100 => vec![tag, 0x81, low],
        _ => vec![tag, 0x82, high, low],
    };
    [&*header, content].concat()
}

/// Returns the first element of a sequence with its header.
pub(crate) fn first_element(sequence: &[u8]) -> &[u8] {
    let (header, _) = sizes(sequence);
    let elements = &sequence[header..];
    let (header, content) = sizes(elements);
    &elements[..header + content]
}

/// Sizes of the header and of the content of an element.
fn sizes(element: &[u8]) -> (usize, usize) {
    let first = usize::from(element[1]);
    if first < 0x80 {
        return (2, first);
    }
    let count = first - 0x80;
    let length =
        element[2..2 + count].iter().fold(0, |length, byte| length << 8 | usize::from(*byte));
    (2 + count, length)
}
