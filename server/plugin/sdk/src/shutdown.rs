//! The end of the plugin, which several tasks wait for.

use tokio::sync::watch;

/// Cloning is cheap, and every clone refers to the same plugin.
#[derive(Debug, Clone, Default)]
pub(crate) struct Shutdown {
    started: watch::Sender<bool>,
    /// Each running handler holds a receiver.
    handlers: watch::Sender<()>,
    /// Each call with which the host waits for handlers holds a receiver.
    waiting_calls: watch::Sender<()>,
}

impl Shutdown {
    pub(crate) fn start(&self) {
        self.started.send_replace(true);
    }

    /// Delays [`Self::idle`] until the result is dropped.
    pub(crate) fn delay(&self) -> watch::Receiver<()> {
        self.handlers.subscribe()
    }

    /// Completes when no handler runs.
    pub(crate) async fn idle(&self) {
        self.handlers.closed().await;
    }

    /// Keeps cancelled handlers running until the result is dropped.
    pub(crate) fn attend(&self) -> watch::Receiver<()> {
        self.waiting_calls.subscribe()
    }

    /// Completes when the host does not wait for cancelled handlers.
    pub(crate) async fn unattended(&self) {
        self.waiting_calls.closed().await;
    }

    pub(crate) async fn started(self) {
        // Cannot fail: this clone of the sender exists until the end of the function.
        let _ = self.started.subscribe().wait_for(|started| *started).await;
    }
}
