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

/// A method's error type: either a generated enum or [`StatusError`].
///
/// These types don't implement `std::error::Error`, which lets `?` in a handler distinguish them
/// from internal errors.
pub trait MethodError: Debug + Display + Sized + Send + Sync + 'static {
    /// Returns the status code.
    fn code(&self) -> Code;

    /// Returns the error's message, details and metadata.
    fn problem(&self) -> &Problem;

    /// Returns the most specific error that matches a status. Extra details are ignored, as is
    /// their order.
    ///
    /// When several declared errors match, `reason` takes priority, followed by `detail`, `message`
    /// and `domain`.
    fn from_status(status: &Status) -> Option<Self>;

    /// Converts the error into the status that the server sends. If a `reason` is declared without
    /// a domain, `service` is used.
    fn into_status(self, service: &str) -> Status;

    /// The name of a declared error. It takes no `self`, so that it cannot collide with a method of
    /// the user.
    #[doc(hidden)]
    fn variant_name(_error: &Self) -> Option<&'static str> {
        None
    }

    /// Clones the error, unless its type is already erased.
    #[doc(hidden)]
    fn duplicate(_error: &Self) -> Option<Self> {
        None
    }

    /// Returns the struct from the `problem` module that a declared error holds.
    #[doc(hidden)]
    fn declared_error(_error: &Self) -> Option<&dyn Any> {
        None
    }
}
