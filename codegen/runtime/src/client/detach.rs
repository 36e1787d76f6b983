//! Lets a login finish after the call that started it is dropped.
//!
//! A login may have spent a single-use refresh token, so cancelling it could sign the user out.

use crate::clock::timeout;
use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::Duration;

/// How long a login may continue without its call. This is shorter than a call's default timeout,
/// so a call that waits for a hung login still has time for its own.
const DETACHED_TIMEOUT: Duration = Duration::from_secs(20);

/// A login that moves to a background task if it's dropped before it finishes.
///
/// Until then it runs in the caller's task, so it sees the caller's span and task-local values, and
/// only the caller's timeout applies.
pub(super) struct DetachOnDrop<T: 'static> {
    unfinished: Option<Pin<Box<dyn Future<Output = T> + Send>>>,
    /// The executor that started the login, which may not be current when the call is dropped.
    executor: Executor,
}

impl<T> DetachOnDrop<T> {
    pub(super) fn new(login: impl Future<Output = T> + Send + 'static) -> Self {
        Self { unfinished: Some(Box::pin(login)), executor: Executor::current() }
    }
}

impl<T> Future for DetachOnDrop<T> {
    type Output = T;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<T> {
        // Taking the future out keeps one that panics from being detached.
        let mut login = self.unfinished.take().expect("a finished future isn't polled again");
        let progress = login.as_mut().poll(context);
        if progress.is_pending() {
            self.unfinished = Some(login);
        }
        progress
    }
}

impl<T> Drop for DetachOnDrop<T> {
    fn drop(&mut self) {
        let Some(login) = self.unfinished.take() else { return };
        self.executor.spawn(async move {
            if timeout(DETACHED_TIMEOUT, login).await.is_err() {
                tracing::warn!("abandoned a login {DETACHED_TIMEOUT:?} after its call ended");
            }
        });
    }
}

/// Runs background tasks on the browser's event loop or on a tokio runtime.
pub(super) struct Executor {
    #[cfg(not(all(target_arch = "wasm32", target_os = "unknown")))]
    runtime: Option<tokio::runtime::Handle>,
}

impl Executor {
    pub(super) fn current() -> Self {
        Self {
            #[cfg(not(all(target_arch = "wasm32", target_os = "unknown")))]
            runtime: tokio::runtime::Handle::try_current().ok(),
        }
    }

    /// Starts a task, or drops it if a native program has no tokio runtime.
    pub(super) fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        #[cfg(all(target_arch = "wasm32", target_os = "unknown"))]
        wasm_bindgen_futures::spawn_local(task);
        #[cfg(not(all(target_arch = "wasm32", target_os = "unknown")))]
        if let Some(runtime) = &self.runtime {
            runtime.spawn(task);
        }
    }
}
