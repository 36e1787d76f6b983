//! Reads the `FILE_DESCRIPTOR_SET` constant back from generated code.

use std::str::Lines;

use prost::encoding::{MAX_TAG, MIN_TAG};

/// The start of the constant's declaration.
pub(super) const DECLARATION: &str = "const FILE_DESCRIPTOR_SET: &[u8] = ";

/// Returns the encoded descriptors in a file, or `None` if it has anything unexpected, such as
/// conflict markers.
pub(super) fn read(source: &str) -> Option<Vec<u8>> {
    let (_, value) = source.split_once(DECLARATION)?;
    let (_, parts) = value.split_once('\n')?;
    read_parts(&mut parts.lines())
}

/// Encodes the parts in `descriptor_set!`, up to the end of the current message.
fn read_parts(lines: &mut Lines<'_>) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    loop {
        let line = lines.next()?.trim();
        if let Some(field) = line.strip_prefix("Field(b\"") {
            bytes.extend(unescape(field.strip_suffix("\"),")?)?);
        } else if let Some(number) = line.strip_prefix("Message(") {
            let number: u32 = number.strip_suffix(", &[")?.parse().ok()?;
            let message = read_parts(lines)?;
            let number = Some(number).filter(|number| (MIN_TAG..=MAX_TAG).contains(number))?;
            prost::encoding::bytes::encode(number, &message, &mut bytes);
        } else if !line.is_empty() {
            return matches!(line, "])," | "};").then_some(bytes);
        }
    }
}

/// Returns the bytes of a byte string literal with this text between its quotes.
fn unescape(text: &str) -> Option<Vec<u8>> {
    let literal: syn::LitByteStr = syn::parse_str(&format!("b\"{text}\"")).ok()?;
    Some(literal.value())
}
