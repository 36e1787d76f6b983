//! A set of the keys of an object, with one bit for each position. The first 64 need no allocation.

use std::ops::Range;

#[derive(Default)]
pub(super) struct KeySet {
    first: u64,
    further: Vec<u64>,
}

impl KeySet {
    /// The bits of positions below 64.
    fn bits(positions: Range<u32>) -> u64 {
        1_u64.unbounded_shl(positions.end).wrapping_sub(1_u64.unbounded_shl(positions.start))
    }

    #[inline]
    pub(super) fn insert(&mut self, positions: Range<u32>) {
        self.first |= Self::bits(positions.clone());
        if positions.end > 64 {
            self.insert_further(positions.start.max(64)..positions.end);
        }
    }

    #[cold]
    fn insert_further(&mut self, positions: Range<u32>) {
        self.further.resize(self.further.len().max(positions.end as usize / 64), 0);
        for position in positions {
            if let Some(word) = self.further.get_mut(position as usize / 64 - 1) {
                *word |= 1 << (position % 64);
            }
        }
    }

    pub(super) fn contains(&self, position: u32) -> bool {
        let word = if position < 64 {
            Some(&self.first)
        } else {
            self.further.get(position as usize / 64 - 1)
        };
        word.is_some_and(|word| word >> (position % 64) & 1 == 1)
    }

    /// Whether the set and `others` together have all positions below `count`.
    pub(super) fn is_complete_with(&self, others: Range<u32>, count: u32) -> bool {
        self.first | Self::bits(others.clone()) == Self::bits(0..count)
            && (64..count).all(|position| others.contains(&position) || self.contains(position))
    }
}
