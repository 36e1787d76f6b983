//! Turns an application's errors into statuses.

use std::error::Error;
use std::sync::Arc;

use tonic::Status;

use super::failure::Cause;
use super::{Routes, Server};

impl<R: Routes> Server<R> {
    /// Registers a function for errors of type `E` that handlers or the authenticator return with
    /// `?`. Without one, they're logged and become `INTERNAL`. Call it once for each error type.
    ///
    /// ```
    /// use spicedb::grpc::Status;
    /// use spicedb::schema_service::{self, Handlers, Routes};
    ///
    /// # #[derive(Debug)]
    /// # enum AppError { Missing }
    /// # impl std::fmt::Display for AppError {
    /// #     fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result { f.write_str("") }
    /// # }
    /// # impl std::error::Error for AppError {}
    /// impl From<AppError> for Status {
    ///     fn from(error: AppError) -> Self {
    ///         match error {
    ///             AppError::Missing => Status::not_found("there's no schema"),
    ///         }
    ///     }
    /// }
    ///
    /// fn service<H: Handlers>(handlers: H) -> spicedb::grpc::Server<Routes<H>> {
    ///     schema_service::service(handlers).map_error(|error: AppError| error.into())
    /// }
    /// ```
    ///
    /// The result is treated like a `Status` that the handler has returned, so it's only sent if
    /// it's [one of the method's errors](super::Failure). The original error isn't logged.
    ///
    /// The function takes the error by value, so it receives an `E` or a boxed `E`, but never the
    /// source of another error, or one inside an `anyhow::Error`.
    #[must_use]
    pub fn map_error<E: Error + 'static>(
        self,
        map: impl Fn(E) -> Status + Send + Sync + 'static,
    ) -> Self {
        let mapping = Arc::new(move |cause| unbox(cause).map(&map));
        self.with(|settings| settings.error_mappings.0.push(mapping))
    }
}

/// Returns the status for an error, or gives back an error of another type.
type Mapping = dyn Fn(Cause) -> Result<Status, Cause> + Send + Sync;

/// The functions of a service, in the order in which they were added.
#[derive(Clone, Default)]
pub(super) struct ErrorMappings(Vec<Arc<Mapping>>);

impl ErrorMappings {
    /// Replaces the cause with its `Status`, if it has one.
    pub(super) fn apply(&self, mut cause: Cause) -> Cause {
        for mapping in &self.0 {
            match mapping(cause) {
                Ok(status) => return Box::new(status),
                Err(other) => cause = other,
            }
        }
        unbox::<Status>(cause).map_or_else(|other| other, Cause::from)
    }
}

/// Takes out an `E`. Large errors such as `Status` are often boxed, and `?` adds a second box.
fn unbox<E: Error + 'static>(cause: Cause) -> Result<E, Cause> {
    match cause.downcast::<E>() {
        Ok(error) => Ok(*error),
        Err(cause) => cause.downcast::<Box<E>>().map(|error| **error),
    }
}
