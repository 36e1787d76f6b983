//! A channel to a service in the same process.

use std::convert::Infallible;
use std::future::{Ready, ready};
use std::task::{Context, Poll};

use hyper_util::rt::TokioIo;
use tokio::io::DuplexStream;
use tonic::codegen::http::Uri;
use tonic::codegen::{Service, tokio_stream};
use tonic::transport::{Channel, Endpoint};

use super::{Routes, Server};
use crate::CONNECTION_WINDOW;

/// The capacity of the in-memory pipe in each direction, in bytes.
const PIPE_SIZE: usize = 64 << 10;

impl<R: Routes> Server<R> {
    /// Serves this service over an in-memory connection, and returns a channel to it.
    ///
    /// A client for this channel has the same type as a client for a real server, so a test can
    /// fake an upstream service without making the application generic. The service stops when the
    /// last clone of the channel is dropped.
    ///
    /// ```
    /// use spicedb::schema_service::{self, Client};
    ///
    /// struct Fake;
    /// impl schema_service::PartialHandlers for Fake {}
    ///
    /// # #[tokio::main]
    /// # async fn main() {
    /// let client: Client = Client::new(schema_service::service(Fake).into_channel());
    /// # }
    /// ```
    ///
    /// # Panics
    ///
    /// If it's called outside a tokio runtime.
    pub fn into_channel(self) -> Channel {
        Endpoint::from_static("http://in-process.invalid")
            .initial_connection_window_size(CONNECTION_WINDOW)
            .connect_with_connector_lazy(Connector(self))
    }
}

/// Opens a pipe for each connection, and serves its other end.
struct Connector<R>(Server<R>);

impl<R: Routes> Service<Uri> for Connector<R> {
    type Response = TokioIo<DuplexStream>;
    type Error = Infallible;
    type Future = Ready<Result<Self::Response, Infallible>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, _: Uri) -> Self::Future {
        let (client_end, server_end) = tokio::io::duplex(PIPE_SIZE);
        let incoming = tokio_stream::once(Ok::<_, Infallible>(server_end));
        let router = crate::standard::server().add_service(self.0.clone());
        tokio::spawn(router.serve_with_incoming(incoming));
        ready(Ok(TokioIo::new(client_end)))
    }
}
