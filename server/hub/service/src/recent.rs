//! A bounded cache for responses of the control plane and of providers.

use counterpart_hub_protocol::{error_text, is_unavailable};
use parking_lot::Mutex;
use std::collections::HashMap;
use std::hash::Hash;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::OnceCell;
use tokio::time::{Instant, sleep_until};

/// The time between two loads of a key, however many callers are waiting for a newer value.
const RELOAD_PAUSE: Duration = Duration::from_millis(200);

/// Values that are valid for a limited time. Clones share their content.
#[derive(Debug, Clone)]
pub(crate) struct Recent<K, V> {
    lifetime: Duration,
    capacity: usize,
    slots: Arc<Mutex<HashMap<K, Arc<Slot<V>>>>>,
}

#[derive(Debug)]
struct Slot<V> {
    /// A time before the load began. The value reflects every change up to then.
    since: Instant,
    outcome: OnceCell<Result<V, Outage>>,
}

/// Why the control plane is unavailable. Unlike a `kube::Error`, this can be handed to all who have
/// waited.
#[derive(Debug, Clone)]
struct Outage(String);

impl<K: Eq + Hash + Clone, V: Clone> Recent<K, V> {
    pub(crate) fn new(lifetime: Duration, capacity: usize) -> Self {
        Self { lifetime, capacity, slots: Arc::default() }
    }

    pub(crate) fn get(&self, key: &K) -> Option<V> {
        self.slots.lock().get(key).filter(|slot| self.is_valid(slot))?.outcome.get()?.clone().ok()
    }

    pub(crate) fn insert(&self, key: K, value: V) {
        self.replace(&mut self.slots.lock(), key, OnceCell::from(Ok(value)));
    }

    /// Forgets the value, and also the result of a load that is still running.
    pub(crate) fn remove(&self, key: &K) {
        self.slots.lock().remove(key);
    }

    /// Returns the remembered value, or else loads it. Simultaneous callers share one load.
    pub(crate) async fn get_or_load(
        &self,
        key: K,
        load: impl Future<Output = Result<V, kube::Error>>,
    ) -> Result<V, kube::Error> {
        self.get_or_confirm(key, |_| true, load).await
    }

    /// Like [`get_or_load`](Self::get_or_load), but a value that does not suffice, or an error,
    /// always comes from a load that began after this call. So nobody is refused because of an old
    /// answer.
    pub(crate) async fn get_or_confirm(
        &self,
        key: K,
        suffices: impl Fn(&V) -> bool,
        load: impl Future<Output = Result<V, kube::Error>>,
    ) -> Result<V, kube::Error> {
        let asked = Instant::now();
        let mut load = Box::pin(outcome_of(load));
        let mut has_loaded = false;
        let first = self.slot(&key, |slot| self.is_valid(slot));
        let own_load = async {
            has_loaded = true;
            load.as_mut().await
        };
        let mut outcome = first.outcome.get_or_try_init(|| own_load).await?.clone();
        if !has_loaded && first.since < asked && !outcome.as_ref().is_ok_and(&suffices) {
            sleep_until(first.since + RELOAD_PAUSE).await;
            let second = self.slot(&key, |slot| slot.since >= asked);
            outcome = second.outcome.get_or_try_init(|| load).await?.clone();
        }
        outcome.map_err(|Outage(text)| kube::Error::Service(text.into()))
    }

    /// The slot of a key if it is usable, or else an empty one in its place.
    fn slot(&self, key: &K, is_usable: impl Fn(&Slot<V>) -> bool) -> Arc<Slot<V>> {
        let mut slots = self.slots.lock();
        let usable = slots.get(key).filter(|slot| is_usable(slot)).cloned();
        usable.unwrap_or_else(|| self.replace(&mut slots, key.clone(), OnceCell::new()))
    }

    fn replace(
        &self,
        slots: &mut HashMap<K, Arc<Slot<V>>>,
        key: K,
        outcome: OnceCell<Result<V, Outage>>,
    ) -> Arc<Slot<V>> {
        if slots.len() >= self.capacity {
            slots.retain(|_, slot| self.is_valid(slot));
            // Room for many values, so that a full cache is not searched at each insertion.
            let mut excess = slots.len().saturating_sub(self.capacity / 2);
            slots.retain(|_, _| {
                let is_kept = excess == 0;
                excess = excess.saturating_sub(1);
                is_kept
            });
        }
        let slot = Arc::new(Slot { since: Instant::now(), outcome });
        slots.insert(key, slot.clone());
        slot
    }

    fn is_valid(&self, slot: &Slot<V>) -> bool {
        slot.since.elapsed() < self.lifetime
    }
}

/// An outage is shared, so that waiting callers do not add to it. Any other error only reaches the
/// caller that met it.
async fn outcome_of<V>(
    load: impl Future<Output = Result<V, kube::Error>>,
) -> Result<Result<V, Outage>, kube::Error> {
    match load.await {
        Err(error) if is_unavailable(&error) => Ok(Err(Outage(error_text(&error)))),
        result => result.map(Ok),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures::future::join_all;
    use std::cell::Cell;

    /// A control plane that answers with the number of the request, or fails.
    #[derive(Default)]
    struct Counter {
        loads: Cell<u32>,
        is_down: Cell<bool>,
    }

    impl Counter {
        async fn load(&self) -> Result<u32, kube::Error> {
            let number = self.loads.get() + 1;
            self.loads.set(number);
            tokio::task::yield_now().await;
            if self.is_down.get() { Err(kube::Error::Service("down".into())) } else { Ok(number) }
        }
    }

    fn recent() -> Recent<u32, u32> {
        Recent::new(Duration::from_hours(1), 8)
    }

    #[tokio::test]
    async fn simultaneous_callers_share_a_value_and_its_confirmation() {
        let recent = recent();
        let counter = Counter::default();
        let values = join_all((0..1000).map(|_| recent.get_or_load(0, counter.load()))).await;
        assert!(values.iter().all(|value| matches!(value, Ok(1))));
        let values =
            join_all((0..1000).map(|_| recent.get_or_confirm(0, |_| false, counter.load()))).await;
        assert!(
            values.iter().all(|value| matches!(value, Ok(2..))),
            "the old value is not the answer"
        );
        assert!(counter.loads.get() < 100, "{} loads", counter.loads.get());
    }

    #[tokio::test]
    async fn an_outage_is_shared_but_not_remembered() {
        let recent = recent();
        let counter = Counter::default();
        counter.is_down.set(true);
        let errors = join_all((0..1000).map(|_| recent.get_or_load(0, counter.load()))).await;
        assert!(errors.iter().all(|error| error.as_ref().is_err_and(is_unavailable)));
        assert!(counter.loads.get() < 100, "{} loads", counter.loads.get());
        counter.is_down.set(false);
        assert!(recent.get_or_load(0, counter.load()).await.is_ok());
    }

    #[tokio::test]
    async fn a_load_that_began_before_a_removal_is_not_remembered() {
        let recent = recent();
        let overtaken = async {
            recent.remove(&0);
            Ok(1)
        };
        assert_eq!(recent.get_or_load(0, overtaken).await.unwrap(), 1);
        assert_eq!(recent.get(&0), None);
    }

    #[test]
    fn a_full_cache_makes_room() {
        let recent = recent();
        for key in 0..100 {
            recent.insert(key, key);
            assert_eq!(recent.get(&key), Some(key));
            assert!(recent.slots.lock().len() <= 8);
        }
    }
}
