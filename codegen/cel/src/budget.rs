//! The limit for the work that the rules of one request cause.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use cel::ExecutionError;
use cel::common::types::{CelBytes, CelList, CelMap, CelString};
use cel::common::value::Val;

use crate::message::Message;

/// Text that is copied or searched costs a step for this many bytes.
pub(crate) const BYTES_PER_STEP: usize = 64;

/// The steps that are left. Clones share them.
///
/// A step is an operand, an operator, a call, an item of a list or map, or 64 bytes of text.
#[derive(Debug, Clone)]
pub struct Budget(Arc<AtomicUsize>);

impl Budget {
    pub fn new(steps: usize) -> Self {
        Self(Arc::new(AtomicUsize::new(steps)))
    }

    pub fn left(&self) -> usize {
        self.0.load(Ordering::Relaxed)
    }

    /// Takes steps, before the work is done. After one failure, every later call fails.
    pub(crate) fn spend(&self, steps: usize) -> Result<(), ExecutionError> {
        // Only one thread evaluates. The interpreter merely demands that values are `Sync`.
        let left = self.left().saturating_sub(steps);
        self.0.store(left, Ordering::Relaxed);
        if left == 0 { Err(ExecutionError::Interrupted) } else { Ok(()) }
    }

    pub(crate) fn is_used_up(&self) -> bool {
        self.left() == 0
    }
}

/// The steps that it takes to copy, search or compare all of a value.
pub(crate) fn weight(value: &dyn Val) -> usize {
    if let Some(text) = value.downcast_ref::<CelString>() {
        text.inner().len() / BYTES_PER_STEP
    } else if let Some(bytes) = value.downcast_ref::<CelBytes>() {
        bytes.inner().len() / BYTES_PER_STEP
    } else if let Some(list) = value.downcast_ref::<CelList>() {
        list.inner().iter().map(|item| 1 + weight(item.as_ref())).sum()
    } else if let Some(map) = value.downcast_ref::<CelMap>() {
        map.inner().iter().map(|(key, item)| 1 + weight(key.inner()) + weight(item.as_ref())).sum()
    } else {
        value.downcast_ref::<Message>().map_or(0, Message::weight)
    }
}
