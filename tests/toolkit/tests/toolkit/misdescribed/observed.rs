//! From a client's error to a working call. Each row has a response that doesn't match
//! `repairs/observed.yaml`, and the result of a client with the overlay that `conform` writes.

use std::fmt::Display;

use axum::Router;
use axum::http::header::CONTENT_TYPE;
use axum::response::Redirect;
use axum::routing::get;
use counterpart::client::{TestDouble, Tolerance};
use counterpart::{Encode, Json, encode_to_string};

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    pub mod before {
        include!(concat!(env!("OUT_DIR"), "/observed-before/mod.rs"));
    }
    pub mod after {
        include!(concat!(env!("OUT_DIR"), "/observed-after/mod.rs"));
    }
}
use generated::{after, before};

/// What a call returns.
#[derive(Debug, PartialEq)]
enum Outcome {
    /// The whole body.
    Whole,
    /// The body without some of its properties.
    Part,
    /// An error that names the command for this operation.
    Advice,
    Error,
}
use Outcome::{Advice, Error, Part, Whole};

/// The path, the body, and the outcome without and with the overlay.
const ROWS: [(&str, &str, Outcome, Outcome); 7] = [
    ("/user", r#"{"id":1,"avatar":null}"#, Advice, Whole),
    ("/users", r#"[{"id":1,"avatar":"a.png"}]"#, Advice, Whole),
    ("/project", r#"{"id":1,"meta":{"title":"Acme"}}"#, Advice, Whole),
    ("/run", r#"{"input":[{"a":1}],"owners":["ann",{"id":2}],"ended":""}"#, Advice, Whole),
    ("/tasks", r#"{"tasks":[{"id":7,"title":"Label","total":0}]}"#, Part, Whole),
    ("/import", r#"{"task_count":1,"task_ids":[7]}"#, Part, Whole),
    ("/health", r#"{"error":"down"}"#, Error, Error),
];

/// Starts a server with the bodies of all rows, and returns its URL.
async fn serve() -> String {
    let site = ROWS.iter().fold(Router::new(), |site, &(path, body, ..)| {
        site.route(path, get(move || async move { ([(CONTENT_TYPE, "application/json")], body) }))
    });
    listen(site.route("/report", get(|| async { b"\x89PNG".as_slice() }))).await
}

async fn listen(site: Router) -> String {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let base = format!("http://{}", listener.local_addr().unwrap());
    println!("listening on {base}");
    tokio::spawn(axum::serve(listener, site).into_future());
    base
}

fn text(result: Result<impl Encode, impl Display>) -> Result<String, String> {
    result.map(|value| encode_to_string(&value)).map_err(|error| error.to_string())
}

/// Makes the call of each row.
macro_rules! results {
    ($client:expr) => {
        [
            text($client.get_user().await),
            text($client.list_users().await),
            text($client.get_project().await),
            text($client.get_run().await),
            text($client.list_tasks().await),
            text($client.get_import().await),
            text($client.get_health().await),
        ]
    };
}

fn outcome(path: &str, body: &str, result: &Result<String, String>) -> Outcome {
    let json = |text: &str| text.parse::<serde_json::Value>().unwrap();
    let advice = format!(
        "--write-overlay observed-observed-before.yaml --only 'GET {path}' --response response.txt`"
    );
    match result {
        Ok(value) if json(value) == json(body) => Whole,
        Ok(_) => Part,
        Err(error) if error.ends_with(&advice) => Advice,
        Err(error) => {
            assert!(!error.contains("overlay"), "{error}");
            Error
        }
    }
}

#[tokio::test]
async fn the_overlay_repairs_each_call_whose_error_advises_it() {
    let base = serve().await;
    let (old, new) = (before::client::Client::new(base.clone()), after::client::Client::new(base));
    let results = results!(old).into_iter().zip(results!(new));
    for ((path, body, without, with), (old, new)) in ROWS.into_iter().zip(results) {
        assert_eq!(outcome(path, body, &old), without, "{path}: {old:?}");
        assert_eq!(outcome(path, body, &new), with, "{path}: {new:?}");
    }
}

#[cfg(feature = "full")]
#[tokio::test]
async fn conform_writes_that_overlay() {
    use counterpart_conform::http::{Client, Document, Format, Options, Overlay, Plan, Report};

    let base = serve().await;
    let repairs = counterpart_test_support::root().join("tests/toolkit/repairs");
    let written = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("observed-overlay.yaml");
    let run = move || {
        std::fs::write(&written, "").unwrap();
        let (document, hints) = Document::open(repairs.join("observed.yaml")).unwrap();
        let overlay = Overlay::open(&written, &hints, &[]).unwrap();
        let client = Client::new(&base, Vec::new(), std::time::Duration::from_mins(1)).unwrap();
        let plan = Plan::new(Options::default()).hints(hints).record(&overlay);
        plan.check_server(&client, &document, &mut Report::new(Format::Json)).unwrap();
        overlay.write().unwrap();
        [written, repairs.join("observed-overlay.yaml")].map(std::fs::read_to_string)
    };
    let [found, expected] = tokio::task::spawn_blocking(run).await.unwrap();
    assert_eq!(found.unwrap(), expected.unwrap());
}

#[tokio::test]
async fn a_write_names_its_command_and_a_strict_client_gets_no_advice() {
    let service = TestDouble::default();
    let body: Json = r#"{"id":1,"meta":[]}"#.parse().unwrap();
    service.respond::<before::operations::PutProjectRequest>(200, &body);
    let client = before::client::Client::new(service);
    let project = || before::types::ProjectRequest::new(1);

    let error = text(client.put_project(project()).await).unwrap_err();
    assert!(error.contains(".yaml --only 'PUT /project' --response"), "{error}");
    assert!(!error.contains("--all"), "{error}");

    let strict = client.with_tolerance(Tolerance::Strict);
    let error = text(strict.put_project(project()).await).unwrap_err();
    assert!(error.ends_with("but is an array"), "{error}");
}

#[tokio::test]
async fn a_redirect_only_names_the_command_if_it_adds_a_slash() {
    for (location, has_advice) in [("/user/", true), ("/login/", false), ("/v2/user", false)] {
        let site = Router::new().route("/user", get(move || async move { Redirect::to(location) }));
        let client = before::client::Client::new(listen(site).await);
        let error = text(client.get_user().await).unwrap_err();
        assert_eq!(error.contains("--only 'GET /user'"), has_advice, "{error}");
    }
}

#[tokio::test]
async fn a_file_in_place_of_an_alias_of_json_names_its_repair() {
    let client = before::client::Client::new(serve().await);
    let error = text(client.get_report().await).unwrap_err();
    assert!(error.ends_with("--only 'GET /report' --response response.txt`"), "{error}");
}
