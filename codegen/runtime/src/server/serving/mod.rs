//! An HTTP server for production: the loop of connections around hyper, with its limits.
//!
//! # The way of a request
//!
//! 1. `acceptor.rs` takes a permit, accepts a connection, and runs the shutdown.
//! 2. `connection.rs` lets hyper read requests from `socket.rs`. For each, it checks the header
//!    section (`head.rs`), and marks a request beyond the limits, which gets a `refusal.rs`.
//! 3. `site.rs` calls the application, and adds the pages of `metrics.rs` and `viewer.rs`.
//! 4. `work.rs` awaits the response, even if the caller of a change has left. It then writes the
//!    line of the log (`reply.rs`, `log.rs`).
//! 5. `response_body.rs` hands the body to hyper. `unsent.rs` follows its frames until they are
//!    written, and counts them against the memory of `../budget.rs`.
//!
//! Only `site.rs` and `refusal.rs` call a service. `limits.rs` has the settings, and
//! `open_files.rs` and `signals.rs` talk to the operating system. `rerun.rs` only saves CPU time.
//!
//! # How a stalled connection ends
//!
//! Each connection has a watchdog (`watchdog.rs`), which compares a few counters at intervals.
//! `kernel_queue.rs` makes sure that they move when a caller reads slowly.
//!
//! | the caller | limit | noticed in | result |
//! |---|---|---|---|
//! | sends no complete header section | `header_timeout`, later `idle_timeout` | watchdog | close |
//! | does not read, so the socket is full | `send_timeout` | watchdog | close |
//! | does not read one stream of HTTP/2 | `send_timeout` | watchdog | reset |
//! | is slow to send the body of a request | `body_timeout` of the service | `../content/receive.rs` | 408 |
//! | has vanished, with HTTP/2 | `send_timeout` after a `ping.rs` | the kernel | close |
//!
//! `body_timeout` limits the whole arrival of a body, but only the pauses of streams and uploads,
//! which `message/body/watch.rs` times. After a timeout without a request, the connection ends in
//! order and without a response. That takes a further `GRACE`, or up to ten `send_timeout`s while a
//! caller with HTTP/2 still reads. After `send_timeout`, the response is cut. Before it closes
//! after a complete response, the socket discards what the caller still sends, until that pauses
//! for `LINGER`. A pause of the server uses up none of these times.
//!
//! Under overload, two constants of the watchdog shorten the settings. A connection beyond the
//! limit has `OVERLOAD_TIMEOUT` for its header section, and a response beyond the budget may stall
//! for `OVERDRAFT_TIMEOUT`.
//!
//! For example, a caller requests 20 MB and reads nothing. The response becomes one `UnsentFrame`,
//! which holds 20 MB of the budget. hyper writes until the socket is full. The watchdog then sees
//! the same blocked write at each check, and after `send_timeout` it drops the connection, which
//! frees the frame. With HTTP/2, the window of the stream may close before the socket is full. The
//! watchdog then sees that the frame does not advance, and resets only its stream. That is too late
//! for a response of at most 65,535 bytes, whose end hyper has already seen, so the connection is
//! dropped then too.

mod acceptor;
mod connection;
mod head;
mod kernel_queue;
mod limits;
mod log;
mod metrics;
mod open_files;
mod ping;
mod refusal;
mod reply;
mod rerun;
mod response_body;
mod signals;
mod site;
mod socket;
mod unsent;
mod viewer;
mod watchdog;
mod work;

pub use acceptor::{Overloaded, serve_connections};
pub use limits::ConnectionLimits;
pub use log::{LoggedResponse, log_response};
pub use metrics::RequestMetrics;
pub use viewer::{DocsPage, ViewerFile};

use self::acceptor::accept_until;
use self::head::HeaderLimit;
use self::signals::Signals;
use self::site::{Docs, Health, Site};
use super::Service;
use super::routing::shortcut::App;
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
    let site = Site { app, contract, health: None, docs: None, metrics: None };
    Serve { listener, site, limits: ConnectionLimits::default(), shutdown: None }
}

/// A server that runs when it is awaited. [`serve`] creates it.
///
/// Its pages are public. Those of the documentation and the metrics take the place of responses
/// with the status 404, so routes of the application have precedence.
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

    /// Responds to `GET` and `HEAD` of this path, such as `/healthz`, with 200 and the text `ok`.
    ///
    /// The application does not see these requests, so that an operation such as `GET /{name}`
    /// cannot fail a probe. Like all requests, they are refused while the server is overloaded.
    ///
    /// Only a `GET` operation with exactly this path takes precedence. In a router, that needs
    /// [`with_refusals_of`](Self::with_refusals_of), which names the service.
    pub fn with_health(mut self, path: impl Into<String>) -> Self {
        let path = format!("/{}", path.into().trim_start_matches('/'));
        self.site.health = Some(Health { path, is_declared: false });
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

    async fn run(mut self) -> io::Result<()> {
        self.site.prefer_declared_health();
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
