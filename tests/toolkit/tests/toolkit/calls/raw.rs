//! Requests that the contract does not describe.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::body::Bytes;
use axum::http::{Request, Response};
use counterpart::Body;
use counterpart::client::{Credential, ErrorKind, OAuth2, SendRaw, Transport, TransportFuture};

use super::kennel::prelude::*;

/// Keeps the requests, and responds with the given statuses. After the last one, it never responds.
struct Server {
    statuses: Mutex<VecDeque<u16>>,
    requests: Mutex<Vec<Request<Bytes>>>,
}

impl Transport for Server {
    fn send(&self, request: Request<Body>) -> TransportFuture<'_> {
        Box::pin(async {
            let (parts, body) = request.into_parts();
            let request = Request::from_parts(parts, body.bytes(100).await.unwrap());
            self.requests.lock().unwrap().push(request);

            let status = self.statuses.lock().unwrap().pop_front();
            let Some(status) = status else { return std::future::pending().await };
            let response = Response::builder().status(status).header("x-mood", "good");
            Ok(response.body(Body::from(r#"{"access_token":"t","token_type":"bearer"}"#)).unwrap())
        })
    }
}

fn server(statuses: &[u16]) -> Arc<Server> {
    let statuses = Mutex::new(statuses.iter().copied().collect());
    Arc::new(Server { statuses, requests: Mutex::default() })
}

fn get(uri: &str) -> Request<&'static str> {
    Request::get(uri).body("").unwrap()
}

#[tokio::test]
async fn a_raw_request_has_the_settings_of_the_client() {
    let server = server(&[207]);
    let client = Client::new(Arc::clone(&server))
        .with_token("token")
        .with_credential(Credential::query("key", "k"))
        .with_header("x-tenant", "acme")
        .with_header("x-zone", "client");
    let request = Request::builder().method("REPORT").uri("/a%2Fb/{c}?d=1");
    let request = request.header("x-zone", "north").header("x-zone", "south");
    let request = request.header("host", "other.example");
    let body = Body::from("woof").with_media_type("text/plain");
    assert_eq!(client.send_raw(request.body(body).unwrap()).await.unwrap().status(), 207);

    let sent = server.requests.lock().unwrap().remove(0);
    assert_eq!(format!("{} {}", sent.method(), sent.uri()), "REPORT /a%2Fb/{c}?d=1&key=k");
    let values = ["authorization", "x-tenant", "content-type"].map(|name| &sent.headers()[name]);
    assert_eq!(values, ["Bearer token", "acme", "text/plain"]);
    assert_eq!(Vec::from_iter(sent.headers().get_all("x-zone")), ["north", "south"]);
    assert_eq!(sent.headers().get("host"), None);
    assert_eq!(sent.body(), "woof");
}

#[tokio::test(start_paused = true)]
async fn any_status_is_a_response_and_only_harmless_requests_are_repeated() {
    for (method, statuses, expected) in [
        ("GET", [200, 500], 200),
        ("GET", [302, 200], 302),
        ("GET", [404, 200], 404),
        ("GET", [503, 200], 200),
        ("POST", [504, 200], 504),
    ] {
        let request = Request::builder().method(method).uri("/a").body("").unwrap();
        let response = Client::new(server(&statuses)).send_raw(request).await.unwrap();
        assert_eq!(response.status(), expected, "{method} {statuses:?}");
        assert_eq!(response.headers()["x-mood"], "good");
        assert!(response.into_body().bytes(100).await.unwrap().starts_with(b"{"));
    }
}

#[tokio::test(start_paused = true)]
async fn the_timeout_applies_and_the_error_hides_the_path() {
    let client = Client::new(server(&[])).with_timeout(Duration::from_secs(1)).without_repetition();
    let error = client.send_raw(get("/s3cret")).await.unwrap_err();
    assert_eq!(
        error.to_string(),
        "kennel: send_raw (GET /*) failed: the response did not arrive in time"
    );
}

#[tokio::test]
async fn a_token_is_requested_unless_the_request_has_its_own() {
    let (api, issuer) = (server(&[200, 200]), server(&[200]));
    let login = OAuth2::client_credentials("id", "secret").with_transport(Arc::clone(&issuer));
    let client = Client::new(Arc::clone(&api)).with_login(login);

    let own = Request::get("/a").header("authorization", "Own").body("").unwrap();
    client.send_raw(own).await.unwrap();
    assert!(issuer.requests.lock().unwrap().is_empty());
    client.send_raw(get("/a")).await.unwrap();

    let sent = api.requests.lock().unwrap();
    assert_eq!(
        sent.iter().map(|one| &one.headers()["authorization"]).collect::<Vec<_>>(),
        ["Own", "Bearer t"]
    );
}

#[tokio::test]
async fn nothing_is_sent_to_a_uri_that_can_name_another_server() {
    let server = server(&[200]);
    let client = Client::new(Arc::clone(&server)).with_token("token");
    for uri in [
        "https://other.example/a",
        "other.example",
        "//other.example/a",
        "/\\other.example",
        "*",
        "/a/../b",
        "/%2E./b",
    ] {
        let error = client.send_raw(get(uri)).await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::InvalidRequest, "{uri}");
        assert!(error.to_string().contains("must be a path"), "{error}");
    }
    assert!(server.requests.lock().unwrap().is_empty());
}

/// An operation and a method of an SDK are inherent methods, like these.
#[tokio::test]
async fn the_names_of_the_trait_are_not_reserved() {
    #[expect(non_local_definitions, clippy::unused_self, reason = "only the names matter")]
    impl Client {
        fn runtime_client(&self) -> &'static str {
            "own"
        }
    }

    let client = Client::new(server(&[204]));
    assert_eq!(client.runtime_client(), "own");
    assert_eq!(SendRaw::send_raw(&client, get("/")).await.unwrap().status(), 204);
}
