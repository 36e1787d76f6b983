//! States that a provider reports in the middle of a change.

use std::fmt::Display;
use std::time::Duration;

use plugin::counterpart_grpc::MAX_MESSAGE_SIZE;
use plugin::types::ProviderState;
use plugin_checkpoints::checkpoints::{Client, WatchError};
use plugin_checkpoints::grpc::{Code, Messages};
use plugin_checkpoints::types::provider::checkpoints::v1 as wire;

use super::Connection;

/// Time for the first message of the stream. Without a limit, a provider that omits it would block
/// every change.
const CONFIRMATION: Duration = Duration::from_secs(30);

/// The checkpoints of a provider. Keep receiving them while a cancelled operation cleans up.
///
/// The provider waits for the acknowledgement of each one. After this value is dropped, its
/// checkpoints fail.
#[derive(Debug)]
pub struct Checkpoints {
    client: Client,
    messages: Messages<wire::WatchResponse, WatchError>,
}

/// A state that the provider wants to be stored.
#[derive(Debug)]
pub struct PendingCheckpoint {
    client: Client,
    id: u64,
    operation_id: String,
    state: ProviderState,
}

impl Connection {
    /// Takes the checkpoints of the operations that are called from now on. Returns `None` if the
    /// provider offers none.
    pub async fn checkpoints(&self) -> Option<Checkpoints> {
        let client = Client::new(self.channel.clone()).max_decoding_message_size(MAX_MESSAGE_SIZE);
        let confirmed = async {
            let mut messages = client.watch(wire::WatchRequest {}).await?.into_inner();
            messages.message().await.map(|_confirmation| messages)
        };
        match tokio::time::timeout(CONFIRMATION, confirmed).await {
            Ok(Ok(messages)) => Some(Checkpoints { client, messages }),
            Ok(Err(error)) if error.code() == Code::Unimplemented => None,
            Ok(Err(error)) => failed(&error.code()),
            Err(elapsed) => failed(&elapsed),
        }
    }
}

impl Checkpoints {
    /// Waits for the next checkpoint. Returns `None` when the provider has ended the stream. It is
    /// safe to cancel.
    pub async fn receive(&mut self) -> Option<PendingCheckpoint> {
        loop {
            let message =
                self.messages.message().await.unwrap_or_else(|error| failed(&error.code()))?;
            // Later versions may send other messages.
            if let Some(wire::Checkpoint { id, operation_id, content, format, sha256 }) =
                message.checkpoint
            {
                let state = ProviderState { content, format, sha256 };
                return Some(PendingCheckpoint {
                    client: self.client.clone(),
                    id,
                    operation_id,
                    state,
                });
            }
        }
    }
}

impl PendingCheckpoint {
    /// The ID in the context of the operation.
    pub fn operation_id(&self) -> &str {
        &self.operation_id
    }

    /// The state. Its digest is not checked yet.
    pub fn state(&self) -> &ProviderState {
        &self.state
    }

    /// Tells the provider that the state is durable, or why it is not.
    pub async fn acknowledge(self, stored: Result<(), String>) {
        // A provider that has ended needs no response.
        let _ = self
            .client
            .acknowledge(wire::AcknowledgeRequest { id: self.id, failure: stored.err() })
            .await;
    }
}

/// The user learns of it from the provider, whose checkpoints fail, or from the operation on the
/// same connection.
fn failed<T>(reason: &impl Display) -> Option<T> {
    tracing::warn!(%reason, "the stream of checkpoints has failed");
    None
}
