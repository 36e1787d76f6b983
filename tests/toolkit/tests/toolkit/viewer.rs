//! The page `/docs` in Chromium.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::Path;
use std::process::Command;

use counterpart::server::serve;
use counterpart_test_support::components::component;
use tokio::net::TcpListener;

use crate::browser::ARGUMENTS;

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
        let page = render(&chromium, &format!("http://{address}/docs#/default/{operation}")).await;
        let descriptions = ["Own id.", "Shared id.", "Shared language."];
        assert_eq!(descriptions.map(|text| page.matches(text).count()), expected, "{operation}");
    }
}

/// Returns the HTML of a page after its scripts have run.
async fn render(chromium: &Path, url: &str) -> String {
    let profile = Path::new(env!("CARGO_TARGET_TMPDIR")).join("viewer-profile");
    let _ = std::fs::remove_dir_all(&profile);
    let mut command = Command::new(chromium);
    command.args(ARGUMENTS).arg(format!("--user-data-dir={}", profile.display()));
    command.args(["--virtual-time-budget=30000", "--dump-dom", url]);

    let output = tokio::task::spawn_blocking(move || command.output()).await.unwrap().unwrap();
    String::from_utf8(output.stdout).unwrap()
}
