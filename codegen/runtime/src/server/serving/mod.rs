//! An HTTP server for production.
//!
//! `acceptor.rs` and `connection.rs` are the loop, which knows nothing about contracts. [`serve`]
//! adds signals, a log line for each request, and optional pages.

mod acceptor;
mod connection;
mod head;
mod limits;
mod log;
mod metrics;
mod open_files;
mod outbox;
mod refusal;
mod reply;
mod rerun;
mod response_body;
mod signals;
mod site;
mod socket;
mod standstill;
mod ticker;
mod viewer;
mod work;

pub use acceptor::{Overloaded, serve_connections};
pub use limits::ConnectionLimits;
pub use log::{LoggedResponse, log_response};
pub use metrics::RequestMetrics;
pub use viewer::{DocsPage, ViewerFile};

use self::acceptor::accept_until;
use self::head::HeaderLimit;
use self::signals::Signals;
use self::site::{Docs, Site};
use super::Service;
use super::shortcut::App;
use std::pin::Pin;
use std::sync::Arc;
use std::{fmt, io};
use tokio::net::TcpListener;

type Boxed<T> = Pin<Box<dyn Future<Output = T> + Send>>;

/// Serves a [`Service`] or an [`axum::Router`] until SIGTERM or Ctrl-C.
///
/// ```no_run
/// # async fn run(service: counterpart::server::Service) -> std::io::Result<()> {
/// let listener = tokio::net::TcpListener::bind("0.0.0.0:8080").await?;
/// counterpart::server::serve(listener, service).await
/// # }
/// ```
///
/// - It speaks HTTP/1.1, and HTTP/2 with clients that begin with it. It does not terminate TLS.
/// - Connections that are slow or idle are closed, and buffers are limited, according to the
///   [`ConnectionLimits`].
/// - If a caller disconnects, the handler of a safe method such as `GET` is dropped. All others run
///   to their end.
/// - Each request is logged with its id, operation, status and duration, at the level `INFO`.
/// - At shutdown, the event streams of safe methods are cut at once, and other requests get
///   [`shutdown_timeout`](ConnectionLimits::shutdown_timeout). A second signal cuts them too. The
///   caller of a response that is cut sees an error.
/// - Requests have the extension [`ConnectInfo<SocketAddr>`](axum::extract::ConnectInfo).
///
/// It fails only if it cannot listen for signals.
pub fn serve(listener: TcpListener, app: impl Into<axum::Router>) -> Serve {
    let (app, contract) = App::new(app);
    let site = Site { app, contract, docs: None, metrics: None };
    Serve { listener, site, limits: ConnectionLimits::default(), shutdown: None }
}

/// A server that runs when it is awaited. [`serve`] creates it.
///
/// Its pages are public. They take the place of responses with the status 404, so routes of the
/// application have precedence.
#[must_use = "a server runs when it is awaited"]
pub struct Serve {
    listener: TcpListener,
    site: Site,
    limits: ConnectionLimits,
    shutdown: Option<Boxed<()>>,
}

impl Serve {
    /// Replaces the default limits.
    pub fn with_limits(self, limits: ConnectionLimits) -> Self {
        Self { limits, ..self }
    }

    /// Refuses requests during overload, and those with too large header sections, with the
    /// responses of this service's contract. A service that is passed to [`serve`] needs no such
    /// call, but one within a router does.
    pub fn with_refusals_of(mut self, service: Service) -> Self {
        self.site.contract = Some(service);
        self
    }

    /// Serves an OpenAPI document at `/openapi.json`, and a viewer for it at `/docs`. Generated
    /// crates contain the document: `include_str!("../api/openapi.json")`.
    ///
    /// The viewer loads nothing from other hosts, and adds 2 MB to the program.
    pub fn with_docs(mut self, document: &'static str) -> Self {
        self.site.docs = Some(Docs { document, find_page: DocsPage::find });
        self
    }

    /// Serves `/metrics` for Prometheus, with the number and duration of requests by operation.
    pub fn with_metrics(mut self) -> Self {
        self.site.metrics = Some(RequestMetrics::default());
        self
    }

    /// Shuts down when this future completes, and leaves signals to the program.
    pub fn with_shutdown(self, shutdown: impl Future<Output = ()> + Send + 'static) -> Self {
        Self { shutdown: Some(Box::pin(shutdown)), ..self }
    }

    async fn run(self) -> io::Result<()> {
        let site = Arc::new(self.site);
        let limits = open_files::fit(self.limits);
        let header_limit = HeaderLimit::accepted(&limits).with_margin();
        let respond = move |request, peer| site.clone().respond(request, peer);
        if let Some(shutdown) = self.shutdown {
            accept_until(self.listener, limits, header_limit, respond, shutdown).await;
            return Ok(());
        }
        let mut signals = Signals::listen()?;
        let (stop, stopped) = tokio::sync::oneshot::channel();
        let first_signal = async { drop(stopped.await) };
        let second_signal = async {
            signals.next().await;
            let _ = stop.send(());
            signals.next().await;
        };
        tokio::select! {
            () = accept_until(self.listener, limits, header_limit, respond, first_signal) => {}
            () = second_signal => tracing::warn!("second signal; closing connections"),
        }
        Ok(())
    }
}

impl IntoFuture for Serve {
    type Output = io::Result<()>;
    type IntoFuture = Boxed<io::Result<()>>;

    fn into_future(self) -> Self::IntoFuture {
        Box::pin(self.run())
    }
}

impl fmt::Debug for Serve {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Serve")
            .field("listener", &self.listener)
            .field("limits", &self.limits)
            .finish_non_exhaustive()
    }
}
