//! Using a service as a transport: calls reach it without a network, and streams work as well.

use super::transport::{Transport, TransportFuture};
use crate::message::body::Body;
use crate::server::Service;

impl Transport for Service {
    fn send(&self, mut request: http::Request<Body>) -> TransportFuture<'_> {
        self.add_base_path(&mut request);
        let response = self.handle(request.map(axum::body::Body::new));
        Box::pin(async {
            let Ok(response) = response.await;
            Ok(response.map(Body::from_http))
        })
    }

    fn is_in_process(&self) -> bool {
        true
    }
}

impl Transport for axum::Router {
    fn send(&self, request: http::Request<Body>) -> TransportFuture<'_> {
        let mut router = self.clone();
        Box::pin(async move {
            let request = request.map(axum::body::Body::new);
            let Ok(response) = tower_service::Service::call(&mut router, request).await;
            Ok(response.map(Body::from_http))
        })
    }

    fn is_in_process(&self) -> bool {
        true
    }
}
