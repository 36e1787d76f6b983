//! Seeded random choices, and the sizes of samples.

/// The seed of this run: 0, or the round of `cargo xtask soak` from `COUNTERPART_SEED`.
///
/// # Panics
///
/// If the variable is not a number.
#[must_use]
pub fn seed() -> u64 {
    std::env::var("COUNTERPART_SEED")
        .map_or(0, |seed| seed.parse().expect("`COUNTERPART_SEED` is a number"))
}

/// Returns true under `cargo xtask soak`.
#[must_use]
pub fn is_soak_run() -> bool {
    std::env::var_os("COUNTERPART_SOAK").is_some()
}

/// Returns `all` under `cargo xtask soak`, and `sample` in every other run.
pub fn sample_or_all<T>(sample: T, all: T) -> T {
    if is_soak_run() { all } else { sample }
}

/// A seeded sample of items whose sizes add up to at most `budget`, in their order; all items under
/// `cargo xtask soak`.
///
/// For inputs of very different sizes, where a fixed number of them would take a second with one
/// seed and minutes with another.
pub fn sample_within<T>(items: Vec<T>, budget: u64, size: impl Fn(&T) -> u64) -> Vec<T> {
    let mut left = sample_or_all(budget, u64::MAX);
    let mut numbered: Vec<(usize, T)> = items.into_iter().enumerate().collect();
    Random::new(seed()).shuffle(&mut numbered);
    numbered
        .retain(|(_, item)| left.checked_sub(size(item)).inspect(|rest| left = *rest).is_some());
    numbered.sort_by_key(|(number, _)| *number);
    numbered.into_iter().map(|(_, item)| item).collect()
}

/// The bytes of all files below a folder.
///
/// # Panics
///
/// If the folder cannot be read.
#[must_use]
pub fn folder_size(folder: &std::path::Path) -> u64 {
    let entries = std::fs::read_dir(folder).expect("the folder can be listed").flatten();
    let size = |entry: std::fs::DirEntry| match entry.metadata() {
        Ok(metadata) if metadata.is_file() => metadata.len(),
        _ => folder_size(&entry.path()),
    };
    entries.map(size).sum()
}

/// Choices that are the same in each run with the same seed.
#[derive(Debug, Clone)]
pub struct Random(fastrand::Rng);

impl Random {
    #[must_use]
    pub fn new(seed: u64) -> Self {
        Self(fastrand::Rng::with_seed(seed))
    }

    pub fn number(&mut self) -> u64 {
        self.0.u64(..)
    }

    /// An index into a list of this length; 0 if it is empty.
    pub fn below(&mut self, length: usize) -> usize {
        self.0.usize(..length.max(1))
    }

    /// True with this probability.
    pub fn percent(&mut self, percent: usize) -> bool {
        self.below(100) < percent
    }

    pub fn bytes(&mut self, length: usize) -> Vec<u8> {
        (0..length).map(|_| self.0.u8(..)).collect()
    }

    /// An item, unless the list is empty.
    pub fn pick<'a, T>(&mut self, list: &'a [T]) -> Option<&'a T> {
        self.0.choice(list)
    }

    /// An item of a list.
    ///
    /// # Panics
    ///
    /// If the list is empty.
    pub fn one<'a, T>(&mut self, list: &'a [T]) -> &'a T {
        self.pick(list).expect("the list has an item")
    }

    /// Like [`one`](Self::one), for a temporary list of references.
    pub fn one_of<'a, T: ?Sized>(&mut self, list: &[&'a T]) -> &'a T {
        self.one::<&T>(list)
    }

    pub fn shuffle<T>(&mut self, list: &mut [T]) {
        self.0.shuffle(list);
    }
}
