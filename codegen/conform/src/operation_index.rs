//! The position of an operation in the contract, by which a run keeps all that it knows about it.

use std::ops::{Index, IndexMut};

use counterpart_model::{Contract, Operation};

/// Unlike a `usize`, it cannot be mixed up with a count, or with the index of an input or an item.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct OperationIndex(usize);

/// One value for each operation of a contract.
pub(crate) struct PerOperation<T>(Vec<T>);

pub(crate) fn indexed(contract: &Contract) -> impl Iterator<Item = (OperationIndex, &Operation)> {
    (0..).map(OperationIndex).zip(&contract.operations)
}

impl<T> PerOperation<T> {
    pub(crate) fn new<'c>(contract: &'c Contract, value: impl FnMut(&'c Operation) -> T) -> Self {
        Self(contract.operations.iter().map(value).collect())
    }

    pub(crate) fn indices(&self) -> impl Iterator<Item = OperationIndex> + use<T> {
        (0..self.0.len()).map(OperationIndex)
    }

    pub(crate) fn select(&self, is_wanted: impl Fn(OperationIndex) -> bool) -> Vec<OperationIndex> {
        self.indices().filter(|at| is_wanted(*at)).collect()
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &T> {
        self.0.iter()
    }
}

impl<T> Index<OperationIndex> for PerOperation<T> {
    type Output = T;

    fn index(&self, at: OperationIndex) -> &T {
        &self.0[at.0]
    }
}

impl<T> IndexMut<OperationIndex> for PerOperation<T> {
    fn index_mut(&mut self, at: OperationIndex) -> &mut T {
        &mut self.0[at.0]
    }
}
