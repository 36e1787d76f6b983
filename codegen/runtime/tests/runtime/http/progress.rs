//! A caller that reads slowly is not stalled, and a pause of the server is not the caller's fault.
//!
//! The sockets are real, but the clock only moves when a test advances it.

use super::serving::{NEVER, Running, SHORT, feed, hold_clock, rest, soon};
use super::shop::Shop;
use axum::Router;
use axum::body::{Body, Bytes, to_bytes};
use axum::extract::{Path, Request};
use axum::routing::{any, get};
use counterpart::server::ConnectionLimits;
use http::StatusCode;
use hyper_util::rt::{TokioExecutor, TokioIo};
use std::io::ErrorKind;
use std::net::SocketAddr;
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWriteExt, DuplexStream};
use tokio::net::{TcpSocket, TcpStream};
use tokio::sync::mpsc;
use tokio::time::advance;

/// More than the buffers of the operating system take.
const LARGE: usize = 8 << 20;
static ZEROS: [u8; LARGE] = [0; LARGE];
const SECOND: Duration = Duration::from_secs(1);

/// A server with the default timeouts, whose responses have the length in the path.
async fn start(budget: usize) -> Running {
    let zeros = async |Path(length): Path<usize>| Bytes::from_static(&ZEROS[..length]);
    let app = Router::from(Shop::default().service()).route("/zeros/{length}", any(zeros));
    let mut limits = ConnectionLimits::default();
    limits.buffered_bytes = budget;
    Running::with(app, |server| server.with_limits(limits)).await
}

fn download(method: &str) -> String {
    format!("{method} /zeros/{LARGE} HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n")
}

async fn body_length(mut stream: impl AsyncRead + Unpin) -> usize {
    let mut response = Vec::new();
    stream.read_to_end(&mut response).await.unwrap();
    response.len() - response.iter().position(|byte| *byte == 0).unwrap()
}

/// A connection over which these numbers of bytes arrive in each second, and then the rest at once.
/// Its buffers are so small that the server has to write within each of its timeouts.
async fn slow_link(address: SocketAddr, rates: Vec<u64>) -> DuplexStream {
    let socket = TcpSocket::new_v4().unwrap();
    socket.set_recv_buffer_size(64 << 10).unwrap();
    let (mut from_server, mut to_server) = socket.connect(address).await.unwrap().into_split();
    let (near, far) = tokio::io::duplex(64 << 10);
    let (mut from_caller, mut to_caller) = tokio::io::split(far);

    tokio::spawn(async move { tokio::io::copy(&mut from_caller, &mut to_server).await });
    tokio::spawn(async move {
        for bytes in rates {
            let mut piece = (&mut from_server).take(bytes);
            let _ = tokio::io::copy(&mut piece, &mut to_caller).await;
            advance(SECOND).await;
        }
        let _ = tokio::io::copy(&mut from_server, &mut to_caller).await;
        to_caller.shutdown().await
    });
    near
}

/// Returns when the server has handled what was sent to it before.
async fn catch_up(running: &Running) {
    running.get("/zeros/0").await;
}

/// The steps are so short that the server takes none of them for a suspension.
async fn let_pass(running: &Running, seconds: u32) {
    catch_up(running).await;
    for _ in 0..20 * seconds {
        advance(SECOND / 20).await;
    }
    catch_up(running).await;
}

/// For the server, this is the same as a suspension of its process.
async fn suspend(running: &Running) {
    catch_up(running).await;
    advance(NEVER).await;
    catch_up(running).await;
}

#[tokio::test(start_paused = true)]
async fn a_slow_reader_gets_its_whole_response() {
    let _hold = hold_clock();
    let running = start(usize::MAX).await;
    // After a fast start, the queue in the kernel is long, and has to shrink again.
    let slowing = [vec![5_000_000], vec![10_000; 100], vec![5_000; 150]].concat();
    for rates in [vec![5_000; 200], slowing] {
        let mut link = slow_link(running.address, rates).await;
        link.write_all(download("GET").as_bytes()).await.unwrap();
        assert_eq!(body_length(link).await, LARGE);
    }
}

#[tokio::test(start_paused = true)]
async fn a_slow_reader_gets_the_response_to_a_change_beyond_the_budget() {
    let _hold = hold_clock();
    let running = start(0).await;
    let mut link = slow_link(running.address, vec![80_000; 30]).await;
    link.write_all(download("POST").as_bytes()).await.unwrap();
    assert_eq!(body_length(link).await, LARGE);
}

