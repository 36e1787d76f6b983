//! Static copies of parts of a contract. The runtime expects them, because generated code has them
//! as constants.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};

use counterpart::Pattern;

/// A static copy of a text. Each distinct text is allocated once, however often the document is
/// reloaded.
pub(crate) fn text(text: &str) -> &'static str {
    static TEXTS: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());
    let mut texts = lock(&TEXTS);
    if let Some(known) = texts.get(text) {
        return known;
    }
    let copy = text.to_owned().leak();
    texts.insert(copy);
    copy
}

/// Like [`text`], for a list.
pub(crate) fn texts(texts: &[String]) -> &'static [&'static str] {
    static LISTS: Mutex<BTreeMap<Vec<String>, &'static [&'static str]>> =
        Mutex::new(BTreeMap::new());
    lock(&LISTS).entry(texts.to_vec()).or_insert_with(|| list(texts.iter().map(|one| text(one))))
}

/// A pattern that is compiled at its first use, and only once.
pub(crate) fn pattern(pattern: &counterpart_model::Pattern) -> &'static Pattern {
    static PATTERNS: Mutex<BTreeMap<&'static str, &'static Pattern>> = Mutex::new(BTreeMap::new());
    let ecma = text(&pattern.ecma);
    let rust = text(&pattern.rust);
    lock(&PATTERNS).entry(ecma).or_insert_with(|| one(Pattern::new(ecma, rust)))
}

pub(crate) fn list<T>(items: impl IntoIterator<Item = T>) -> &'static [T] {
    Box::leak(items.into_iter().collect())
}

pub(crate) fn one<T>(value: T) -> &'static T {
    Box::leak(Box::new(value))
}

/// Static values that are derived from parts of a contract when a request first needs them.
#[derive(Debug)]
pub(crate) struct Derived<T>(Mutex<BTreeMap<usize, T>>);

impl<T: Clone> Derived<T> {
    pub(crate) fn new() -> Self {
        Self(Mutex::default())
    }

    /// The value for a part of the contract. The address identifies the part, so it must not be a
    /// copy.
    pub(crate) fn of<P>(&self, part: &P, derive: impl FnOnce() -> T) -> T {
        lock(&self.0).entry(std::ptr::from_ref(part).addr()).or_insert_with(derive).clone()
    }
}

/// No lock of this crate guards data that a panic could leave half changed.
pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
