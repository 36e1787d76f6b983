//! Runs futures at the same time, a few at once.

use std::vec::IntoIter;

use tokio::task::JoinSet;

use crate::resource_type::Work;

/// How many run at the same time.
const PARALLEL: usize = 8;

/// Futures with their positions. Dropping it cancels all of them.
pub(crate) struct Batch<T> {
    waiting: IntoIter<(usize, Work<T>)>,
    running: JoinSet<(usize, T)>,
}

impl<T: Send + 'static> Batch<T> {
    pub(crate) fn new(futures: Vec<(usize, Work<T>)>) -> Self {
        Self { waiting: futures.into_iter(), running: JoinSet::new() }
    }

    /// The next result, in the order in which they become available. A future that panics has none.
    pub(crate) async fn next(&mut self) -> Option<(usize, T)> {
        loop {
            while self.running.len() < PARALLEL
                && let Some((position, future)) = self.waiting.next()
            {
                self.running.spawn(async move { (position, future.await) });
            }
            match self.running.join_next().await? {
                Ok(result) => return Some(result),
                // Only a runtime that shuts down cancels a task. The work has not failed: it
                // continues after the restart.
                Err(error) if error.is_cancelled() => return std::future::pending().await,
                Err(error) => tracing::error!(%error, "the implementation of a resource panicked"),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::pin::pin;
    use std::task::{Context, Waker};

    use super::*;

    #[tokio::test]
    async fn cancelled_work_does_not_end_the_batch() {
        let mut batch = Batch::<()>::new(Vec::new());
        let task = batch.running.spawn(std::future::pending());
        task.abort();
        while !task.is_finished() {
            tokio::task::yield_now().await;
        }
        assert!(pin!(batch.next()).poll(&mut Context::from_waker(Waker::noop())).is_pending());
    }
}