#[tokio::test(start_paused = true)]
async fn a_slow_reader_of_http_2_gets_all_of_its_responses() {
    const WINDOW: u32 = 16 << 20;

    let _hold = hold_clock();
    // Of many streams, each has to wait for the others for longer than the `send_timeout`.
    for (streams, length) in [(1, LARGE), (100, 80_000)] {
        let running = start(usize::MAX).await;
        let link = slow_link(running.address, vec![10_000; 200]).await;
        let mut builder = hyper::client::conn::http2::Builder::new(TokioExecutor::new());
        builder.initial_stream_window_size(WINDOW).initial_connection_window_size(WINDOW);
        let (mut client, connection) = builder.handshake(TokioIo::new(link)).await.unwrap();
        tokio::spawn(connection);

        let request = || http::Request::get(format!("http://a/zeros/{length}")).body(Body::empty());
        let responses: Vec<_> =
            (0..streams).map(|_| client.send_request(request().unwrap())).collect();
        for response in responses {
            let body = Body::new(response.await.unwrap().into_body());
            assert_eq!(to_bytes(body, usize::MAX).await.unwrap().len(), length);
        }
    }
}

/// The type and the flags of a frame of HTTP/2.
type FrameKind = [u8; 2];
const LAST_DATA: FrameKind = [0, 1];
const HEADERS: FrameKind = [1, 4];
const LAST_HEADERS: FrameKind = [1, 5];
const SETTINGS: FrameKind = [4, 0];
const PING: FrameKind = [6, 0];
const PING_ANSWER: FrameKind = [6, 1];
const WINDOW_UPDATE: FrameKind = [8, 0];

async fn send_frame(caller: &mut TcpStream, kind: FrameKind, stream: u8, content: &[u8]) {
    let head = [0, 0, content.len().try_into().unwrap(), kind[0], kind[1], 0, 0, 0, stream];
    caller.write_all(&[&head, content].concat()).await.unwrap();
}

/// Sends a `GET` with windows of 16 MiB. Unlike hyper's client, this caller answers no ping.
async fn get_with_frames(running: &Running, path: &str) -> TcpStream {
    let mut caller = running.send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n").await;
    caller.set_nodelay(true).unwrap();
    send_frame(&mut caller, SETTINGS, 0, &[0, 4, 1, 0, 0, 0]).await;
    send_frame(&mut caller, WINDOW_UPDATE, 0, &[1, 0, 0, 0]).await;

    // The method, the scheme, the authority `a`, and the name of the path in HPACK.
    let fields = [0x82, 0x86, 1, 1, b'a', 4, path.len().try_into().unwrap()];
    send_frame(&mut caller, LAST_HEADERS, 1, &[&fields, path.as_bytes()].concat()).await;
    caller
}

/// Reads frames up to the next one of this kind. Returns false if the connection ends.
async fn skip_to_frame(stream: &mut TcpStream, wanted: FrameKind) -> bool {
    let mut head = [0; 9];
    while stream.read_exact(&mut head).await.is_ok() {
        let length = u16::from_be_bytes([head[1], head[2]]);
        stream.read_exact(&mut vec![0; length.into()]).await.unwrap();
        if head[3..5] == wanted {
            return true;
        }
    }
    false
}

#[tokio::test(start_paused = true)]
async fn an_idle_connection_with_http_2_stays_open_while_its_caller_may_still_be_reading() {
    let _hold = hold_clock();
    let running = start(usize::MAX).await;
    // The server cannot know whether a response has been read, or waits in the caller's kernel.
    let mut small = get_with_frames(&running, "/zeros/1000").await;
    let mut large = get_with_frames(&running, "/zeros/200000").await;
    assert!(skip_to_frame(&mut small, LAST_DATA).await);
    assert!(skip_to_frame(&mut large, LAST_DATA).await);

    let_pass(&running, 50).await;
    assert!(!soon(skip_to_frame(&mut small, PING_ANSWER)).await);
    send_frame(&mut large, PING, 0, &[0; 8]).await;
    assert!(skip_to_frame(&mut large, PING_ANSWER).await);

    let_pass(&running, 70).await;
    assert!(!soon(skip_to_frame(&mut large, PING_ANSWER)).await);
}

