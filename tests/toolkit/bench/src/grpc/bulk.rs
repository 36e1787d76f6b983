//! Transfers 30 MB over a distance, with each side's default connection settings.

use tonic::transport::server::{Router, TcpIncoming};
use tonic::transport::{Endpoint, Server};

use super::handlers::Echo;
use super::ours::types::echo::Order;
use super::ours::{grpc, plain};
use super::theirs::plain_client::PlainClient;
use super::theirs::plain_server::PlainServer;
use crate::distance::{self, Direction, elapsed};
use crate::measure::{Budget, Comparison, compare_rounds};
use crate::{Case, Fallible};

const CHUNK_BYTES: usize = 60_000;
const CHUNKS: u16 = 500;

pub(super) fn cases() -> [Case; 2] {
    Direction::ALL.map(|(direction, name)| {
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
    Ok(compare_rounds(
        budget.rounds,
        1,
        &mut |_| elapsed(&runtime, CHUNKS.into(), transfer_ours()),
        &mut |_| elapsed(&runtime, CHUNKS.into(), transfer_theirs()),
    )?)
}

async fn serve_far_away(router: Router) -> Fallible<String> {
    let (listener, url) = distance::listen().await?;
    tokio::spawn(router.serve_with_incoming(TcpIncoming::from(listener).with_nodelay(Some(true))));
    Ok(url)
}
