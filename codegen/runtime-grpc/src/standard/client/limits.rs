//! Enforces a call's deadlines, and turns its failure into an error and a log line.

use std::pin::Pin;

use tokio::time::Instant;
use tonic::Status;

use super::CallError;
use super::observed::RequestError;
use crate::span::RpcSpan;
use crate::standard::MethodError;

/// The limits of one call, which can be the real cause of its failure, and the span that records
/// it.
#[derive(Debug)]
pub(super) struct Limits {
    /// `package.Service/Method`
    pub(super) method: &'static str,
    pub(super) deadline: Option<Instant>,
    /// Stops applying once a response stream has opened.
    pub(super) opening_deadline: Option<Instant>,
    pub(super) request_error: Option<RequestError>,
    pub(super) span: RpcSpan,
}

impl Limits {
    /// The caller pins the call, since this future would otherwise have room for it twice.
    pub(super) async fn apply<T, E: MethodError>(
        &mut self,
        call: Pin<&mut impl Future<Output = Result<T, Status>>>,
    ) -> Result<T, CallError<E>> {
        let result = match self.deadline.into_iter().chain(self.opening_deadline).min() {
            Some(deadline) => {
                tokio::time::timeout_at(deadline, call).await.map_err(|_| self.timeout::<E>())?
            }
            None => call.await,
        };
        result.map_err(|status| self.explain(status))
    }

    pub(super) fn timeout<E: MethodError>(&mut self) -> CallError<E> {
        self.fail(CallError::timeout())
    }

    pub(super) fn explain<E: MethodError>(&mut self, status: Status) -> CallError<E> {
        let error = match self.request_error.as_ref().and_then(RequestError::error) {
            Some(cause) => CallError::Status(cause.clone()),
            None => CallError::from_status_with_deadline(status, self.deadline),
        };
        self.fail(error)
    }

    fn fail<E: MethodError>(&mut self, error: CallError<E>) -> CallError<E> {
        CallError::<E>::register_eraser();
        // It's no warning, since the caller may expect the error and handle it.
        let (method, code) = (self.method, error.code());
        tracing::info!(target: "counterpart_grpc::client", method, ?code, "a call failed");
        self.span.end(error.code());
        error
    }
}
