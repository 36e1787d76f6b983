//! The host's side of checkpoints and of cancellation, for tests.

use std::sync::{Arc, Mutex};

use counterpart_grpc::MAX_MESSAGE_SIZE;
use plugin::types::ProviderState;
use plugin_checkpoints::checkpoints::Client;
use plugin_checkpoints::types::provider::checkpoints::v1 as wire;
use tokio::task::JoinHandle;

use super::TestPlugin;
use crate::checkpoint::lock;

/// Stores the checkpoints of a provider in memory, until it is dropped.
///
/// ```no_run
/// # async fn example(plugin: counterpart_plugin_sdk::testing::TestPlugin) {
/// let checkpoints = plugin.record_checkpoints().await;
/// let request = plugin.plan_stack("{}").await;
/// plugin.apply(request).await.unwrap().done().await.unwrap();
/// assert_eq!(checkpoints.states().len(), 2);
/// # }
/// ```
#[derive(Debug)]
pub struct Checkpoints {
    record: Arc<Mutex<Record>>,
    receiver: JoinHandle<()>,
}

#[derive(Debug, Default)]
struct Record {
    states: Vec<ProviderState>,
    failure: Option<String>,
}

impl Checkpoints {
    /// The stored checkpoints, the oldest first. [`State::load`](crate::State::load) reads them.
    pub fn states(&self) -> Vec<ProviderState> {
        lock(&self.record).states.clone()
    }

    /// Refuses all further checkpoints, as a host with a full disk does.
    pub fn refuse(&self, reason: &str) {
        lock(&self.record).failure = Some(reason.to_owned());
    }
}

impl Drop for Checkpoints {
    fn drop(&mut self) {
        self.receiver.abort();
    }
}

impl TestPlugin {
    /// Takes the checkpoints of the following operations. Without it, the provider sees a host that
    /// supports none.
    pub async fn record_checkpoints(&self) -> Checkpoints {
        let client = Client::new(self.channel.clone()).max_decoding_message_size(MAX_MESSAGE_SIZE);
        let mut messages = client
            .watch(wire::WatchRequest {})
            .await
            .expect("the provider has checkpoints")
            .into_inner();
        let first = messages.message().await.expect("the provider has checkpoints");
        assert_eq!(first, Some(wire::WatchResponse::default()), "the first message must be empty");
        let record = Arc::<Mutex<Record>>::default();
        let shared = Arc::clone(&record);
        let receiver = tokio::spawn(async move {
            while let Ok(Some(wire::WatchResponse { checkpoint: Some(checkpoint) })) =
                messages.message().await
            {
                let acknowledgement = lock(&shared).store(checkpoint);
                // A provider that has ended needs no response.
                let _ = client.acknowledge(acknowledgement).await;
            }
        });
        Checkpoints { record, receiver }
    }

    /// Waits until cancelled operations have cleaned up, as a host does after Ctrl-C. Dropping a
    /// call cancels it.
    pub async fn wait_for_cleanup(&self) {
        let drained = Client::new(self.channel.clone()).drain(wire::DrainRequest {}).await;
        drained.expect("the provider reports the end of its handlers");
    }
}

impl Record {
    fn store(&mut self, checkpoint: wire::Checkpoint) -> wire::AcknowledgeRequest {
        let wire::Checkpoint { id, content, format, sha256, .. } = checkpoint;
        if self.failure.is_none() {
            self.states.push(ProviderState { content, format, sha256 });
        }
        wire::AcknowledgeRequest { id, failure: self.failure.clone() }
    }
}
