//! Queues, so that change sets of one application and type are applied one after another.

use std::collections::HashMap;
use std::future::{poll_fn, ready};
use std::pin::Pin;
use std::sync::{Arc, Weak};
use std::task::Poll;

use parking_lot::Mutex;
use tokio::sync::{Mutex as AsyncMutex, OwnedMutexGuard};

/// A place in a queue. The turn lasts until the guard is dropped.
pub(crate) type Turn = Pin<Box<dyn Future<Output = OwnedMutexGuard<()>> + Send>>;

#[derive(Debug, Default)]
pub(crate) struct Turns(Mutex<HashMap<String, Weak<AsyncMutex<()>>>>);

impl Turns {
    /// Takes the last place in a queue. When this returns, later callers are behind it.
    pub(crate) async fn join(&self, queue: String) -> Turn {
        let mut turn: Turn = Box::pin(self.lock(queue).lock_owned());
        // The lock is fair from the first poll on.
        match poll_fn(|context| Poll::Ready(turn.as_mut().poll(context))).await {
            Poll::Ready(guard) => Box::pin(ready(guard)),
            Poll::Pending => turn,
        }
    }

    fn lock(&self, queue: String) -> Arc<AsyncMutex<()>> {
        let mut queues = self.0.lock();
        queues.retain(|_, lock| lock.strong_count() > 0);
        let lock = queues.get(&queue).and_then(Weak::upgrade).unwrap_or_default();
        queues.insert(queue, Arc::downgrade(&lock));
        lock
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn turns_come_in_the_order_of_arrival() {
        let turns = Turns::default();
        let first = turns.join("a".to_owned()).await.await;
        let second = turns.join("a".to_owned()).await;
        let third = turns.join("a".to_owned()).await;
        drop(turns.join("b".to_owned()).await.await);
        let order = Arc::new(Mutex::new(Vec::new()));
        // Spawned in the reverse order: only the places in the queue count.
        let spawned = [(3, third), (2, second)].map(|(place, turn)| {
            let order = order.clone();
            tokio::spawn(async move {
                let _guard = turn.await;
                order.lock().push(place);
            })
        });
        tokio::task::yield_now().await;
        drop(first);
        for task in spawned {
            task.await.unwrap();
        }
        assert_eq!(*order.lock(), [2, 3]);
        drop(turns.join("b".to_owned()).await);
        assert_eq!(turns.0.lock().len(), 1, "queues without members are forgotten");
    }
}
