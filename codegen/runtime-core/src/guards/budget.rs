//! The memory that all requests and responses of a server may occupy together.
//!
//! Each message that is held in memory has a [`Reservation`] in the [`Budget`]. The reservation of
//! a request covers its text, and the values that are decoded from it. Three rules keep the server
//! useful while the budget is short:
//!
//! - A caller may still hold its [`ALLOWANCE`], so callers that stall do not starve small requests.
//!   It's per connection if the server sees connections. Otherwise it's per request, and since
//!   nothing limits their number, all but the tiniest share a second limit.
//! - A message has room if the others leave any, so one that is larger than the whole budget still
//!   passes. The message that has grown last can always grow further, so of several large ones, at
//!   least one passes.
//! - A response that reports a change cannot be refused. It becomes an overdraft, for which a
//!   reserve is kept. When that is spent too, the server refuses further changes before they begin.

use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::{Arc, LazyLock};

/// The log message for a request that finds no room.
pub const SPENT: &str = "refused a request: the memory budget is spent";

/// The bytes that a caller may hold even if the budget is spent.
pub const ALLOWANCE: usize = 64 << 10;

/// The bytes that all requests together may hold as allowances, beyond a budget that's spent.
const ALL_ALLOWANCES: usize = 1024 * ALLOWANCE;

/// A request of this size always passes, since it takes less memory than its call does anyway.
const TINY: usize = 4 << 10;

/// The size of a budget that the application hasn't set.
pub const DEFAULT_LIMIT: usize = 512 << 20;

/// The bytes that the messages of one or more servers hold, and their limit.
#[derive(Debug)]
pub struct Budget {
    /// The limit without the reserve.
    regular: usize,
    reserve: usize,
    used: AtomicUsize,
    /// The part of `used` that found no room.
    overdraft: AtomicUsize,
    /// The part of `used` that only found room within the allowance of a request.
    allowances: AtomicUsize,
}

impl Budget {
    /// Creates a budget of `limit` bytes, of which an eighth is the reserve.
    pub fn new(limit: usize) -> Arc<Self> {
        let reserve = limit / 8;
        Arc::new(Self {
            regular: limit - reserve,
            reserve,
            used: AtomicUsize::new(0),
            overdraft: AtomicUsize::new(0),
            allowances: AtomicUsize::new(0),
        })
    }

    /// Returns the budget of all services that have none of their own. They share it so that the
    /// default doesn't grow with the number of services in a process.
    pub fn shared() -> &'static Arc<Self> {
        static SHARED: LazyLock<Arc<Budget>> = LazyLock::new(|| Budget::new(DEFAULT_LIMIT));
        &SHARED
    }

    /// Returns true if new changes have to be refused, since their responses couldn't be.
    #[inline]
    pub fn is_reserve_spent(&self) -> bool {
        self.overdraft.load(Relaxed) > self.reserve
    }
}

/// The part of the budget that one connection holds.
#[derive(Debug)]
pub struct ConnectionUsage {
    budget: Arc<Budget>,
    held: AtomicUsize,
}

impl ConnectionUsage {
    /// Starts counting for a new connection.
    pub fn new(budget: Arc<Budget>) -> Arc<Self> {
        Arc::new(Self { budget, held: AtomicUsize::new(0) })
    }

    /// Returns true if the connection may hold another message of this size.
    #[inline]
    pub fn has_room(&self, bytes: usize) -> bool {
        self.held.load(Relaxed).saturating_add(bytes) <= ALLOWANCE
            || self.budget.used.load(Relaxed) < self.budget.regular
    }
}

/// The bytes of one message, until this is dropped.
#[derive(Debug)]
pub struct Reservation {
    holder: Holder,
    bytes: AtomicUsize,
    overdraft: usize,
}

/// Whose [`ALLOWANCE`] a reservation uses.
#[derive(Debug)]
enum Holder {
    Connection(Arc<ConnectionUsage>),
    /// `allowed` is this reservation's part of the budget's `allowances`.
    Request {
        budget: Arc<Budget>,
        allowed: AtomicUsize,
    },
}

impl Reservation {
    /// Creates an empty reservation that shares the allowance of its connection.
    #[inline]
    pub fn for_connection(usage: Arc<ConnectionUsage>) -> Self {
        Self { holder: Holder::Connection(usage), bytes: AtomicUsize::new(0), overdraft: 0 }
    }

    /// Creates an empty reservation with an allowance of its own.
    #[inline]
    pub fn for_request(budget: Arc<Budget>) -> Self {
        let holder = Holder::Request { budget, allowed: AtomicUsize::new(0) };
        Self { holder, bytes: AtomicUsize::new(0), overdraft: 0 }
    }

    /// Counts the bytes of a response, as an overdraft if there is no room.
    #[inline]
    pub fn take(usage: Arc<ConnectionUsage>, bytes: usize) -> Self {
        let overdraft = if usage.has_room(bytes) { 0 } else { bytes };
        usage.budget.overdraft.fetch_add(overdraft, Relaxed);
        let reservation =
            Self { holder: Holder::Connection(usage), bytes: AtomicUsize::new(0), overdraft };
        reservation.add(bytes);
        reservation
    }

