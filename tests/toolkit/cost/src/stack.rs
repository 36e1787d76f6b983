//! The servers that are measured.

use std::future::pending;

use counterpart::server::{Service, serve};

use crate::listening::Server;
use crate::requests::BASE_PATH;
use crate::{Outcome, by_hand, generated, hyper_alone};

/// A server for `contracts/orders.yaml`.
#[derive(Debug, Clone, Copy, clap::ValueEnum)]
pub enum Stack {
    /// The generated service with `counterpart::server::serve`.
    Ours,
    /// Ours with health and metrics: the service of `counterpart init`, without its log.
    OursFromInit,
    /// The same for a document with a base path.
    OursWithBasePath,
    /// Ours in a router with a further route, and with metrics.
    OursInRouter,
    /// axum, serde_json and validation by hand.
    Baseline,
    /// The same with health and metrics.
    BaselineWithMetrics,
    /// hyper with a fixed response.
    Hyper,
}

impl Stack {
    pub fn start(self) -> Outcome<Server> {
        match self {
            Self::Ours => start_ours(generated::service()),
            Self::OursFromInit => start_ours_from_init(generated::service()),
            Self::OursWithBasePath => {
                start_ours_from_init(generated::service().with_base_paths([BASE_PATH]))
            }
            Self::OursInRouter => start_ours_in_router(),
            Self::Baseline => Server::start(by_hand::router()),
            Self::BaselineWithMetrics => {
                Server::start(by_hand::with_health_and_metrics(by_hand::router()))
            }
            Self::Hyper => Server::start_with(hyper_alone::serve),
        }
    }
}

/// Starts `counterpart::server::serve` with its defaults.
pub fn start_ours(service: Service) -> Outcome<Server> {
    // Without a future for the shutdown, the server would keep Ctrl-C from ending this program.
    Server::start_with(|listener| serve(listener, service).with_shutdown(pending()).into_future())
}

fn start_ours_from_init(service: Service) -> Outcome<Server> {
    Server::start_with(|listener| {
        let server = serve(listener, service).with_health("/healthz").with_metrics();
        server.with_shutdown(pending()).into_future()
    })
}

fn start_ours_in_router() -> Outcome<Server> {
    let router = axum::Router::from(generated::service())
        .route("/healthz", axum::routing::get(|| async { "ok" }));
    Server::start_with(|listener| {
        serve(listener, router).with_metrics().with_shutdown(pending()).into_future()
    })
}
