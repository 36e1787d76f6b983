//! Serves the page that its argument names, a generated API, and tokens. It prints the page's report and ends.

use std::io::Write;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use api::counterpart::server::{Call, Caller, Failure, SecurityRequirement, Token, Unauthenticated};
use api::operations::*;
use api::server::{Api, Authenticator, Credentials, Router};
use axum::http::StatusCode;
use axum::response::{Html, IntoResponse, Redirect, Response};
use axum::routing::{get, post, put};

/// A page that never reports must not block the tests.
const PATIENCE: Duration = Duration::from_mins(5);

#[derive(Clone)]
struct Notes;

impl Authenticator for Notes {
    async fn authenticate(
        &self,
        sent: Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        match sent.login.as_ref().map(Token::reveal) {
            Some("issued") => Ok(Caller::new("program", "page").with_scopes(["notes"])),
            _ => Err(Unauthenticated::new("unknown token").into()),
        }
    }
}

impl Api for Notes {
    async fn put_note(&self, _: Call, request: PutNoteRequest) -> PutNoteResult {
        let mut note = request.body;
        match request.id.as_str() {
            "missing" => return Err(PutNoteError::NotFound.into()),
            "slow" => std::future::pending().await,
            id => note.text = format!("{id}: {}", note.text),
        }
        Ok(note)
    }

    async fn echo(&self, _: Call, request: EchoRequest) -> EchoResult {
        Ok(request.body.bytes(1 << 20).await.unwrap().into())
    }
}

async fn token() -> impl IntoResponse {
    ([("content-type", "application/json")], r#"{"access_token":"issued","token_type":"Bearer","expires_in":3600}"#)
}

async fn packed() -> impl IntoResponse {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(br#"{"text":"unpacked","written":"2026-01-01T00:00:00Z"}"#).unwrap();
    ([("content-type", "application/json"), ("content-encoding", "gzip")], encoder.finish().unwrap())
}

/// The date in `Retry-After` makes the client read the system clock.
async fn busy() -> Response {
    static WAS_CALLED: AtomicBool = AtomicBool::new(false);
    if WAS_CALLED.swap(true, Ordering::Relaxed) {
        return Redirect::temporary("/api/notes/later").into_response();
    }
    (StatusCode::SERVICE_UNAVAILABLE, [("retry-after", "Sun, 06 Nov 1994 08:49:37 GMT")]).into_response()
}

async fn report(text: String) {
    println!("{text}");
    std::process::exit(0);
}

#[tokio::main(flavor = "current_thread")]
async fn main() {
    let mut bindings = wasm_bindgen_cli_support::Bindgen::new();
    bindings.input_path(std::env::args().nth(1).unwrap()).web(true).unwrap().demangle(false);
    let mut page = bindings.generate_output().unwrap();
    let (script, module) = (page.js().to_owned(), page.wasm_mut().emit_wasm());

    let router = axum::Router::new()
        .route("/", get(Html(include_str!("index.html"))))
        .route("/page.js", get(([("content-type", "text/javascript")], script)))
        .route("/page.wasm", get(([("content-type", "application/wasm")], module)))
        .route("/report", post(report))
        .route("/token", post(token))
        .route("/api/notes/packed", put(packed))
        .route("/api/notes/moved", put(Redirect::temporary("/api/notes/elsewhere")))
        .route("/api/notes/busy", put(busy))
        .nest_service("/api", Router::shared(Notes).into_service());
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    println!("listening on http://{}", listener.local_addr().unwrap());
    let _ = tokio::time::timeout(PATIENCE, axum::serve(listener, router)).await;
    println!("the page has not reported");
}
