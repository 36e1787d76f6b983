//! The `my-service` service.

mod handlers;

use axum::routing::get;
use my_service_api::counterpart::server::Service;

/// Shared handler state, such as a database connection pool.
///
/// The `handlers` module implements the `my_service_api::server` traits for this type.
#[derive(Debug, Clone, Default)]
pub struct App {}

impl App {
    /// Builds the service for the contract's operations. Tests can call it in-process.
    pub fn into_service(self) -> Service {
        let api = my_service_api::server::Router { my_service_api: self };
        api.into_service()
    }

    /// Mounts the service at the path of the contract's first server URL, and adds `/healthz`.
    pub fn into_router(self) -> axum::Router {
        axum::Router::from(self.into_service()).route("/healthz", get(|| async { "ok" }))
    }
}
