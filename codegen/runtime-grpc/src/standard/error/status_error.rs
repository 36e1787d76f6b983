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
            /// Creates the variant for a code. `OK` is no error, and becomes `Unknown`.
            pub fn new(code: Code, problem: impl Into<Problem>) -> Self {
                match code {
                    Code::Ok => Self::Unknown(problem.into()),
                    $(Code::$code => Self::$code(problem.into()),)*
                }
            }

            /// The status code.
            pub fn code(&self) -> Code {
                match self {
                    $(Self::$code(_) => Code::$code,)*
                }
            }

            /// The message, details and metadata.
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
    /// No other code fits.
    Unknown,
    /// The request is wrong, whatever the state of the system is.
    InvalidArgument,
    /// The deadline passed. The operation may have been completed.
    DeadlineExceeded,
    /// An entity does not exist.
    NotFound,
    /// The entity that was to be created exists.
    AlreadyExists,
    /// The caller is known, and may not do this.
    PermissionDenied,
    /// A quota or another resource is used up.
    ResourceExhausted,
    /// The state of the system has to change before the request can succeed.
    FailedPrecondition,
    /// The operation conflicted with another one.
    Aborted,
    /// A value is past the range that is valid at present.
    OutOfRange,
    /// The server does not implement the operation.
    Unimplemented,
    /// The server is broken.
    Internal,
    /// The server cannot respond at present.
    Unavailable,
    /// Data is lost or corrupt.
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
