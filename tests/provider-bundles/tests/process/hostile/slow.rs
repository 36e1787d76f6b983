//! Clients that send too slowly are disconnected.

use std::time::Duration;

use counterpart_provider_bundles_tests::process::{Server, World, bundle};
use tokio::io::AsyncWriteExt;
use tokio::net::TcpStream;
use tokio::time::sleep;

use super::raw::{check, connect, creation, head, rest, some};

#[tokio::test(flavor = "multi_thread")]
async fn slow_heads_and_bodies_time_out() {
    let world = World::new();
    let server = world.serve();
    let ((), (), (), ()) = tokio::join!(
        silence(&server),
        a_head_byte_by_byte(&world, &server),
        a_body_byte_by_byte(&world, &server),
        a_body_that_never_comes(&world, &server),
    );
    assert_eq!(server.caller().get("/readyz").await.status, 200);
    server.stop().await;
}

/// The end of the slow connection shows that the time for a head has passed.
#[tokio::test(flavor = "multi_thread")]
async fn an_idle_connection_outlasts_the_time_for_a_head() {
    let world = World::new();
    let server = world.serve();
    let request = head(&world, "GET /healthz", "");
    let mut idle = connect(&server).await;
    idle.write_all(request.as_bytes()).await.unwrap();
    assert!(some(&mut idle).await.starts_with("HTTP/1.1 200 "));

    a_head_byte_by_byte(&world, &server).await;

    let last = head(&world, "GET /healthz", "Connection: close\r\n");
    idle.write_all(last.as_bytes()).await.unwrap();
    assert!(rest(&mut idle).await.contains("HTTP/1.1 200 "));
    server.stop().await;
}

async fn silence(server: &Server) {
    assert!(!rest(&mut connect(server).await).await.contains(" 200 "));
}

/// The time limit is for the whole head. It does not start again with each byte.
async fn a_head_byte_by_byte(world: &World, server: &Server) {
    let mut stream = connect(server).await;
    send_slowly_until_closed(&mut stream, &head(world, "GET /v1/clouds", "")).await;
    assert!(!rest(&mut stream).await.contains(" 200 "));
}

async fn a_body_byte_by_byte(world: &World, server: &Server) {
    // Sending all of it would take at least two minutes.
    let body = bundle("slow", 0).to_string() + &" ".repeat(240);
    let mut stream = connect(server).await;
    stream.write_all(creation(world, body.len()).as_bytes()).await.unwrap();
    send_slowly_until_closed(&mut stream, &body).await;
    let answer = rest(&mut stream).await;
    // If the server has closed the connection, a further byte may cause a reset that discards the
    // response.
    if !answer.is_empty() {
        check(&answer, 408, "request_timeout");
    }
}

async fn a_body_that_never_comes(world: &World, server: &Server) {
    let mut stream = connect(server).await;
    stream.write_all(format!("{}{{", creation(world, 100)).as_bytes()).await.unwrap();
    let answer = rest(&mut stream).await;
    check(&answer, 408, "request_timeout");
    assert!(answer.contains("connection: close\r\n"), "{answer}");
}

/// Sends two bytes a second. The server must accept the first few, and close the connection before
/// the last.
async fn send_slowly_until_closed(stream: &mut TcpStream, text: &str) {
    let mut sent = 0;
    for byte in text.bytes() {
        if stream.write_all(&[byte]).await.is_err() {
            break;
        }
        sent += 1;
        sleep(Duration::from_millis(500)).await;
    }
    assert!((6..text.len()).contains(&sent), "{sent} of {} bytes were sent", text.len());
}
