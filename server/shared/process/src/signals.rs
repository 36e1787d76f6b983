//! Unix signals that control a service.

use std::io;
use tokio::signal::unix::{self, SignalKind, signal};

/// A signal, by its meaning for a service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Signal {
    /// SIGHUP: by convention, load files again.
    Hangup,
    /// SIGUSR1: its meaning is up to the system.
    User1,
    /// SIGTERM or SIGINT.
    Stop,
}

/// Receives signals. While it exists, none of them ends the process by itself.
#[derive(Debug)]
pub struct Signals {
    hangup: unix::Signal,
    user1: unix::Signal,
    terminate: unix::Signal,
    interrupt: unix::Signal,
}

impl Signals {
    /// Call it before anything else starts, so that an early SIGTERM ends the process in order.
    pub fn listen() -> io::Result<Self> {
        Ok(Self {
            hangup: signal(SignalKind::hangup())?,
            user1: signal(SignalKind::user_defined1())?,
            terminate: signal(SignalKind::terminate())?,
            interrupt: signal(SignalKind::interrupt())?,
        })
    }

    /// Waits for the next signal. If several have arrived, [`Signal::Stop`] comes last.
    pub async fn next(&mut self) -> Signal {
        tokio::select! {
            biased;
            _ = self.hangup.recv() => Signal::Hangup,
            _ = self.user1.recv() => Signal::User1,
            _ = self.terminate.recv() => Signal::Stop,
            _ = self.interrupt.recv() => Signal::Stop,
        }
    }

    /// Runs a startup that [`Signal::Stop`] may interrupt; then it returns `None`. Other signals
    /// are kept for [`next`](Self::next).
    pub async fn unless_stopped<T>(&mut self, startup: impl Future<Output = T>) -> Option<T> {
        tokio::select! {
            started = startup => Some(started),
            _ = self.terminate.recv() => None,
            _ = self.interrupt.recv() => None,
        }
    }
}