#[tokio::test(start_paused = true)]
async fn a_quiet_stream_of_http_2_gets_a_ping_that_has_to_be_answered_within_an_hour() {
    let _hold = hold_clock();
    let (report, mut feeds) = mpsc::unbounded_channel();
    let quiet = move || async move {
        let (sender, body) = feed();
        report.send(sender).unwrap();
        body
    };
    let running = Running::with(Router::new().route("/", get(quiet)), |server| server).await;
    let mut caller = get_with_frames(&running, "/").await;
    assert!(skip_to_frame(&mut caller, HEADERS).await);
    let feed = feeds.recv().await.unwrap();

    advance(61 * SECOND).await;
    assert!(soon(skip_to_frame(&mut caller, PING)).await);

    advance(3500 * SECOND).await;
    catch_up(&running).await;
    assert!(!feed.is_closed());

    advance(200 * SECOND).await;
    soon(feed.closed()).await;
}

#[tokio::test(start_paused = true)]
async fn a_pause_of_the_server_does_not_use_up_the_time_for_a_header_section() {
    let _hold = hold_clock();
    let running = start(usize::MAX).await;
    for seconds_before in [0, 9] {
        let mut punctual = running.send("").await;
        let silent = running.send("").await;
        let_pass(&running, seconds_before).await;
        suspend(&running).await;

        punctual.write_all(download("GET").as_bytes()).await.unwrap();
        assert_eq!(body_length(punctual).await, LARGE);
        let_pass(&running, 15).await;
        assert_eq!(rest(silent).await, "");
    }
}

#[tokio::test(start_paused = true)]
async fn a_pause_of_the_server_does_not_use_up_the_time_for_a_response() {
    let _hold = hold_clock();
    let running = start(usize::MAX).await;
    let reading = running.send(&download("GET")).await;
    let stalled = running.send(&download("GET")).await;
    let_pass(&running, 50).await;
    suspend(&running).await;

    assert_eq!(body_length(reading).await, LARGE);
    let_pass(&running, 60).await;
    assert!(body_length(stalled).await < LARGE);
}

#[tokio::test(start_paused = true)]
async fn a_pause_of_the_server_does_not_use_up_the_time_for_a_body() {
    let _hold = hold_clock();
    let running = start(usize::MAX).await;
    let part = "--b\r\ncontent-disposition: form-data; name=file; filename=a\r\n\r\nhi\r\n--b--";
    for (media_type, body) in [("text/plain", "hi"), ("multipart/form-data; boundary=b", part)] {
        let content = format!("content-type: {media_type}\r\ncontent-length: {}", body.len());
        let head = format!(
            "POST /v1/upload HTTP/1.1\r\nhost: a\r\nconnection: close\r\n{content}\r\n\r\n"
        );
        let without_pause = rest(running.send(&format!("{head}{body}")).await).await;

        let mut punctual = running.send(&head).await;
        let silent = running.send(&head).await;
        suspend(&running).await;
        punctual.write_all(body.as_bytes()).await.unwrap();
        assert_eq!(rest(punctual).await.lines().next(), without_pause.lines().next());

        let_pass(&running, 40).await;
        assert!(rest(silent).await.starts_with("HTTP/1.1 408 "), "{media_type}");
    }
}

#[tokio::test]
async fn the_send_timeout_also_applies_after_an_upgrade() {
    let (report, mut errors) = mpsc::unbounded_channel();
    let upgrade = move |request: Request| async move {
        tokio::spawn(async move {
            let mut socket = TokioIo::new(hyper::upgrade::on(request).await.unwrap());
            let error = tokio::io::copy(&mut tokio::io::repeat(0), &mut socket).await.unwrap_err();
            report.send(error.kind())
        });
        (StatusCode::SWITCHING_PROTOCOLS, [("connection", "upgrade"), ("upgrade", "zeros")])
    };
    let app = Router::new().route("/", get(upgrade));
    let running = Running::new(app, |limits| limits.send_timeout = SHORT).await;

    let request = "GET / HTTP/1.1\r\nhost: a\r\nconnection: upgrade\r\nupgrade: zeros\r\n\r\n";
    let _unread = running.send(request).await;
    assert_eq!(soon(errors.recv()).await, Some(ErrorKind::TimedOut));
}
