//! The memory that all requests and responses of a server may occupy together.
//!
//! Each message that is held in memory has a [`Reservation`] in the [`Budget`], which also counts
//! towards the [`ConnectionUsage`] of its connection. The reservation of a request covers its text,
//! and the values that are decoded from it. Three rules keep the server useful while the budget is
//! short:
//!
//! - A connection may always hold its [`ALLOWANCE`], so callers that stall do not starve small
//!   requests.
//! - A message has room if the others leave any, so one that is larger than the whole budget still
//!   passes. The message that has grown last can always grow further, so of several large ones, at
//!   least one passes.
//! - A response that reports a change cannot be refused. It becomes an overdraft, for which a
//!   reserve is kept. When that is spent too, the server refuses further changes before they begin.

use crate::json::decoding::meter::Room;
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::Relaxed;

pub(super) const ALLOWANCE: usize = 64 << 10;

#[derive(Debug)]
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

/// The part of the budget that one connection holds.
#[derive(Debug)]
pub(super) struct ConnectionUsage {
    budget: Arc<Budget>,
    held: AtomicUsize,
}

impl ConnectionUsage {
    pub(super) fn new(budget: Arc<Budget>) -> Self {
        Self { budget, held: AtomicUsize::new(0) }
    }

    pub(super) fn has_room(&self, bytes: usize) -> bool {
        self.is_within_allowance(bytes) || self.budget.used.load(Relaxed) < self.budget.regular
    }

    fn is_within_allowance(&self, more: usize) -> bool {
        self.held.load(Relaxed).saturating_add(more) <= ALLOWANCE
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

/// The other end of a connection. Unless a request skips axum's router, it has this among its
/// extensions.
#[cfg(feature = "serve")]
#[derive(Clone)]
pub(super) struct Peer {
    pub(super) address: std::net::SocketAddr,
    pub(super) usage: Arc<ConnectionUsage>,
}

#[cfg(feature = "serve")]
impl Peer {
    pub(super) fn add_to(self, extensions: &mut http::Extensions) {
        extensions.insert(axum::extract::ConnectInfo(self.address));
        extensions.insert(self);
    }
}

/// The bytes of one message, until this is dropped. A request whose body has to be counted has an
/// `Arc<Reservation>` among its extensions.
#[derive(Debug)]
pub(super) struct Reservation {
    usage: Arc<ConnectionUsage>,
    bytes: AtomicUsize,
    overdraft: usize,
}

impl Reservation {
    pub(super) fn empty(usage: Arc<ConnectionUsage>) -> Self {
        Self { usage, bytes: AtomicUsize::new(0), overdraft: 0 }
    }

    /// Counts the bytes even if there is no room.
    pub(super) fn take(usage: Arc<ConnectionUsage>, bytes: usize) -> Self {
        let overdraft = if usage.has_room(bytes) { 0 } else { bytes };
        usage.add(bytes);
        usage.budget.overdraft.fetch_add(overdraft, Relaxed);
        Self { usage, bytes: AtomicUsize::new(bytes), overdraft }
    }

    /// Returns false, and keeps the present size, if there is no room.
    pub(super) fn resize(&self, bytes: usize) -> bool {
        let present = self.bytes.load(Relaxed);
        if bytes > present {
            return self.grow(bytes - present, self.usage.budget.regular);
        }
        self.give_back(present - bytes);
        true
    }

    /// Adds bytes if they are within the allowance, or if other messages hold less than `limit`.
    fn grow(&self, more: usize, limit: usize) -> bool {
        let usage = &self.usage;
        let own = self.bytes.load(Relaxed);
        let is_small = usage.is_within_allowance(more);
        // Checking and adding are one step. Otherwise two threads could both take the last room,
        // and then refuse each other.
        let grown = usage.budget.used.try_update(Relaxed, Relaxed, |used| {
            used.checked_add(more).filter(|_| is_small || used.saturating_sub(own) < limit)
        });
        if grown.is_ok() {
            usage.held.fetch_add(more, Relaxed);
            self.bytes.fetch_add(more, Relaxed);
        }
        grown.is_ok()
    }

    pub(super) fn is_overdraft(&self) -> bool {
        self.overdraft > 0
    }
}

impl Room for Reservation {
    fn grant(&self, bytes: usize) -> bool {
        // Even with a budget of zero, a request that is alone is decoded. With HTTP/2, its header
        // section has a reservation of its own.
        self.grow(bytes, self.usage.budget.regular.max(ALLOWANCE))
    }

    fn give_back(&self, bytes: usize) {
        self.bytes.fetch_sub(bytes, Relaxed);
        self.usage.remove(bytes);
    }
}

impl Drop for Reservation {
    fn drop(&mut self) {
        self.usage.remove(*self.bytes.get_mut());
        self.usage.budget.overdraft.fetch_sub(self.overdraft, Relaxed);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn of_large_messages_that_grow_in_any_order_one_reaches_its_size() {
        const LIMIT: usize = 1 << 20;
        const SIZE: usize = 2 * LIMIT;
        for seed in 0..200 {
            let mut random = fastrand::Rng::with_seed(seed);
            let budget = Arc::new(Budget::new(LIMIT));
            let reservation =
                |_| Reservation::empty(Arc::new(ConnectionUsage::new(budget.clone())));
            let mut growing: Vec<_> = (0..5).map(reservation).collect();
            // A refused request may keep its memory for a while.
            let mut refused = Vec::new();
            while growing.iter().all(|reservation| reservation.bytes.load(Relaxed) < SIZE) {
                assert!(!growing.is_empty(), "all messages are refused with the seed {seed}");
                let index = random.usize(..growing.len());
                if !growing[index].grant(random.usize(ALLOWANCE + 1..LIMIT / 2)) {
                    refused.push(growing.swap_remove(index));
                }
            }

            drop((growing, refused));
            assert_eq!(budget.used.load(Relaxed), 0);
        }
    }
}
