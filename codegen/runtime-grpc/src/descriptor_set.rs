//! Assembles an encoded `FileDescriptorSet` at compile time.
//!
//! Each file and service in the set is prefixed with its length. If generated code contained those
//! lengths, any two changes to the same proto would conflict in git.

/// Encodes a list of `DescriptorPart`s as a `&'static [u8]`.
#[doc(hidden)]
#[macro_export]
macro_rules! descriptor_set {
    ($($parts:tt)*) => {{
        use $crate::__private::DescriptorPart::{self, *};
        const PARTS: &[DescriptorPart] = &[$($parts)*];
        #[allow(long_running_const_eval, reason = "the work grows with the size of the protos")]
        const ENCODED: &[u8] =
            &DescriptorPart::encode::<{ DescriptorPart::encoded_len(PARTS) }>(PARTS);
        ENCODED
    }};
}

/// One field of a protobuf message.
#[derive(Debug, Clone, Copy)]
pub enum DescriptorPart {
    /// A field that's already encoded, including its key.
    Field(&'static [u8]),
    /// A nested message, given as its field number (below 16) and its own fields.
    Message(u8, &'static [Self]),
}

impl DescriptorPart {
    /// Returns the size of the encoded parts, in bytes.
    pub const fn encoded_len(mut parts: &[Self]) -> usize {
        let mut total = 0;
        while let [part, rest @ ..] = parts {
            total += match *part {
                Self::Field(bytes) => bytes.len(),
                Self::Message(_, fields) => {
                    let length = Self::encoded_len(fields);
                    let varint_bytes = (length | 1).ilog2() as usize / 7 + 1;
                    1 + varint_bytes + length
                }
            };
            parts = rest;
        }
        total
    }

    /// Encodes the parts. `LENGTH` must be their [`encoded_len`](Self::encoded_len).
    pub const fn encode<const LENGTH: usize>(parts: &[Self]) -> [u8; LENGTH] {
        let mut encoded = [0; LENGTH];
        write_parts(parts, &mut encoded);
        encoded
    }
}

/// Writes to the start of `out`, and returns the rest of it.
const fn write_parts<'a>(mut parts: &[DescriptorPart], mut out: &'a mut [u8]) -> &'a mut [u8] {
    const LENGTH_DELIMITED: u8 = 2;
    while let [part, rest @ ..] = parts {
        match *part {
            DescriptorPart::Field(bytes) => out = write_bytes(bytes, out),
            DescriptorPart::Message(number, fields) => {
                out = write_bytes(&[(number << 3) | LENGTH_DELIMITED], out);
                out = write_varint(DescriptorPart::encoded_len(fields), out);
                out = write_parts(fields, out);
            }
        }
        parts = rest;
    }
    out
}

const fn write_varint(value: usize, out: &mut [u8]) -> &mut [u8] {
    let [low, ..] = value.to_le_bytes();
    if value < 0x80 {
        write_bytes(&[low], out)
    } else {
        write_varint(value >> 7, write_bytes(&[low | 0x80], out))
    }
}

const fn write_bytes<'a>(bytes: &[u8], out: &'a mut [u8]) -> &'a mut [u8] {
    let (start, rest) = out.split_at_mut(bytes.len());
    start.copy_from_slice(bytes);
    rest
}

#[cfg(test)]
mod tests {
    #[test]
    fn messages_are_prefixed_with_their_length() {
        const ENCODED: &[u8] = descriptor_set! {
            Message(1, &[]),
            Message(1, &[Message(6, &[Field(&[7; 127])])]),
            Message(1, &[Field(&[8; 16_383]), Field(b"\x08")]),
        };
        let expected: [&[u8]; 5] =
            [b"\n\0", b"\n\x81\x01\x32\x7f", &[7; 127], b"\n\x80\x80\x01", &vec![8; 16_384]];
        assert_eq!(ENCODED, expected.concat());
    }
}
