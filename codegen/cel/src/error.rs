//! Why an expression cannot be compiled or evaluated.

use std::fmt;

use cel::ExecutionError;

/// Why an expression is no rule.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CompileError {
    /// With the reason. protovalidate's own libraries refuse it too.
    Invalid(String),
    /// Valid CEL that cannot be evaluated here, with a name for it in the plural.
    Unsupported(&'static str),
}

/// Why a rule has no verdict. Unlike the errors of the interpreter, it has no value of the request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EvaluationError(&'static str);

impl EvaluationError {
    pub(crate) const TOO_COSTLY: Self = Self("the request is too large for its rules");
    pub(crate) const WRONG_TYPE: Self = Self("a value has the wrong type");
}

impl From<ExecutionError> for EvaluationError {
    fn from(error: ExecutionError) -> Self {
        Self(match error {
            ExecutionError::Interrupted => return Self::TOO_COSTLY,
            ExecutionError::NoSuchKey(_) => "a key or field does not exist",
            ExecutionError::IndexOutOfBounds(_) => "an index is out of range",
            ExecutionError::DivisionByZero(_) | ExecutionError::RemainderByZero(_) => {
                "division by zero"
            }
            ExecutionError::Overflow(..) => "a result is out of range",
            ExecutionError::FunctionError { .. } | ExecutionError::DuplicateKey(_) => {
                "a value is malformed or out of range"
            }
            _ => return Self::WRONG_TYPE,
        })
    }
}

impl fmt::Display for EvaluationError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.0)
    }
}

impl std::error::Error for EvaluationError {}

/// For a value that has no meaning in CEL, such as a `Timestamp` after the year 9999.
pub(crate) fn malformed() -> ExecutionError {
    ExecutionError::function_error("protobuf", "malformed value")
}
