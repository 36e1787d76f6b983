//! The limit for the memory of one decoded response, or of one item of a stream.
//!
//! A value can be hundreds of times as large as its text, so `body_limit` does not bound it.

use crate::json::decoding::meter::{AnyMeter, Meter, Room};
use crate::message::body::Body;
use crate::message::body::watch::Watch;
use std::sync::Arc;

/// A number of bytes.
#[derive(Debug, Clone, Copy)]
pub(crate) struct DecodedLimit(pub(crate) usize);

impl DecodedLimit {
    /// Eight times the default limit for bodies. Ordinary data takes less than that many times its
    /// text.
    pub(super) const DEFAULT: Self = Self(512 << 20);

    /// Makes the reader of a stream count each of its items.
    pub(super) fn for_items_of(self, body: Body) -> Body {
        let watch = Watch::default();
        watch.set_room(Arc::new(self));
        body.watched(Arc::new(watch))
    }
}

/// The calls of a client share no budget, so only the limit refuses memory.
impl Room for DecodedLimit {
    fn grant(&self, _: usize) -> bool {
        true
    }

    fn give_back(&self, _: usize) {}

    fn limit(&self) -> Option<usize> {
        Some(self.0)
    }
}

/// A response whose decoded values exceed this limit.
#[derive(Debug, Clone, Copy)]
pub(super) struct Exceeded(usize);

impl Exceeded {
    pub(super) fn sentence(self) -> String {
        format!(
            "its decoded values need more than {} bytes of memory, the limit that \
             `with_decoded_limit` sets",
            self.0
        )
    }
}

/// Does work that reports its memory to a meter.
#[inline]
pub(super) fn within<T>(
    limit: DecodedLimit,
    work: impl FnOnce(AnyMeter<'_>) -> T,
) -> Result<T, Exceeded> {
    let meter = Meter::new(limit);
    let result = work(Some(&meter));
    match meter.exceeded_limit() {
        Some(limit) => Err(Exceeded(limit)),
        None => Ok(result),
    }
}
