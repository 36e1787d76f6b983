//! More connections and requests than the server accepts.

use std::sync::Arc;

use counterpart_provider_bundles_tests::process::{Server, World, bundle, eventually};
use nix::sys::resource::{Resource, getrlimit, setrlimit};
use tokio::io::AsyncWriteExt;
use tokio::net::TcpStream;
use tokio::sync::Semaphore;
use tokio::task::JoinSet;

use super::raw::{check, connect, creation, head, send, some};

/// The server's limit.
const CONNECTIONS: usize = 800;
const REQUESTS: usize = 256;
const MORE: usize = 32;
/// Fits into the listen queue of 128. Each overflow would cost a second, and connections that send
/// nothing are closed after ten.
const BATCH: usize = 100;

/// Raises the limit of open files to the highest value that the system allows.
fn many_files() {
    let (soft, hard) = getrlimit(Resource::RLIMIT_NOFILE).unwrap();
    setrlimit(Resource::RLIMIT_NOFILE, hard, hard).unwrap();
    assert!(hard >= 2_048, "this takes 2,048 open files, and the system allows {soft} to {hard}");
}

async fn crowd(server: &Server, size: usize) -> Vec<TcpStream> {
    let mut crowd = Vec::new();
    for _ in 0..size {
        crowd.push(connect(server).await);
    }
    crowd
}

#[tokio::test(flavor = "multi_thread")]
async fn excess_connections_get_a_response() {
    many_files();
    let world = World::new();
    let server = world.serve();
    let request = head(&world, "GET /v1/clouds", "");
    let mut crowd = Vec::new();
    for _ in 0..CONNECTIONS / BATCH {
        crowd.extend(self::crowd(&server, BATCH).await);
        // The last connection is accepted after all others.
        crowd.last_mut().unwrap().write_all(request.as_bytes()).await.unwrap();
        assert!(some(crowd.last_mut().unwrap()).await.starts_with("HTTP/1.1 200 "));
    }
    for _ in 0..20 {
        let answer = send(&server, &request).await;
        check(&answer, 503, "overloaded");
        assert!(
            answer.contains("\r\nretry-after: 1\r\n") && answer.contains("connection: close\r\n"),
            "{answer}"
        );
    }
    let health = send(&server, &head(&world, "GET /healthz", "Connection: close\r\n")).await;
    assert!(health.starts_with("HTTP/1.1 200 "), "{health}");
    // Further connections wait in the backlog of the system.
    let beyond = self::crowd(&server, 300).await;
    drop((crowd, beyond));
    let again = async || {
        send(&server, &head(&world, "GET /v1/clouds", "Connection: close\r\n"))
            .await
            .contains(" 200 OK")
    };
    eventually("everybody is served again", again).await;
    assert!(
        server
            .caller()
            .get("/metrics")
            .await
            .text
            .contains(r#"status="503",code="overloaded"} 20"#)
    );
    server.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn excess_requests_are_rejected_and_running_ones_finish() {
    many_files();
    let world = World::new();
    let server = world.serve();
    let mut waiting = Vec::new();
    // More requests than allowed. As soon as the excess is rejected, the others are being
    // processed.
    for number in 0..REQUESTS + MORE {
        let body = bundle(&format!("crowded-{number}"), 0).to_string();
        let (early, late) = body.split_at(10);
        let mut stream = connect(&server).await;
        stream
            .write_all(format!("{}{early}", creation(&world, body.len())).as_bytes())
            .await
            .unwrap();
        waiting.push((stream, late.to_owned()));
    }
    let close = "Connection: close\r\n";
    let shed = format!(r#"status="503",code="overloaded"}} {MORE}"#);
    let nobody = server.caller();
    eventually("as many are under way as there may be", async || {
        nobody.get("/metrics").await.text.contains(&shed)
    })
    .await;
    let answer = send(&server, &head(&world, "GET /v1/clouds", close)).await;
    check(&answer, 503, "overloaded");
    assert!(answer.contains("\r\nretry-after: 1\r\n"), "{answer}");
    assert_eq!(server.caller().get("/readyz").await.status, 200);
    let mut finishing = JoinSet::new();
    // A few at a time: on a busy machine, the last of all would wait longer for the database than
    // the store allows.
    let turns = Arc::new(Semaphore::new(16));
    for (mut stream, late) in waiting {
        let turn = Arc::clone(&turns).acquire_owned().await.unwrap();
        finishing.spawn(async move {
            let _turn = turn;
            // Connections of rejected requests are closed.
            let _ = stream.write_all(late.as_bytes()).await;
            let answer = some(&mut stream).await;
            if answer.starts_with("HTTP/1.1 503 ") {
                check(&answer, 503, "overloaded");
            } else {
                assert!(answer.starts_with("HTTP/1.1 201 "), "{answer}");
            }
            answer.starts_with("HTTP/1.1 201 ")
        });
    }
    let created = finishing.join_all().await.into_iter().filter(|created| *created).count();
    assert_eq!(created, REQUESTS);
    assert!(
        send(&server, &head(&world, "GET /v1/clouds", close)).await.starts_with("HTTP/1.1 200 ")
    );
    server.stop().await;
}
