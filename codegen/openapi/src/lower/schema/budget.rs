//! Limits the number of inline schemas and properties, which `allOf` and unions can multiply
//! without end.
//!
//! A schema that reaches its limit must not take the types from others. So each component,
//! parameter and body has an allowance of its own, and beyond that can use only half of what is
//! left of a common reserve.

/// The size of the reserve.
pub(super) const MOST: usize = 200_000;

#[derive(Debug)]
pub(super) struct Budget {
    /// The amount that each schema can always use.
    allowance: usize,
    reserve: usize,
    /// The rest for the whole document. It bounds the work for documents with a great many large
    /// schemas.
    total: usize,
    /// The amount that the current schema has used, and its limit.
    used: usize,
    limit: usize,
    /// Whether the current schema contains a cycle that is being unrolled.
    pub(super) is_unrolling: bool,
}

impl Budget {
    pub(super) fn new(reserve: usize) -> Self {
        Self {
            allowance: reserve / 100,
            reserve,
            total: reserve * 4,
            used: 0,
            limit: 0,
            is_unrolling: false,
        }
    }

    pub(super) fn begin_schema(&mut self) {
        self.reserve = self.reserve.saturating_sub(self.used.saturating_sub(self.allowance));
        self.total = self.total.saturating_sub(self.used);
        self.limit = self.total.min(self.allowance + self.reserve / 2);
        self.used = 0;
        self.is_unrolling = false;
    }

    pub(super) fn spend(&mut self) {
        self.used += 1;
    }

    pub(super) fn is_spent(&self) -> bool {
        self.used >= self.limit
    }
}
