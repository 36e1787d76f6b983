//! Flow control, and failures of connections.

use std::future::poll_fn;

use crate::generated::services::grpc::{self, CallError, Code};
use crate::generated::services::shop;
use bytes::Bytes;
use counterpart_grpc::STREAM_WINDOW;
use counterpart_test_support::wait::eventually;
use tokio::io::AsyncWriteExt;
use tokio::net::{TcpListener, TcpStream};
use tokio_stream::StreamExt;
use tonic::service::Routes;

use crate::resending::{HEADERS, RST_STREAM, SETTINGS, frame, read_frame};
use crate::shop::{Shop, connect, item, serve};

/// An empty message in a frame of its own, as grpc-go sends it. tonic would put many into one
/// frame.
const SMALLEST_FRAME: Bytes = Bytes::from_static(&[0; 5]);

/// How many of them follow once the reader has resumed.
const LATER_FRAMES: usize = 1000;

/// Sends frames until a stream window of this size is used up. Returns their number.
async fn fill_window(stream: &mut h2::SendStream<Bytes>, window: u32) -> usize {
    let fitting = window as usize / SMALLEST_FRAME.len() - 10;
    send_frames(stream, fitting).await;
    fitting
}

async fn send_frames(stream: &mut h2::SendStream<Bytes>, count: usize) {
    for _ in 0..count {
        stream.reserve_capacity(SMALLEST_FRAME.len());
        while stream.capacity() < SMALLEST_FRAME.len() {
            poll_fn(|context| stream.poll_capacity(context)).await.unwrap().unwrap();
        }
        stream.send_data(SMALLEST_FRAME, false).unwrap();
    }
}

#[tokio::test]
async fn a_slow_handler_makes_the_caller_wait() {
    let shop = Shop::default();
    let socket = TcpStream::connect(serve(Routes::new(shop::service(shop.clone())))).await.unwrap();
    let (mut client, mut connection) = h2::client::handshake(socket).await.unwrap();
    let mut ping = connection.ping_pong().unwrap();
    tokio::spawn(connection);
    let request = http::Request::post("http://shop/shop.v1.Shop/Stock");
    let request = request.header("content-type", "application/grpc").body(()).unwrap();
    let (response, mut requests) = client.send_request(request, false).unwrap();
    requests.send_data(Bytes::from_static(b"\0\0\0\0\x06\x0a\x04wait"), false).unwrap();
    eventually("the handler stops reading", async || shop.messages() == 1).await;

    let sent = fill_window(&mut requests, STREAM_WINDOW).await;
    ping.ping(h2::Ping::opaque()).await.expect("the server keeps the connection");
    shop.0.resume.notify_one();
    send_frames(&mut requests, LATER_FRAMES).await;
    requests.send_data(Bytes::new(), true).unwrap();
    response.await.unwrap();
    assert_eq!((shop.complete(), shop.messages()), (1, 1 + sent + LATER_FRAMES));
}

#[tokio::test]
async fn a_slow_caller_makes_the_server_wait() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let calling = tokio::spawn(async move {
        connect(address).await.list(item("", 0)).await.unwrap().into_inner()
    });
    let mut connection = h2::server::handshake(listener.accept().await.unwrap().0).await.unwrap();
    let (_request, mut respond) = connection.accept().await.unwrap().unwrap();
    let mut ping = connection.ping_pong().unwrap();
    tokio::spawn(async move { connection.accept().await });
    let mut responses = respond.send_response(http::Response::new(()), false).unwrap();
    let messages = calling.await.unwrap();

    let sent = fill_window(&mut responses, 2 * STREAM_WINDOW).await;
    ping.ping(h2::Ping::opaque()).await.expect("the client keeps the connection");
    let reading = tokio::spawn(messages.map(Result::unwrap).fold(0, |count, _| count + 1));
    send_frames(&mut responses, LATER_FRAMES).await;
    let ok = [(http::HeaderName::from_static("grpc-status"), http::HeaderValue::from_static("0"))];
    responses.send_trailers(ok.into_iter().collect()).unwrap();
    assert_eq!(reading.await.unwrap(), sent + LATER_FRAMES);
}

