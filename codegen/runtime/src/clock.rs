//! The clock and the timers of clients.

#[cfg(feature = "client")]
pub(crate) use tokio::time::timeout;
pub(crate) use tokio::time::{Instant, Sleep, sleep};
