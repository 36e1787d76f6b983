//! Storing the checkpoints of a provider while a call runs.

use plugin::types::ProviderState;
use tokio::sync::watch;

use super::Session;
use crate::stack::is_intact;

impl Session<'_> {
    /// Runs `work`, and meanwhile passes each checkpoint to `store`, which is never dropped
    /// halfway.
    pub(super) async fn with_checkpoints<T>(
        &self,
        mut store: impl AsyncFnMut(ProviderState) -> Result<(), String>,
        work: impl Future<Output = T>,
    ) -> T {
        let Some(Some(mut checkpoints)) =
            self.unless_interrupted(self.provider.checkpoints()).await
        else {
            return work.await;
        };
        let (working, mut end) = watch::channel(());
        let work = async move {
            let _working = working;
            work.await
        };
        // It owns the stream, so that the provider notices when no more checkpoints are stored.
        let storing = async move {
            while let Some(Some(checkpoint)) = until(&mut end, checkpoints.receive()).await {
                let stored = if is_intact(checkpoint.state()) {
                    store(checkpoint.state().clone()).await
                } else {
                    Err("the state does not match its digest".to_owned())
                };
                if let Err(reason) = &stored {
                    self.reporter.note(&format!(
                        "warning: failed to save the provider's checkpoint: {reason}"
                    ));
                }
                until(&mut end, checkpoint.acknowledge(stored)).await;
            }
        };
        tokio::join!(work, storing).0
    }
}

/// Returns nothing if the sender of `end` is dropped first.
async fn until<T>(end: &mut watch::Receiver<()>, work: impl Future<Output = T>) -> Option<T> {
    tokio::select! {
        biased;
        _ = end.changed() => None,
        result = work => Some(result),
    }
}
