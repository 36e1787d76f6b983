//! The memory that all requests and responses of a server may occupy together.
//!
//! Each message that is held in memory has a [`Share`] of the [`Budget`], through the [`Account`]
//! of its connection. Three rules keep the server useful while the budget is short:
//!
//! - A connection may always hold its [`ALLOWANCE`], so callers that stall do not starve small
//!   requests.
//! - A message has room if the others leave any, so one that is larger than the whole budget still
//!   passes.
//! - A response that reports a change cannot be refused. It becomes an overdraft, for which a
//!   reserve is kept. When that is spent too, the server refuses further changes before they begin.

use std::sync::Arc;
use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::Relaxed;

pub(super) const ALLOWANCE: usize = 64 << 10;

pub(super) struct Budget {
    /// The limit without the reserve.
    regular: usize,
    reserve: usize,
    used: AtomicUsize,
    /// The part of `used` that found no room.
    overdraft: AtomicUsize,
}

impl Budget {
    pub(super) fn new(limit: usize) -> Self {
        let reserve = limit / 8;
        Self {
            regular: limit - reserve,
            reserve,
            used: AtomicUsize::new(0),
            overdraft: AtomicUsize::new(0),
        }
    }

    pub(super) fn is_reserve_spent(&self) -> bool {
        self.overdraft.load(Relaxed) > self.reserve
    }
}

pub(super) struct Account {
    budget: Arc<Budget>,
    held: AtomicUsize,
}

impl Account {
    pub(super) fn new(budget: Arc<Budget>) -> Self {
        Self { budget, held: AtomicUsize::new(0) }
    }

    pub(super) fn has_room(&self, bytes: usize) -> bool {
        self.may_grow(0, bytes)
    }

    fn may_grow(&self, from: usize, to: usize) -> bool {
        let others = |total: &AtomicUsize| total.load(Relaxed).saturating_sub(from);
        others(&self.held).saturating_add(to) <= ALLOWANCE
            || others(&self.budget.used) < self.budget.regular
    }

    fn add(&self, bytes: usize) {
        self.held.fetch_add(bytes, Relaxed);
        self.budget.used.fetch_add(bytes, Relaxed);
    }

    fn remove(&self, bytes: usize) {
        self.held.fetch_sub(bytes, Relaxed);
        self.budget.used.fetch_sub(bytes, Relaxed);
    }
}

/// The bytes of one message, until this is dropped. A request whose body has to be counted has an
/// `Arc<Share>` among its extensions.
pub(super) struct Share {
    account: Arc<Account>,
    bytes: AtomicUsize,
    overdraft: usize,
}

impl Share {
    pub(super) fn empty(account: Arc<Account>) -> Self {
        Self { account, bytes: AtomicUsize::new(0), overdraft: 0 }
    }

    /// Counts the bytes even if there is no room.
    pub(super) fn take(account: Arc<Account>, bytes: usize) -> Self {
        let overdraft = if account.has_room(bytes) { 0 } else { bytes };
        account.add(bytes);
        account.budget.overdraft.fetch_add(overdraft, Relaxed);
        Self { account, bytes: AtomicUsize::new(bytes), overdraft }
    }

    /// Returns false, and keeps the present size, if there is no room.
    pub(super) fn resize(&self, bytes: usize) -> bool {
        let present = self.bytes.load(Relaxed);
        let has_room = bytes <= present || self.account.may_grow(present, bytes);
        if has_room && bytes != present {
            self.account.add(bytes);
            self.account.remove(self.bytes.swap(bytes, Relaxed));
        }
        has_room
    }

    pub(super) fn is_overdraft(&self) -> bool {
        self.overdraft > 0
    }
}

impl Drop for Share {
    fn drop(&mut self) {
        self.account.remove(*self.bytes.get_mut());
        self.account.budget.overdraft.fetch_sub(self.overdraft, Relaxed);
    }
}
