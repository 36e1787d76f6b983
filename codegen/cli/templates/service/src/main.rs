//! Serves the API. The README lists the environment variables that configure it.

use std::error::Error;
use std::net::{Ipv6Addr, SocketAddr};
use std::time::Duration;

use my_service_api::counterpart::server::{ConnectionLimits, serve};
use tokio::net::TcpListener;

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    tracing_subscriber::fmt::init();
    let address = listen_address()?;
    let mut limits = ConnectionLimits::default();
    limits.idle_timeout = seconds("IDLE_TIMEOUT_SECONDS", 30)?;
    limits.shutdown_delay = seconds("SHUTDOWN_DELAY_SECONDS", 0)?;

    let service = my_service::App::default().into_service();

    let listener = TcpListener::bind(&address).await.map_err(|error| format!("failed to listen on {address}: {error}"))?;
    let metrics_listener = listen_for_metrics(listener.local_addr()?).await?;
    println!("listening on http://{}", listener.local_addr()?);

    // The health and docs endpoints don't require authentication.
    // For custom layers or routes, serve an `axum::Router` built from a clone of the service, and
    // add `.with_refusals_of(service)` so that overload responses still match the contract.
    let mut server = serve(listener, service)
        .with_limits(limits)
        .with_health("/healthz")
        .with_readiness("/readyz")
        .with_docs(include_str!("../api/openapi.json"));
    if let Some(listener) = metrics_listener {
        println!("metrics on http://{}/metrics", listener.local_addr()?);
        server = server.with_metrics_on(listener);
    }

    // Runs until SIGTERM or Ctrl-C.
    server.await?;
    Ok(())
}

/// Returns the address to listen on. `PORT` applies unless `ADDRESS` has a port.
fn listen_address() -> Result<String, String> {
    let address = std::env::var("ADDRESS").unwrap_or_else(|_| "127.0.0.1".to_owned());
    let port = std::env::var("PORT").map_or(Ok(8080), |text| text.parse::<u16>());
    let port = port.map_err(|error| format!("PORT must be a number from 0 to 65535: {error}"));
    if address.parse::<Ipv6Addr>().is_ok() {
        Ok(format!("[{address}]:{}", port?))
    } else if address.contains(':') && !address.ends_with(']') {
        Ok(address)
    } else {
        Ok(format!("{address}:{}", port?))
    }
}

/// Listens on `METRICS_PORT` at the API's host, if that variable is set.
async fn listen_for_metrics(mut address: SocketAddr) -> Result<Option<TcpListener>, String> {
    let Ok(port) = std::env::var("METRICS_PORT") else { return Ok(None) };
    let port = port.parse().map_err(|error| format!("METRICS_PORT must be a number from 0 to 65535: {error}"))?;
    address.set_port(port);
    TcpListener::bind(address).await.map(Some).map_err(|error| format!("failed to listen on {address}: {error}"))
}

/// Reads a number of seconds from an environment variable.
fn seconds(variable: &str, default: u64) -> Result<Duration, String> {
    let number = std::env::var(variable).map_or(Ok(default), |text| text.parse());
    let number = number.map_err(|error| format!("{variable} must be a whole number of seconds: {error}"))?;
    Ok(Duration::from_secs(number))
}
