//! A documented error response, stored without its operation's types.

use crate::client::Operation;
use crate::message::{Response, Statuses};
use std::any::{Any, TypeId};

/// A value of an operation's error enum, and what `documented_errors!` needs to classify it.
#[derive(Debug)]
pub struct StoredProblem {
    pub(super) value: Box<dyn Any + Send + Sync>,
    /// The generated client's type. It identifies the contract, whose name may not be unique.
    pub(super) client: TypeId,
    /// The statuses that the contract declares for this response, such as `4XX`.
    statuses: Statuses,
    coded_problem: fn(&dyn Any) -> Option<&dyn Any>,
}

impl StoredProblem {
    pub(in crate::client) fn new<Q: Operation>(value: Q::Problem, statuses: Statuses) -> Self {
        Self {
            value: Box::new(value),
            client: TypeId::of::<Q::Client>(),
            statuses,
            coded_problem: |value| Q::Problem::coded_problem(value.downcast_ref()?),
        }
    }

    /// A copy of the problem, if it has the code whose type is `P`.
    pub fn coded<P: Clone + 'static>(&self) -> Option<P> {
        (self.coded_problem)(&*self.value)?.downcast_ref().cloned()
    }

    /// Returns true if the response has no code, and is declared under these statuses.
    pub fn is_codeless(&self, statuses: &str) -> bool {
        self.statuses == Statuses::of(statuses) && (self.coded_problem)(&*self.value).is_none()
    }
}
