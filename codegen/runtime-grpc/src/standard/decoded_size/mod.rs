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

use tonic::Status;

use self::count::{Refusal, check};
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
pub(super) struct DecodedLimit {
    sizes: &'static MessageSizes,
    pub(super) bytes: usize,
}

#[derive(Debug, Clone, Copy)]
pub(super) enum Direction {
    Request,
    Response,
}

impl DecodedLimit {
    pub(super) fn new(sizes: &'static MessageSizes) -> Self {
        Self { sizes, bytes: DEFAULT_LIMIT }
    }

    /// Checks a message of the method with this path. The statuses are those with which tonic
    /// refuses a message that is too long, or that it cannot decode.
    pub(super) fn check(
        self,
        path: &str,
        direction: Direction,
        encoded: &[u8],
    ) -> Result<(), Status> {
        let layouts = self.sizes.layouts.get_or_init(|| Layouts::new(self.sizes.descriptors));
        // The bound for the whole contract saves short messages the search for their method.
        if encoded.len().saturating_mul(layouts.most_per_byte) <= self.bytes {
            return Ok(());
        }
        let Some(message) = layouts.of_method(path, direction) else { return Ok(()) };
        if encoded.len().saturating_mul(layouts.most_per_byte_of(message)) <= self.bytes {
            return Ok(());
        }

        let (message_kind, setting) = match direction {
            Direction::Request => ("request", "the server's `decoded_limit`"),
            Direction::Response => ("response", "the client's `with_decoded_limit`"),
        };
        check(layouts, message, encoded, self.bytes).map_err(|refusal| match refusal {
            Refusal::TooLarge => Status::out_of_range(format!(
                "the decoded {message_kind} would take more than {} bytes, {setting}",
                self.bytes
            )),
            Refusal::Malformed => Status::internal("failed to decode Protobuf message"),
        })
    }
}
