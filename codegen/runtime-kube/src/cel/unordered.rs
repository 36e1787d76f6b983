//! A set, or a list with keys. The API server compares such lists without regard to their order.

use std::any::Any;

use cel::common::traits::{Adder, Container, Indexer, Iterable, Sizer};
use cel::common::types::{CelBool, CelList, Type};
use cel::common::value::{CowVal, StaticVal, Val};
use cel::{ExecutionError, Value};

#[derive(Debug, Clone)]
pub(super) struct Unordered(pub(super) CelList<'static>);

/// Turns an unordered list into an ordinary one, and returns other values as they are.
pub(super) fn ordered<'b, 'v>(value: CowVal<'b, 'v>) -> CowVal<'b, 'v> {
    match value.downcast_ref::<Unordered>() {
        Some(list) => CowVal::Owned(list.0.clone_as_boxed()),
        None => value,
    }
}

/// The operator `in`, which finds an unordered list in any order.
#[expect(clippy::needless_pass_by_value, reason = "the interpreter decides the signature")]
pub(super) fn is_in<'b, 'v>(
    operands: Vec<CowVal<'b, 'v>>,
) -> Result<CowVal<'b, 'v>, ExecutionError> {
    let (item, all) = (operands[0].as_ref(), operands[1].as_ref());
    let is_found = match (item.downcast_ref::<Unordered>(), all.as_container()) {
        (Some(list), _) => items(all).into_iter().flatten().any(|other| list.equals(other)),
        (None, Some(container)) => container.contains(item)?,
        (None, None) => return Err(ExecutionError::no_such_overload("in", Vec::new())),
    };
    Ok(CowVal::owned(CelBool::from(is_found)))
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
        let Some(others) = items(other) else { return false };
        // Searching is slow, and most items are in the same place.
        let mut pairs = self.0.inner().iter().zip(&others);
        others.len() == self.0.len()
            && pairs.all(|(own, item)| own.equals(*item) || self.0.contains(*item) == Ok(true))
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
        // The result must not borrow from the rule.
        let other: Box<dyn Val> = match other.downcast_ref::<Self>() {
            Some(list) => Box::new(list.clone()),
            None => Value::try_from(other)?.try_into()?,
        };
        let mut union = self.0.clone().into_inner();
        for item in items(other.as_ref()).unwrap_or_default() {
            if !union.iter().any(|own| own.equals(item)) {
                union.push(item.clone_as_boxed());
            }
        }
        Ok(CowVal::owned(Self(union.into())))
    }
}
