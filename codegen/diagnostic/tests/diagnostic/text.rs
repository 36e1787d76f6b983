//! Decoding a file's bytes.

use counterpart_diagnostic::FileText;

#[test]
fn a_byte_order_mark_selects_the_encoding_and_is_removed() {
    let files: [&[u8]; 4] =
        [b"a\xC3\xA9", b"\xEF\xBB\xBFa\xC3\xA9", b"\xFF\xFEa\0\xE9\0", b"\xFE\xFF\0a\0\xE9"];
    for bytes in files {
        assert_eq!(FileText::decode(bytes), FileText { text: "aé".into(), is_valid: true });
    }
}

#[test]
fn only_invalid_bytes_have_offsets() {
    assert!(FileText::decode(b"caf\xE9").invalid_offsets().eq([3]));
    assert_eq!(FileText::decode("\u{fffd}".as_bytes()).invalid_offsets().count(), 0);
}
