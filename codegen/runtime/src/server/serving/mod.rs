//! An HTTP server for production: the loop of connections around hyper, with its limits.
//!
//! hyper parses HTTP, and the generated service checks requests and calls handlers. `serve` is the
//! loop between them, and makes sure of four things:
//!
//! - Connections and memory are limited, and a request beyond a limit gets a response that the
//!   contract describes. A router needs `with_refusals_of` for that, and a header section far
//!   beyond its limit gets hyper's empty 431.
//! - A caller that stalls loses its connection, but one that only reads slowly does not.
//! - A handler that changes something runs to its end, even if its caller leaves.
//! - A shutdown takes a limited time, and a response that it cuts never looks complete.
//!
//! The HTTP servers of the systems use the same loop through `serve_connections`, with their own
//! signals, log and pages.
//!
//! # The way of a request
//!
//! 1. `acceptor.rs` takes a permit, accepts a connection, and runs the shutdown.
//! 2. `connection.rs` lets hyper read requests from `socket.rs`. For each, it checks the header
//!    section (`head.rs`), and marks a request beyond the limits, which gets a `refusal.rs`.
//! 3. `site.rs` calls the application with the request's `peer.rs`, and adds the pages of
//!    `metrics.rs` and `viewer.rs`.
//! 4. `work.rs` awaits the response, even if the caller of a change has left (`departure.rs`). It
//!    then writes the line of the log (`reply.rs`, `log.rs`).
//! 5. `response_body.rs` hands the body to hyper. `unsent.rs` follows its frames until they are
//!    written, and counts them against the memory budget.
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
//!
//! A handler that runs on after its caller has left still holds its connection's permit, unless its
//! operation's backlog counts it. Otherwise a caller could start any number of handlers by
//! connecting, sending and leaving.
//!
//! The service times the body of a request (`../content/receive.rs`), since it also runs on other
//! servers, which have no watchdog. It shares its timer with the client (`clock/peer_timeout.rs`).
//!
//! # Rules for a change
//!
//! - **Keep timers and locks out of a usual request.** For a new timeout, add a counter, and let
//!   the watchdog read it. `docs/measurements.md` shows how the instructions of a request are
//!   counted.
//! - **Refuse a change before its handler runs, or not at all.** A caller that gets 503 for
//!   overload may send its request again.
//! - **A cut response ends with an error**, in every version of HTTP.
//! - **A slow caller is no stalled one.** Time the pauses of a response, and never its whole
//!   length.
//!
//! The tests are in `codegen/runtime/tests/runtime/http`:
//!
//! | file | subject |
//! |---|---|
//! | `serving.rs` | connections, callers that leave, the shutdown and the pages |
//! | `crowds.rs`, `memory.rs`, `memory_cap.rs` | the budget, and the limit on open files |
//! | `progress.rs` | slow callers, and pauses of the server |
//! | `cut_responses.rs` | stalled callers, and responses that are cut |
//! | `hostile.rs` | malformed requests |
//! | `balancer.rs` | restarts behind nginx |

mod acceptor;
mod connection;
pub(super) mod departure;
mod head;
mod kernel_queue;
mod limits;
mod log;
mod metrics;
mod open_files;
mod peer;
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
pub(super) use peer::Peer;
pub use viewer::{DocsPage, ViewerFile};

use self::acceptor::accept_until;
use self::head::HeaderLimit;
use self::signals::Signals;
use self::site::{Docs, Health, Site};
use super::Service;
use super::routing::shortcut::{App, Servable};
use counterpart_core::guards::writes;
use std::pin::Pin;
use std::sync::Arc;
use std::{fmt, io};
use tokio::net::TcpListener;
use tokio::task::JoinSet;

type Boxed<T> = Pin<Box<dyn Future<Output = T> + Send>>;

/// The connections to the metrics port. They count among the application's open files.
const METRICS_CONNECTIONS: usize = 64;

