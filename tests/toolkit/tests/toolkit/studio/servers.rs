//! `servers` of paths and operations. The transports only record requests.
//!
//! Most tests use `v3`, whose `for_url` takes such transports. `v4` would connect to the hosts.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::sync::{Arc, Mutex};

use axum::http::{Request, Response};
use counterpart::Body;
use counterpart::client::{Transport, TransportFuture};

use super::v3::client::{Client, SERVER_EU_FILES_STUDIO_EXAMPLE};
use super::v3::operations::{ForUrlRequest, ListFilesRequest, UploadRequest};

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

    fn client(&self, base: &str) -> Client {
        // An operation has the name `for_url`.
        Client::for_url_(base, |url| self.transport(url))
    }

    /// Calls the operations with an absolute server, with the main server, and with a relative one.
    async fn destinations(&self, client: Client) -> Vec<String> {
        let client = client.with_key("secret");
        client.upload(&UploadRequest::default()).await.unwrap();
        client.list_files(&ListFilesRequest::default()).await.unwrap();
        client.for_url(&ForUrlRequest::default()).await.unwrap();
        std::mem::take(&mut *self.0.lock().unwrap())
    }
}

#[tokio::test]
async fn a_client_of_the_main_server_uses_the_servers_of_operations() {
    let log = Log::default();
    let expected = ["https://eu.files.studio.example", MAIN, "https://api.studio.example/v2"];
    assert_eq!(log.destinations(log.client(MAIN)).await, expected);
}

#[tokio::test]
async fn other_clients_stay_on_their_host() {
    let log = Log::default();
    let sandbox = "https://sandbox.studio.example/v1";
    assert_eq!(
        log.destinations(log.client(sandbox)).await,
        [sandbox, sandbox, "https://sandbox.studio.example/v2"]
    );
    assert_eq!(log.destinations(Client::new(log.transport(MAIN))).await, [MAIN; 3]);
}

#[tokio::test]
async fn a_server_can_be_replaced() {
    let log = Log::default();
    let client = log
        .client(MAIN)
        .with_server(SERVER_EU_FILES_STUDIO_EXAMPLE, log.transport("another region"));
    assert_eq!(
        log.destinations(client).await,
        ["another region", MAIN, "https://api.studio.example/v2"]
    );
}

#[tokio::test]
async fn a_client_from_a_url_resolves_relative_servers_and_stays_on_its_host() {
    use super::tolerant::client::{Client, SERVER_EU_FILES_STUDIO_EXAMPLE};

    let log = Log::default();
    let paths = log.clone();
    let site = axum::Router::new().fallback(async move |uri: http::Uri| {
        paths.0.lock().unwrap().push(uri.to_string());
        http::StatusCode::NO_CONTENT
    });
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let base = format!("http://{}/v1", listener.local_addr().unwrap());
    tokio::spawn(axum::serve(listener, site).into_future());

    let client = Client::new(base).with_key("secret");
    client.upload().await.unwrap();
    client.for_url().await.unwrap();
    let elsewhere = client.with_server(SERVER_EU_FILES_STUDIO_EXAMPLE, log.transport("elsewhere"));
    elsewhere.upload().await.unwrap();
    assert_eq!(*log.0.lock().unwrap(), ["/v1/files", "/v2/files", "elsewhere"]);
}
