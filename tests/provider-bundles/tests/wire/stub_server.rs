//! The setup of a test: the generated server, its users and handlers, and the origin behind them.

use std::net::SocketAddr;
use std::sync::LazyLock;

use counterpart::server::{CursorKeys, Options, Service};
use counterpart::{Invalid, Uuid};
use counterpart_test_http::{
    Examples, HttpMessage, Origin, example_request, example_response, exchange, serve, transport,
};
use provider_bundles::client::Client;
use provider_bundles::server::Router;
use provider_bundles::version::V1_0_0;

use crate::journal::Journal;
use crate::people::{Backend, People, Relations};
use crate::proxy::{Behavior, Proxy};

pub(crate) static EXAMPLES: LazyLock<Examples> =
    LazyLock::new(|| Examples::read("provider-bundles"));

/// The ID of the bundle in the examples.
pub(crate) const BUNDLE: &str = "0198c2f4-7a10-7c3e-9b2a-4f1d2e3c5a60";

/// The ID of the Cloud in the examples.
pub(crate) const CLOUD: &str = "0198c2f9-1b44-7e02-8d6f-2a9c0b7e4d15";

/// All stub servers share this key, so a cursor of one is valid in the others.
const KEY: &str = "k1:AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8";

#[derive(Debug, Clone)]
pub(crate) struct StubServer {
    pub(crate) origin: Origin,
    pub(crate) behavior: Behavior,
    pub(crate) backend: Backend,
    /// The tag whose operations are disabled.
    pub(crate) disabled: Option<&'static str>,
    pub(crate) journal: Journal,
    pub(crate) options: Options,
    /// Configures the client that the handlers use.
    pub(crate) configure_client: fn(Client) -> Client,
}

impl StubServer {
    /// A setup without failures.
    pub(crate) fn new(origin: Origin) -> Self {
        let journal = Journal::default();
        let options = Options::default();
        Self {
            origin,
            behavior: Behavior::Normal,
            backend: Backend::Up,
            disabled: None,
            journal,
            options,
            configure_client: Client::without_repetition,
        }
    }

    /// The origin sends the response of the operation's successful example.
    pub(crate) fn success(operation: &str) -> Self {
        Self::new(Origin::always(example_response(EXAMPLES.success(operation))))
    }

    pub(crate) fn service(&self) -> Service {
        let client = (self.configure_client)(Client::new(self.origin.transport(), V1_0_0));
        let proxy = Proxy { client, behavior: self.behavior, journal: self.journal.clone() };
        let router = Router {
            provider_bundles: proxy.clone(),
            clouds: proxy,
            authenticator: People,
            gate: Relations(self.backend),
            cursors: CursorKeys::parse(KEY).expect("a key"),
            audit: self.journal.clone(),
        };
        let service = router.into_service().with_options(self.options.clone());
        match self.disabled {
            Some(tag) => service.without(tag),
            None => service,
        }
    }

    /// Starts the server.
    pub(crate) fn serve(&self) -> SocketAddr {
        serve(self.service())
    }

    /// A client of the server with the credentials of a user.
    pub(crate) fn client_of(&self, name: &str) -> Client {
        Client::new(transport(self.serve()), V1_0_0).with_bearer(name)
    }

    pub(crate) async fn send(&self, request: &HttpMessage) -> HttpMessage {
        exchange(self.serve(), request).await
    }
}

/// Parses an ID of the examples.
pub(crate) fn id<T: TryFrom<Uuid, Error = Invalid>>(text: &str) -> T {
    T::try_from(text.parse().expect("a UUID")).expect("of version 7")
}

/// The request of the operation's successful example.
pub(crate) fn good(operation: &str) -> HttpMessage {
    example_request(EXAMPLES.success(operation))
}

/// A valid cursor of Ada's, from the first page of an operation.
pub(crate) async fn minted(operation: &str) -> String {
    let page = StubServer::success(operation).send(&good(operation)).await;
    page.json()["next_cursor"].as_str().expect("the first page is not the last one").to_owned()
}