/// Serves a [`Service`] or an [`axum::Router`] until SIGTERM or Ctrl-C.
///
/// ```no_run
/// # async fn run(service: counterpart::server::Service) -> std::io::Result<()> {
/// let listener = tokio::net::TcpListener::bind("0.0.0.0:8080").await?;
/// counterpart::server::serve(listener, service).await
/// # }
/// ```
///
/// - It supports HTTP/1.1, and HTTP/2 with prior knowledge. It doesn't terminate TLS.
/// - It closes slow or idle connections and limits buffering, as configured by
///   [`ConnectionLimits`].
/// - If the client disconnects, handlers for safe methods such as `GET` are dropped. All other
///   handlers [run to completion](Service#when-a-caller-leaves).
/// - Each request is logged at `INFO` level with its ID, operation, status and duration.
/// - On shutdown, event streams for safe methods are aborted immediately. Other requests have
///   [`shutdown_timeout`](ConnectionLimits::shutdown_timeout) to finish, unless a second signal
///   arrives. Clients see an aborted response as an error.
/// - Requests carry the [`ConnectInfo<SocketAddr>`](axum::extract::ConnectInfo) extension.
///
/// It fails only if it cannot listen for signals.
///
/// You bind the tokio `TcpListener` yourself, so you can use IPv6, an ephemeral port or a socket
/// passed by systemd.
///
/// To listen on several ports, call `serve` once per listener and await the results concurrently.
/// You can use clones of one service or different services. Each server has its own limits and
/// metrics.
pub fn serve(listener: TcpListener, app: impl Servable) -> Serve {
    let site = Site::new(App::new(app));
    Serve {
        listener,
        site,
        limits: ConnectionLimits::default(),
        shutdown: None,
        metrics_server: None,
    }
}

/// A server that runs when awaited. Created by [`serve`].
///
/// The built-in endpoints don't require authentication. The docs and metrics endpoints are
/// fallbacks for 404 responses, so your own routes take precedence.
///
/// These endpoints live outside your router, so its layers can't add headers to them. However,
/// `serve` only sends metrics and docs after the router has responded with 404, so a layer that
/// rejects requests blocks them too.
///
/// Health and metrics requests are logged like any other, with the operation set to `none`. There's
/// no setting to exclude individual paths.
///
/// The docs and metrics paths are fixed, and aren't affected by a base path or nesting prefix. To
/// keep the docs private, block them at your proxy, or only call `with_docs` in development. You can
/// also add a router layer that requires a password for them.
#[must_use = "a server runs when it is awaited"]
pub struct Serve {
    listener: TcpListener,
    site: Site,
    limits: ConnectionLimits,
    shutdown: Option<Boxed<()>>,
    /// Serves the metrics on their own port until it's dropped.
    metrics_server: Option<Boxed<()>>,
}

impl Serve {
    /// Replaces the default limits.
    pub fn with_limits(self, limits: ConnectionLimits) -> Self {
        Self { limits, ..self }
    }

    /// Uses this service's contract for the rejections sent when the server is overloaded or a
    /// request's headers are too large. You only need this if the service is inside a router,
    /// rather than passed directly to [`serve`].
    #[doc(alias = "with_rejections_of")]
    pub fn with_refusals_of(mut self, service: Service) -> Self {
        self.site.contract = Some(service);
        self
    }

    /// Serves an OpenAPI document at `/openapi.json`, and a viewer for it at `/docs`. Generated
    /// crates contain the document: `include_str!("../api/openapi.json")`.
    ///
    /// The viewer doesn't load anything from other hosts, and adds 2 MB to your binary.
    ///
    /// The viewer is Swagger UI, and isn't configurable. Its "Authorize" button accepts credentials
    /// for the document's `securitySchemes`, and forgets them when the page is reloaded. It uses
    /// relative links, so it works behind a reverse proxy that strips a prefix. There's no OAuth
    /// redirect page, so users can't log in through an identity provider. To use Redoc, Scalar or a
    /// different path, serve `api/openapi.json` and the viewer from your own routes.
    ///
    /// "Try it out" can only call the page's own origin, so the viewer lists those `servers` first.
    /// If there are none, it adds the first server's path under the page's directory: for
    /// `https://api.example.com/v1`, the page at `/shop/docs` calls `/shop/v1`.
    ///
    /// If you only generate part of a document, the other operations are left out of
    /// `openapi.json`. It still includes operations that the generator skipped or that respond
    /// with 501. To hide operations that you serve, remove them from the document you pass to
    /// `with_docs`.
    pub fn with_docs(mut self, document: &'static str) -> Self {
        self.site.docs = Some(Docs { document, find_page: DocsPage::find });
        self
    }

    /// Adds a health endpoint at the given path, such as `/healthz`. It responds to `GET` and
    /// `HEAD` with a 200 and the body `ok`.
    ///
    /// These requests bypass your application, so an operation such as `GET /{name}` can't cause a
    /// probe to fail. Like all requests, they're rejected while the server is overloaded.
    ///
    /// Only a `GET` operation with exactly this path takes precedence. For that to work when the
    /// service is inside a router, pass it to [`with_refusals_of`](Self::with_refusals_of).
    ///
    /// If the service has a base path or is nested under a prefix, include that in the probe's URL
    /// to reach the operation. A probe that omits the base path gets `ok` without running your
    /// handler. A probe that omits the prefix goes to your router, where a layer can reject it, and
    /// gets `ok` if the router responds with 404.
    pub fn with_health(mut self, path: impl Into<String>) -> Self {
        self.site.health = Some(Health::at(&path.into()));
        self
    }

