//! Serves the API. Set `ADDRESS` to change the listen address (default: `127.0.0.1:8080`).

use my_service_api::counterpart::server::serve;
use tokio::net::TcpListener;

#[tokio::main]
async fn main() -> std::io::Result<()> {
    tracing_subscriber::fmt::init();
    let address = std::env::var("ADDRESS").unwrap_or_else(|_| "127.0.0.1:8080".to_owned());
    let listener = TcpListener::bind(address).await?;
    println!("listening on http://{}", listener.local_addr()?);
    let app = my_service::App::default();
    // Runs until SIGTERM or Ctrl-C. `/docs`, `/openapi.json` and `/metrics` need no credentials.
    // Behind a load balancer, add `.with_limits(ConnectionLimits::behind_balancer())` to avoid
    // dropping requests when a connection closes.
    serve(listener, app.clone().into_router())
        .with_refusals_of(app.into_service())
        .with_docs(include_str!("../api/openapi.json"))
        .with_metrics()
        .await
}
