//! A to-do page in Chromium calls the mock from another origin.

use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use axum::response::Html;
use axum::routing::{get, post};
use counterpart_mock::Server;
use counterpart_test_support::components::component;
use counterpart_test_support::programs::Program;
use serde_json::{Value, json};
use tokio::net::TcpListener;

use super::todos;
use crate::support::serve;

/// The browser sends no requests of its own, and can reach no other host.
const ARGUMENTS: [&str; 10] = [
    "--headless",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--no-proxy-server",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
];

#[tokio::test]
async fn a_page_in_chromium_adds_renames_lists_and_deletes_items() {
    let Some(chromium) = component("COUNTERPART_CHROMIUM") else { return };
    let mock = serve(Server::new(todos())).await;

    let (sender, mut reports) = tokio::sync::mpsc::unbounded_channel();
    let site = axum::Router::new()
        .route("/", get(Html(include_str!("todos.html"))))
        .route("/report", post(async move |report: String| sender.send(report).unwrap()));
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}/?port={}", listener.local_addr().unwrap(), mock.port());
    tokio::spawn(
        counterpart::server::serve(listener, site)
            .with_shutdown(std::future::pending())
            .into_future(),
    );

    let profile = Path::new(env!("CARGO_TARGET_TMPDIR")).join("mock-profile");
    let _ = std::fs::remove_dir_all(&profile);
    let mut command = Command::new(chromium);
    command.args(ARGUMENTS).arg(format!("--user-data-dir={}", profile.display())).arg(url);
    let _browser = Program::start(command.stdout(Stdio::null()).stderr(Stdio::null()));

    let report = tokio::time::timeout(Duration::from_mins(5), reports.recv()).await;
    let report: Value = report.unwrap().unwrap().parse().unwrap();
    let other = "Grüße <b>";
    assert_eq!(
        report,
        json!([[], ["Buy milk"], ["Buy milk", other], ["Buy tea", other], [other], 404, []])
    );
}
