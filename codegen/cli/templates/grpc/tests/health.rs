//! Tests the health service that probes use.

use my_service::{App, Server};
use tonic_health::pb::HealthCheckRequest;
use tonic_health::pb::health_check_response::ServingStatus;
use tonic_health::pb::health_client::HealthClient;

#[tokio::test]
async fn the_server_is_healthy() {
    let server = Server::new(App::default()).await.unwrap();
    let response = HealthClient::new(server.routes()).check(HealthCheckRequest::default()).await.unwrap();
    assert_eq!(response.get_ref().status(), ServingStatus::Serving);
}
