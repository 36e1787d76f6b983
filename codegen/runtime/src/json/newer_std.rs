//! Stand-ins for functions of `std` that the oldest supported Rust lacks.

use std::fmt;

/// Tells the optimiser that a branch is rarely taken, like `std::hint::cold_path`.
#[cold]
#[inline]
pub(crate) fn cold_path() {}

/// Like `std::fmt::from_fn`.
pub(crate) fn from_fn(write: impl Fn(&mut fmt::Formatter<'_>) -> fmt::Result) -> impl fmt::Display {
    struct FromFn<F>(F);

    impl<F: Fn(&mut fmt::Formatter<'_>) -> fmt::Result> fmt::Display for FromFn<F> {
        fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            (self.0)(f)
        }
    }

    FromFn(write)
}
