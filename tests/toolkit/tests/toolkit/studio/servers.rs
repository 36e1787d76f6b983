//! `servers` of paths and operations. The transports only record requests.

use std::sync::{Arc, Mutex};

use axum::http::{Request, Response};
use counterpart::Body;
use counterpart::client::{Transport, TransportFuture};

use super::tolerant::client::{Client, SERVER_EU_FILES_STUDIO_EXAMPLE};

const MAIN: &str = "https://api.studio.example/v1";

/// The base URLs of the transports that have received a request.
#[derive(Clone, Default)]
struct Log(Arc<Mutex<Vec<String>>>);

struct Recorder {
    base: String,
    log: Log,
}

impl Transport for Recorder {
    fn send(&self, request: Request<Body>) -> TransportFuture<'_> {
        assert_eq!(request.headers()["x-key"], "secret");
        self.log.0.lock().unwrap().push(self.base.clone());
        Box::pin(async { Ok(Response::builder().status(204).body(Body::empty()).unwrap()) })
    }
}

impl Log {
    fn transport(&self, base: impl Into<String>) -> Recorder {
        Recorder { base: base.into(), log: self.clone() }
    }

    /// Calls the operations with an absolute server, with the main server, and with a relative one.
    async fn destinations(&self, client: Client) -> Vec<String> {
        let client = client.with_key("secret");
        client.upload().await.unwrap();
        client.list_files().await.unwrap();
        client.delete_files().await.unwrap();
        std::mem::take(&mut *self.0.lock().unwrap())
    }
}

/// Such a client would connect to the document's hosts, so this reads its constructor. The runtime
/// tests which URLs it selects with these arguments.
#[test]
fn a_client_of_the_main_server_knows_the_servers_of_operations() {
    let code = include_str!(concat!(env!("OUT_DIR"), "/listener/client.rs"));
    let arguments = format!("(server, {MAIN:?}, &[SERVER_V2, SERVER_EU_FILES_STUDIO_EXAMPLE])");
    assert!(code.contains(&arguments), "{code}");
    assert_eq!(SERVER_EU_FILES_STUDIO_EXAMPLE.url(), "https://eu.files.studio.example");
}

#[tokio::test]
async fn a_client_from_a_transport_sends_everything_through_it() {
    let log = Log::default();
    assert_eq!(log.destinations(Client::new(log.transport(MAIN))).await, [MAIN; 3]);
}

#[tokio::test]
async fn a_server_can_be_replaced() {
    let log = Log::default();
    let client = Client::new(log.transport(MAIN))
        .with_server(SERVER_EU_FILES_STUDIO_EXAMPLE, log.transport("another region"));
    assert_eq!(log.destinations(client).await, ["another region", MAIN, MAIN]);
}

#[tokio::test]
async fn a_client_from_a_url_resolves_relative_servers_and_stays_on_its_host() {
    let log = Log::default();
    let paths = log.clone();
    let site = axum::Router::new().fallback(async move |uri: http::Uri| {
        paths.0.lock().unwrap().push(uri.to_string());
        http::StatusCode::NO_CONTENT
    });
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let base = format!("http://{}/v1", listener.local_addr().unwrap());
    tokio::spawn(axum::serve(listener, site).into_future());

    let client = Client::new(base);
    assert_eq!(log.destinations(client.clone()).await, ["/v1/files", "/v1/files", "/v2/files"]);

    let elsewhere = client.with_server(SERVER_EU_FILES_STUDIO_EXAMPLE, log.transport("elsewhere"));
    assert_eq!(log.destinations(elsewhere).await, ["elsewhere", "/v1/files", "/v2/files"]);
}
