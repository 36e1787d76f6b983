//! Calls on connections that close or break. The server is scripted with raw HTTP/2 frames.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::task::{Context, Poll};
use std::time::Duration;

use hyper_util::rt::TokioIo;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tonic::service::Routes;

use crate::generated::catalog::grpc::{self, upstream::Retries};
use crate::generated::catalog::journal::Client;
use crate::generated::services::shop;
use crate::retries::entry;
use crate::shop::{Shop, connect, item, serve_with};

const DATA: u8 = 0;
pub(crate) const HEADERS: u8 = 1;
pub(crate) const RST_STREAM: u8 = 3;
pub(crate) const SETTINGS: u8 = 4;
const GOAWAY: u8 = 7;

/// How the server responds to every request.
#[derive(Debug, Clone, Copy)]
enum Reaction {
    Reset(h2::Reason),
    /// Sends a GOAWAY that excludes the request.
    GoAwayBefore,
    /// Excludes the first request with a GOAWAY, and refuses the others.
    GoAwayThenRefuse,
    /// Sends a GOAWAY that includes the request, and disconnects.
    GoAwayAfter(h2::Reason),
    Disconnect,
    /// Sends the response's headers and message, and then claims to have refused the request.
    RespondThenRefuse,
    /// Like `RespondThenRefuse`, with a GOAWAY that excludes the request.
    RespondThenGoAway,
}

pub(crate) fn frame(kind: u8, stream: u32, words: &[u32]) -> Vec<u8> {
    let mut bytes = vec![0, 0, u8::try_from(4 * words.len()).unwrap(), kind, 0];
    bytes.extend([stream].iter().chain(words).flat_map(|word| word.to_be_bytes()));
    bytes
}

/// Returns the kind and the stream of the next frame.
pub(crate) async fn read_frame(socket: &mut TcpStream) -> std::io::Result<(u8, u32)> {
    let [_, high, low, kind] = socket.read_u32().await?.to_be_bytes();
    let _flags = socket.read_u8().await?;
    let stream = socket.read_u32().await?;
    socket.read_exact(&mut vec![0; u16::from_be_bytes([high, low]).into()]).await?;
    Ok((kind, stream))
}

/// Returns the headers and the empty message of a response, without its trailers.
fn response(stream: u32) -> Vec<u8> {
    const END_HEADERS: u8 = 4;
    // `:status: 200`, from HPACK's static table.
    const OK: u8 = 0x88;
    let stream = stream.to_be_bytes();
    [&[0, 0, 1, HEADERS, END_HEADERS][..], &stream, &[OK], &[0, 0, 5, DATA, 0], &stream, &[0; 5]]
        .concat()
}

async fn react(
    mut socket: TcpStream,
    reaction: Reaction,
    requests: Arc<AtomicUsize>,
) -> std::io::Result<()> {
    let mut preface = [0; 24];
    socket.read_exact(&mut preface).await?;
    socket.write_all(&frame(SETTINGS, 0, &[])).await?;
    loop {
        let (kind, stream) = read_frame(&mut socket).await?;
        if kind != HEADERS {
            continue;
        }

        let is_first = requests.fetch_add(1, Ordering::SeqCst) == 0;
        let reply = match reaction {
            Reaction::Reset(reason) => frame(RST_STREAM, stream, &[reason.into()]),
            Reaction::GoAwayBefore => frame(GOAWAY, 0, &[0, 0]),
            Reaction::GoAwayThenRefuse if is_first => frame(GOAWAY, 0, &[0, 0]),
            Reaction::GoAwayThenRefuse => {
                frame(RST_STREAM, stream, &[h2::Reason::REFUSED_STREAM.into()])
            }
            Reaction::GoAwayAfter(reason) => frame(GOAWAY, 0, &[stream, reason.into()]),
            Reaction::Disconnect => return Ok(()),
            Reaction::RespondThenRefuse => {
                let refusal = frame(RST_STREAM, stream, &[h2::Reason::REFUSED_STREAM.into()]);
                [response(stream), refusal].concat()
            }
            Reaction::RespondThenGoAway => [response(stream), frame(GOAWAY, 0, &[0, 0])].concat(),
        };
        socket.write_all(&reply).await?;
        if matches!(reaction, Reaction::GoAwayAfter(_)) {
            socket.shutdown().await?;
        }
    }
}

/// Returns a client, and the number of requests that its server has received.
async fn start(reaction: Reaction) -> (Client, Arc<AtomicUsize>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let requests = Arc::<AtomicUsize>::default();
    let counter = Arc::clone(&requests);
    tokio::spawn(async move {
        while let Ok((socket, _)) = listener.accept().await {
            tokio::spawn(react(socket, reaction, Arc::clone(&counter)));
        }
    });
    (Client::new(grpc::connect(url).await.unwrap()), requests)
}

#[tokio::test]
async fn without_a_policy_only_unprocessed_requests_are_resent() {
    for (reaction, expected) in [
        (Reaction::Reset(h2::Reason::REFUSED_STREAM), 2),
        (Reaction::GoAwayBefore, 2),
        (Reaction::GoAwayThenRefuse, 3),
        (Reaction::Reset(h2::Reason::CANCEL), 1),
        (Reaction::GoAwayAfter(h2::Reason::NO_ERROR), 1),
        (Reaction::GoAwayAfter(h2::Reason::INTERNAL_ERROR), 1),
        (Reaction::Disconnect, 1),
    ] {
        let (client, requests) = start(reaction).await;
        client.append(entry("a")).await.unwrap_err();
        assert_eq!(requests.load(Ordering::SeqCst), expected, "{reaction:?}");
    }
}

