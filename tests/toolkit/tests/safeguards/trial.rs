//! What a probe works with: its target, its claims and the clock.
//!
//! A probe returns `Err` if the safeguard is missing. If the probe itself can't proceed, it panics,
//! so a broken probe never passes for a missing safeguard.

use std::pin::pin;
use std::time::Duration;

use counterpart_test_support::wait::PATIENCE;
use tokio::time::{self, timeout};

use crate::server::{Server, Settings};
use crate::way::Target;

/// How long to wait for something that isn't expected. On a busy machine that can miss a fault,
/// but it never reports a false one.
const MOMENT: Duration = Duration::from_millis(50);

/// Longer than any default timeout.
const LONGEST_TIMEOUT_IN_MINUTES: u32 = 10;

/// The error says which claim was false.
pub(crate) type Verdict<T = ()> = Result<T, String>;

#[derive(Debug, Clone, Copy)]
pub(crate) struct Trial {
    pub(crate) target: Target,
    /// It only decides how long to wait.
    pub(crate) expectation: Expectation,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Expectation {
    Pass,
    Fail,
}

impl Trial {
    pub(crate) async fn start(self, settings: Settings) -> Server {
        Server::start(self.target, settings).await
    }

    pub(crate) async fn must_happen<T>(
        self,
        claim: &str,
        event: impl Future<Output = T>,
    ) -> Verdict<T> {
        let limit = match self.expectation {
            Expectation::Pass => PATIENCE,
            Expectation::Fail => MOMENT,
        };
        timeout(limit, event).await.map_err(|_| format!("never happened: {claim}"))
    }

    /// Like [`must_happen`](Self::must_happen), but lets the server's timeouts expire.
    pub(crate) async fn must_happen_in_time<T>(
        self,
        claim: &str,
        event: impl Future<Output = T>,
    ) -> Verdict<T> {
        let mut event = pin!(event);
        for _ in 0..LONGEST_TIMEOUT_IN_MINUTES {
            // Sockets need real time, and a timer may only start once the server has read one.
            if let Ok(value) = timeout(MOMENT / 10, &mut event).await {
                return Ok(value);
            }
            skip(Duration::from_mins(1)).await;
        }
        self.must_happen(claim, event).await
    }

    pub(crate) async fn must_not_happen(self, fault: &str, event: impl Future) -> Verdict {
        let limit = match self.expectation {
            Expectation::Pass => MOMENT,
            Expectation::Fail => PATIENCE,
        };
        ensure(timeout(limit, event).await.is_err(), fault)
    }
}

pub(crate) fn ensure(claim: bool, fault: impl Into<String>) -> Verdict {
    if claim { Ok(()) } else { Err(fault.into()) }
}

/// Waits for something that happens with or without the safeguard.
pub(crate) async fn soon<T>(what: &str, event: impl Future<Output = T>) -> T {
    timeout(PATIENCE, event).await.unwrap_or_else(|_| panic!("never happened: {what}"))
}

/// Moves the clock forward at once. It stops at each timer on the way, so the server doesn't take
/// the jump for a suspended process.
pub(crate) async fn skip(duration: Duration) {
    time::pause();
    time::sleep(duration).await;
    time::resume();
}
