//! Pages in Chromium call the mock.

use std::path::Path;
use std::process::Stdio;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::Request;
use axum::response::Html;
use axum::routing::{get, post};
use counterpart_mock::{Mock, Server};
use counterpart_test_support::chromium::browser;
use counterpart_test_support::components::component;
use counterpart_test_support::programs::Program;
use serde_json::{Value, json};
use tokio::net::TcpListener;

use crate::state::todos;
use crate::support::serve;

#[tokio::test]
async fn a_page_in_chromium_adds_renames_lists_and_deletes_items() {
    let Some(chromium) = component("COUNTERPART_CHROMIUM") else { return };
    let mock = serve(Server::new(todos())).await;

    let page = include_str!("todos.html");
    let other = "Grüße <b>";
    assert_eq!(
        report(&chromium, page, Router::new(), &format!("port={}", mock.port())).await,
        json!([[], ["Buy milk"], ["Buy milk", other], ["Buy tea", other], [other], 404, []])
    );
}

#[tokio::test]
async fn the_docs_page_authorizes_every_scheme() {
    let Some(chromium) = component("COUNTERPART_CHROMIUM") else { return };
    let flow = json!({ "tokenUrl": "https://id.invalid/token", "scopes": {} });
    let schemes = json!({
        "oauth": { "type": "oauth2", "flows": { "clientCredentials": flow } },
        "oidc": { "type": "openIdConnect", "openIdConnectUrl": "https://id.invalid" },
        "cookie": { "type": "apiKey", "in": "cookie", "name": "session" },
        "digest": { "type": "http", "scheme": "digest" },
        "key": { "type": "apiKey", "in": "header", "name": "X-Key" },
    });
    let mut document = json!({
        "openapi": "3.1.0",
        "info": { "title": "Schemes", "version": "1.0.0" },
        "components": { "securitySchemes": schemes },
    });
    for name in schemes.as_object().unwrap().keys() {
        document["paths"][format!("/{name}")]["get"] = json!({
            "operationId": name,
            "security": [{ name: [] }],
            "responses": { "204": { "description": "Admitted." } },
        });
    }
    let mock = Arc::new(Mock::parse(&document.to_string()).unwrap());
    let site = Router::new().fallback(async move |request: Request| mock.respond(request).await);

    let statuses = report(&chromium, include_str!("authorize.html"), site, "").await;
    let names = schemes.as_object().unwrap().keys();
    assert_eq!(statuses, names.map(|name| (name, "204")).collect::<Value>());
}

/// Adds a page to a site, opens it, and returns what it posts to `/report`.
async fn report(chromium: &Path, page: &'static str, site: Router, query: &str) -> Value {
    let (sender, mut reports) = tokio::sync::mpsc::unbounded_channel();
    let site = site
        .route("/", get(Html(page)))
        .route("/report", post(async move |report: String| sender.send(report).unwrap()));
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}/?{query}", listener.local_addr().unwrap());
    println!("serving {url}");
    tokio::spawn(
        counterpart::server::serve(listener, site)
            .with_shutdown(std::future::pending())
            .into_future(),
    );

    let test = std::thread::current().name().unwrap().replace("::", "-");
    let profile = Path::new(env!("CARGO_TARGET_TMPDIR")).join(test);
    let mut command = browser(chromium, &profile);
    command.arg(url);
    let _browser = Program::start(command.stdout(Stdio::null()).stderr(Stdio::null()));

    let report = tokio::time::timeout(Duration::from_mins(5), reports.recv()).await;
    report.unwrap().unwrap().parse().unwrap()
}
