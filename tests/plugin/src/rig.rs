//! A server on a free port, and clients for it.

use std::sync::Arc;

use plugin::client::Client;
use plugin::{server, version};
use tokio::net::TcpListener;
use tokio_stream::wrappers::TcpListenerStream;
use tonic::service::Routes;
use tonic::transport::Channel;

use crate::handler::Scripted;
use crate::script::Script;

/// A server that follows a script, and a client connected to it.
#[derive(Debug)]
pub struct Rig {
    pub script: Arc<Script>,
    pub client: Client,
    /// The connection that the client uses.
    pub channel: Channel,
    pub port: u16,
}

impl Rig {
    /// Starts a server and connects a client.
    ///
    /// # Panics
    ///
    /// If no port is free.
    pub async fn start() -> Self {
        let script = Arc::new(Script::default());
        let port =
            serve(Routes::new(server::provider(Scripted { script: Arc::clone(&script) }))).await;
        let channel = connect(port).await;
        Self { script, client: Client::new(channel.clone(), version::V1_0_0), channel, port }
    }
}

/// Starts a server with these routes on a free port, which it returns.
///
/// # Panics
///
/// If no port is free.
pub async fn serve(routes: Routes) -> u16 {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let port = listener.local_addr().expect("a bound listener has an address").port();
    let incoming = TcpListenerStream::new(listener);
    drop(tokio::spawn(
        counterpart_grpc::standard::server().add_routes(routes).serve_with_incoming(incoming),
    ));
    port
}

/// Connects to a local port.
///
/// # Panics
///
/// If no server listens on it.
pub async fn connect(port: u16) -> Channel {
    counterpart_grpc::standard::connect(format!("http://127.0.0.1:{port}"))
        .await
        .expect("somebody listens")
}
