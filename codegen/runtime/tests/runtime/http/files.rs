//! Uploads and downloads: whose fault an error is, their pauses, and large parts.

use super::client::Client;
use super::harness::logged;
use super::ping::PingError;
use super::shop::{Channel, Iter, next};
use super::types::Tick;
use bytes::Bytes;
use counterpart::client::{Error, ErrorKind, ReqwestTransport, Transport, TransportFuture};
use counterpart::server::{
    Call, Exchange, Failure, Handler, HandlerFuture, Operation, Options, Phase, Service, Surface,
};
use counterpart::{Body, BodyError, Lines, bodies, multipart, request, responses};
use fastrand::Rng;
use std::time::Duration;

multipart! {
    pub struct Album {
        pub title: Option<String> = text("title", "text/plain") => optional string,
        pub files: Vec<Body> = bytes("file", "image/png") => repeated,
    }
}
bodies! {
    pub enum Upload {
        File(Body) = bytes("application/pdf"),
        Ticks(Lines<Tick>) = lines("application/jsonl") => value,
        Album(Album) = multipart("multipart/form-data"),
    }
}
request! { pub struct Put: PUT "/files" { pub body: Upload = choice => required, } }
request! { pub struct Get: GET "/files" {} }
responses! { pub enum Stored { 200 Ok(Body) = bytes("application/pdf"), } }

pub static SURFACE: Surface = Surface {
    contract: "files",
    version: "1.0.0",
    phases: &[Phase::TooLarge, Phase::MediaType],
    schemes: &[],
    responses: &[],
    service_errors: &[],
    operations: &[
        Operation { id: "put", ..Operation::of::<Put, Stored>() },
        Operation::of::<Get, Stored>(),
    ],
};

const HANDLER_LIMIT: u64 = 4 << 20;

/// Responds with all that it has read. Of an album, that is its title and `[kind:content]` for each
/// file, last first.
async fn put(_: Call, request: Put) -> Result<Stored, Failure<PingError>> {
    let mut read = Vec::new();
    match request.body {
        Upload::File(file) => read.extend_from_slice(&file.bytes(HANDLER_LIMIT).await?),
        Upload::Ticks(mut ticks) => {
            while next(&mut ticks).await.transpose()?.is_some() {}
            Body::from("of another server").bytes(1).await?;
        }
        Upload::Album(Album { title, files }) => {
            read.extend(title.unwrap_or_default().bytes());
            for file in files.into_iter().rev() {
                read.extend_from_slice(if format!("{file:?}") == "Body(stream)" {
                    b"[disk:"
                } else {
                    b"[memory:"
                });
                read.extend_from_slice(&file.bytes(HANDLER_LIMIT).await?);
                read.push(b']');
            }
        }
    }
    Ok(Stored::Ok(read.into()))
}

async fn get(_: Call, _: Get) -> Result<Stored, Failure<PingError>> {
    Ok(Stored::Ok(Body::from_stream(Iter([Ok("a".into()), Err("disk failed")].into_iter()))))
}

struct Files;

impl Handler for Files {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        if exchange.operation() == "put" { exchange.respond(put) } else { exchange.respond(get) }
    }
}

fn service() -> Service {
    let mut options = Options::default();
    options.body_limit = 8 << 20;
    Service::new(&SURFACE, Files).with_options(options)
}

const PARTS: &str = "multipart/form-data; boundary=b";

async fn send(media_type: &str, body: Body) -> (u16, Bytes) {
    let request =
        http::Request::put("/files").header("content-type", media_type).body(body).unwrap();
    let response = service().send(request).await.unwrap();
    (response.status().as_u16(), response.into_body().bytes(u64::MAX).await.unwrap())
}

fn chunked(bytes: &[u8], size: usize) -> Body {
    let chunks: Vec<_> =
        bytes.chunks(size).map(|chunk| Ok::<_, BodyError>(Bytes::copy_from_slice(chunk))).collect();
    Body::from_stream(Iter(chunks.into_iter()))
}

/// Sends each chunk after a pause.
fn slowly(chunks: &'static [&'static str], seconds: u64) -> Body {
    let (sender, receiver) = tokio::sync::mpsc::unbounded_channel();
    tokio::spawn(async move {
        for chunk in chunks {
            tokio::time::sleep(Duration::from_secs(seconds)).await;
            let _ = sender.send(Ok::<_, BodyError>(Bytes::from(*chunk)));
        }
    });
    Body::from_stream(Channel(receiver))
}

fn album(parts: &[(&str, &[u8])]) -> Vec<u8> {
    let head = |name| format!("--b\r\nContent-Disposition: form-data; name={name}\r\n\r\n");
    let parts: Vec<_> = parts
        .iter()
        .map(|(name, content)| [head(name).as_bytes(), content, b"\r\n"].concat())
        .collect();
    [&parts.concat(), &b"--b--"[..]].concat()
}

#[tokio::test(start_paused = true)]
async fn faults_of_the_caller_are_no_internal_errors() {
    let broken = || Body::from_stream(Iter([Ok("--b".into()), Err("reset")].into_iter()));
    let log = logged(async {
        for (media_type, body, status) in [
            ("application/pdf", chunked(&vec![0; 5 << 20], 1 << 20), 413),
            ("application/pdf", chunked(&vec![0; 9 << 20], 9 << 20), 413),
            ("application/pdf", slowly(&["a"], 1000), 408),
            ("application/pdf", broken(), 400),
            ("application/jsonl", "{\"n\":1001}\n".into(), 400),
            ("application/jsonl", "{\n".into(), 400),
            (PARTS, album(&[("file", &vec![0; 5 << 20])]).into(), 413),
            (PARTS, chunked(&album(&[("unknown", &vec![0; 9 << 20])]), 1 << 20), 413),
            (PARTS, slowly(&["--b"], 1000), 408),
            (PARTS, broken(), 400),
        ] {
            assert_eq!(send(media_type, body).await.0, status, "{media_type}");
        }
    });
    let log = log.await;
    assert!(!log.contains("ERROR"), "{log}");
    assert_eq!(send("application/jsonl", "{\"n\":1}\n".into()).await.0, 500);
}

