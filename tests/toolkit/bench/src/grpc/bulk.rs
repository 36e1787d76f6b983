//! Transfers 30 MB over a distance, with each side's default connection settings.
//!
//! The flow-control windows decide the result, so it's in elapsed time instead of CPU time.

use std::net::SocketAddr;
use std::time::Duration;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::runtime::Runtime;
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep_until};
use tonic::transport::server::{Router, TcpIncoming};
use tonic::transport::{Endpoint, Server};

use super::Fallible;
use super::handlers::Echo;
use super::ours::types::echo::Order;
use super::ours::{grpc, plain};
use super::theirs::plain_client::PlainClient;
use super::theirs::plain_server::PlainServer;
use crate::measure::{Budget, Comparison, compare_rounds};
use crate::{Case, Outcome};

const ONE_WAY_DELAY: Duration = Duration::from_millis(15);
const CHUNK_BYTES: usize = 60_000;
const CHUNKS: u16 = 500;

#[derive(Clone, Copy)]
enum Direction {
    Download,
    Upload,
}

pub(super) fn cases() -> [Case; 2] {
    [(Direction::Download, "download"), (Direction::Upload, "upload")].map(|(direction, name)| {
        let measure = move |budget| measure(direction, budget).map_err(|error| error.to_string());
        let name = format!("gRPC {name}, 30 MB at 30 ms, elapsed, against tonic");
        (name, Some(1.1), Box::new(measure) as Box<_>)
    })
}

fn measure(direction: Direction, budget: Budget) -> Fallible<Comparison> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let (ours, mut theirs) = runtime.block_on(async {
        let ours = serve_far_away(grpc::server().add_service(plain::service(Echo))).await?;
        let theirs = serve_far_away(Server::builder().add_service(PlainServer::new(Echo))).await?;
        let ours = plain::Client::new(grpc::connect(ours).await?);
        Fallible::Ok((ours, PlainClient::new(Endpoint::from_shared(theirs)?.connect().await?)))
    })?;

    let chunk =
        || Order { product: "x".repeat(CHUNK_BYTES), count: CHUNKS.into(), ..Order::default() };
    let chunks = || tokio_stream::iter(std::iter::repeat_n(chunk(), CHUNKS.into()));
    let transfer_ours = async || match direction {
        Direction::Download => super::count(ours.down(chunk()).await?.into_inner()).await,
        Direction::Upload => Ok(ours.up(chunks()).await?.into_inner().count),
    };
    let mut transfer_theirs = async || match direction {
        Direction::Download => super::count(theirs.down(chunk()).await?.into_inner()).await,
        Direction::Upload => Ok(theirs.up(chunks()).await?.into_inner().count),
    };
    Ok(compare_rounds(budget.rounds, 1, &mut |_| elapsed(&runtime, transfer_ours()), &mut |_| {
        elapsed(&runtime, transfer_theirs())
    })?)
}

/// `transfer` returns the number of chunks that have arrived.
fn elapsed(runtime: &Runtime, transfer: impl Future<Output = Fallible<i32>>) -> Outcome<Duration> {
    let start = Instant::now();
    let count = runtime.block_on(transfer).map_err(|error| error.to_string())?;
    if count != i32::from(CHUNKS) {
        return Err(format!("expected {CHUNKS} chunks, received {count}"));
    }
    Ok(start.elapsed())
}

/// Starts the server behind a proxy that delays one connection, and returns the proxy's URL.
async fn serve_far_away(router: Router) -> Fallible<String> {
    let local = SocketAddr::from(([127, 0, 0, 1], 0));
    let incoming = TcpIncoming::bind(local)?.with_nodelay(Some(true));
    let address = incoming.local_addr()?;
    tokio::spawn(router.serve_with_incoming(incoming));

    let proxy = TcpListener::bind(local).await?;
    let url = format!("http://{}", proxy.local_addr()?);
    tokio::spawn(async move {
        let (from_client, to_client) = proxy.accept().await?.0.into_split();
        let (from_server, to_server) = TcpStream::connect(address).await?.into_split();
        tokio::spawn(copy_with_delay(from_client, to_server));
        copy_with_delay(from_server, to_client).await
    });
    Ok(url)
}

/// Delays each byte without limiting the bandwidth.
async fn copy_with_delay(mut from: OwnedReadHalf, mut to: OwnedWriteHalf) -> std::io::Result<()> {
    to.as_ref().set_nodelay(true)?;
    let (sender, mut in_flight) = mpsc::unbounded_channel();
    tokio::spawn(async move {
        let mut buffer = vec![0; 256 << 10];
        while let Ok(length @ 1..) = from.read(&mut buffer).await
            && sender.send((Instant::now() + ONE_WAY_DELAY, buffer[..length].to_vec())).is_ok()
        {
        }
    });

    while let Some((arrival, bytes)) = in_flight.recv().await {
        sleep_until(arrival).await;
        to.write_all(&bytes).await?;
    }
    Ok(())
}
