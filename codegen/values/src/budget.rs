//! A deterministic limit on the work of a search.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

/// Building or checking one value costs about as much as passing over this many bytes or list
/// entries.
const SCANS_PER_STEP: usize = 32;

/// The steps that a search has left. Clones share them, and the default has no limit.
///
/// Validation spends steps but always finishes, so running out never makes a result wrong.
#[derive(Debug, Clone, Default)]
pub(crate) struct Budget(Option<Arc<AtomicUsize>>);

impl Budget {
    pub(crate) fn new(steps: usize) -> Self {
        Self(Some(Arc::new(steps.into())))
    }

    pub(crate) fn spend(&self, steps: usize) {
        if let Some(left) = &self.0 {
            left.store(left.load(Relaxed).saturating_sub(steps), Relaxed);
        }
    }

    /// Accounts for one pass over this many bytes or list entries.
    pub(crate) fn scan(&self, length: usize) {
        self.spend(length.div_ceil(SCANS_PER_STEP));
    }

    pub(crate) fn is_exhausted(&self) -> bool {
        self.0.as_ref().is_some_and(|left| left.load(Relaxed) == 0)
    }

    /// Spends one step. Returns `None` if the search has to stop.
    pub(crate) fn step(&self) -> Option<()> {
        self.spend(1);
        (!self.is_exhausted()).then_some(())
    }
}
