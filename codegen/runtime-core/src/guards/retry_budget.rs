//! Limits a client's unsuccessful retries, so that it doesn't multiply a struggling server's load.

use std::sync::atomic::AtomicU32;
use std::sync::atomic::Ordering::Relaxed;

/// The points that one retry costs. A call that succeeds at once earns a single point.
const RETRY: u32 = 5;

/// The retries that a client and its clones have made without success.
///
/// Its methods take the `limit` in retries, since clones may have different ones.
#[derive(Debug, Default)]
pub struct RetryBudget {
    spent_points: AtomicU32,
}

impl RetryBudget {
    /// Returns true if another retry is allowed.
    pub fn has_room(&self, limit: u32) -> bool {
        covers_retry(self.spent_points.load(Relaxed), limit)
    }

    /// Charges one retry and returns true, if it's allowed.
    pub fn try_charge(&self, limit: u32) -> bool {
        let charge = |spent| covers_retry(spent, limit).then(|| spent.saturating_add(RETRY));
        self.spent_points.try_update(Relaxed, Relaxed, charge).is_ok()
    }

    /// Charges retries that have already been made. The budget never goes into debt.
    pub fn charge(&self, retries: u32, limit: u32) {
        let cost = retries.saturating_mul(RETRY);
        let most = limit.saturating_mul(RETRY);
        self.spent_points.update(Relaxed, Relaxed, |spent| spent.saturating_add(cost).min(most));
    }

    /// Credits a call that has succeeded after this many attempts.
    #[inline]
    pub fn refund(&self, attempts: u32) {
        let earned = if attempts > 1 { RETRY } else { 1 };
        self.spent_points.update(Relaxed, Relaxed, |spent| spent.saturating_sub(earned));
    }
}

fn covers_retry(spent_points: u32, limit: u32) -> bool {
    spent_points.div_ceil(RETRY) < limit
}
