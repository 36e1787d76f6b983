//! Failed accepts, TCP keepalives, and how connections end.

use std::io::{ErrorKind, Write};
use std::os::fd::OwnedFd;
use std::time::Duration;

use counterpart_grpc::listener::{Connection, Incoming};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::time::{Instant, sleep};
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

#[tokio::test(start_paused = true)]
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

#[tokio::test(start_paused = true)]
async fn closing_an_http_1_connection_discards_input_until_it_pauses() {
    for (start, writes, seconds) in [
        ("HTTP/1.1 401", 0, 2),
        ("HTTP/1.1 401", 3, 5),
        ("HTTP/1.1 401", 20, 10),
        ("HTTP/1.0 401", 3, 5),
        ("\x16\x03 TLS", 3, 0),
        ("\0\0\x12\x04 HTTP/2", 3, 0),
    ] {
        let (_incoming, mut connection, mut client) = accept(listen().await).await;
        connection.write_all(start.as_bytes()).await.unwrap();

        let sending = async {
            for _ in 0..writes {
                sleep(Duration::from_secs(1)).await;
                client.write_all(b"body").await.unwrap();
            }
        };
        let (closed_after, ()) = tokio::join!(seconds_to_close(&mut connection), sending);
        assert_eq!(closed_after, seconds, "{start:?}, {writes} writes");
    }
}

#[tokio::test(start_paused = true)]
async fn a_shutdown_waits_for_a_refused_caller_but_not_for_an_idle_one() {
    for (is_idle, seconds) in [(true, 0), (false, 2)] {
        let (incoming, mut connection, _client) = accept(listen().await).await;
        connection.write_all(b"HTTP/1.1 200").await.unwrap();
        drop(incoming);
        if !is_idle {
            connection.write_all(b"HTTP/1.1 401").await.unwrap();
        }
        assert_eq!(seconds_to_close(&mut connection).await, seconds);
    }
}

#[cfg(target_os = "linux")]
#[tokio::test]
async fn connections_send_keepalives_after_a_minute_unless_the_listener_has_its_own() {
    let (_incoming, _connection, client) = accept(listen().await).await;
    assert!(matches!(seconds_to_keepalive(&client), Some(1..=60)));

    // This selects the system's default of two hours.
    let socket = tokio::net::TcpSocket::new_v4().unwrap();
    socket.set_keepalive(true).unwrap();
    socket.bind(([127, 0, 0, 1], 0).into()).unwrap();
    let (_incoming, _connection, client) = accept(socket.listen(1).unwrap()).await;
    assert!(matches!(seconds_to_keepalive(&client), Some(61..)));
}

async fn listen() -> TcpListener {
    TcpListener::bind("127.0.0.1:0").await.unwrap()
}

/// Returns the stream of connections, the server's end of a connection, and the client's.
async fn accept(listener: TcpListener) -> (Incoming, Connection, TcpStream) {
    let client = TcpStream::connect(listener.local_addr().unwrap()).await.unwrap();
    client.set_nodelay(true).unwrap();
    let mut incoming = grpc::incoming(listener);
    let connection = incoming.next().await.unwrap().unwrap();
    (incoming, connection, client)
}

/// Measures on tokio's paused clock.
async fn seconds_to_close(connection: &mut Connection) -> u64 {
    let start = Instant::now();
    connection.shutdown().await.unwrap();
    start.elapsed().as_secs()
}

/// Reads the keepalive timer of the server's socket from the kernel's table.
#[cfg(target_os = "linux")]
fn seconds_to_keepalive(client: &TcpStream) -> Option<u64> {
    let [server, caller] = [client.peer_addr(), client.local_addr()]
        .map(|address| format!(":{:04X}", address.unwrap().port()));
    let table = std::fs::read_to_string("/proc/net/tcp").unwrap();
    table.lines().find_map(|line| {
        let columns: Vec<&str> = line.split_whitespace().collect();
        let is_ours = columns[1].ends_with(&server) && columns[2].ends_with(&caller);
        let ticks = columns[5].strip_prefix("02:").filter(|_| is_ours)?;
        Some(u64::from_str_radix(ticks, 16).unwrap() / 100)
    })
}
