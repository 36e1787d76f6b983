//! Lets tests cause an order of statements that locks rule out.

use crate::records::NewCloud;
use parking_lot::Mutex;

/// A Cloud to be inserted in the middle of the next deletion of a bundle.
#[derive(Default)]
pub(crate) struct Failpoint(Mutex<Option<NewCloud>>);

impl Failpoint {
    pub(crate) fn set(&self, cloud: NewCloud) {
        *self.0.lock() = Some(cloud);
    }

    pub(crate) fn take(&self) -> Option<NewCloud> {
        self.0.lock().take()
    }
}