    /// Adds a readiness endpoint at the given path, such as `/readyz`. It responds like the
    /// [health endpoint](Self::with_health) until shutdown begins, and with a 503 from then on.
    ///
    /// Point your load balancer's health check at it, and set a
    /// [`shutdown_delay`](ConnectionLimits::shutdown_delay) long enough for that check to fail.
    /// The server then gets no more requests by the time it closes its port:
    ///
    /// ```no_run
    /// use counterpart::server::{ConnectionLimits, Service, serve};
    ///
    /// # async fn run(listener: tokio::net::TcpListener, service: Service) -> std::io::Result<()> {
    /// let mut limits = ConnectionLimits::default();
    /// limits.shutdown_delay = std::time::Duration::from_secs(5);
    /// serve(listener, service).with_limits(limits).with_readiness("/readyz").await
    /// # }
    /// ```
    ///
    /// If the contract has a `GET` operation with exactly this path, for example to check a
    /// database, that operation responds until shutdown begins.
    #[doc(alias = "readyz")]
    pub fn with_readiness(mut self, path: impl Into<String>) -> Self {
        self.site.readiness = Some(Health::at(&path.into()));
        self
    }

    /// Serves per-operation request counts and durations for Prometheus, at `/metrics` on a port of
    /// their own. That port stays open until the shutdown is complete.
    ///
    /// `counterpart_http_requests_total` counts requests by operation, status and problem code.
    /// `counterpart_http_request_duration_seconds` is a per-operation histogram of the time taken
    /// to start responding, with buckets from 5 ms to 10 s. For your own routes and unknown paths,
    /// the operation is `none`.
    ///
    /// The names, labels and buckets are fixed. To change them, or to use OpenTelemetry metrics,
    /// record each request's operation in a layer instead.
    ///
    /// You can't add custom metrics to `/metrics`, so serve them separately.
    pub fn with_metrics_on(mut self, listener: TcpListener) -> Self {
        let site = Arc::new(Site::for_metrics(self.site.metrics.get_or_insert_default().clone()));
        let limits =
            ConnectionLimits { connections: METRICS_CONNECTIONS, ..ConnectionLimits::default() };
        let never = Box::pin(std::future::pending());
        self.metrics_server = Some(Box::pin(serve_site(listener, site, limits, never)));
        self
    }

    /// Like [`with_metrics_on`](Self::with_metrics_on), but serves `/metrics` on the API's port, to
    /// anyone who can reach it.
    pub fn with_metrics(mut self) -> Self {
        self.site.metrics_page = Some(self.site.metrics.get_or_insert_default().clone());
        self
    }

    /// Shuts down when the given future completes, leaving signal handling to you.
    #[doc(alias = "with_graceful_shutdown")]
    pub fn with_shutdown(self, shutdown: impl Future<Output = ()> + Send + 'static) -> Self {
        Self { shutdown: Some(Box::pin(shutdown)), ..self }
    }

    async fn run(mut self) -> io::Result<()> {
        // Dropping the set aborts its task.
        let mut tasks = JoinSet::new();
        if let Some(server) = self.metrics_server {
            tasks.spawn(server);
        }

        if self.site.contract.as_ref().is_some_and(|own| own.options().buffered_bytes.is_some()) {
            tracing::warn!(
                "`Options::buffered_bytes` has no effect under `serve`; set \
                 `ConnectionLimits::buffered_bytes` instead"
            );
        }

        self.site.prefer_declared_health();
        let site = Arc::new(self.site);
        let limits = open_files::fit(self.limits);
        if let Some(shutdown) = self.shutdown {
            serve_site(self.listener, site, limits, shutdown).await;
            return Ok(());
        }

        let mut signals = Signals::listen()?;
        let (stop, stopped) = tokio::sync::oneshot::channel();
        let first_signal = Box::pin(async { drop(stopped.await) });
        let second_signal = async {
            signals.next().await;
            let _ = stop.send(());
            signals.next().await;
        };
        tokio::select! {
            () = serve_site(self.listener, site, limits, first_signal) => {}
            () = second_signal => {
                let cut_writes = writes::unfinished();
                tracing::warn!(cut_writes, "second signal; closing connections");
            }
        }
        Ok(())
    }
}

/// Serves a site until `shutdown` completes and its requests have ended.
async fn serve_site(
    listener: TcpListener,
    site: Arc<Site>,
    limits: ConnectionLimits,
    shutdown: Boxed<()>,
) {
    let header_limit = HeaderLimit::accepted(&limits).with_margin();
    let responder = site.clone();
    let respond = move |request, peer| responder.clone().respond(request, peer);
    accept_until(listener, limits, header_limit, respond, site.fail_readiness_after(shutdown))
        .await;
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
