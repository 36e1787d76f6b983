//! The `my-service` service.

mod handlers;
mod service_list;

use std::error::Error;
use std::time::Duration;

use my_service_api::counterpart_grpc::serving::Lifecycle;
use my_service_api::grpc;
use my_service_api::grpc::tonic::service::Routes;
use tokio::net::TcpListener;
use tonic_health::ServingStatus;
use tonic_health::server::HealthReporter;
use tonic_reflection::server::Builder;

use crate::service_list::Services;

/// The health and reflection services, which run alongside the contract's services.
const BUILT_IN: [&str; 3] = [
    "grpc.health.v1.Health",
    "grpc.reflection.v1.ServerReflection",
    "grpc.reflection.v1alpha.ServerReflection",
];

/// The size limit for their messages. They need no credentials, and are outside the memory budget.
const BUILT_IN_MESSAGE_SIZE: usize = 16 << 10;

/// Shared handler state, such as a database connection pool. Each service gets a clone.
///
/// The `handlers` module implements the `my_service_api` traits for this type.
#[derive(Debug, Clone, Default)]
pub struct App {}

/// Serves the contract's services, plus health checks, reflection and metrics.
#[derive(Debug)]
pub struct Server {
    routes: Routes,
    names: Vec<&'static str>,
    health: HealthReporter,
    shutdown_delay: Duration,
    metrics_listener: Option<TcpListener>,
}

impl Server {
    pub async fn new(app: App) -> Result<Self, Box<dyn Error>> {
        // Add new services here. Each one needs its own `.authenticate(…)` to require credentials.
        let Services { routes, names } = Services::default()
            .add_service(my_service_api::shop::service(app.clone()));

        let (health, health_service) = tonic_health::server::health_reporter();
        report(&health, &names, ServingStatus::Serving).await;
        let routes = routes
            .add_service(health_service.max_decoding_message_size(BUILT_IN_MESSAGE_SIZE))
            .add_service(reflection(&names).build_v1()?.max_decoding_message_size(BUILT_IN_MESSAGE_SIZE))
            .add_service(reflection(&names).build_v1alpha()?.max_decoding_message_size(BUILT_IN_MESSAGE_SIZE));
        Ok(Self { routes, names, health, shutdown_delay: Duration::ZERO, metrics_listener: None })
    }

    /// Returns true if a service is registered under this fully qualified name.
    pub fn has_service(&self, name: &str) -> bool {
        self.names.contains(&name) || BUILT_IN.contains(&name)
    }

    /// Sets how long the server keeps accepting calls after it reports `NotServing`.
    ///
    /// This gives load balancers time to notice and stop sending traffic.
    pub fn with_shutdown_delay(mut self, delay: Duration) -> Self {
        self.shutdown_delay = delay;
        self
    }

    /// Serves Prometheus metrics at `/metrics` on this listener, which API callers shouldn't reach.
    pub fn with_metrics_on(mut self, listener: TcpListener) -> Self {
        self.metrics_listener = Some(listener);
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
        let metrics = grpc::RequestMetrics::default();
        if let Some(listener) = self.metrics_listener {
            tokio::spawn(metrics.clone().serve(listener));
        }

        let stopping = tokio::sync::Notify::new();
        let connections = grpc::incoming(listener);
        // Serve `/healthz` and `/readyz` without authentication, and raise the limit on open files.
        let lifecycle = Lifecycle::new(&self.routes).await;
        // Without keepalive pings, a stream would hang forever if the client's network failed.
        let router = lifecycle.attach(grpc::server())
            .http2_keepalive_interval(Some(Duration::from_secs(60)))
            // Each call takes some memory outside the budget. A client queues any further calls.
            .max_concurrent_streams(8192)
            .layer(metrics)
            .add_routes(self.routes);
        let serving = async {
            let result = router.serve_with_incoming_shutdown(connections, stopping.notified()).await;
            // A write keeps running after its caller has gone.
            grpc::wait_for_writes().await;
            result
        };
        let deadline = async {
            stop.await;
            lifecycle.begin_shutdown();
            report(&self.health, &self.names, ServingStatus::NotServing).await;
            tokio::time::sleep(self.shutdown_delay).await;
            end_watches(self.health, &self.names).await;
            stopping.notify_one();
            tokio::time::sleep(grace).await;
        };
        tokio::select! {
            result = serving => result?,
            () = deadline => {
                let cut_writes = grpc::unfinished_writes();
                tracing::warn!(cut_writes, "shutdown timed out while calls are still running");
            }
        }
        Ok(())
    }
}

/// Sets the health status of each service and of the server as a whole (the empty name).
async fn report(health: &HealthReporter, names: &[&str], status: ServingStatus) {
    for service in names.iter().chain(&[""]) {
        health.set_service_status(service, status).await;
    }
}

/// Closes `Health/Watch` streams, which would otherwise hold up shutdown.
async fn end_watches(mut health: HealthReporter, names: &[&str]) {
    for service in names.iter().chain(&[""]) {
        health.clear_service_status(service).await;
    }
}

/// Lets tools such as `grpcurl` call the services without a copy of the `.proto` files.
fn reflection(names: &[&str]) -> Builder<'static> {
    let builder = Builder::configure()
        // These descriptors let tools decode error details.
        .register_encoded_file_descriptor_set(tonic_types::pb::FILE_DESCRIPTOR_SET)
        .register_encoded_file_descriptor_set(tonic_health::pb::FILE_DESCRIPTOR_SET)
        .register_encoded_file_descriptor_set(tonic_reflection::pb::v1::FILE_DESCRIPTOR_SET)
        .register_encoded_file_descriptor_set(tonic_reflection::pb::v1alpha::FILE_DESCRIPTOR_SET)
        .register_encoded_file_descriptor_set(my_service_api::FILE_DESCRIPTOR_SET);
    BUILT_IN.iter().chain(names).copied().fold(builder, Builder::with_service_name)
}
