//! Running a handler: deadline, cancellation and panics.

use std::time::Duration;

use counterpart_core::guards::writes::Unfinished;
use tokio::task::{JoinError, JoinHandle};
use tonic::Code;
use tracing::Instrument;

use super::call::Call;
use super::contract::Effect;
use super::problem::{MethodError, runtime_error, unread_request};
use crate::coverage::record_strict;
use crate::span::RpcSpan;

/// Time that a handler has for cleaning up after its call was cancelled.
const GRACE: Duration = Duration::from_secs(10);

/// Runs a handler in a task of its own, so that it can clean up after the caller has disconnected.
pub(crate) async fn run_handler<T, E>(
    call: &Call,
    mut span: RpcSpan,
    handling: impl Future<Output = Result<T, E>> + Send + 'static,
) -> Result<T, E>
where
    T: Send + 'static,
    E: MethodError,
{
    let write = (E::METHOD.effect == Effect::Mutate).then(Unfinished::begin);
    let running = Running { call: call.clone(), _write: write };
    let handling = async move {
        let result = handling.await;
        running.conclude(result)
    };

    let mut guard = CancelOnDrop {
        call: call.clone(),
        task: tokio::spawn(handling.instrument(span.or_current())),
    };
    let result = match tokio::time::timeout_at(call.respond_by(), &mut guard.task).await {
        Ok(ended) => {
            ended.unwrap_or_else(|error| Err(span.or_current().in_scope(|| aborted(call, &error))))
        }
        Err(_) => Err(runtime_error(
            "TIMEOUT",
            "the operation did not finish in time",
            E::METHOD.effect.interrupted_outcome(),
        )),
    };
    if let Err(error) = &result {
        record_strict(call.extensions(), error);
    }
    span.end(result.as_ref().err().map_or(Code::Ok, |error| Code::from_i32(error.code().status)));
    result
}

/// The message of a panic is left to the panic hook. Plugins send their log to the host, and their
/// hook omits the message because it can contain secrets.
fn aborted<E: MethodError>(call: &Call, error: &JoinError) -> E {
    let operation = call.method().operation;
    let panicked = error.is_panic();
    // Users' filters name this target, so it does not follow the path of the module.
    tracing::error!(target: "counterpart_grpc::handler", operation, panicked, "the handler was aborted");
    runtime_error("INTERNAL", "internal error", E::METHOD.effect.interrupted_outcome())
}

/// Lives as long as a handler, including its cleanup.
struct Running {
    call: Call,
    _write: Option<Unfinished>,
}

impl Running {
    /// If reading the request failed, that replaces a success, and the `CANCELLED` that `?` makes
    /// of it. Any other error says more about what the handler has changed.
    fn conclude<T, E: MethodError>(self, result: Result<T, E>) -> Result<T, E> {
        let Some(status) = self.call.rejection() else { return result };
        match result {
            Err(error) if error.code().name != "CANCELLED" => Err(error),
            Err(error) => Err(unread_request(status, error.outcome())),
            Ok(_) => Err(unread_request(status, E::METHOD.effect.interrupted_outcome())),
        }
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        self.call.hold(None);
    }
}

/// Cancels the call when it is dropped before the handler has returned, and aborts the handler
/// after [`GRACE`].
struct CancelOnDrop<T> {
    call: Call,
    task: JoinHandle<T>,
}

impl<T> Drop for CancelOnDrop<T> {
    fn drop(&mut self) {
        if self.task.is_finished() {
            return;
        }
        self.call.cancel();
        let task = self.task.abort_handle();
        let operation = self.call.method().operation;
        match tokio::runtime::Handle::try_current() {
            Ok(runtime) => drop(runtime.spawn(async move {
                tokio::time::sleep(GRACE).await;
                if !task.is_finished() {
                    tracing::warn!(
                        operation,
                        "aborted a handler 10 seconds after its call was cancelled, so its work \
                         may be half done"
                    );
                }
                task.abort();
            })),
            Err(_) => task.abort(),
        }
    }
}
