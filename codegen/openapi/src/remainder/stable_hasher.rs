//! A hash that's the same on every platform and with every Rust release.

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
        sip_hash_1_3(&self.0)
    }
}

/// Hashes bytes with a zero key. It's written out here so that users' build scripts don't have to
/// compile another crate.
fn sip_hash_1_3(bytes: &[u8]) -> u64 {
    // The last word holds the remaining bytes and the length's lowest byte.
    let (words, rest) = bytes.as_chunks::<8>();
    let mut last = [0; 8];
    last[..rest.len()].copy_from_slice(rest);
    last[7] = bytes.len().to_le_bytes()[0];

    let mut state =
        [*b"somepseu", *b"dorandom", *b"lygenera", *b"tedbytes"].map(u64::from_be_bytes);
    for word in words.iter().copied().chain([last]).map(u64::from_le_bytes) {
        state[3] ^= word;
        sip_round(&mut state);
        state[0] ^= word;
    }

    state[2] ^= 0xFF;
    for _ in 0..3 {
        sip_round(&mut state);
    }
    state[0] ^ state[1] ^ state[2] ^ state[3]
}

fn sip_round([v0, v1, v2, v3]: &mut [u64; 4]) {
    *v0 = v0.wrapping_add(*v1);
    *v1 = v1.rotate_left(13) ^ *v0;
    *v0 = v0.rotate_left(32);
    *v2 = v2.wrapping_add(*v3);
    *v3 = v3.rotate_left(16) ^ *v2;

    *v0 = v0.wrapping_add(*v3);
    *v3 = v3.rotate_left(21) ^ *v0;
    *v2 = v2.wrapping_add(*v1);
    *v1 = v1.rotate_left(17) ^ *v2;
    *v2 = v2.rotate_left(32);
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
            assert_eq!(sip_hash_1_3(&bytes), hash, "{length} bytes");
        }
    }
}
