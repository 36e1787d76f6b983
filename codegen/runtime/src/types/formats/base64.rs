//! `format: byte`.

use crate::json::{Decode, Encode, Value, Writer};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use counterpart_core::formats::Format;

/// Binary data that's sent as padded base64 (RFC 4648).
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Default)]
pub struct Base64(pub Vec<u8>);

impl Base64 {
    /// Decodes a base64 string. Returns `None` if it is not canonical.
    pub fn parse(text: &str) -> Option<Self> {
        STANDARD.decode(text).ok().map(Self)
    }
}

impl From<Vec<u8>> for Base64 {
    fn from(bytes: Vec<u8>) -> Self {
        Self(bytes)
    }
}

impl AsRef<[u8]> for Base64 {
    fn as_ref(&self) -> &[u8] {
        &self.0
    }
}

impl Decode for Base64 {
    fn decode(value: Value<'_>) -> Option<Self> {
        if value.is_tolerant() && value.is_tolerated_null() {
            return Some(Self::default());
        }
        let text = value.str()?;
        Self::parse(&text).or_else(|| {
            value.respelled(Format::Base64, || super::spellings::base64(&text).map(Self))
        })
    }
}

impl Encode for Base64 {
    fn encode(&self, w: &mut Writer) {
        w.string(&STANDARD.encode(&self.0));
    }
}

impl std::fmt::Display for Base64 {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&STANDARD.encode(&self.0))
    }
}
