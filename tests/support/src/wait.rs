//! Waits for what another task or process does.

use std::time::{Duration, Instant};

/// Only a failing test waits this long, so the limit can allow for a very busy machine.
pub const PATIENCE: Duration = Duration::from_mins(2);

const PAUSE: Duration = Duration::from_millis(20);

/// The result of one attempt: a condition, or a value that may not exist yet.
pub trait Attempt {
    type Value;

    fn into_value(self) -> Option<Self::Value>;
}

impl Attempt for bool {
    type Value = ();

    fn into_value(self) -> Option<()> {
        self.then_some(())
    }
}

impl<T> Attempt for Option<T> {
    type Value = T;

    fn into_value(self) -> Self {
        self
    }
}

/// Repeats an attempt until it returns `true` or a value. The test fails after [`PATIENCE`].
pub async fn eventually<A: Attempt>(claim: &str, attempt: impl AsyncFn() -> A) -> A::Value {
    let since = Instant::now();
    loop {
        if let Some(value) = attempt().await.into_value() {
            return value;
        }
        tokio::time::sleep(next_pause(claim, since)).await;
    }
}

/// Like [`eventually`], for tests without a runtime.
pub fn eventually_blocking<A: Attempt>(claim: &str, mut attempt: impl FnMut() -> A) -> A::Value {
    let since = Instant::now();
    loop {
        if let Some(value) = attempt().into_value() {
            return value;
        }
        std::thread::sleep(next_pause(claim, since));
    }
}

fn next_pause(claim: &str, since: Instant) -> Duration {
    assert!(since.elapsed() < PATIENCE, "never happened: {claim}");
    PAUSE
}
