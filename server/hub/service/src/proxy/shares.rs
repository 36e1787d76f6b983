//! Limits the requests of each provider separately.

use parking_lot::Mutex;
use std::collections::HashMap;
use std::sync::Arc;

/// The same number of places for each provider. Clones share them.
#[derive(Debug, Clone)]
pub(crate) struct Shares {
    places: usize,
    /// Only has the providers with a taken place, so deleted ones leave nothing behind.
    taken: Arc<Mutex<HashMap<String, usize>>>,
}

/// A place that is free again when this is dropped.
#[derive(Debug)]
pub(crate) struct Place {
    shares: Shares,
    provider: String,
}

impl Shares {
    pub(super) fn new(places: usize) -> Self {
        Self { places, taken: Arc::default() }
    }

    /// Returns `None` if all places of the provider are taken.
    pub(crate) fn take(&self, provider: &str) -> Option<Place> {
        let mut taken = self.taken.lock();
        let count = taken.get(provider).copied().unwrap_or_default();
        if count >= self.places {
            return None;
        }
        taken.insert(provider.to_owned(), count + 1);
        Some(Place { shares: self.clone(), provider: provider.to_owned() })
    }
}

impl Drop for Place {
    fn drop(&mut self) {
        let mut taken = self.shares.taken.lock();
        match taken.get_mut(&self.provider) {
            Some(count) if *count > 1 => *count -= 1,
            _ => drop(taken.remove(&self.provider)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_provider_has_its_own_places() {
        let shares = Shares::new(2);
        let first = shares.take("slow").unwrap();
        let second = shares.take("slow").unwrap();
        assert!(shares.take("slow").is_none() && shares.take("other").is_some());
        drop(first);
        assert!(shares.take("slow").is_some());
        drop(second);
        assert!(shares.taken.lock().is_empty());
    }
}
