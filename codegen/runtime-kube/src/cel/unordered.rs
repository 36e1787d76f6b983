//! A set, or a list with keys. The API server compares such lists without regard to their order.

use std::any::Any;

use cel::ExecutionError;
use cel::common::traits::{Adder, Container, Indexer, Iterable, Sizer};
use cel::common::types::{CelList, Type};
use cel::common::value::{CowVal, StaticVal, Val};

#[derive(Debug, Clone)]
pub(super) struct Unordered(pub(super) CelList<'static>);

/// Turns an unordered list into an ordinary one, and returns other values as they are.
pub(super) fn ordered<'b, 'v>(value: CowVal<'b, 'v>) -> CowVal<'b, 'v> {
    match value.downcast_ref::<Unordered>() {
        Some(list) => CowVal::Owned(list.0.clone_as_boxed()),
        None => value,
    }
}

/// The items of any list.
fn items<'b, 'v>(list: &'b (dyn Val + 'v)) -> Option<Vec<&'b (dyn Val + 'v)>> {
    let mut items = list.as_iterable()?.iter();
    Some(std::iter::from_fn(|| items.next()).collect())
}

impl StaticVal for Unordered {}

impl Val for Unordered {
    fn get_type(&self) -> &Type {
        Self::cel_type()
    }

    fn cel_type() -> &'static Type {
        CelList::cel_type()
    }

    fn equals(&self, other: &dyn Val) -> bool {
        items(other).is_some_and(|others| {
            others.len() == self.0.len()
                && others.into_iter().all(|item| self.0.contains(item) == Ok(true))
        })
    }

    fn as_adder<'b, 'v>(&'b self) -> Option<&'b (dyn Adder + 'v)> {
        Some(self)
    }

    fn as_container(&self) -> Option<&dyn Container> {
        Some(&self.0)
    }

    fn as_indexer<'b, 'v>(&'b self) -> Option<&'b (dyn Indexer + 'v)> {
        Some(&self.0)
    }

    fn as_iterable<'b, 'v>(&'b self) -> Option<&'b (dyn Iterable + 'v)> {
        Some(&self.0)
    }

    fn as_sizer(&self) -> Option<&dyn Sizer> {
        Some(&self.0)
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn clone_as_boxed<'v>(&self) -> Box<dyn Val + 'v> {
        Box::new(self.clone())
    }
}

/// `+` is the union.
impl Adder for Unordered {
    fn add<'b, 'v>(&'b self, other: &(dyn Val + 'v)) -> Result<CowVal<'b, 'v>, ExecutionError>
    where
        Self: 'v,
    {
        let mut union: Vec<Box<dyn Val + 'v>> = self.0.clone().into_inner();
        for item in items(other).unwrap_or_default() {
            if !self.0.contains(item)? {
                union.push(item.clone_as_boxed());
            }
        }
        Ok(CowVal::owned(CelList::from(union)))
    }
}
