//! Serves the API at the address in the environment variable `ADDRESS`, by default `127.0.0.1:50051`.

use std::error::Error;
use std::time::Duration;

use my_service::{App, Server};
use tokio::net::TcpListener;

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    tracing_subscriber::fmt::init();
    let address = std::env::var("ADDRESS").unwrap_or_else(|_| "127.0.0.1:50051".to_owned());
    let seconds = std::env::var("SHUTDOWN_SECONDS").map_or(Ok(10), |text| text.parse());
    let grace = Duration::from_secs(seconds.map_err(|error| format!("SHUTDOWN_SECONDS: {error}"))?);

    let server = Server::new(App::default()).await?;
    let stop = stop_signal()?;
    let listener = TcpListener::bind(&address).await.map_err(|error| format!("cannot listen on {address}: {error}"))?;
    println!("listening on http://{}", listener.local_addr()?);
    server.serve(listener, stop, grace).await
}

/// Completes at SIGTERM or Ctrl-C.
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

/// Completes at Ctrl-C.
#[cfg(windows)]
fn stop_signal() -> std::io::Result<impl Future<Output = ()>> {
    let mut interrupt = tokio::signal::windows::ctrl_c()?;
    Ok(async move {
        interrupt.recv().await;
    })
}
