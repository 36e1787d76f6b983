//! Simulates a server that's 30 ms away, for measuring bulk transfers.
//!
//! The flow-control windows decide the results, so they're in elapsed time instead of CPU time.

use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::runtime::Runtime;
use tokio::sync::{Semaphore, mpsc};
use tokio::time::{Instant, sleep, sleep_until};

use crate::{Fallible, Outcome};

const ONE_WAY_DELAY: Duration = Duration::from_millis(15);
/// The most that Linux sends in one round trip by default. Without this limit, nothing would hold
/// back a sender with HTTP/1.
const TCP_WINDOW: usize = 4 << 20;

#[derive(Clone, Copy)]
pub(crate) enum Direction {
    Download,
    Upload,
}

impl Direction {
    pub(crate) const ALL: [(Self, &str); 2] =
        [(Self::Download, "download"), (Self::Upload, "upload")];
}

/// Returns a listener for a server, and the URL of a proxy that delays its connections.
pub(crate) async fn listen() -> io::Result<(TcpListener, String)> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
    let proxy = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
    let url = format!("http://{}", proxy.local_addr()?);
    tokio::spawn(forward(proxy, listener.local_addr()?));
    Ok((listener, url))
}

/// Times a transfer, which returns how much has arrived.
pub(crate) fn elapsed(
    runtime: &Runtime,
    expected: i32,
    transfer: impl Future<Output = Fallible<i32>>,
) -> Outcome<Duration> {
    let start = Instant::now();
    let count = runtime.block_on(transfer).map_err(|error| error.to_string())?;
    if count != expected {
        return Err(format!("expected a count of {expected}, found {count}"));
    }
    Ok(start.elapsed())
}

async fn forward(proxy: TcpListener, server: SocketAddr) -> io::Result<()> {
    loop {
        let (from_client, to_client) = proxy.accept().await?.0.into_split();
        let (from_server, to_server) = TcpStream::connect(server).await?.into_split();
        tokio::spawn(copy_with_delay(from_client, to_server));
        tokio::spawn(copy_with_delay(from_server, to_client));
    }
}

/// Delays each byte, and keeps it in the window until its acknowledgement would have returned.
async fn copy_with_delay(mut from: OwnedReadHalf, mut to: OwnedWriteHalf) -> io::Result<()> {
    to.as_ref().set_nodelay(true)?;
    let (sender, mut in_flight) = mpsc::unbounded_channel();
    tokio::spawn(async move {
        let window = Arc::new(Semaphore::new(TCP_WINDOW));
        let mut buffer = vec![0; 256 << 10];
        loop {
            let length = from.read(&mut buffer).await.ok().filter(|length| *length > 0)?;
            let permit = window.clone().acquire_many_owned(length.try_into().ok()?).await.ok()?;
            let packet = (Instant::now() + ONE_WAY_DELAY, buffer[..length].to_vec(), permit);
            if sender.send(packet).is_err() {
                return Some(());
            }
        }
    });

    while let Some((arrival, bytes, permit)) = in_flight.recv().await {
        sleep_until(arrival).await;
        to.write_all(&bytes).await?;
        tokio::spawn(async move {
            sleep(ONE_WAY_DELAY).await;
            drop(permit);
        });
    }
    Ok(())
}