#[tokio::test]
async fn calls_that_are_cancelled_before_they_start_keep_the_connection() {
    let socket = TcpStream::connect(serve(Routes::new(shop::service(Shop::default())))).await;
    assert!(survives_early_resets(socket.unwrap(), 500).await);
}

#[tokio::test]
async fn a_flood_of_cancelled_calls_loses_its_connection() {
    let socket = TcpStream::connect(serve(Routes::new(shop::service(Shop::default())))).await;
    assert!(!survives_early_resets(socket.unwrap(), 1001).await);
}

#[tokio::test]
async fn the_http_server_keeps_such_a_connection_too() {
    for (resets, survives) in [(500, true), (1001, false)] {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let socket = TcpStream::connect(listener.local_addr().unwrap()).await.unwrap();
        let server = counterpart::server::serve(listener, axum::Router::new());
        tokio::spawn(server.with_shutdown(std::future::pending()).into_future());
        assert_eq!(survives_early_resets(socket, resets).await, survives);
    }
}

/// Sends requests and their cancellations in one write, as a busy server finds them. Returns true
/// if the request after them gets a response.
async fn survives_early_resets(mut socket: TcpStream, resets: u32) -> bool {
    // `GET http:///`, from HPACK's static table.
    let request = |stream: u32| {
        const END_STREAM_AND_HEADERS: u8 = 5;
        let head = [0, 0, 3, HEADERS, END_STREAM_AND_HEADERS];
        [&head[..], &stream.to_be_bytes(), &[0x82, 0x86, 0x84]].concat()
    };
    let mut bytes = [&b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"[..], &frame(SETTINGS, 0, &[])].concat();
    let last = 2 * resets + 1;
    for stream in (1..last).step_by(2) {
        bytes.extend(request(stream));
        bytes.extend(frame(RST_STREAM, stream, &[h2::Reason::CANCEL.into()]));
    }
    bytes.extend(request(last));
    socket.write_all(&bytes).await.unwrap();

    while let Ok((kind, stream)) = read_frame(&mut socket).await {
        if (kind, stream) == (HEADERS, last) {
            return true;
        }
    }
    false
}

#[test]
fn a_url_with_a_path_is_rejected() {
    for url in ["http://shop/staging", "https://shop:50051/staging/"] {
        let error = grpc::endpoint(url).unwrap_err().to_string();
        assert!(error.contains("`with_origin`"), "{error}");
    }
    for url in ["http://shop", "http://shop/", "unix:///run/shop.sock"] {
        grpc::endpoint(url).unwrap();
    }
}

#[tokio::test]
async fn handlers_see_the_address_of_the_peer() {
    let response = Shop::default().connect().await.get(item("peer", 0)).await.unwrap();
    assert_eq!(response.into_inner().name, "127.0.0.1");
}

#[tokio::test]
async fn a_failed_connection_is_no_error_of_the_method() {
    let socket = tokio::net::TcpSocket::new_v4().unwrap();
    // Bound, so that no other test gets the port, and not listening.
    socket.bind(([127, 0, 0, 1], 0).into()).unwrap();
    let channel =
        grpc::endpoint(format!("http://{}", socket.local_addr().unwrap())).unwrap().connect_lazy();
    let error = shop::Client::new(channel).get(item("a", 0)).await.unwrap_err();
    assert!(
        matches!(&error, CallError::Transport(status) if status.code() == Code::Unavailable),
        "{error:?}"
    );

    let without_scheme = grpc::endpoint("localhost:50051").unwrap_err();
    assert_eq!(
        without_scheme.to_string(),
        "the URL must begin with `http://`, `https://` or `unix:`"
    );
}
