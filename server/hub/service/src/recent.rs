//! A bounded cache for responses of the control plane and of providers.

use std::collections::HashMap;
use std::hash::Hash;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

/// Values that are valid for a limited time. Clones share their content.
#[derive(Debug, Clone)]
pub(crate) struct Recent<K, V> {
    lifetime: Duration,
    capacity: usize,
    values: Arc<Mutex<HashMap<K, (V, Instant)>>>,
}

impl<K: Eq + Hash, V: Clone> Recent<K, V> {
    pub(crate) fn new(lifetime: Duration, capacity: usize) -> Self {
        Self { lifetime, capacity, values: Arc::default() }
    }

    pub(crate) fn get(&self, key: &K) -> Option<V> {
        let values = self.values.lock().unwrap_or_else(PoisonError::into_inner);
        values.get(key).filter(|(_, since)| since.elapsed() < self.lifetime).map(|(value, _)| value.clone())
    }

    /// If there are too many values, the new one is not remembered.
    pub(crate) fn insert(&self, key: K, value: V) {
        let mut values = self.values.lock().unwrap_or_else(PoisonError::into_inner);
        if values.len() >= self.capacity {
            values.retain(|_, (_, since)| since.elapsed() < self.lifetime);
        }
        if values.len() < self.capacity {
            values.insert(key, (value, Instant::now()));
        }
    }
}
