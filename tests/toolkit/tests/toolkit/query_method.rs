//! The `QUERY` operation in the generated code of `constructs/search.yaml`.

use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};

use axum::body::Body;
use axum::extract::Request;
use axum::middleware::{Next, from_fn};
use axum::response::IntoResponse;
use counterpart::server::{Call, Service};
use counterpart_test_support::components::soak_component;
use counterpart_test_support::programs::Program;
use counterpart_test_support::root;
use generated::client::Client;
use generated::operations::{
    CountBooksRequest, CountBooksResult, SearchBooksRequest, SearchBooksResult,
};
use generated::server::{Router, Search};
use generated::types::{Filter, Page};
use http::StatusCode;
use tokio::net::TcpListener;
use tower_service::Service as _;

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/search/mod.rs"));
}

struct Shelf;

impl Search for Shelf {
    async fn count_books(&self, _: Call, _: CountBooksRequest) -> CountBooksResult {
        Ok(3)
    }

    async fn search_books(&self, _: Call, request: SearchBooksRequest) -> SearchBooksResult {
        let Filter { prefix, after } = request.body;
        let mut titles = ["Dracula", "Dune", "Emma"].map(str::to_owned).into_iter();
        let next = titles.find(|title| title.starts_with(&prefix) && Some(title) > after.as_ref());
        Ok(Page { titles: Vec::from_iter(next.clone()), next })
    }
}

fn service() -> Service {
    Router { search: Shelf }.into_service()
}

/// Serves the application, and returns its URL.
async fn start(app: axum::Router) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(async move { axum::serve(listener, app).await });
    url
}

/// Reads all pages of a search from a server whose first response is a 503.
async fn check_client(url: &str) {
    let client = Client::new(url);
    let filter = Filter { prefix: "D".to_owned(), after: None };
    let titles = client.search_books(filter).items().collect_all().await.unwrap();
    assert_eq!(titles, ["Dracula", "Dune"]);
}

#[tokio::test]
async fn a_client_retries_and_paginates() {
    static IS_READY: AtomicBool = AtomicBool::new(false);
    let fail_once = from_fn(|request: Request, next: Next| async {
        if IS_READY.swap(true, Ordering::Relaxed) {
            next.run(request).await
        } else {
            StatusCode::SERVICE_UNAVAILABLE.into_response()
        }
    });
    check_client(&start(axum::Router::from(service()).layer(fail_once)).await).await;
}

#[tokio::test]
async fn a_server_validates_the_body_and_only_sends_allow_with_a_405() {
    let json = Some("application/json");
    for (method, media_type, body, status, allow) in [
        ("QUERY", json, r#"{"prefix":"D"}"#, 200, None),
        ("QUERY", json, r#"{"prefix":""}"#, 400, None),
        ("QUERY", Some("text/plain"), "D", 415, None),
        ("QUERY", None, r#"{"prefix":"D"}"#, 415, None),
        ("HEAD", None, "", 200, None),
        ("POST", json, "{}", 405, Some("GET, HEAD, QUERY")),
    ] {
        let request = Request::builder().method(method).uri("/books");
        let request = media_type.iter().fold(request, |all, one| all.header("content-type", *one));
        let request = request.body(Body::from(body)).unwrap();
        let response = axum::Router::from(service()).call(request).await.unwrap();

        let found = response.headers().get("allow").map(|value| value.to_str().unwrap());
        assert_eq!((response.status().as_u16(), found), (status, allow), "{method} {body}");
    }
}

#[tokio::test]
async fn a_client_calls_fastify() {
    let Some(package) = soak_component("COUNTERPART_FASTIFY") else { return };
    let mut node = Command::new("node");
    node.arg(root().join("tests/toolkit/callers/search_with_fastify.cjs")).arg(package);
    let mut server = Program::start(node.stdout(Stdio::piped()));
    check_client(&format!("http://{}", server.read_address().unwrap())).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_fetch_of_node_calls_a_server() {
    // Whoever has Fastify also has Node.js.
    let Some(_) = soak_component("COUNTERPART_FASTIFY") else { return };
    let script = r#"
        const headers = { "content-type": "application/json" };
        fetch(process.argv[1], { method: "QUERY", headers, body: '{"prefix":"E"}' })
            .then((response) => response.text())
            .then(console.log);"#;
    let url = start(service().into()).await + "/books";
    let output = Command::new("node").args(["-e", script, &url]).output().unwrap();
    let printed = String::from_utf8_lossy(&output.stdout);
    assert_eq!(printed.trim(), r#"{"titles":["Emma"],"next":"Emma"}"#, "{output:?}");
}
