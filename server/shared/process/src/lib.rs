//! The life of a service process, for every system that is served over HTTP.
//!
//! A system brings its generated [`Service`](counterpart::server::Service) with handlers, and a
//! [`Probe`] that knows whether its database responds. This crate does the rest:
//!
//! | module or type | task |
//! |---|---|
//! | [`settings`] | reads settings from flags, variables and a file, and reports all mistakes at once |
//! | [`command`] | prints output and errors, and chooses the exit status |
//! | [`log`] | writes the log to standard error, as text or JSON |
//! | `traces` | with the feature of this name, exports traces over OTLP |
//! | [`HttpServer`] | accepts connections, enforces [`Limits`], logs and counts requests, drains on shutdown |
//! | [`Signals`] | waits for SIGTERM, SIGINT, SIGHUP and SIGUSR1 |
//! | [`cursor_keys`] | loads the keys of pagination cursors, and creates them on the first start |
//!
//! Besides the operations of the contract, an [`HttpServer`] responds to `/healthz`, `/readyz`,
//! `/metrics`, `/openapi.json`, `/openapi.yaml` and `/docs`.
//!
//! The `serve` command of a system is a short composition:
//!
//! ```no_run
//! use counterpart::server::Service;
//! use counterpart_process::{ApiDocument, Application, Failure, HttpServer, Limits, Metrics, Probe, Signal, Signals};
//!
//! struct NoDatabase;
//!
//! impl Probe for NoDatabase {
//!     async fn check_ready(&self) -> Result<(), &'static str> {
//!         Ok(())
//!     }
//!     async fn update_metrics(&self) {}
//! }
//!
//! async fn serve(service: Service) -> Result<(), Failure> {
//!     let mut signals = Signals::listen()?;
//!     let listener = tokio::net::TcpListener::bind("127.0.0.1:8080").await?;
//!     let server = HttpServer::start(listener, Application {
//!         service,
//!         document: ApiDocument::new(r#"{"openapi":"3.1.0"}"#)?,
//!         probe: NoDatabase,
//!         metrics: Metrics::new(|_| {}),
//!         limits: Limits::default(),
//!     });
//!     while signals.next().await != Signal::Stop {}
//!     server.drain().await;
//!     Ok(())
//! }
//! ```

pub mod command;
pub mod cursor_keys;
mod failure;
mod http;
pub mod log;
mod metrics;
mod open_files;
pub mod settings;
mod signals;
#[cfg(feature = "traces")]
pub mod traces;

pub use self::failure::{Failure, with_causes};
pub use self::http::{
    ApiDocument, Application, HttpServer, HttpServerBuilder, Limits, Operations, Probe,
    ProblemTypeBase,
};
pub use self::log::LogFormat;
pub use self::metrics::Metrics;
pub use self::open_files::allow_open_files;
pub use self::signals::{Signal, Signals};
