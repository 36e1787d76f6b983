//! Waits for a condition, without keeping kcp busy.

use crate::host::is_kcp_selected;
use counterpart_test_support::wait::{self, Attempt};
use std::time::Duration;

/// Every request takes processor time from the controllers of kcp that the test is waiting for.
const PAUSE_ON_KCP: Duration = Duration::from_millis(200);

/// Repeats an attempt until it returns `true` or a value. The test fails after [`wait::PATIENCE`].
pub async fn eventually<A: Attempt>(claim: &str, attempt: impl AsyncFn() -> A) -> A::Value {
    wait::eventually(claim, async || {
        let value = attempt().await.into_value();
        if value.is_none() && is_kcp_selected() {
            tokio::time::sleep(PAUSE_ON_KCP).await;
        }
        value
    })
    .await
}
