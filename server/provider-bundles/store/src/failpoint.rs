//! Lets tests cause an order of statements that locks rule out.

use crate::records::NewCloud;
use std::sync::{Mutex, PoisonError};

/// A Cloud to be inserted in the middle of the next deletion of a bundle.
#[derive(Default)]
pub(crate) struct Failpoint(Mutex<Option<NewCloud>>);

impl Failpoint {
    pub(crate) fn set(&self, cloud: NewCloud) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = Some(cloud);
    }

    pub(crate) fn take(&self) -> Option<NewCloud> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).take()
    }
}
