//! Lets a login finish after the call that started it is dropped.
//!
//! A login may have spent a single-use refresh token, so cancelling it could sign the user out. It
//! continues in a background task instead, for a limited time. That task may never run again, as on
//! an idle single-threaded runtime, so the calls that wait for it enforce the limit too.

use crate::clock::{Instant, timeout};
use std::future::{pending, poll_fn};
use std::pin::{Pin, pin};
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::task::{Context, Poll};
use std::time::Duration;
use tokio::sync::{OwnedMutexGuard, watch};

/// The pause before trying again to abandon a login that was being polled.
const RECHECK_DELAY: Duration = Duration::from_millis(10);

type BoxFuture<T> = Pin<Box<dyn Future<Output = T> + Send>>;

/// A lock that admits one login at a time, and that a background login can't hold past its limit.
pub(super) struct LoginLock<T> {
    value: Arc<tokio::sync::Mutex<T>>,
    /// The last login that moved to the background. Its task owns it, so the lock is released if
    /// that task panics or its runtime shuts down.
    background: watch::Sender<Weak<BackgroundLogin>>,
}

impl<T> LoginLock<T> {
    pub(super) fn new(value: T) -> Self {
        let (background, _) = watch::channel(Weak::new());
        Self { value: Arc::new(tokio::sync::Mutex::new(value)), background }
    }

    pub(super) async fn lock(&self) -> OwnedMutexGuard<T> {
        let mut guard = pin!(Arc::clone(&self.value).lock_owned());
        let mut watchdog = pin!(self.abandon_overdue_logins());
        poll_fn(|context| {
            let progress = guard.as_mut().poll(context);
            if progress.is_pending() {
                let _never_ends = watchdog.as_mut().poll(context);
            }
            progress
        })
        .await
    }

    /// Runs `holder`, which owns this lock's guard, in a background task for at most `limit`.
    pub(super) fn detach(
        &self,
        executor: &Executor,
        limit: Duration,
        holder: impl Future<Output = ()> + Send + 'static,
    ) {
        let future = Mutex::new(Some(Box::pin(holder) as BoxFuture<()>));
        let login = Arc::new(BackgroundLogin { future, since: Instant::now(), limit });
        self.background.send_replace(Arc::downgrade(&login));
        executor.spawn(async move {
            if timeout(login.time_left(), poll_fn(|context| login.poll(context))).await.is_err() {
                login.enforce_limit();
            }
        });
    }

    async fn abandon_overdue_logins(&self) {
        let mut logins = self.background.subscribe();
        while Executor::current().is_available() {
            let login = logins.borrow_and_update().clone();
            let time_left = login.upgrade().and_then(|login| login.enforce_limit());
            // Another login may move to the background meanwhile, with a limit of its own.
            let _ = match time_left {
                Some(time_left) => timeout(time_left, logins.changed()).await.ok(),
                None => Some(logins.changed().await),
            };
        }
        pending::<()>().await;
    }
}

/// A login that no call polls anymore.
struct BackgroundLogin {
    /// `None` once the login is abandoned.
    future: Mutex<Option<BoxFuture<()>>>,
    since: Instant,
    limit: Duration,
}

impl BackgroundLogin {
    fn time_left(&self) -> Duration {
        self.limit.saturating_sub(self.since.elapsed())
    }

    fn poll(&self, context: &mut Context<'_>) -> Poll<()> {
        let mut future = self.future.lock().unwrap_or_else(PoisonError::into_inner);
        future.as_mut().map_or(Poll::Ready(()), |future| future.as_mut().poll(context))
    }

    /// Drops the login if it's overdue, which releases its guard. Otherwise, returns the time after
    /// which to check again.
    fn enforce_limit(&self) -> Option<Duration> {
        let time_left = self.time_left();
        if !time_left.is_zero() {
            return Some(time_left);
        }

        // Waiting for another thread to finish polling the login would block this one.
        let Ok(mut future) = self.future.try_lock() else { return Some(RECHECK_DELAY) };
        if future.take().is_some() {
            tracing::warn!("abandoned a login after {:?} in the background", self.limit);
        }
        None
    }
}

/// A login that moves to a background task if it's dropped before it finishes.
///
/// Until then it runs in the caller's task, so it sees the caller's span and task-local values, and
/// only the caller's timeout applies.
pub(super) struct DetachOnDrop<'l, T: 'static> {
    unfinished: Option<BoxFuture<T>>,
    /// The lock whose guard the login owns.
    lock: &'l LoginLock<()>,
    /// How long the login may continue in the background.
    limit: Duration,
    /// The executor that started the login, which may not be current when the call is dropped.
    executor: Executor,
}

impl<'l, T> DetachOnDrop<'l, T> {
    pub(super) fn new(
        login: impl Future<Output = T> + Send + 'static,
        lock: &'l LoginLock<()>,
        limit: Duration,
    ) -> Self {
        Self { unfinished: Some(Box::pin(login)), lock, limit, executor: Executor::current() }
    }
}

impl<T> Future for DetachOnDrop<'_, T> {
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

impl<T> Drop for DetachOnDrop<'_, T> {
    fn drop(&mut self) {
        if let Some(login) = self.unfinished.take() {
            self.lock.detach(&self.executor, self.limit, async move { drop(login.await) });
        }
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

    /// Returns false if a native program has no tokio runtime, and so neither tasks nor timers.
    pub(super) fn is_available(&self) -> bool {
        #[cfg(all(target_arch = "wasm32", target_os = "unknown"))]
        return true;
        #[cfg(not(all(target_arch = "wasm32", target_os = "unknown")))]
        self.runtime.is_some()
    }

    /// Starts a task, or drops it if there's no executor.
    fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        #[cfg(all(target_arch = "wasm32", target_os = "unknown"))]
        wasm_bindgen_futures::spawn_local(task);
        #[cfg(not(all(target_arch = "wasm32", target_os = "unknown")))]
        if let Some(runtime) = &self.runtime {
            runtime.spawn(task);
        }
    }
}
