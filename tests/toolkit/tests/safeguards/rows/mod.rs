//! The safeguards by subject. Each row is followed by its probe.

#![deny(clippy::wildcard_enum_match_arm, reason = "each row must decide about a new way")]

pub(crate) mod abandoned;
pub(crate) mod cancellation;
pub(crate) mod connections;
pub(crate) mod cross_site;
pub(crate) mod memory;
pub(crate) mod panics;
pub(crate) mod requests;

use crate::call::Call;
use crate::server::Server;

/// Starts a call whose handler waits at the gate, and leaves once it's there.
async fn abandon(server: &Server, call: &Call) {
    let waiting = server.journal.steps().waited;
    let mut client = server.connect().await;
    let exchange = client.start(call).await;
    server.journal.until_waiting(waiting + 1).await;
    client.leave([exchange]).await;
}
