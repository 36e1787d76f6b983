//! Function pointers that check values against types of the model.
//!
//! The runtime takes a `fn` for the items of an array and for each asserted type, since generated
//! code needs no closures. Here the function with the index `n` checks a value against the type
//! with that index in the innermost [`with_types`].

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
    ($($row:literal)*) => { [$(table!($row: 0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15)),*] };
    ($row:literal: $($column:literal)*) => { [$(test::<$row, $column>),*] };
}

static TESTS: [[Test; 16]; 16] = table!(0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15);

/// The function for the first type.
pub(super) const FIRST: Check = |value| check_type(0, value);

pub(super) fn with_types<T>(types: impl Into<Arc<[Type]>>, work: impl FnOnce() -> T) -> T {
    TYPES.sync_scope(types.into(), work)
}

pub(super) async fn with_type<F: Future>(ty: Type, work: F) -> F::Output {
    TYPES.scope(Arc::new([ty]), work).await
}

/// The function for the type with this index, in the form that assertions need.
pub(super) fn test_of(index: usize) -> Option<Test> {
    TESTS.as_flattened().get(index).copied()
}

fn test<const ROW: usize, const COLUMN: usize>(value: Value<'_>) -> bool {
    check_type(ROW * 16 + COLUMN, value).is_some()
}

fn check_type(index: usize, value: Value<'_>) -> Option<()> {
    Checker(&Visit::current().document).value(TYPES.get().get(index)?, value)
}
