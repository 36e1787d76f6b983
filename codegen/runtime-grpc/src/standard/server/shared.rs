//! Handlers in an `Arc`.

use std::sync::Arc;

/// A wrapper for sharing handlers with the rest of your program:
/// `service(SharedHandlers(Arc::clone(&handlers)))`.
///
/// This is the equivalent of tonic's `from_arc`. With the `v3` interface, `service` also accepts
/// the `Arc` directly.
#[doc(alias = "from_arc")]
#[derive(Debug)]
pub struct SharedHandlers<H>(pub Arc<H>);

impl<H> Clone for SharedHandlers<H> {
    fn clone(&self) -> Self {
        Self(Arc::clone(&self.0))
    }
}
