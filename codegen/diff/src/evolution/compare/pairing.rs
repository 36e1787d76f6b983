//! Finds the corresponding nodes in two lists without names, such as the variants of a union.

use std::collections::{HashMap, VecDeque};
use std::hash::Hash;

/// Pairs of corresponding elements, and the elements that have no partner yet.
#[derive(Debug)]
pub(in super::super) struct Pairing<T> {
    pub pairs: Vec<[T; 2]>,
    pub gone: Vec<T>,
    pub come: Vec<T>,
}

impl<T: Copy> Pairing<T> {
    pub(in super::super) fn new(gone: Vec<T>, come: Vec<T>) -> Self {
        Self { pairs: Vec::new(), gone, come }
    }

    /// Pairs elements with equal keys, in their order.
    pub(in super::super) fn by<K: Hash + Eq>(&mut self, key: impl Fn(T) -> Option<K>) {
        if self.gone.is_empty() || self.come.is_empty() {
            return;
        }
        let mut candidates: HashMap<K, VecDeque<usize>> = HashMap::new();
        for (at, new) in self.come.iter().enumerate() {
            if let Some(key) = key(*new) {
                candidates.entry(key).or_default().push_back(at);
            }
        }
        let mut come: Vec<Option<T>> = self.come.iter().copied().map(Some).collect();
        self.gone.retain(|old| {
            let partner = key(*old)
                .and_then(|key| come.get_mut(candidates.get_mut(&key)?.pop_front()?)?.take());
            self.pairs.extend(partner.map(|new| [*old, new]));
            partner.is_none()
        });
        self.come = come.into_iter().flatten().collect();
    }

    /// Pairs elements whose key occurs exactly once in each list.
    pub(in super::super) fn by_unique<K: Hash + Eq>(&mut self, key: impl Fn(T) -> K) {
        let mut counts: HashMap<K, [usize; 2]> = HashMap::new();
        self.gone.iter().for_each(|old| counts.entry(key(*old)).or_default()[0] += 1);
        self.come.iter().for_each(|new| counts.entry(key(*new)).or_default()[1] += 1);
        self.by(|element| Some(key(element)).filter(|key| counts.get(key) == Some(&[1, 1])));
    }
}
