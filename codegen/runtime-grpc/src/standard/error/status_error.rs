//! The errors of a method for which none are declared.

use std::fmt;
use std::ops::Deref;

use tonic::{Code, Status};

use super::details::{Detail, ErrorInfo};
use super::{MethodError, Problem};

macro_rules! status_error {
    ($($(#[$docs:meta])* $code:ident,)*) => {
        /// Any status other than `OK`. It dereferences to its [`Problem`].
        #[derive(Debug, Clone)]
        pub enum StatusError {
            $($(#[$docs])* $code(Problem),)*
        }

        impl StatusError {
            /// Creates the variant for a status code. `OK` isn't an error, so it maps to `Unknown`.
            pub fn new(code: Code, problem: impl Into<Problem>) -> Self {
                match code {
                    Code::Ok => Self::Unknown(problem.into()),
                    $(Code::$code => Self::$code(problem.into()),)*
                }
            }

            /// Returns the status code.
            pub fn code(&self) -> Code {
                match self {
                    $(Self::$code(_) => Code::$code,)*
                }
            }

            /// Consumes the error, returning its message, details and metadata.
            pub fn into_problem(self) -> Problem {
                match self {
                    $(Self::$code(problem))|* => problem,
                }
            }
        }

        impl Deref for StatusError {
            type Target = Problem;

            fn deref(&self) -> &Problem {
                match self {
                    $(Self::$code(problem))|* => problem,
                }
            }
        }
    };
}

status_error! {
    /// The call was cancelled, usually by the caller.
    Cancelled,
    /// An error that no other code describes.
    Unknown,
    /// The request is invalid, regardless of the system's state.
    InvalidArgument,
    /// The deadline expired. The operation may still have completed.
    DeadlineExceeded,
    /// The requested entity doesn't exist.
    NotFound,
    /// The entity being created already exists.
    AlreadyExists,
    /// The caller is authenticated, but isn't allowed to perform the operation.
    PermissionDenied,
    /// A quota or other resource is exhausted.
    ResourceExhausted,
    /// The request can't succeed until the system's state changes.
    FailedPrecondition,
    /// The operation conflicted with another one.
    Aborted,
    /// A value is outside the currently valid range.
    OutOfRange,
    /// The server does not implement the operation.
    Unimplemented,
    /// The server encountered an internal error.
    Internal,
    /// The server is currently unavailable.
    Unavailable,
    /// Data was lost or corrupted.
    DataLoss,
    /// The credentials are missing or invalid.
    Unauthenticated,
}

impl MethodError for StatusError {
    fn code(&self) -> Code {
        self.code()
    }

    fn problem(&self) -> &Problem {
        self
    }

    fn duplicate(error: &Self) -> Option<Self> {
        Some(error.clone())
    }

    fn from_status(status: &Status) -> Option<Self> {
        Problem::from_status(status).map(|problem| Self::new(status.code(), problem))
    }

    fn into_status(self, service: &str) -> Status {
        let code = self.code();
        let mut problem = self.into_problem();
        if let Some(info) = problem.find_detail::<ErrorInfo>().filter(|info| info.domain.is_empty())
        {
            problem =
                problem.led_by(ErrorInfo::NAME, &ErrorInfo { domain: service.to_owned(), ..info });
        }
        problem.into_status(code)
    }
}

impl fmt::Display for StatusError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}: {}", self.code(), self.message())
    }
}
