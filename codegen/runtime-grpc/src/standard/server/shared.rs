//! Handlers in an `Arc`.

use std::sync::Arc;

/// Handlers that the rest of the program uses too:
/// `service(SharedHandlers(Arc::clone(&handlers)))`.
///
/// It takes the place of tonic's `from_arc`. With the interface `v3`, `service` also takes the
/// `Arc` itself.
#[derive(Debug)]
pub struct SharedHandlers<H>(pub Arc<H>);

impl<H> Clone for SharedHandlers<H> {
    fn clone(&self) -> Self {
        Self(Arc::clone(&self.0))
    }
}
