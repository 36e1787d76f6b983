//! Errors of methods, and their form on the wire: a status whose details are a `google.rpc.Status`.

mod declared;
pub mod details;
pub(super) mod own_details;
mod problem;
pub(super) mod received;
mod status_error;

use std::any::Any;
use std::fmt::{Debug, Display};

use tonic::{Code, Status};

pub use self::declared::{Candidate, Declared, Identity, recognize};
pub use self::problem::Problem;
pub use self::status_error::StatusError;

/// The errors of a method: a generated enum, or [`StatusError`].
///
/// These types do not implement `std::error::Error`, so that `?` in a handler can tell them from
/// internal failures.
pub trait MethodError: Debug + Display + Sized + Send + 'static {
    /// The status code.
    fn code(&self) -> Code;

    /// The message, details and metadata.
    fn problem(&self) -> &Problem;

    /// The most specific error that a status fits. Further details, and their order, do not matter.
    ///
    /// Among the keys of a declared error, `reason` counts most, then `detail`, `message` and
    /// `domain`.
    fn from_status(status: &Status) -> Option<Self>;

    /// The status that a server sends. `service` is the domain of a `reason` that is declared
    /// without one.
    fn into_status(self, service: &str) -> Status;

    /// The name of a declared error. It takes no `self`, so that it cannot collide with a method of
    /// the user.
    #[doc(hidden)]
    fn variant_name(_error: &Self) -> Option<&'static str> {
        None
    }

    /// Returns the struct from the `problem` module that a declared error holds.
    #[doc(hidden)]
    fn declared_error(_error: &Self) -> Option<&dyn Any> {
        None
    }
}
