//! Types of other crates: `format: uuid`, `ipv4` and `ipv6`.

use crate::json::{Decode, Encode, Value, Writer};
use counterpart_core::formats::Format;
use std::net::{Ipv4Addr, Ipv6Addr};
use uuid::Uuid;

/// Parses a UUID of 36 characters. The crate `uuid` also accepts braces, a prefix and missing
/// hyphens.
fn parse_uuid(text: &str) -> Option<Uuid> {
    if text.len() == 36 { Uuid::try_parse(text).ok() } else { None }
}

impl Decode for Uuid {
    fn decode(value: Value<'_>) -> Option<Self> {
        let text = value.str()?;
        parse_uuid(&text).or_else(|| value.respelled(Format::Uuid, || Uuid::try_parse(&text).ok()))
    }
}

impl Encode for Uuid {
    fn encode(&self, w: &mut Writer) {
        w.string(self.as_hyphenated().encode_lower(&mut Uuid::encode_buffer()));
    }
}

macro_rules! address {
    ($type:ident, $format:path, $parse_tolerantly:path) => {
        impl Decode for $type {
            fn decode(value: Value<'_>) -> Option<Self> {
                let text = value.str()?;
                text.parse().ok().or_else(|| value.respelled($format, || $parse_tolerantly(&text)))
            }
        }
        impl Encode for $type {
            fn encode(&self, w: &mut Writer) {
                w.string(&self.to_string());
            }
        }
    };
}

address!(Ipv4Addr, Format::Ipv4, super::spellings::ipv4);
address!(Ipv6Addr, Format::Ipv6, super::spellings::ipv6);