#[tokio::test]
async fn large_files_wait_on_disk() {
    let mut random = Rng::with_seed(4);
    let [small, large, late] = [1 << 20, 3 << 20, (1 << 20) + 1].map(|size| {
        let mut bytes = vec![0; size];
        random.fill(&mut bytes);
        bytes
    });
    let body = album(&[("file", &small), ("file", &large), ("title", b"Sea"), ("file", &late)]);
    let (status, read) = send(PARTS, chunked(&body, 100_000)).await;
    assert_eq!(status, 200);
    assert!(
        read == [b"Sea[disk:", &*late, b"][disk:", &large, b"][memory:", &small, b"]"].concat()
    );
}

#[tokio::test]
async fn parts_do_not_depend_on_how_they_are_cut() {
    let mut random = Rng::with_seed(5);
    for _ in 0..500 {
        let mut content = || -> String {
            let text: String = (0..random.usize(..8))
                .map(|_| random.choice(["\r", "\n", "\r\n", "-", "--", "\r\n--", "x"]).unwrap())
                .collect();
            text
        };
        let [title, first, second] = [content(), content(), content()];
        let parts = [
            ("file", first.as_bytes()),
            ("other", b"x"),
            ("title", title.as_bytes()),
            ("file", second.as_bytes()),
        ];
        let (before, after) = random.choice([("", ""), ("pre\r\n", "\r\npost")]).unwrap();
        let body = [before.as_bytes(), &album(&parts), after.as_bytes()].concat();
        let size = random.usize(1..40);
        assert_eq!(
            send(PARTS, chunked(&body, size)).await,
            (200, format!("{title}[memory:{second}][memory:{first}]").into())
        );
        let cut = random.usize(1..body.len() - after.len());
        assert_eq!(send(PARTS, chunked(&body[..cut], size)).await.0, 400);
    }
    let bare = "--b \r\nContent-Disposition: form-data; name=file\r\n\r\n--b--";
    assert_eq!(send(PARTS, chunked(bare.as_bytes(), 1)).await, (200, "[memory:]".into()));
    let (status, problem) = send(PARTS, format!("--b\r\n{}", "x".repeat(17 << 10)).into()).await;
    assert!(
        status == 400 && String::from_utf8_lossy(&problem).contains("exceed 16 KiB"),
        "{problem:?}"
    );
}

/// Takes 20 seconds for each chunk of a request.
struct SlowNetwork;

impl Transport for SlowNetwork {
    fn send(&self, mut request: http::Request<Body>) -> TransportFuture<'_> {
        Box::pin(async move {
            while next(request.body_mut()).await.is_some() {
                tokio::time::sleep(Duration::from_secs(20)).await;
            }
            Ok(http::Response::new(Body::empty()))
        })
    }
}

async fn upload(
    transport: impl Transport + 'static,
    file: Body,
) -> Result<Stored, Error<PingError>> {
    Client::new(transport).call(Put { body: Upload::File(file) }).await
}

#[tokio::test(start_paused = true)]
async fn timeouts_limit_the_pauses_of_uploads_and_not_their_length() {
    let chunks =
        &["--b\r\nContent-Disposition: form-data; name=title\r\n\r\n", "S", "e", "a", "\r\n--b--"];
    assert_eq!(send(PARTS, slowly(chunks, 20)).await, (200, "Sea".into()));
    upload(service(), slowly(chunks, 20)).await.unwrap();
    upload(SlowNetwork, vec![0; 2 << 20].into()).await.unwrap();
    let stalled = upload(SlowNetwork, slowly(chunks, 40)).await.unwrap_err();
    assert_eq!(stalled.kind(), ErrorKind::TimedOut, "{stalled:?}");
}

#[tokio::test]
async fn a_large_upload_keeps_its_length() {
    let length = axum::routing::put(async |headers: http::HeaderMap, body: Bytes| {
        let text = format!("{:?} {}", headers["content-length"], body.len());
        ([("content-type", "application/pdf")], text)
    });
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let transport = ReqwestTransport::new(format!("http://{}", listener.local_addr().unwrap()));
    tokio::spawn(axum::serve(listener, axum::Router::new().route("/files", length)).into_future());
    let Stored::Ok(echo) = upload(transport, vec![0; 2_000_000].into()).await.unwrap();
    assert_eq!(echo.bytes(100).await.unwrap(), "\"2000000\" 2000000");
}

#[tokio::test]
async fn head_of_a_stream_has_no_length() {
    let request = http::Request::head("/files").body(Body::empty()).unwrap();
    let response = axum::Router::from(service()).send(request).await.unwrap();
    assert_eq!((response.status().as_u16(), response.headers().get("content-length")), (200, None));
}

#[tokio::test]
async fn the_failure_of_a_download_is_logged() {
    let log = logged(async {
        let request =
            http::Request::get("/files").header("x-request-id", "t-1").body(Body::empty()).unwrap();
        service().send(request).await.unwrap().into_body().bytes(100).await.unwrap_err()
    });
    let log = log.await;
    let line = log.lines().find(|line| line.starts_with("ERROR")).unwrap();
    assert!(line.contains("disk failed") && line.contains("request_id=\"t-1\""), "{log}");
}