    /// Returns false, and keeps the present size, if there is no room.
    #[inline]
    pub fn resize(&self, bytes: usize) -> bool {
        let present = self.bytes.load(Relaxed);
        if bytes > present {
            return self.grow(bytes - present, self.budget().regular);
        }
        self.give_back(present - bytes);
        true
    }

    /// Adds bytes. Returns false, and adds nothing, if there is no room.
    pub fn grant(&self, bytes: usize) -> bool {
        // Even with a budget of zero, a request that is alone is decoded. With HTTP/2, its header
        // section has a reservation of its own.
        self.grow(bytes, self.budget().regular.max(ALLOWANCE))
    }

    /// Adds bytes that are already in memory, even if there is no room.
    #[inline]
    pub fn add(&self, bytes: usize) {
        self.budget().used.fetch_add(bytes, Relaxed);
        self.hold(bytes);
    }

    /// Releases some of the bytes that this holds.
    #[inline]
    pub fn give_back(&self, bytes: usize) {
        let left = self.bytes.fetch_sub(bytes, Relaxed) - bytes;
        match &self.holder {
            Holder::Connection(usage) => _ = usage.held.fetch_sub(bytes, Relaxed),
            Holder::Request { budget, allowed } if allowed.load(Relaxed) > left => {
                let released = allowed.fetch_min(left, Relaxed).saturating_sub(left);
                budget.allowances.fetch_sub(released, Relaxed);
            }
            Holder::Request { .. } => {}
        }
        self.budget().used.fetch_sub(bytes, Relaxed);
    }

    /// Returns true if [`take`](Self::take) found no room.
    pub fn is_overdraft(&self) -> bool {
        self.overdraft > 0
    }

    /// Adds bytes if other messages hold less than `limit`, or else within the allowance.
    fn grow(&self, more: usize, limit: usize) -> bool {
        let own = self.bytes.load(Relaxed);
        // Checking and adding are one step. Otherwise two threads could both take the last room,
        // and then refuse each other.
        let grown = self.budget().used.try_update(Relaxed, Relaxed, |used| {
            used.checked_add(more).filter(|_| used.saturating_sub(own) < limit)
        });
        if grown.is_ok() {
            self.hold(more);
            return true;
        }

        let is_allowed = self.take_allowance(more);
        if is_allowed {
            self.add(more);
        }
        is_allowed
    }

    fn take_allowance(&self, more: usize) -> bool {
        let fits = |held: &AtomicUsize, limit| held.load(Relaxed).saturating_add(more) <= limit;
        match &self.holder {
            Holder::Connection(usage) => fits(&usage.held, ALLOWANCE),
            Holder::Request { budget, allowed } => {
                let has_room = budget.allowances.load(Relaxed) < ALL_ALLOWANCES;
                let is_allowed = fits(&self.bytes, if has_room { ALLOWANCE } else { TINY });
                if is_allowed {
                    budget.allowances.fetch_add(more, Relaxed);
                    allowed.fetch_add(more, Relaxed);
                }
                is_allowed
            }
        }
    }

    /// Records bytes that the budget has already counted.
    #[inline]
    fn hold(&self, more: usize) {
        if let Holder::Connection(usage) = &self.holder {
            usage.held.fetch_add(more, Relaxed);
        }
        self.bytes.fetch_add(more, Relaxed);
    }

    #[inline]
    fn budget(&self) -> &Budget {
        match &self.holder {
            Holder::Connection(usage) => &usage.budget,
            Holder::Request { budget, .. } => budget,
        }
    }
}

impl Drop for Reservation {
    #[inline]
    fn drop(&mut self) {
        self.give_back(self.bytes.load(Relaxed));
        self.budget().overdraft.fetch_sub(self.overdraft, Relaxed);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn small_requests_cannot_exceed_a_spent_budget_without_end() {
        let budget = Budget::new(1 << 20);
        let reserve =
            |bytes| Some(Reservation::for_request(budget.clone())).filter(|own| own.grant(bytes));
        let _large = reserve(2 << 20).unwrap();
        let small: Vec<_> = (0..2000).map_while(|_| reserve(ALLOWANCE)).collect();
        assert_eq!(small.len(), 1024);
        assert!(reserve(TINY).is_some() && reserve(TINY + 1).is_none());

        small[0].give_back(1);
        assert!(reserve(TINY + 1).is_some());
        drop(small);
        assert_eq!(budget.allowances.load(Relaxed), 0);
    }

    #[test]
    fn of_large_messages_that_grow_in_any_order_one_reaches_its_size() {
        const LIMIT: usize = 1 << 20;
        const SIZE: usize = 2 * LIMIT;
        for seed in 0..200 {
            let mut random = fastrand::Rng::with_seed(seed);
            let budget = Budget::new(LIMIT);
            let reservation = |index| match index % 2 {
                0 => Reservation::for_connection(ConnectionUsage::new(budget.clone())),
                _ => Reservation::for_request(budget.clone()),
            };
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
