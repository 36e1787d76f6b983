//! A method's error with its type erased.

use std::any::Any;
use std::fmt;

use tonic::{Code, Status};

use crate::standard::{MethodError, Problem, StatusError};

/// An error from any method of any service, as produced by [`erase`](super::CallError::erase).
pub struct AnyProblem(Box<dyn DynMethodError>);

impl AnyProblem {
    pub(super) fn new(error: impl MethodError) -> Self {
        Self(Box::new(error))
    }
}

impl MethodError for AnyProblem {
    fn code(&self) -> Code {
        self.0.dyn_code()
    }

    fn problem(&self) -> &Problem {
        self.0.dyn_problem()
    }

    fn from_status(status: &Status) -> Option<Self> {
        StatusError::from_status(status).map(Self::new)
    }

    fn into_status(self, service: &str) -> Status {
        self.0.dyn_into_status(service)
    }

    fn declared_error(error: &Self) -> Option<&dyn Any> {
        error.0.dyn_declared_error()
    }
}

impl fmt::Debug for AnyProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(&self.0, f)
    }
}

impl fmt::Display for AnyProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

/// A dyn-compatible version of [`MethodError`].
trait DynMethodError: fmt::Debug + fmt::Display + Send + Sync {
    fn dyn_code(&self) -> Code;
    fn dyn_problem(&self) -> &Problem;
    fn dyn_into_status(self: Box<Self>, service: &str) -> Status;
    fn dyn_declared_error(&self) -> Option<&dyn Any>;
}

impl<E: MethodError> DynMethodError for E {
    fn dyn_code(&self) -> Code {
        self.code()
    }

    fn dyn_problem(&self) -> &Problem {
        self.problem()
    }

    fn dyn_into_status(self: Box<Self>, service: &str) -> Status {
        self.into_status(service)
    }

    fn dyn_declared_error(&self) -> Option<&dyn Any> {
        E::declared_error(self)
    }
}
