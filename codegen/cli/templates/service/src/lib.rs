//! The `my-service` service.

mod handlers;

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
        // For existing clients that bend the contract, as with `?flag=True`, add `.tolerant()`.
        api.into_service()
    }
}
