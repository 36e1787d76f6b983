//! Storing the checkpoints of a provider while a call runs.

use plugin::types::ProviderState;
use sha2::{Digest, Sha256};
use tokio::sync::watch;

use super::Session;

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
                let stored = match intact(checkpoint.state()) {
                    Ok(state) => store(state).await,
                    Err(reason) => Err(reason),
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

fn intact(state: &ProviderState) -> Result<ProviderState, String> {
    let is_intact = Sha256::digest(&state.content).as_slice() == state.sha256;
    if is_intact {
        Ok(state.clone())
    } else {
        Err("the state does not match its digest".to_owned())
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
