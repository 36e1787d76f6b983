//! Polls a connection again at once if it has woken itself.
//!
//! hyper wakes its own task whenever a handler takes a piece of the request body. tokio treats that
//! as a yield: it puts the task at the end of its queue, and wakes a sleeping thread to steal it.
//! That costs system calls for each request.

use std::future::poll_fn;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::AtomicU8;
use std::sync::atomic::Ordering::AcqRel;
use std::task::{Context, Poll, Wake, Waker};

/// After this many polls in a row, other tasks have their turn.
const MOST_POLLS: usize = 2;

const POLLING: u8 = 1;
const WOKEN: u8 = 2;

/// A waker that only takes a note during a poll, and wakes the task at other times.
struct Relay {
    flags: AtomicU8,
    task: Waker,
}

impl Wake for Relay {
    fn wake(self: Arc<Self>) {
        self.wake_by_ref();
    }

    fn wake_by_ref(self: &Arc<Self>) {
        if self.flags.fetch_or(WOKEN, AcqRel) & POLLING == 0 {
            self.task.wake_by_ref();
        }
    }
}

/// Awaits a future. The result must stay in the task that polls it first.
pub(super) async fn rerun_when_woken<F: Future>(mut future: Pin<&mut F>) -> F::Output {
    let task = poll_fn(|task| Poll::Ready(task.waker().clone())).await;
    let relay = Arc::new(Relay { flags: AtomicU8::new(0), task });
    let waker = Waker::from(relay.clone());
    poll_fn(|task| {
        for _ in 0..MOST_POLLS {
            relay.flags.swap(POLLING, AcqRel);
            let polled = future.as_mut().poll(&mut Context::from_waker(&waker));
            if relay.flags.swap(0, AcqRel) & WOKEN == 0 || polled.is_ready() {
                return polled;
            }
        }
        task.waker().wake_by_ref();
        Poll::Pending
    })
    .await
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::{Cell, RefCell};
    use std::pin::pin;
    use std::sync::atomic::Ordering::Relaxed;

    #[derive(Default)]
    struct Counter(AtomicU8);

    impl Wake for Counter {
        fn wake(self: Arc<Self>) {
            self.0.fetch_add(1, Relaxed);
        }
    }

    #[test]
    fn no_wake_is_lost_and_a_busy_future_yields() {
        for (own_wakes, expected_polls, expected_wakes) in [(0, 1, 0), (1, 2, 0), (9, 2, 1)] {
            let polls = Cell::new(0);
            let kept = RefCell::new(None);
            let future = pin!(poll_fn(|task| {
                if polls.replace(polls.get() + 1) < own_wakes {
                    task.waker().wake_by_ref();
                }
                kept.replace(Some(task.waker().clone()));
                Poll::<()>::Pending
            }));
            let counter = Arc::new(Counter::default());
            let waker = Waker::from(counter.clone());
            assert!(
                pin!(rerun_when_woken(future)).poll(&mut Context::from_waker(&waker)).is_pending()
            );
            assert_eq!((polls.get(), counter.0.load(Relaxed)), (expected_polls, expected_wakes));
            kept.take().unwrap().wake();
            assert_eq!(counter.0.load(Relaxed), expected_wakes + 1);
        }
    }
}
