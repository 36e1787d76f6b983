//! The web application: a list of notes.
//!
//! The provider runs it if the setting `command` is missing. Its data is the file `site/notes.txt`.
//! `GET /` shows the notes under the setting `title`, by default `Notes`. `POST /notes` adds one,
//! and needs the password or a token from `credentials ENVIRONMENT application` as bearer token.
//! `GET /health` tells whether the application works. It keeps running during a backup.

use std::fs::{File, OpenOptions};
use std::io::{self, Write};
use std::net::Ipv4Addr;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, SystemTime};

use axum::Router;
use axum::extract::{Request, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::middleware::{Next, from_fn};
use axum::response::Response;
use axum::routing::{get, post};
use counterpart_plugin_sdk::Timestamp;
use tokio::net::TcpListener;
use tokio::time::sleep;

use crate::process::Process;
use crate::site::{Site, SiteSettings, Token, read, write};

/// The first argument of the program that runs the application. The second one is the folder of its
/// files.
pub const COMMAND: &str = "application";

const MAX_NOTE: usize = 1000;

/// Runs the application until its process is stopped.
pub fn run(folder: PathBuf) -> ExitCode {
    run_with(serve(Site { folder }))
}

/// The body of `main`. An error becomes the last line of the log.
pub(crate) fn run_with(work: impl Future<Output = io::Result<()>>) -> ExitCode {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    match runtime.and_then(|runtime| runtime.block_on(work)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            log(&format!("error: {error}"));
            ExitCode::FAILURE
        }
    }
}

async fn serve(site: Site) -> io::Result<()> {
    // Locked until the process ends.
    let _lock = lock(&site).await?;
    let settings: SiteSettings = read(&site.settings())?.ok_or(io::ErrorKind::NotFound)?;
    let listener = listen(&settings, site.last_process()?).await?;
    let process =
        Process { id: Some(std::process::id().cast_signed()), port: listener.local_addr()?.port() };
    let router = Router::new()
        .route("/", get(notes))
        .route("/health", get(health))
        .route("/notes", post(add_note))
        .with_state((site.clone(), settings))
        .layer(from_fn(log_request));
    write(&site.process(), &process)?;
    axum::serve(listener, router).await
}

/// The provider tests the lock now and then, but only for a moment.
pub(crate) async fn lock(site: &Site) -> io::Result<File> {
    let lock = File::create(site.lock())?;
    for _ in 0..1000 {
        if lock.try_lock().is_ok() {
            return Ok(lock);
        }
        sleep(Duration::from_millis(10)).await;
    }
    Err(io::Error::other("the application is running already"))
}

/// Without a port in the settings, the application keeps its last one if it is still free.
async fn listen(settings: &SiteSettings, last: Process) -> io::Result<TcpListener> {
    let listener =
        TcpListener::bind((Ipv4Addr::LOCALHOST, settings.port.unwrap_or(last.port))).await;
    match listener {
        Err(_) if settings.port.is_none() => TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await,
        Err(error) => Err(io::Error::new(
            error.kind(),
            format!("port {}: {error}", settings.port.unwrap_or_default()),
        )),
        listener => listener,
    }
}

type Context = State<(Site, SiteSettings)>;

async fn notes(State((site, settings)): Context) -> Result<String, StatusCode> {
    let notes =
        std::fs::read_to_string(site.database()).map_err(|_| StatusCode::INTERNAL_SERVER_ERROR)?;
    Ok(format!("{}\n\n{notes}", settings.title))
}

async fn health(State((site, _)): Context) -> StatusCode {
    if site.database().is_file() { StatusCode::OK } else { StatusCode::SERVICE_UNAVAILABLE }
}

async fn add_note(
    State((site, settings)): Context,
    headers: HeaderMap,
    note: String,
) -> StatusCode {
    let token = headers
        .get(header::AUTHORIZATION)
        .and_then(|value| value.to_str().ok()?.strip_prefix("Bearer "));
    let mut tokens: Vec<Token> = read(&site.tokens()).ok().flatten().unwrap_or_default();
    tokens.push(settings.password);
    if !token.is_some_and(|text| tokens.iter().any(|token| token.matches(text))) {
        return StatusCode::UNAUTHORIZED;
    }
    if note.is_empty() || note.len() > MAX_NOTE || note.contains(['\n', '\r']) {
        return StatusCode::BAD_REQUEST;
    }
    // A single call, so that a backup never contains half a note.
    let added = OpenOptions::new().append(true).open(site.database()).and_then(|mut database| {
        database.write_all(format!("{note}\n").as_bytes())?;
        database.sync_data()
    });
    if added.is_ok() { StatusCode::CREATED } else { StatusCode::INTERNAL_SERVER_ERROR }
}

async fn log_request(request: Request, next: Next) -> Response {
    let called = format!("{} {}", request.method(), request.uri().path());
    let response = next.run(request).await;
    log(&format!("{called} {}", response.status().as_u16()));
    response
}

/// Writes a line to the log, which begins with the time.
pub(crate) fn log(text: &str) {
    // A single call, so that a reader that follows the log never finds half a line.
    let _ = io::stderr()
        .write_all(format!("{} {text}\n", Timestamp::from(SystemTime::now())).as_bytes());
}