#[tokio::test]
async fn response_headers_rule_out_a_transparent_retry() {
    for reaction in [Reaction::RespondThenRefuse, Reaction::RespondThenGoAway] {
        let (client, requests) = start(reaction).await;
        for client in [client.with_retries(Retries::default()), client] {
            client.append(entry("a")).await.unwrap_err();
            assert_eq!(requests.swap(0, Ordering::SeqCst), 1, "{reaction:?}");
        }
    }
}

#[tokio::test]
async fn a_request_stream_that_was_read_is_not_resent() {
    let (client, requests) = start(Reaction::Reset(h2::Reason::REFUSED_STREAM)).await;
    client.import(tokio_stream::iter([entry("a")])).await.unwrap_err();
    assert_eq!(requests.load(Ordering::SeqCst), 1);
}

/// Returns a client whose channel holds the error of a connection attempt that nobody awaits.
async fn client_with_a_stale_error() -> shop::Client {
    let address = serve_with(grpc::server(), Routes::new(shop::service(Shop::default())));
    let outage = Arc::new(tokio::sync::Notify::new());
    let mut first_outage = Some(Arc::clone(&outage));
    let connector = Connector(move || {
        let outage = first_outage.take();
        async move {
            if let Some(outage) = outage {
                outage.notified().await;
                return Err(std::io::ErrorKind::ConnectionRefused.into());
            }
            TcpStream::connect(address).await.map(TokioIo::new)
        }
    });
    let endpoint = grpc::endpoint(format!("http://{address}")).unwrap();
    let client = shop::Client::new(endpoint.connect_with_connector_lazy(connector));

    tokio::time::timeout(Duration::from_millis(50), client.get(item("a", 0))).await.unwrap_err();
    outage.notify_one();
    tokio::task::yield_now().await;
    client
}

struct Connector<C>(C);

impl<C: FnMut() -> F, F: Future<Output = std::io::Result<TokioIo<TcpStream>>>>
    tower_service::Service<http::Uri> for Connector<C>
{
    type Response = TokioIo<TcpStream>;
    type Error = std::io::Error;
    type Future = F;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<std::io::Result<()>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, _: http::Uri) -> F {
        self.0()
    }
}

#[tokio::test]
async fn a_call_does_not_fail_with_the_connect_error_of_an_earlier_one() {
    let items = || tokio_stream::iter([item("a", 1), item("b", 1)]);
    client_with_a_stale_error().await.get(item("a", 0)).await.unwrap();
    client_with_a_stale_error().await.list(item("a", 0)).await.unwrap();

    let total = client_with_a_stale_error().await.stock(items()).await.unwrap();
    assert_eq!(total.into_inner().count, 2);
    let mut echoes = client_with_a_stale_error().await.trade(items()).await.unwrap().into_inner();
    assert_eq!(echoes.message().await.unwrap(), Some(item("a", 1)));
}

#[tokio::test(start_paused = true)]
async fn connecting_takes_twenty_seconds_at_most() {
    let endpoint = grpc::endpoint("http://shop.invalid").unwrap();
    let channel = endpoint.connect_with_connector_lazy(Connector(std::future::pending));
    let start = tokio::time::Instant::now();
    let error = shop::Client::new(channel).get(item("a", 0)).await.unwrap_err();
    assert!(matches!(error, grpc::CallError::Transport(_)), "{error:?}");
    assert_eq!(start.elapsed().as_secs(), 20);
}

#[tokio::test]
async fn a_connection_that_never_answers_is_replaced() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let client = connect(listener.local_addr().unwrap()).await;
    let _silent = listener.accept().await.unwrap();

    tokio::time::pause();
    let call = tokio::time::timeout(Duration::from_secs(330), client.get(item("a", 0)));
    call.await.expect("a ping notices the silence").unwrap_err();
    tokio::time::resume();

    let router = grpc::server().add_service(shop::service(Shop::default()));
    tokio::spawn(router.serve_with_incoming(grpc::incoming(listener)));
    client.get(item("a", 0)).await.unwrap();
}

#[tokio::test]
async fn broken_connections_use_up_the_budget_when_a_call_gives_up() {
    let (client, requests) = start(Reaction::Disconnect).await;
    let delay = Duration::from_millis(1);
    let client = client.with_retries(Retries::default().backoff(delay, delay).budget(2));
    client.append(entry("a")).await.unwrap_err();
    assert_eq!(requests.swap(0, Ordering::SeqCst), 1);

    for expected in [5, 1] {
        client.put(entry("a")).await.unwrap_err();
        assert_eq!(requests.swap(0, Ordering::SeqCst), expected);
    }
}

#[tokio::test]
async fn retiring_a_connection_with_an_open_stream_loses_no_call() {
    let age = Duration::from_hours(1);
    let routes = Routes::new(shop::service(Shop::default()));
    let client = connect(serve_with(grpc::server().max_connection_age(age), routes)).await;

    for is_unary in [true, false] {
        let (requests, receiver) = tokio::sync::mpsc::channel(1);
        let stream = tokio_stream::wrappers::ReceiverStream::new(receiver);
        let mut echoes = client.trade(stream).await.unwrap().into_inner();
        tokio::time::pause();
        tokio::time::advance(2 * age).await;
        tokio::time::resume();
        // These round trips ensure that the GOAWAY has arrived.
        for _ in 0..3 {
            requests.send(item("a", 0)).await.unwrap();
            echoes.message().await.unwrap().unwrap();
        }

        if is_unary {
            assert_eq!(client.get(item("a", 0)).await.unwrap().into_inner().name, "a");
        } else {
            client.list(item("a", 0)).await.unwrap();
        }
    }
}
