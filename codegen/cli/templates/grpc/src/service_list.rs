//! Registers services and records their names for health checks and reflection.

use std::convert::Infallible;

use my_service_api::grpc::tonic::body::Body;
use my_service_api::grpc::tonic::codegen::{Body as HttpBody, Bytes, Service, StdError, http};
use my_service_api::grpc::tonic::server::NamedService;
use my_service_api::grpc::tonic::service::Routes;

#[derive(Debug, Default)]
pub(crate) struct Services {
    pub(crate) routes: Routes,
    pub(crate) names: Vec<&'static str>,
}

impl Services {
    /// Adds a generated service, or any other tonic service.
    pub(crate) fn add_service<S, B>(mut self, service: S) -> Self
    where
        S: Service<http::Request<Body>, Response = http::Response<B>, Error = Infallible>,
        S: NamedService + Clone + Send + Sync + 'static,
        S::Future: Send + 'static,
        B: HttpBody<Data = Bytes, Error: Into<StdError>> + Send + 'static,
    {
        self.routes = self.routes.add_service(service);
        self.names.push(S::NAME);
        self
    }
}
