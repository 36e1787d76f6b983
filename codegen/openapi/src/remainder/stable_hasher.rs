//! A hash that's the same on every platform and with every Rust release.

use siphasher::sip::SipHasher13;

/// SipHash-1-3 with a zero key, and a fixed encoding for each type.
///
/// Users store IDs that contain these hashes, so **the encodings must not change**. They match what
/// `DefaultHasher` computed for the first IDs, with Rust 1.95 on 64-bit little-endian platforms.
///
/// It deliberately doesn't implement `Hasher`, because Rust doesn't specify which bytes a `Hash`
/// implementation writes either.
#[derive(Default)]
pub(super) struct StableHasher(Vec<u8>);

impl StableHasher {
    pub(super) fn write_bool(&mut self, value: bool) {
        self.0.push(u8::from(value));
    }

    pub(super) fn write_u64(&mut self, value: u64) {
        self.0.extend(value.to_le_bytes());
    }

    pub(super) fn write_usize(&mut self, value: usize) {
        self.write_u64(value as u64);
    }

    /// Writes the text and a terminator that never occurs in UTF-8.
    pub(super) fn write_str(&mut self, text: &str) {
        self.0.extend(text.as_bytes());
        self.0.push(0xFF);
    }

    pub(super) fn write_optional_str(&mut self, text: Option<&str>) {
        self.write_u64(u64::from(text.is_some()));
        if let Some(text) = text {
            self.write_str(text);
        }
    }

    pub(super) fn finish(self) -> u64 {
        SipHasher13::new().hash(&self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `DefaultHasher` in Rust 1.95 computed these for the bytes 0, 1, 2 and so on.
    #[test]
    fn whole_and_partial_words_keep_their_hashes() {
        let hashes = [
            (0, 0xd1fb_a762_150c_532c),
            (7, 0x2f09_8ab0_c751_325a),
            (8, 0xead4_11e6_7ebe_2eea),
            (15, 0xf30e_b725_bb91_c9ea),
            (300, 0x4a3e_e92c_f03a_1ab4),
        ];
        for (length, hash) in hashes {
            let bytes: Vec<u8> = (0..=u8::MAX).cycle().take(length).collect();
            assert_eq!(StableHasher(bytes).finish(), hash, "{length} bytes");
        }
    }
}
