//! The `my-service` service.

mod handlers;

use std::error::Error;
use std::time::Duration;

use my_service_api::grpc;
use my_service_api::grpc::tonic::service::Routes;
use my_service_api::grpc::tonic::transport::server::TcpIncoming;
use tokio::net::TcpListener;
use tonic_health::ServingStatus;
use tonic_health::server::HealthReporter;
use tonic_reflection::server::Builder;

/// Service names, used for health checks and reflection.
const SERVICES: &[&str] = &["shop.v1.Shop"];

/// Shared handler state, such as a database connection pool. Each service gets a clone.
///
/// The `handlers` module implements the `my_service_api` traits for this type.
#[derive(Debug, Clone, Default)]
pub struct App {}

/// Serves the contract's services, plus health checks and reflection.
#[derive(Debug)]
pub struct Server {
    routes: Routes,
    health: HealthReporter,
    shutdown_delay: Duration,
}

impl Server {
    pub async fn new(app: App) -> Result<Self, Box<dyn Error>> {
        let (health, health_service) = tonic_health::server::health_reporter();
        report(&health, ServingStatus::Serving).await;
        let routes = Routes::new(health_service)
            .add_service(my_service_api::shop::service(app.clone()))
            .add_service(reflection().build_v1()?)
            .add_service(reflection().build_v1alpha()?);
        Ok(Self { routes, health, shutdown_delay: Duration::ZERO })
    }

    /// Sets how long the server keeps accepting calls after it reports `NotServing`.
    ///
    /// This gives load balancers time to notice and stop sending traffic.
    pub fn with_shutdown_delay(mut self, delay: Duration) -> Self {
        self.shutdown_delay = delay;
        self
    }

    /// Returns an in-process transport for test clients.
    pub fn routes(&self) -> Routes {
        self.routes.clone()
    }

    /// Serves until `stop` completes and the shutdown delay has elapsed.
    ///
    /// In-flight calls then have up to `grace` to finish, since a stream might never end.
    pub async fn serve(
        self,
        listener: TcpListener,
        stop: impl Future<Output = ()>,
        grace: Duration,
    ) -> Result<(), Box<dyn Error>> {
        let stopping = tokio::sync::Notify::new();
        let connections = TcpIncoming::from(listener).with_nodelay(Some(true));
        // Without keepalive pings, a stream would hang forever if the client's network failed.
        let router = grpc::server()
            .http2_keepalive_interval(Some(Duration::from_secs(60)))
            .add_routes(self.routes);
        let deadline = async {
            stop.await;
            report(&self.health, ServingStatus::NotServing).await;
            tokio::time::sleep(self.shutdown_delay).await;
            end_watches(self.health).await;
            stopping.notify_one();
            tokio::time::sleep(grace).await;
        };
        tokio::select! {
            result = router.serve_with_incoming_shutdown(connections, stopping.notified()) => result?,
            () = deadline => tracing::warn!("stopping although calls are still running"),
        }
        Ok(())
    }
}

/// Sets the health status of each service and of the server as a whole (the empty name).
async fn report(health: &HealthReporter, status: ServingStatus) {
    for service in SERVICES.iter().chain(&[""]) {
        health.set_service_status(service, status).await;
    }
}

/// Closes `Health/Watch` streams, which would otherwise hold up shutdown.
async fn end_watches(mut health: HealthReporter) {
    for service in SERVICES.iter().chain(&[""]) {
        health.clear_service_status(service).await;
    }
}

/// Lets tools such as `grpcurl` call the services without the protos.
fn reflection() -> Builder<'static> {
    let builder = Builder::configure()
        // These descriptors let tools decode error details.
        .register_encoded_file_descriptor_set(tonic_types::pb::FILE_DESCRIPTOR_SET)
        .register_encoded_file_descriptor_set(tonic_health::pb::FILE_DESCRIPTOR_SET)
        .register_encoded_file_descriptor_set(tonic_reflection::pb::v1::FILE_DESCRIPTOR_SET)
        .register_encoded_file_descriptor_set(tonic_reflection::pb::v1alpha::FILE_DESCRIPTOR_SET)
        .register_encoded_file_descriptor_set(my_service_api::FILE_DESCRIPTOR_SET)
        .with_service_name("grpc.health.v1.Health")
        .with_service_name("grpc.reflection.v1.ServerReflection")
        .with_service_name("grpc.reflection.v1alpha.ServerReflection");
    SERVICES.iter().copied().fold(builder, Builder::with_service_name)
}
