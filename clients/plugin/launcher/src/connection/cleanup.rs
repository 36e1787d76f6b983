//! Waiting for a provider to clean up after its calls were cancelled.
//!
//! gRPC has no message for the end of a cancelled handler, and go-plugin stops its server without
//! waiting for handlers. So a provider either reports the end through the checkpoint service, or
//! the host has to watch its process.

use std::time::Duration;

use plugin_checkpoints::checkpoints::Client;
use plugin_checkpoints::types::provider::checkpoints::v1::DrainRequest;
use tokio::time::Instant;

use super::Connection;

const POLL: Duration = Duration::from_millis(200);

/// Bytes in a [`POLL`] that are no sign of work: runtimes write a few to wake their own threads.
const NOISE: u64 = 32;

impl Connection {
    /// Waits until the provider reports that no handler is running, however long that takes.
    ///
    /// Returns `false` if the provider cannot report it. Use [`idle`](Self::idle) then.
    pub async fn drain(&self) -> bool {
        Client::new(self.channel.clone()).drain(DrainRequest {}).await.is_ok()
    }

    /// Waits until the provider has ended, or has shown no sign of work for `time`.
    ///
    /// Signs of work are processes in its group that an operation has started and, on Linux,
    /// writing to files, pipes or the network.
    pub async fn idle(&self, time: Duration) {
        let mut idle_since = Instant::now();
        let mut written = self.process.written_bytes();
        while self.process.ended(POLL).await.is_none() {
            let before = std::mem::replace(&mut written, self.process.written_bytes());
            let has_written =
                written.zip(before).is_some_and(|(now, before)| now.saturating_sub(before) > NOISE);
            if has_written
                || self.process.members().iter().any(|member| !self.helpers.contains(member))
            {
                idle_since = Instant::now();
            } else if idle_since.elapsed() >= time {
                return;
            }
        }
    }
}
