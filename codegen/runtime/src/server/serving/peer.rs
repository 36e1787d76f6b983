//! What a service learns about the connection of a request.

use super::acceptor::Phase;
use super::connection::Connection;
use counterpart_core::guards::budget::ConnectionUsage;
use std::net::SocketAddr;
use std::sync::{Arc, Weak};

/// The other end of a connection. Unless a request skips axum's router, it has this among its
/// extensions.
#[derive(Clone)]
pub(crate) struct Peer {
    pub(crate) address: SocketAddr,
    pub(crate) usage: Arc<ConnectionUsage>,
    /// A handler that keeps its `Call` must not hold up a shutdown.
    pub(super) connection: Weak<Connection>,
}

impl Peer {
    pub(crate) fn add_to(self, extensions: &mut http::Extensions) {
        extensions.insert(axum::extract::ConnectInfo(self.address));
        extensions.insert(self);
    }

    /// Makes the server's shutdown wait for `work` as it does for a request, and then cancel it.
    pub(crate) fn until_stopped<F: Future>(&self, work: F) -> impl Future<Output = ()> + use<F> {
        let connection = self.connection.upgrade();
        async move {
            let Some(connection) = connection else { return drop(work.await) };
            tokio::select! {
                biased;
                () = connection.shutdown.reached(Phase::Stopped) => {}
                _ = work => {}
            }
        }
    }
}
