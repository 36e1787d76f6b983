//! Failed accepts, and how connections end.

use std::io::{ErrorKind, Write};
use std::os::fd::OwnedFd;
use std::time::Duration;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio_stream::StreamExt;

use crate::generated::services::grpc;
use crate::logs::Logs;

#[tokio::test(start_paused = true)]
async fn a_failed_accept_is_logged_and_retried_after_a_pause() {
    // A connected socket with unread data is always ready and never accepts, just like a listener
    // in a process that's out of file descriptors.
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let socket = std::net::TcpStream::connect(listener.local_addr().unwrap()).unwrap();
    listener.accept().unwrap().0.write_all(b"a").unwrap();
    socket.peek(&mut [0]).unwrap();
    socket.set_nonblocking(true).unwrap();
    let mut incoming = grpc::incoming(TcpListener::from_std(OwnedFd::from(socket).into()).unwrap());

    let logs = Logs::capture();
    for _ in 0..10 {
        tokio::time::timeout(Duration::from_millis(100), incoming.next()).await.unwrap_err();
    }
    let failures = logs.count("failed to accept a connection");
    assert!((2..=21).contains(&failures), "{failures}");
}

#[tokio::test]
async fn only_a_connection_that_may_be_http_1_0_is_reset_when_cut_short() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let mut incoming = grpc::incoming(listener);

    for (start, is_complete, expected) in [
        ("HTTP/1.0 200 OK", false, Some(ErrorKind::ConnectionReset)),
        ("HTTP/1.0 200 OK", true, None),
        ("\x16\x03 TLS", false, Some(ErrorKind::ConnectionReset)),
        ("\x16\x03 TLS", true, None),
        ("HTTP/1.1 200 OK", false, None),
    ] {
        let mut client = TcpStream::connect(address).await.unwrap();
        let mut connection = incoming.next().await.unwrap().unwrap();
        connection.write_all(start.as_bytes()).await.unwrap();
        if is_complete {
            connection.shutdown().await.unwrap();
        }
        drop(connection);

        let error = client.read_to_end(&mut Vec::new()).await.err();
        assert_eq!(error.map(|error| error.kind()), expected, "{start:?}");
    }
}
