//! Function pointers that check values against types of the model.
//!
//! The runtime takes a `fn` for the items of an array and for each variant of a union, since generated code needs no
//! closures. Here the function with the index `n` checks a value against the type with that index in the innermost
//! [`with_types`].

use std::sync::Arc;

use counterpart::Value;
use counterpart_model::Type;

use super::value::Checker;
use crate::visit::Visit;

tokio::task_local! {
    static TYPES: Arc<[Type]>;
}

type Check = fn(Value<'_>) -> Option<()>;
type Test = fn(Value<'_>) -> bool;

macro_rules! table {
    ($function:ident) => { table!($function: 0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15) };
    ($function:ident: $($row:literal)*) => { [$(table!($function, $row: 0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15)),*] };
    ($function:ident, $row:literal: $($column:literal)*) => { [$($function::<$row, $column>),*] };
}

static CHECKS: [[Check; 16]; 16] = table!(check);
static TESTS: [[Test; 16]; 16] = table!(test);

/// The function for the first type.
pub(super) const FIRST: Check = check::<0, 0>;

pub(super) fn with_types<T>(types: impl Into<Arc<[Type]>>, work: impl FnOnce() -> T) -> T {
    TYPES.sync_scope(types.into(), work)
}

pub(super) async fn with_type<F: Future>(ty: Type, work: F) -> F::Output {
    TYPES.scope(Arc::new([ty]), work).await
}

/// The functions for this many types; `None` if there are more than 256.
pub(super) fn checks(count: usize) -> Option<&'static [Check]> {
    CHECKS.as_flattened().get(..count)
}

/// The function for the type with this index, in the form that assertions need.
pub(super) fn test_of(index: usize) -> Option<Test> {
    TESTS.as_flattened().get(index).copied()
}

fn check<const ROW: usize, const COLUMN: usize>(value: Value<'_>) -> Option<()> {
    check_type(ROW * 16 + COLUMN, value)
}

fn test<const ROW: usize, const COLUMN: usize>(value: Value<'_>) -> bool {
    check_type(ROW * 16 + COLUMN, value).is_some()
}

fn check_type(index: usize, value: Value<'_>) -> Option<()> {
    Checker(&Visit::current().document).value(TYPES.get().get(index)?, value)
}
