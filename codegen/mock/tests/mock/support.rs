//! Small documents, and requests to their mocks.

use std::net::SocketAddr;

use axum::body::{Body, to_bytes};
use counterpart_mock::{Mock, Server};
use http::{HeaderMap, Request};
use serde_json::Value;

pub(crate) const HEAD: &str = "openapi: 3.1.0\ninfo: { title: Pets, version: 1.0.0 }\n";

#[derive(Debug)]
pub(crate) struct Reply {
    pub(crate) status: u16,
    pub(crate) headers: HeaderMap,
    pub(crate) body: Vec<u8>,
}

impl Reply {
    pub(crate) async fn of(response: reqwest::Response) -> Self {
        let status = response.status().as_u16();
        let headers = response.headers().clone();
        Self { status, headers, body: response.bytes().await.unwrap().to_vec() }
    }

    pub(crate) fn text(&self) -> &str {
        std::str::from_utf8(&self.body).unwrap()
    }

    pub(crate) fn json(&self) -> Value {
        serde_json::from_slice(&self.body).unwrap()
    }

    pub(crate) fn notes(&self) -> Vec<&str> {
        self.headers.get_all("mock-note").iter().map(|note| note.to_str().unwrap()).collect()
    }

    /// Empty if the header is missing.
    pub(crate) fn header(&self, name: &str) -> &str {
        self.headers.get(name).map_or("", |value| value.to_str().unwrap())
    }
}

/// The mock of a document without its first two lines.
pub(crate) fn mock(document: &str) -> Mock {
    Mock::parse(&format!("{HEAD}{document}")).unwrap()
}

/// The mock of `GET /` with these responses.
pub(crate) fn responding(responses: &str) -> Mock {
    mock(&format!("paths: {{ /: {{ get: {{ responses: {{ {responses} }} }} }} }}"))
}

/// Sends a request that is written like `POST /pets\nName: value\n\nbody`.
pub(crate) async fn send(mock: &Mock, request: &str) -> Reply {
    let (head, body) = request.split_once("\n\n").unwrap_or((request, ""));
    let mut lines = head.lines();
    let (method, target) = lines.next().unwrap().split_once(' ').unwrap();
    let headers = lines.map(|line| line.split_once(": ").unwrap());
    let request = headers
        .fold(Request::builder().method(method).uri(target), |all, (name, value)| {
            all.header(name, value)
        });
    let (parts, body) =
        mock.respond(request.body(Body::from(body.to_owned())).unwrap()).await.into_parts();
    Reply {
        status: parts.status.as_u16(),
        headers: parts.headers,
        body: to_bytes(body, usize::MAX).await.unwrap().to_vec(),
    }
}

/// Serves until the runtime of the test ends.
pub(crate) async fn serve(server: Server) -> SocketAddr {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    tokio::spawn(server.run_until(listener, std::future::pending()));
    address
}

/// A client that talks to nothing but the address in its request.
pub(crate) fn client() -> reqwest::Client {
    reqwest::Client::builder()
        .no_proxy()
        .redirect(reqwest::redirect::Policy::none())
        .build()
        .unwrap()
}
