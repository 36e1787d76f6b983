//! Finds the numbers in a JSON text as they were written, for parsers that round them to `f64`.
//!
//! ```
//! let json = br#"{"a1":[1.50,"2"],"b":-3e0}"#;
//! let numbers: Vec<_> = counterpart_core::json_numbers::find(json).collect();
//! assert_eq!(numbers, [(7, "1.50"), (21, "-3e0")]);
//! ```

/// Returns the offset and the text of each number. The results only have a meaning as far as the
/// JSON is valid.
pub fn find(json: &[u8]) -> impl Iterator<Item = (usize, &str)> {
    let is_in_number = |byte: &&u8| matches!(byte, b'0'..=b'9' | b'-' | b'+' | b'.' | b'e' | b'E');
    let mut offset = 0;
    std::iter::from_fn(move || {
        let mut is_in_string = false;
        loop {
            match json.get(offset)? {
                b'"' => is_in_string = !is_in_string,
                b'\\' => offset += 1,
                b'-' | b'0'..=b'9' if !is_in_string => break,
                _ => {}
            }
            offset += 1;
        }

        let start = offset;
        offset += json.get(start..)?.iter().take_while(is_in_number).count();
        Some((start, str::from_utf8(json.get(start..offset)?).ok()?))
    })
}
