//! Refuses a message that would take too much memory, before prost decodes it.
//!
//! An empty message in a list is encoded in 2 bytes, but decoded it takes the size of its Rust
//! type, which is often hundreds of bytes. prost has no limit for that. So `layout.rs` derives from
//! the descriptors what each record of an encoding makes prost allocate, and `count.rs` adds that
//! up for a received message.
//!
//! The text of strings and bytes is not counted, since it is no longer than the encoding.

mod count;
mod layout;

use std::fmt;
use std::sync::OnceLock;

use counterpart_core::guards::budget::ALLOWANCE;
use tonic::{Code, Status};

use self::count::{Refusal, count};
use self::layout::Layouts;

/// 32 times the default limit of an encoded message.
const DEFAULT_LIMIT: usize = 128 << 20;

/// The sizes of the messages of a contract. They are computed when the first one is received.
pub struct MessageSizes {
    descriptors: &'static [u8],
    layouts: OnceLock<Layouts>,
}

impl MessageSizes {
    /// Takes an encoded `google.protobuf.FileDescriptorSet`.
    pub const fn new(descriptors: &'static [u8]) -> Self {
        Self { descriptors, layouts: OnceLock::new() }
    }
}

impl fmt::Debug for MessageSizes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("MessageSizes").finish_non_exhaustive()
    }
}

/// The most memory that one received message may take.
#[derive(Debug, Clone, Copy)]
pub(crate) struct DecodedLimit {
    sizes: &'static MessageSizes,
    pub(crate) bytes: usize,
}

#[derive(Debug, Clone, Copy)]
pub(crate) enum Direction {
    Request,
    Response,
}

impl DecodedLimit {
    pub(crate) fn new(sizes: &'static MessageSizes) -> Self {
        Self { sizes, bytes: DEFAULT_LIMIT }
    }

    /// Returns the most that a message of this length can take, for the method with this path.
    pub(crate) fn upper_bound(self, path: &str, direction: Direction, length: usize) -> usize {
        let layouts = self.layouts();
        // The bound for the whole contract saves short messages the search for their method.
        let for_any_method = length.saturating_mul(layouts.most_per_byte);
        if for_any_method <= self.bytes.min(ALLOWANCE) {
            return for_any_method;
        }
        let message = layouts.of_method(path, direction);
        message.map_or(0, |message| length.saturating_mul(layouts.most_per_byte_of(message)))
    }

    /// Returns what a message takes. If that's over the limit, the code is the one with which tonic
    /// refuses a message that is too long.
    pub(crate) fn measure(
        self,
        path: &str,
        direction: Direction,
        encoded: &[u8],
        corrupt_code: Code,
    ) -> Result<usize, Status> {
        let layouts = self.layouts();
        let Some(message) = layouts.of_method(path, direction) else { return Ok(0) };

        let (message_kind, setting) = match direction {
            Direction::Request => ("request", "the server's `decoded_limit`"),
            Direction::Response => ("response", "the client's `with_decoded_limit`"),
        };
        count(layouts, message, encoded, self.bytes).map_err(|refusal| match refusal {
            Refusal::TooLarge => Status::out_of_range(format!(
                "the decoded {message_kind} would take more than {} bytes, {setting}",
                self.bytes
            )),
            Refusal::Malformed => Status::new(corrupt_code, "failed to decode Protobuf message"),
        })
    }

    fn layouts(self) -> &'static Layouts {
        self.sizes.layouts.get_or_init(|| Layouts::new(self.sizes.descriptors))
    }
}
