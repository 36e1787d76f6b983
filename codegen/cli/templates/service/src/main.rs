//! Serves the API at the address in the environment variable `ADDRESS`, by default `127.0.0.1:8080`.

use my_service_api::counterpart::server::serve;
use tokio::net::TcpListener;

#[tokio::main]
async fn main() -> std::io::Result<()> {
    tracing_subscriber::fmt::init();
    let address = std::env::var("ADDRESS").unwrap_or_else(|_| "127.0.0.1:8080".to_owned());
    let listener = TcpListener::bind(address).await?;
    println!("listening on http://{}", listener.local_addr()?);

    let service = my_service::App::default().into_service();

    // Runs until SIGTERM or Ctrl-C. The pages that are added here need no credentials.
    // For layers or routes of your own, serve an `axum::Router` with a clone of the service, and
    // add `.with_refusals_of(service)`, so that refusals under overload follow the contract.
    // Behind a load balancer, add `.with_limits(ConnectionLimits::behind_balancer())`, or it loses
    // requests when a connection closes. That type is in the same module as `serve`.
    serve(listener, service)
        .with_health("/healthz")
        .with_docs(include_str!("../api/openapi.json"))
        .with_metrics()
        .await
}
