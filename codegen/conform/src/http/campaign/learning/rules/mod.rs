//! The decisions that make a resource the run's own, as pure functions of evidence.
//!
//! In each function, the first rule that applies wins.

/// Checks a decision against rows of `{ evidence } => outcome`. Omitted fields are `false`, `None`
/// or the default variant.
#[cfg(test)]
macro_rules! table {
    ($decide:expr, $ty:ident: $({ $($field:ident: $value:expr),* } => $outcome:expr,)*) => {$(
        let evidence = $ty { $($field: $value,)* ..$ty::default() };
        assert_eq!($decide(&evidence), $outcome, "{evidence:?}");
    )*};
}

pub(super) mod claim;
pub(super) mod proof;
pub(super) mod rename;
