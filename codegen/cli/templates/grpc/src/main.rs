//! Serves the API. The README lists the environment variables that configure it.

use std::error::Error;
use std::net::{Ipv6Addr, SocketAddr};
use std::time::Duration;

use my_service::{App, Server};
use tokio::net::TcpListener;
use tracing_subscriber::filter::{LevelFilter, Targets};
use tracing_subscriber::fmt::format::FmtSpan;
use tracing_subscriber::prelude::*;

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    start_log()?;
    let address = listen_address()?;
    let delay = seconds("SHUTDOWN_DELAY_SECONDS", 0)?;
    let grace = seconds("SHUTDOWN_SECONDS", 20)?;

    let mut server = Server::new(App::default()).await?.with_shutdown_delay(delay);
    let stop = stop_signal()?;
    let listener = TcpListener::bind(&address).await.map_err(|error| format!("failed to listen on {address}: {error}"))?;
    let metrics_listener = listen_for_metrics(listener.local_addr()?).await?;
    println!("listening on http://{}", listener.local_addr()?);
    if let Some(listener) = metrics_listener {
        println!("metrics on http://{}/metrics", listener.local_addr()?);
        server = server.with_metrics_on(listener);
    }
    server.serve(listener, stop, grace).await
}

/// Sets up logging to stdout, filtered by `RUST_LOG`.
fn start_log() -> Result<(), String> {
    let levels = std::env::var("RUST_LOG").unwrap_or_else(|_| "info".to_owned());
    let levels: Targets = levels.parse().map_err(|error| format!("invalid RUST_LOG: {error}"))?;
    // Without a default level, a typo such as `warning` would silence even errors.
    let general = levels.default_level().unwrap_or(LevelFilter::WARN);
    let levels = levels.with_default(general);

    // Log each call's method, status and duration when its `rpc` span closes.
    let lines = tracing_subscriber::fmt::layer().with_span_events(FmtSpan::CLOSE);
    tracing_subscriber::registry().with(lines).with(levels).init();
    Ok(())
}

/// Returns the address to listen on. `PORT` applies unless `ADDRESS` has a port.
fn listen_address() -> Result<String, String> {
    let address = std::env::var("ADDRESS").unwrap_or_else(|_| "127.0.0.1".to_owned());
    let port = std::env::var("PORT").map_or(Ok(50051), |text| text.parse::<u16>());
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

/// Completes on SIGTERM or Ctrl-C.
#[cfg(unix)]
fn stop_signal() -> std::io::Result<impl Future<Output = ()>> {
    use tokio::signal::unix::{SignalKind, signal};

    let mut terminate = signal(SignalKind::terminate())?;
    let mut interrupt = signal(SignalKind::interrupt())?;
    Ok(async move {
        tokio::select! {
            _ = terminate.recv() => {}
            _ = interrupt.recv() => {}
        }
    })
}

/// Completes on Ctrl-C.
#[cfg(windows)]
fn stop_signal() -> std::io::Result<impl Future<Output = ()>> {
    let mut interrupt = tokio::signal::windows::ctrl_c()?;
    Ok(async move {
        interrupt.recv().await;
    })
}
