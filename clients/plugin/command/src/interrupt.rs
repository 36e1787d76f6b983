//! Reasons to cancel a running call: Ctrl-C, SIGTERM, a closed terminal, a closed standard output,
//! and a lost lock.
//!
//! The first signal cancels. Only Ctrl-C escalates after that: a closing terminal, `timeout` and CI
//! runners send several signals for one event, and the provider has to clean up nonetheless.

use std::io;
use std::process::{Command, Stdio};
use std::sync::{Arc, OnceLock};

use tokio::signal::unix::{Signal, SignalKind, signal};
use tokio::sync::watch;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Reason {
    Signal,
    /// The reader of standard output has ended, as `head` does.
    ReaderGone,
    /// Another process can change the stack now.
    LockLost,
}

/// All values refer to the same interrupt, since signals belong to the process.
#[derive(Debug, Clone, Default)]
pub(crate) struct Interrupt(Arc<Shared>);

#[derive(Debug, Default)]
struct Shared {
    reason: watch::Sender<Option<Reason>>,
    /// Has a receiver while the command waits for a provider to clean up.
    impatience: watch::Sender<()>,
}

impl Interrupt {
    /// From now on, signals cancel the running call.
    pub(crate) fn listen() -> io::Result<Self> {
        static LISTENING: OnceLock<Interrupt> = OnceLock::new();
        if let Some(interrupt) = LISTENING.get() {
            return Ok(interrupt.clone());
        }
        let interrupt = Self::default();
        tokio::spawn(interrupt.clone().on_ctrl_c(signal(SignalKind::interrupt())?));
        tokio::spawn(interrupt.clone().on_other(signal(SignalKind::terminate())?));
        if !ignores_hangup() {
            tokio::spawn(interrupt.clone().on_other(signal(SignalKind::hangup())?));
        }
        Ok(LISTENING.get_or_init(|| interrupt).clone())
    }

    pub(crate) fn raise(&self, reason: Reason) {
        self.0.reason.send_if_modified(|raised| raised.replace(reason).is_none());
    }

    pub(crate) fn reason(&self) -> Option<Reason> {
        *self.0.reason.borrow()
    }

    /// Waits for the first reason.
    pub(crate) async fn raised(&self) {
        // Cannot fail: the sender lives as long as `self`.
        let _ = self.0.reason.subscribe().wait_for(Option::is_some).await;
    }

    /// Completes at the next Ctrl-C, which does not end the process as long as the result exists.
    pub(crate) fn next_ctrl_c(&self) -> impl Future<Output = ()> + use<> {
        let mut impatience = self.0.impatience.subscribe();
        async move {
            // Cannot fail: the sender lives as long as the process.
            let _ = impatience.changed().await;
        }
    }

    async fn on_ctrl_c(self, mut presses: Signal) {
        while presses.recv().await.is_some() {
            let is_awaited = self.0.impatience.send(()).is_ok();
            if !is_awaited && self.reason() == Some(Reason::Signal) {
                // The command is stuck elsewhere, such as in writing its output. The launcher's
                // guard ends the provider.
                std::process::exit(1);
            }
            self.raise(Reason::Signal);
        }
    }

    async fn on_other(self, mut signals: Signal) {
        while signals.recv().await.is_some() {
            self.raise(Reason::Signal);
        }
    }
}

/// Whether the command runs under `nohup`.
///
/// Safe Rust cannot read the disposition of a signal. But a child inherits it, so this shell
/// survives only if it is ignored.
fn ignores_hangup() -> bool {
    let mut shell = Command::new("/bin/sh");
    shell
        .args(["-c", "kill -s HUP $$"])
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(Stdio::null());
    shell.status().is_ok_and(|status| status.success())
}
