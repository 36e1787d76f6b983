//! The page `/docs` in Chromium.

use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use axum::http::Uri;
use axum::response::{Html, IntoResponse};
use axum::routing::{get, post};
use counterpart::server::{DocsPage, serve};
use counterpart_test_support::components::component;
use counterpart_test_support::programs::Program;
use serde_json::{Value, json};
use tokio::net::TcpListener;

/// The path has two parameters, of which one is a reference. `get` replaces `id`.
const DOCUMENT: &str = r##"{
  "openapi": "3.2.0",
  "info": { "title": "Pets", "version": "1.0.0" },
  "paths": {
    "/pets/{id}": {
      "parameters": [
        { "name": "id", "in": "path", "required": true, "description": "Shared id.", "schema": { "type": "string" } },
        { "$ref": "#/components/parameters/Language" }
      ],
      "get": {
        "operationId": "GetPet",
        "parameters": [
          { "name": "id", "in": "path", "required": true, "description": "Own id.", "schema": { "type": "integer" } }
        ],
        "responses": { "204": { "description": "Found." } }
      },
      "query": { "operationId": "QueryPet", "responses": { "204": { "description": "Found." } } }
    }
  },
  "components": {
    "parameters": {
      "Language": { "name": "language", "in": "query", "description": "Shared language.", "schema": { "type": "string" } }
    }
  }
}"##;

#[tokio::test]
async fn an_operation_shows_the_parameters_of_its_path_unless_it_replaces_them() {
    let Some(chromium) = component("COUNTERPART_CHROMIUM") else { return };
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let server = serve(listener, axum::Router::new()).with_docs(DOCUMENT);
    tokio::spawn(server.with_shutdown(std::future::pending()).into_future());

    for (operation, expected) in [("GetPet", [1, 0, 1]), ("QueryPet", [0, 1, 1])] {
        let url = format!("http://{address}/docs#/default/{operation}");
        let page = render(browser(&chromium, "parameters"), &url).await;
        let descriptions = ["Own id.", "Shared id.", "Shared language."];
        assert_eq!(descriptions.map(|text| page.matches(text).count()), expected, "{operation}");
    }
}

#[tokio::test]
async fn a_document_without_paths_shows_its_webhooks() {
    const WEBHOOKS: &str = r#"{
      "openapi": "3.1.0",
      "info": { "title": "Pets", "version": "1.0.0" },
      "webhooks": { "petAdded": { "post": { "summary": "A pet has arrived." } } }
    }"#;
    let Some(chromium) = component("COUNTERPART_CHROMIUM") else { return };
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}/docs", listener.local_addr().unwrap());
    println!("serving {url}");
    let server = serve(listener, axum::Router::new()).with_docs(WEBHOOKS);
    tokio::spawn(server.with_shutdown(std::future::pending()).into_future());

    assert!(render(browser(&chromium, "webhooks"), &url).await.contains("A pet has arrived."));
}

#[tokio::test]
async fn try_it_out_calls_the_service_that_served_the_page() {
    let Some(chromium) = component("COUNTERPART_CHROMIUM") else { return };
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let other_listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let [own, other] = [&listener, &other_listener].map(|one| one.local_addr().unwrap());
    println!("listening on {own} and {other}");

    // Each case has the page's directory, the servers of the document and of its operation, and the
    // path that the service must see.
    let elsewhere = json!({ "url": format!("http://{other}/v1/") });
    let variables = json!({ "host": { "default": other }, "version": { "default": "v3" } });
    let templated = json!({ "url": "http://{host}/{version}", "variables": variables });
    let root = json!({ "root": { "default": format!("http://{other}/api") } });
    let uploads = json!([{ "url": format!("http://{other}/uploads") }]);
    let cases = [
        ("", json!([elsewhere]), json!([]), "/v1/ping"),
        ("/a", json!([elsewhere, { "url": "/v2" }]), json!([]), "/v2/ping"),
        ("/b", json!([elsewhere, { "url": format!("http://{own}/v2") }]), json!([]), "/v2/ping"),
        ("/c", json!([templated, elsewhere]), json!([]), "/c/v3/ping"),
        ("/d", json!([{ "url": "{root}/v1", "variables": root }]), json!([]), "/d/api/v1/ping"),
        ("/e", json!([{ "url": other }]), json!([]), "/e/ping"),
        ("/f", json!([elsewhere]), uploads, "/f/v1/ping"),
    ];
    let sites = cases
        .clone()
        .map(|(directory, servers, own, _)| (directory, ping_document(&servers, &own)));

    let (sender, mut reports) = tokio::sync::mpsc::unbounded_channel();
    let app = axum::Router::new()
        .route("/driver", get(Html(include_str!("try_it_out.html"))))
        .route("/report", post(async move |report: String| sender.send(report).unwrap()))
        .fallback(async move |uri: Uri| {
            let page = sites.iter().find_map(|(directory, document)| {
                Some(DocsPage::find(uri.path().strip_prefix(directory)?)?.response(document))
            });
            page.unwrap_or_else(|| uri.path().to_owned().into_response())
        });
    tokio::spawn(serve(listener, app).with_shutdown(std::future::pending()).into_future());

    let query = cases.each_ref().map(|(directory, ..)| format!("page={directory}/docs")).join("&");
    let mut command = browser(&chromium, "try-it-out");
    command.arg(format!("http://{own}/driver?{query}"));
    let _browser = Program::start(command.stdout(Stdio::null()).stderr(Stdio::null()));

    let report = tokio::time::timeout(Duration::from_mins(5), reports.recv()).await;
    assert_eq!(report.unwrap().unwrap(), cases.map(|(.., path)| path).join("\n"));
}

fn ping_document(servers: &Value, own_servers: &Value) -> &'static str {
    let responses = json!({ "200": { "description": "The request's path." } });
    let mut operation = json!({ "operationId": "Ping", "responses": responses });
    if own_servers != &json!([]) {
        operation["servers"] = own_servers.clone();
    }
    let document = json!({
        "openapi": "3.1.0",
        "info": { "title": "Ping", "version": "1.0.0" },
        "servers": servers,
        "paths": { "/ping": { "get": operation } },
    });
    document.to_string().leak()
}

/// Prepares a browser with an empty profile of this name.
fn browser(chromium: &Path, profile: &str) -> Command {
    let profile = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("viewer-{profile}"));
    counterpart_test_support::chromium::browser(chromium, &profile)
}

/// Returns the HTML of a page after its scripts have run.
async fn render(mut command: Command, url: &str) -> String {
    command.args(["--virtual-time-budget=30000", "--dump-dom", url]);

    let output = tokio::task::spawn_blocking(move || command.output()).await.unwrap().unwrap();
    String::from_utf8(output.stdout).unwrap()
}
