//! A response that is cut never looks complete, and a caller that does not read loses its response
//! in time.

use super::serving::{Running, SHORT, feed, http_2, http_2_with_window, rest, soon};
use axum::Router;
use axum::body::{Body, Bytes, to_bytes};
use axum::routing::{any, get};
use std::io::{self, ErrorKind};
use std::pin::Pin;
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll};
use tokio::io::AsyncReadExt;
use tokio::net::TcpStream;
use tokio::sync::mpsc;

const LAST_CHUNK: &str = "\r\n0\r\n\r\n";

/// Responds once, with this event stream.
fn events(body: Body) -> Router {
    stream("text/event-stream", body)
}

fn stream(media_type: &'static str, body: Body) -> Router {
    let body = Arc::new(Mutex::new(Some(body)));
    let respond = move || async move {
        ([("content-type", media_type)], body.lock().unwrap().take().unwrap())
    };
    Router::new().route("/", any(respond))
}

/// Panics in place of an error.
struct Panicking(Body);

impl http_body::Body for Panicking {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<http_body::Frame<Bytes>, axum::Error>>> {
        Pin::new(&mut self.0).poll_frame(context).map_err(|error| panic!("{error}"))
    }
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum End {
    Complete,
    Failure,
    Panic,
    Shutdown,
}

/// The caller of a response that has begun.
enum Caller {
    /// Only the connection shows the end.
    Http10(TcpStream),
    Http11(TcpStream),
    Http2(Body),
}

impl Caller {
    async fn call(running: &Running, method: &str, version: &str) -> Self {
        if version == "2" {
            let request = http::Request::builder()
                .method(method)
                .uri("http://a/")
                .body(Body::empty())
                .unwrap();
            let response = http_2(running.address).await.send_request(request).await.unwrap();
            return Self::Http2(Body::new(response.into_body()));
        }
        let mut stream = running
            .send(&format!("{method} / HTTP/{version}\r\nhost: a\r\nconnection: close\r\n\r\n"))
            .await;
        stream.read_u8().await.unwrap();
        if version == "1.0" { Self::Http10(stream) } else { Self::Http11(stream) }
    }

    async fn sees_a_complete_response(self) -> bool {
        match self {
            Self::Http10(mut stream) => {
                let read = soon(stream.read_to_end(&mut Vec::new())).await;
                read.inspect_err(|error| assert_eq!(error.kind(), ErrorKind::ConnectionReset))
                    .is_ok()
            }
            Self::Http11(stream) => rest(stream).await.ends_with(LAST_CHUNK),
            Self::Http2(body) => soon(to_bytes(body, usize::MAX)).await.is_ok(),
        }
    }
}

async fn check(method: &str, version: &str, end: End) {
    let (source, body) = feed();
    source.send(Ok("data: 1\n\n".into())).await.unwrap();
    let app = events(if end == End::Panic { Body::new(Panicking(body)) } else { body });
    // The stream of a `GET` needs no timeout to end.
    let running = Running::new(app, |limits| {
        if method == "POST" {
            limits.shutdown_timeout = SHORT;
        }
    });
    let running = running.await;
    let caller = Caller::call(&running, method, version).await;
    let _running = match end {
        End::Complete => {
            drop(source);
            Some(running)
        }
        End::Failure | End::Panic => {
            source.send(Err(io::Error::other("the source has failed"))).await.unwrap();
            Some(running)
        }
        End::Shutdown => {
            running.stop().await;
            None
        }
    };
    assert_eq!(
        caller.sees_a_complete_response().await,
        end == End::Complete,
        "{method} HTTP/{version} {end:?}"
    );
}

#[tokio::test]
async fn only_a_complete_stream_looks_complete() {
    for version in ["1.0", "1.1", "2"] {
        for end in [End::Complete, End::Failure, End::Panic, End::Shutdown] {
            check("POST", version, end).await;
        }
        check("GET", version, End::Shutdown).await;
    }
}

#[tokio::test]
async fn the_event_stream_of_a_post_may_finish_during_a_shutdown() {
    let (source, body) = feed();
    let running = Running::new(events(body), |_| ()).await;
    let mut stream = running.send("POST / HTTP/1.1\r\nhost: a\r\n\r\n").await;
    stream.read_u8().await.unwrap();
    let idle = running.send("").await;
    assert!(running.get("/other").await.starts_with("HTTP/1.1 404 "));
    let stopping = tokio::spawn(running.stop());
    assert_eq!(rest(idle).await, "", "the shutdown has begun");
    source.send(Ok("data: last\n\n".into())).await.unwrap();
    drop(source);
    assert!(rest(stream).await.ends_with(&format!("data: last\n\n{LAST_CHUNK}")));
    stopping.await.unwrap();
}

/// Bytes that report when they are freed.
struct Traced(Vec<u8>, mpsc::UnboundedSender<()>);

impl AsRef<[u8]> for Traced {
    fn as_ref(&self) -> &[u8] {
        &self.0
    }
}

impl Drop for Traced {
    fn drop(&mut self) {
        let _ = self.1.send(());
    }
}

#[tokio::test]
async fn a_response_of_http_2_whose_window_stays_closed_is_freed() {
    // A small response is with hyper at once, where its stream cannot be reset any more.
    for (length, window, keeps_connection) in
        [(400_000, 16_384, true), (120_000, 100_000, true), (40_000, 16_384, false)]
    {
        let (report, mut freed) = mpsc::unbounded_channel();
        let respond = move || async move { Bytes::from_owner(Traced(vec![0; length], report)) };
        let running = Running::new(Router::new().route("/", get(respond)), |limits| {
            limits.send_timeout = SHORT;
        })
        .await;
        let mut client = http_2_with_window(running.address, window).await;
        let request =
            |path| http::Request::get(format!("http://a{path}")).body(Body::empty()).unwrap();
        let response = client.send_request(request("/")).await.unwrap();
        soon(freed.recv()).await.unwrap();
        assert_eq!(client.send_request(request("/other")).await.is_ok(), keeps_connection);
        assert!(soon(to_bytes(Body::new(response.into_body()), usize::MAX)).await.is_err());
    }
}

#[tokio::test]
async fn a_long_response_of_http_2_ends_when_it_is_read() {
    let running =
        Running::new(Router::new().route("/", get(async || "x".repeat(400_000))), |_| ()).await;
    let mut client = http_2(running.address).await;
    let request = http::Request::get("http://a/").body(Body::empty()).unwrap();
    let body = Body::new(client.send_request(request).await.unwrap().into_body());
    assert_eq!(soon(to_bytes(body, usize::MAX)).await.unwrap().len(), 400_000);
}

/// Has all of its items ready at once.
struct Burst(std::vec::IntoIter<io::Result<String>>);

impl futures_core::Stream for Burst {
    type Item = io::Result<String>;

    fn poll_next(mut self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        Poll::Ready(self.0.next())
    }
}

#[tokio::test]
async fn the_items_just_before_an_error_still_arrive() {
    for media_type in ["text/event-stream", "application/x-ndjson", "application/pdf"] {
        // The longer item doesn't fit into the socket's buffer.
        for length in [1, 8 << 20] {
            let first = format!("data: {}\n\n", "a".repeat(length));
            let items =
                vec![Ok(first), Ok("data: last\n\n".to_owned()), Err(ErrorKind::Other.into())];
            let app = stream(media_type, Body::from_stream(Burst(items.into_iter())));

            let response = Running::new(app, |_| ()).await.get("/").await;
            assert!(response.ends_with("data: last\n\n\r\n"), "{media_type} {length}");
        }
    }
}
