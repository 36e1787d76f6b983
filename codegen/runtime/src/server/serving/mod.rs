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
//!
//! A handler that runs on after its caller has left still holds its connection's permit. Otherwise
//! a caller could start any number of handlers by connecting, sending and leaving.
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
///
/// You bind tokio's `TcpListener` yourself, so it can have IPv6, a free port, or a socket from
/// systemd.
///
/// For several ports, call `serve` for each listener, with clones of one service or with different
/// ones, and await all calls together. Each has its own limits and metrics.
pub fn serve(listener: TcpListener, app: impl Into<axum::Router>) -> Serve {
    let (app, contract) = App::new(app);
    let site = Site { app, contract, health: None, docs: None, metrics: None };
    Serve { listener, site, limits: ConnectionLimits::default(), shutdown: None }
}

/// A server that runs when it is awaited. [`serve`] creates it.
///
/// Its pages are public. Those of the documentation and the metrics take the place of responses
/// with the status 404, so routes of the application have precedence.
///
/// The pages are outside of your router, and get no headers from a layer. But `serve` sends the
/// metrics and the documentation only after the router has responded with 404, so a layer that
/// refuses requests blocks them too.
///
/// Requests for the health page and the metrics are logged too, with the operation `none`. No
/// setting excludes single paths.
///
/// The paths of the documentation and the metrics are fixed, and lie outside a base path or the
/// prefix of a nested service. To keep them private, block them in your proxy, or call `with_docs`
/// only in development. A layer of the router can also require a password for these paths.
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
    ///
    /// It is Swagger UI, and has no settings. Its button "Authorize" takes the credentials of the
    /// document's `securitySchemes`, and forgets them when the page is reloaded. Its links are
    /// relative, so it also works behind a reverse proxy that removes a prefix. It has no page for
    /// OAuth's redirect, so it cannot log a user in at an identity provider. For Redoc, Scalar or
    /// another path, serve `api/openapi.json` and the viewer's page on routes of your own.
    ///
    /// If you generate only a part of a document, `openapi.json` lacks the other operations. It
    /// still shows those that the generator has skipped, and those that respond with 501. To hide
    /// operations that you serve, pass a document without them to `with_docs`.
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
    ///
    /// If the service is below a base path or nested under a prefix, the operation is too, so point
    /// the probe there. A probe without the base path gets `ok`, although your handler has not run.
    /// A probe without the prefix goes to your router, where a layer can refuse it, and gets that
    /// `ok` if the router responds with 404.
    pub fn with_health(mut self, path: impl Into<String>) -> Self {
        let path = format!("/{}", path.into().trim_start_matches('/'));
        self.site.health = Some(Health { path, is_declared: false });
        self
    }

    /// Serves `/metrics` for Prometheus, with the number and duration of requests by operation.
    ///
    /// The metric `counterpart_http_requests_total` counts requests by operation, status and
    /// problem code. `counterpart_http_request_duration_seconds` is a histogram of the time until
    /// the response begins, by operation, with buckets from 5 ms to 10 s. Routes of your own and
    /// unknown paths count as the operation `none`.
    ///
    /// Names, labels and buckets are fixed, and the metrics are on the port of the API. To change
    /// any of that, or to use OpenTelemetry's metrics, omit `with_metrics`, and record each
    /// request's operation in a layer.
    ///
    /// `/metrics` takes no metrics of yours, so serve those on a route with another path.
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
