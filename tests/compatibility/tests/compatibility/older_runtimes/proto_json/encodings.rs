//! Encodings that prost wouldn't write, but that an `Any` or another service can contain.

use fastrand::Rng;
use prost::encoding::{
    DecodeContext, WireType, decode_key, decode_varint, encode_key, encode_varint, skip_field,
};

/// The edges of `seconds` and `nanos`, and values that are truncated to zero.
const VARINTS: [i64; 10] = [
    0,
    1,
    999_999_999,
    1_000_000_000,
    1 << 32,
    62_135_596_801,
    253_402_300_800,
    315_576_000_000,
    315_576_000_001,
    i64::MAX,
];
const DOUBLES: [f64; 6] = [0.0, 5e-324, 9_007_199_254_740_992.0, 1e19, f64::INFINITY, f64::NAN];

#[derive(Clone)]
struct Record {
    number: u32,
    wire_type: WireType,
    /// Everything after the key.
    content: Vec<u8>,
}

/// Replaces one byte, which often leaves the encoding valid.
pub fn damage(rng: &mut Rng, encoded: &[u8]) -> Vec<u8> {
    let mut damaged = encoded.to_vec();
    let byte = if rng.bool() { rng.u8(..) } else { 0 };
    if let Some(place) = rng.choice(damaged.iter_mut()) {
        *place = byte;
    }
    damaged
}

/// Swaps, repeats, renumbers and drops records, and gives them extreme values. Without a limit on
/// the depth, the repetitions would grow exponentially.
pub fn rewrite(rng: &mut Rng, encoded: &[u8], depth: usize) -> Vec<u8> {
    let Some(mut records) = split(encoded).filter(|records| depth > 0 && !records.is_empty())
    else {
        return encoded.to_vec();
    };
    let (one, other) = (rng.usize(..records.len()), rng.usize(..records.len()));
    match rng.u8(..16) {
        0 => records.swap(one, other),
        1 => records.reverse(),
        2 | 3 => records.insert(other, records[one].clone()),
        4 => records.insert(other, Record { number: rng.u32(1..45), ..records[one].clone() }),
        5 => _ = records.remove(one),
        _ => {}
    }

    let mut out = Vec::new();
    for record in &records {
        encode_key(record.number, record.wire_type, &mut out);
        if rng.u8(..30) == 0 {
            // A varint can have needless bytes.
            *out.last_mut().unwrap() |= 0x80;
            out.push(0);
        }
        append_content(rng, record, depth, &mut out);
    }
    out
}

/// A `Sample` whose `value` has lists that are nested about as deeply as the writer allows.
pub fn deep_value(rng: &mut Rng) -> Vec<u8> {
    let wrap = |inner: Vec<u8>, number| {
        let mut outer = Vec::new();
        prost::encoding::bytes::encode(number, &inner, &mut outer);
        outer
    };
    // `Value.list_value`, `ListValue.values` and `Sample.value`
    let levels = if rng.u8(..50) == 0 { rng.usize(196..203) } else { 0 };
    let mut numbers: Vec<_> = [6, 1].into_iter().cycle().take(levels).collect();
    numbers.reverse();
    numbers.into_iter().chain([31]).fold(Vec::new(), wrap)
}

fn append_content(rng: &mut Rng, record: &Record, depth: usize, out: &mut Vec<u8>) {
    let is_extreme = rng.u8(..5) == 0;
    let is_negative = rng.bool();
    match record.wire_type {
        WireType::Varint if is_extreme => {
            let value = rng.choice(VARINTS).unwrap();
            encode_varint(if is_negative { -value } else { value }.cast_unsigned(), out);
        }
        WireType::SixtyFourBit if is_extreme => {
            let value = rng.choice(DOUBLES).unwrap();
            out.extend(if is_negative { -value } else { value }.to_le_bytes());
        }
        WireType::ThirtyTwoBit if is_extreme => out.extend([0, 0, 0, u8::from(is_negative) << 7]),
        WireType::LengthDelimited => {
            let mut inner = record.content.as_slice();
            decode_varint(&mut inner).unwrap();
            let inner = rewrite(rng, inner, depth - 1);
            encode_varint(inner.len() as u64, out);
            out.extend(inner);
        }
        _ => out.extend(&record.content),
    }
}

/// Returns `None` for bytes that aren't a message.
fn split(mut rest: &[u8]) -> Option<Vec<Record>> {
    let mut records = Vec::new();
    while !rest.is_empty() {
        let (number, wire_type) = decode_key(&mut rest).ok()?;
        let start = rest;
        skip_field(wire_type, number, &mut rest, DecodeContext::default()).ok()?;
        let content = start[..start.len() - rest.len()].to_vec();
        records.push(Record { number, wire_type, content });
    }
    Some(records)
}
