//! A server for one target.
//!
//! `openapi`, `standard` and `strict` implement the three contracts. Their handlers only adapt the
//! types, and leave the rest to `journal`.

mod journal;
mod openapi;
mod standard;
mod strict;

use std::net::SocketAddr;
use std::time::Duration;

use counterpart::server::{ConnectionLimits, serve};
use counterpart_grpc::serving::Lifecycle;
use counterpart_grpc::standard as grpc;
use futures_util::FutureExt as _;
use tokio::net::TcpListener;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;
use tonic::service::Routes;
use tonic_web::GrpcWebLayer;

pub(crate) use self::journal::{Journal, PANIC_MESSAGE, Plan};
use crate::call::Call;
use crate::client::{Client, Outcome};
use crate::generated::protos::REST_BINDINGS;
use crate::way::{Host, Target, Way};

pub(crate) const TRUSTED_ORIGIN: &str = "https://app.example";

/// Each way applies the settings that it has.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Settings {
    /// Always set, since services without a budget of their own share one.
    pub(crate) buffered_bytes: usize,
    pub(crate) decoded_limit: usize,
    /// The limit for a body or a message.
    pub(crate) size_limit: usize,
    pub(crate) body_timeout: Duration,
    pub(crate) deadline: Option<Duration>,
    pub(crate) connections: usize,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            buffered_bytes: 512 << 20,
            decoded_limit: 128 << 20,
            size_limit: 4 << 20,
            body_timeout: Duration::from_mins(3),
            deadline: None,
            connections: 10_000,
        }
    }
}

pub(crate) struct Server {
    pub(crate) target: Target,
    pub(crate) address: SocketAddr,
    pub(crate) journal: Journal,
    stop: oneshot::Sender<()>,
    /// It ends where a program would exit.
    program: JoinHandle<()>,
}

impl Server {
    pub(crate) async fn start(target: Target, settings: Settings) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        let journal = Journal::default();
        let (stop, stopped) = oneshot::channel();

        let program = Program { target, settings, journal: journal.clone() };
        let program = tokio::spawn(program.run(listener, stopped.map(drop)));
        Self { target, address, journal, stop, program }
    }

    pub(crate) async fn connect(&self) -> Client {
        Client::connect(self.target, self.address).await
    }

    /// Makes a call on a new connection.
    pub(crate) async fn call(&self, call: &Call) -> Outcome {
        self.connect().await.call(call).await
    }

    /// Begins a graceful shutdown, and returns the task that ends when it's complete.
    pub(crate) fn shut_down(self) -> JoinHandle<()> {
        self.stop.send(()).unwrap();
        self.program
    }
}

/// The `main` function of a service, as the guide writes it for each host.
struct Program {
    target: Target,
    settings: Settings,
    journal: Journal,
}

impl Program {
    async fn run(self, listener: TcpListener, stop: impl Future<Output = ()> + Send + 'static) {
        match self.target.host {
            Host::Serve => {
                let mut limits = ConnectionLimits::default();
                limits.buffered_bytes = self.settings.buffered_bytes;
                limits.connections = self.settings.connections;
                let service = openapi::service(self.journal, self.settings);
                let server = serve(listener, service).with_limits(limits).with_health("/healthz");
                server.with_shutdown(stop).await.unwrap();
            }
            // axum speaks HTTP/2 without its feature for that, since `serve` enables it in hyper.
            Host::Axum => {
                let service = openapi::service(self.journal, self.settings);
                let health = axum::routing::get(async || "ok");
                let app = axum::Router::from(service).route("/healthz", health);
                axum::serve(listener, app).with_graceful_shutdown(stop).await.unwrap();
                counterpart::server::wait_for_writes().await;
            }
            // These two have no `Lifecycle`, whose layer would hide what the services let through.
            Host::Tonic => {
                let router = grpc::server().accept_http1(true).add_routes(self.routes());
                router.serve_with_incoming_shutdown(grpc::incoming(listener), stop).await.unwrap();
                grpc::wait_for_writes().await;
            }
            Host::TonicWithWebLayer => {
                let mut builder = grpc::server().accept_http1(true).layer(GrpcWebLayer::new());
                let router = builder.add_routes(self.routes());
                router.serve_with_incoming_shutdown(grpc::incoming(listener), stop).await.unwrap();
                grpc::wait_for_writes().await;
            }
            Host::RestServer => {
                let services = self.routes();
                let mut builder = grpc::rest::server(REST_BINDINGS)
                    .body_timeout(self.settings.body_timeout)
                    .trusted_origins([TRUSTED_ORIGIN]);
                if self.target.way == Way::Connect {
                    builder = builder.accept_connect();
                }
                let router = Lifecycle::new(&services).await.attach(builder).add_routes(services);
                router.serve_with_incoming_shutdown(grpc::incoming(listener), stop).await.unwrap();
                grpc::wait_for_writes().await;
            }
        }
    }

    fn routes(&self) -> Routes {
        let (_, health) = tonic_health::server::health_reporter();
        let routes = if self.target.way == Way::Strict { strict::routes } else { standard::routes };
        routes(self.journal.clone(), self.settings).add_service(health)
    }
}
