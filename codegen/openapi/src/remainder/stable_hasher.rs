//! A hash that's the same on every platform and with every Rust release.

use std::hash::Hasher;

use siphasher::sip::SipHasher13;

/// SipHash-1-3 with a zero key, and a fixed encoding for each type.
///
/// Users store IDs that contain these hashes, so **the encodings must not change**. They match what
/// `DefaultHasher` computed for the first IDs, with Rust 1.95 on 64-bit little-endian platforms.
///
/// It deliberately doesn't implement [`Hasher`], because Rust doesn't specify which bytes a
/// [`Hash`] implementation writes either.
#[derive(Default)]
pub(super) struct StableHasher(SipHasher13);

impl StableHasher {
    pub(super) fn write_bool(&mut self, value: bool) {
        self.0.write(&[u8::from(value)]);
    }

    pub(super) fn write_u64(&mut self, value: u64) {
        self.0.write(&value.to_le_bytes());
    }

    pub(super) fn write_usize(&mut self, value: usize) {
        self.write_u64(value as u64);
    }

    /// The terminator never occurs in UTF-8.
    pub(super) fn write_str(&mut self, text: &str) {
        self.0.write(text.as_bytes());
        self.0.write(&[0xFF]);
    }

    pub(super) fn write_optional_str(&mut self, text: Option<&str>) {
        self.write_u64(u64::from(text.is_some()));
        if let Some(text) = text {
            self.write_str(text);
        }
    }

    pub(super) fn finish(&self) -> u64 {
        self.0.finish()
    }
}
