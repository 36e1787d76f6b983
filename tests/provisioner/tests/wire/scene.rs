//! The setup of a test: the generated server, its handlers, and the origin behind them.

use std::net::SocketAddr;
use std::sync::LazyLock;

use counterpart::client::Transport;
use counterpart::server::{Options, Service};
use counterpart_test_http::{
    Examples, HttpMessage, Origin, example_request, example_response, exchange, serve, transport,
};
use provisioner::client::Client;
use provisioner::server::Router;
use provisioner::version::V0_2_0;

use crate::proxy::{Behavior, Proxy};

pub(crate) static EXAMPLES: LazyLock<Examples> = LazyLock::new(|| Examples::read("provisioner"));

#[derive(Debug, Clone)]
pub(crate) struct Scene {
    pub(crate) origin: Origin,
    pub(crate) behavior: Behavior,
    pub(crate) options: Options,
}

impl Scene {
    /// A setup without failures.
    pub(crate) fn new(origin: Origin) -> Self {
        Self { origin, behavior: Behavior::Normal, options: Options::default() }
    }

    /// The origin sends the response of the operation's successful example.
    pub(crate) fn success(operation: &str) -> Self {
        Self::new(Origin::always(example_response(EXAMPLES.get(operation, success(operation)))))
    }

    pub(crate) fn service(&self) -> Service {
        let client = Client::new(self.origin.transport(), V0_2_0);
        let router = Router { provisioner: Proxy { client, behavior: self.behavior } };
        router.into_service().with_options(self.options.clone())
    }

    /// Starts the server.
    pub(crate) fn serve(&self) -> SocketAddr {
        serve(self.service())
    }

    /// A client of the server.
    pub(crate) fn client(&self) -> Client {
        patient(transport(self.serve()))
    }

    pub(crate) async fn send(&self, request: &HttpMessage) -> HttpMessage {
        exchange(self.serve(), request).await
    }
}

/// A client without a timeout, which would end every call at once while a test has paused the
/// clock.
pub(crate) fn patient(transport: impl Transport + 'static) -> Client {
    Client::new(transport, V0_2_0).with_timeout(None)
}

fn success(operation: &str) -> &'static str {
    if operation == "Inspect" { "present" } else { "succeeded" }
}

/// The request of the operation's successful example.
pub(crate) fn good(operation: &str) -> HttpMessage {
    example_request(EXAMPLES.get(operation, success(operation)))
}
