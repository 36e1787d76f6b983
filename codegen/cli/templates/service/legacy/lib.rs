//! The service `my-service`.

mod handlers;

use axum::routing::get;
use my_service_api::counterpart::server::Service;

/// Everything that handlers share, such as a pool of database connections.
///
/// It implements the traits of `my_service_api::server`, in the module `handlers`.
#[derive(Debug, Clone, Default)]
pub struct App {}

impl App {
    /// The operations of the contract. Tests call them without a network.
    pub fn into_service(self) -> Service {
        let api = my_service_api::server::Router { my_service_api: self };
        api.into_service()
    }

    /// The operations below the path of the first URL in the contract's `servers`, and `/healthz` for probes.
    pub fn into_router(self) -> axum::Router {
        axum::Router::from(self.into_service()).route("/healthz", get(|| async { "ok" }))
    }
}
