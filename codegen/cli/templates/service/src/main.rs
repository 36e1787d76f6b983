//! Serves the API. Set `ADDRESS` to change the listen address (default: `127.0.0.1:8080`).

use my_service_api::counterpart::server::serve;
use tokio::net::TcpListener;

#[tokio::main]
async fn main() -> std::io::Result<()> {
    tracing_subscriber::fmt::init();
    let address = std::env::var("ADDRESS").unwrap_or_else(|_| "127.0.0.1:8080".to_owned());
    let listener = TcpListener::bind(address).await?;
    println!("listening on http://{}", listener.local_addr()?);

    let service = my_service::App::default().into_service();

    // Runs until SIGTERM or Ctrl-C. The endpoints added here don't require authentication.
    // For custom layers or routes, serve an `axum::Router` built from a clone of the service, and
    // add `.with_refusals_of(service)` so that overload responses still match the contract.
    // Behind a load balancer, add `.with_limits(ConnectionLimits::behind_balancer())` to avoid
    // dropping requests when a connection closes. Import that type from the same module as `serve`.
    serve(listener, service)
        .with_health("/healthz")
        .with_docs(include_str!("../api/openapi.json"))
        .with_metrics()
        .await
}
