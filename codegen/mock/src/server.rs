//! A mock on a socket, with CORS, a log and reloading.

use std::sync::{Arc, Mutex, mpsc};
use std::{fmt, io, thread};

use axum::body::Body;
use axum::response::IntoResponse;
use counterpart::server::{Serve, serve};
use counterpart_diagnostic::render::escape;
use http::{Request, Response, StatusCode};
use tokio::net::TcpListener;

use crate::cors::{Access, AllowedOrigin, is_trusted_host};
use crate::mock::{Mock, Outcome, authority};
use crate::statics::lock;
use crate::watch::watch;

/// The stack of the main thread, on which the first version was read.
const STACK: usize = 8 << 20;

/// Serves a [`Mock`] over HTTP, and reloads it when its files change.
pub struct Server {
    mock: Mutex<Arc<Mock>>,
    origins: Vec<AllowedOrigin>,
    /// Whether only this machine can connect. It is set at the start.
    is_on_loopback: bool,
    report: Box<dyn Fn(Event<'_>) + Send + Sync>,
}

/// An entry of the log. `Display` writes it, and escapes text from callers and documents.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub enum Event<'a> {
    /// A response is about to be sent.
    #[non_exhaustive]
    Response {
        /// The method of the request.
        method: &'a str,
        /// The path of the request. The query is omitted, because it can contain credentials.
        path: &'a str,
        /// The status code.
        status: u16,
        /// The id of the operation.
        operation: Option<&'a str>,
        /// The code of the problem.
        code: Option<&'a str>,
        /// The reason for a rejection, or remarks about replaced examples.
        notes: &'a [String],
    },
    /// The files have changed, and this version is served from now on.
    Reloaded(&'a Mock),
    /// The files have changed, and have these errors. The previous version is still served.
    ReloadFailed(&'a str),
}

impl Server {
    /// Creates a server that logs nothing, and that only pages on this machine may call.
    pub fn new(mock: Mock) -> Self {
        Self {
            mock: Mutex::new(Arc::new(mock)),
            origins: Vec::new(),
            is_on_loopback: false,
            report: Box::new(|_| ()),
        }
    }

    /// Lets pages of further origins call the mock.
    #[must_use]
    pub fn with_origins(self, origins: Vec<AllowedOrigin>) -> Self {
        Self { origins, ..self }
    }

    /// Sets the function that receives the log.
    #[must_use]
    pub fn on_event(self, report: impl Fn(Event<'_>) + Send + Sync + 'static) -> Self {
        Self { report: Box::new(report), ..self }
    }

    /// Serves on the current thread until SIGTERM or Ctrl-C. It must not be called within a runtime
    /// of tokio.
    pub fn run(self, listener: std::net::TcpListener) -> io::Result<()> {
        listener.set_nonblocking(true)?;
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        runtime.block_on(async {
            let (serving, _watching) = self.start(TcpListener::from_std(listener)?)?;
            serving.await
        })
    }

    /// Serves until a future completes, and leaves signals to the program.
    ///
    /// In an asynchronous test, bind a `TcpListener` of tokio to port 0, and spawn
    /// `Server::new(mock).run_until(listener, std::future::pending())`.
    pub async fn run_until(
        self,
        listener: TcpListener,
        end: impl Future<Output = ()> + Send + 'static,
    ) -> io::Result<()> {
        let (serving, _watching) = self.start(listener)?;
        serving.with_shutdown(end).await
    }

    /// The files are watched until the sender is dropped.
    fn start(self, listener: TcpListener) -> io::Result<(Serve, mpsc::Sender<()>)> {
        let refusals = lock(&self.mock).refusals();
        let source = lock(&self.mock).source.clone();
        let is_on_loopback = listener.local_addr()?.ip().to_canonical().is_loopback();
        let server = Arc::new(Self { is_on_loopback, ..self });
        let (watching, stop) = mpsc::channel();
        if let Some((input, stamps)) = source {
            let server = server.clone();
            thread::Builder::new()
                .stack_size(STACK)
                .spawn(move || watch(&input, stamps, &stop, |mock| server.replace(mock)))?;
        }
        let respond = move |request: Request<Body>| async move { server.respond(request).await };
        let router = axum::Router::new().fallback(respond);
        Ok((serve(listener, router).with_refusals_of(refusals), watching))
    }

    fn replace(&self, mock: Result<Mock, String>) {
        let previous = lock(&self.mock).clone();
        match mock.and_then(|mock| mock.succeeding(&previous)).map(Arc::new) {
            Ok(mock) => {
                *lock(&self.mock) = mock.clone();
                (self.report)(Event::Reloaded(&mock));
            }
            Err(errors) => (self.report)(Event::ReloadFailed(&errors)),
        }
    }

    async fn respond(&self, mut request: Request<Body>) -> Response<Body> {
        let method = request.method().clone();
        let target = request.uri().clone();
        let access = Access::of(request.headers(), &self.origins);
        access.vouch_for(&mut request);
        let mock = lock(&self.mock).clone();
        let own = access.preflight(&request).or_else(|| self.refuse_foreign_page(&mock, &request));
        let mut response = match own {
            Some(response) => response,
            None => mock.respond(request).await,
        };
        access.add_headers(response.headers_mut());
        let Outcome { operation, code, mut notes } =
            response.extensions_mut().remove().unwrap_or_default();
        notes.extend(access.note());
        (self.report)(Event::Response {
            method: method.as_str(),
            path: target.path(),
            status: response.status().as_u16(),
            operation: operation.as_deref(),
            code: code.as_deref(),
            notes: &notes,
        });
        response
    }

    /// Keeps the document from sites that point their name at this machine. Operations respond
    /// under any name, since a proxy may pass on its own.
    fn refuse_foreign_page(&self, mock: &Mock, request: &Request<Body>) -> Option<Response<Body>> {
        let is_page = mock.is_page(request.method(), request.uri().path());
        let is_trusted = match authority(request) {
            Some(authority) => is_trusted_host(authority.host(), &self.origins),
            None => !request.headers().contains_key(http::header::HOST),
        };
        if !self.is_on_loopback || !is_page || is_trusted {
            return None;
        }

        let note = "the document is only served on `localhost`, loopback addresses and hosts \
                    listed in `--allow-origin`";
        let mut response = (StatusCode::FORBIDDEN, note).into_response();
        response
            .extensions_mut()
            .insert(Outcome { notes: vec![note.to_owned()], ..Outcome::default() });
        Some(response)
    }
}

impl fmt::Debug for Server {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Server")
            .field("mock", &self.mock)
            .field("origins", &self.origins)
            .finish_non_exhaustive()
    }
}

impl fmt::Display for Event<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Response { method, path, status, operation, code, notes } => {
                write!(f, "{status} {method} {}", escape(path))?;
                operation
                    .iter()
                    .chain(code)
                    .try_for_each(|name| write!(f, "  {}", escape(name)))?;
                notes.iter().try_for_each(|note| write!(f, "\n    note: {}", escape(note)))
            }
            Self::Reloaded(mock) => write!(f, "reloaded {mock}"),
            Self::ReloadFailed(errors) => {
                write!(f, "{errors}\nthe document is invalid; still serving the previous version")
            }
        }
    }
}
