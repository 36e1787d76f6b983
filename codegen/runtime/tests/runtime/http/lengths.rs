//! The length of a streamed body: when it's sent, and what happens if it's wrong.

use super::client::{Client, calls};
use super::files::{Album, Get, Put, Stored, Upload};
use super::harness::serve;
use super::ping::PingError;
use super::shop::{Iter, next};
use axum::http::HeaderMap;
use bytes::Bytes;
use counterpart::client::{ErrorKind, PlainHttpTransport, ReqwestTransport, Verdict};
use counterpart::server::{Call, Exchange, Failure, Handler, HandlerFuture, Options, Service};
use counterpart::{Body, BodyError};
use http_body::{Frame, SizeHint};
use std::io::Write;
use std::pin::Pin;
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll};

calls! {
    PutCall: Put => Stored | PingError;
    GetCall: Get => Stored | PingError;
}

fn stream(chunks: &[&'static str]) -> Body {
    let chunks: Vec<_> = chunks.iter().map(|chunk| Ok::<_, BodyError>((*chunk).into())).collect();
    Body::from_stream(Iter(chunks.into_iter()))
}

fn album(files: impl Into<Vec<Body>>) -> Upload {
    Upload::Album(Album { title: Some("Sea".into()), files: files.into() })
}

/// The `Content-Length` and the size of a complete upload.
type Lengths = (Option<usize>, usize);

/// A server that stores uploads, and has a download of 1,000 bytes that it compresses on request.
struct Storage {
    url: String,
    uploads: Arc<Mutex<Vec<Lengths>>>,
}

impl Storage {
    async fn start() -> Self {
        let uploads = Arc::<Mutex<Vec<_>>>::default();
        let stored = uploads.clone();
        let put = async move |headers: HeaderMap, body: Bytes| {
            let stated = headers.get("content-length");
            let stated = stated.map(|length| length.to_str().unwrap().parse().unwrap());
            stored.lock().unwrap().push((stated, body.len()));
            ([("content-type", "application/pdf")], "stored")
        };
        let get = async |headers: HeaderMap| {
            let mut response = http::Response::builder().header("content-type", "application/pdf");
            let mut content = vec![b'x'; 1000];
            if headers.contains_key("accept-encoding") {
                let mut gzip =
                    flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
                gzip.write_all(&content).unwrap();
                content = gzip.finish().unwrap();
                response = response.header("content-encoding", "gzip");
            }
            response.body(axum::body::Body::from(content)).unwrap()
        };

        let router = axum::Router::new()
            .route("/files", axum::routing::put(put).get(get))
            .layer(axum::extract::DefaultBodyLimit::disable());
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        tokio::spawn(axum::serve(listener, router).into_future());
        Self { url, uploads }
    }

    fn clients(&self) -> [Client; 2] {
        clients(&self.url)
    }

    #[track_caller]
    fn last_upload(&self) -> Lengths {
        self.uploads.lock().unwrap().pop().unwrap()
    }
}

fn clients(url: &str) -> [Client; 2] {
    [Client::new(PlainHttpTransport::new(url)), Client::new(ReqwestTransport::new(url))]
}

#[tokio::test]
async fn a_known_length_is_sent() {
    let storage = Storage::start().await;
    for client in storage.clients() {
        let mut partly_read = stream(&["ab", "cde"]).with_length(5);
        next(&mut partly_read).await.unwrap().unwrap();

        for (file, expected) in [
            (stream(&["ab", "", "cde", ""]).with_length(5), (Some(5), 5)),
            (partly_read, (Some(3), 3)),
            (stream(&[""]).with_length(0), (Some(0), 0)),
            (Body::empty(), (Some(0), 0)),
            (Body::from(axum::body::Body::from("abc")), (Some(3), 3)),
            (Body::from_http(axum::body::Body::from("abc")), (Some(3), 3)),
            (stream(&["ab", "cde"]), (None, 5)),
        ] {
            client.call(Put { body: Upload::File(file) }).await.unwrap();
            assert_eq!(storage.last_upload(), expected);
        }
    }
}

#[tokio::test]
async fn a_form_has_a_length_if_all_of_its_parts_do() {
    let storage = Storage::start().await;
    for client in storage.clients() {
        let files = [stream(&["ab"]).with_length(2), "c".into(), stream(&[]).with_length(0)];
        client.call(Put { body: album(files) }).await.unwrap();
        let (stated, size) = storage.last_upload();
        assert_eq!(stated, Some(size));

        let files = [stream(&["ab"]).with_length(2), "c".into(), stream(&[])];
        client.call(Put { body: album(files) }).await.unwrap();
        assert_eq!(storage.last_upload(), (None, size));
    }
}

#[tokio::test]
async fn a_header_only_states_a_length_that_the_body_does_not_know() {
    let storage = Storage::start().await;
    for client in storage.clients() {
        for (file, header) in [(stream(&["abc"]), "3"), (stream(&["abc"]).with_length(3), "2")] {
            let call = client.call(Put { body: Upload::File(file) });
            call.with_header("content-length", header).await.unwrap();
            assert_eq!(storage.last_upload(), (Some(3), 3));
        }
    }
}

#[tokio::test]
async fn a_stream_of_another_length_is_never_complete() {
    let storage = Storage::start().await;
    let file = |chunks, length| Upload::File(stream(chunks).with_length(length));
    for client in storage.clients() {
        for (body, expected) in [
            (file(&["ab", "c"], 4), "ended after 3 bytes, but its stated length is 4"),
            (file(&["ab", "cd"], 3), "exceeds its stated length of 3 bytes"),
            (file(&["ab", "", "c"], 2), "exceeds its stated length of 2 bytes"),
            (file(&["a"], 0), "exceeds its stated length of 0 bytes"),
            (Upload::File(Body::from("ab").with_length(1)), "exceeds its stated length of 1 bytes"),
            // The form as a whole has the right length.
            (
                album([stream(&["a"]).with_length(2), stream(&["abc"]).with_length(2)]),
                "ended after 1 bytes, but its stated length is 2",
            ),
        ] {
            let error = client.call(Put { body }).await.unwrap_err();
            assert!(error.to_string().ends_with(expected), "{error:?}");
            assert_eq!(error.kind(), ErrorKind::InvalidRequest);
            assert_ne!(error.verdict(), Verdict::Repeat);
        }

        // One more exchange lets the server finish reading the others.
        client.call(Put { body: file(&["last"], 4) }).await.unwrap();
        assert_eq!(std::mem::take(&mut *storage.uploads.lock().unwrap()), [(Some(4), 4)]);
    }
}

#[tokio::test]
async fn a_download_keeps_its_length_unless_it_was_decompressed() {
    let storage = Storage::start().await;
    let [plain, reqwest] = storage.clients();
    for (client, expected) in [(plain, Some(1000)), (reqwest, None)] {
        let Stored::Ok(file) = client.call(Get {}).await.unwrap();
        client.call(Put { body: Upload::File(file) }).await.unwrap();
        assert_eq!(storage.last_upload(), (expected, 1000));
    }

    let [_, client] = storage.clients();
    let Stored::Ok(file) = client.call(Put { body: Upload::File("a".into()) }).await.unwrap();
    client.call(Put { body: Upload::File(file) }).await.unwrap();
    assert_eq!(storage.last_upload(), (Some(6), 6));
}

/// Passes uploads on to its upstream. Its download is `abc`, with the stated length.
struct Portal {
    upstream: Client,
    stated_length: u64,
}

impl Handler for Portal {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        type Outcome = Result<Stored, Failure<PingError>>;
        if exchange.operation() == "put" {
            exchange.respond(async move |_: Call, request: Put| -> Outcome {
                Ok(self.upstream.call(request).await.unwrap())
            })
        } else {
            exchange.respond(async move |_: Call, _: Get| -> Outcome {
                Ok(Stored::Ok(stream(&["ab", "c"]).with_length(self.stated_length)))
            })
        }
    }
}

async fn portal(storage: &Storage, stated_length: u64) -> Client {
    let [_, upstream] = storage.clients();
    let mut options = Options::default();
    options.body_limit = 8 << 20;
    let service = Service::new(&super::files::SURFACE, Portal { upstream, stated_length });
    let address = serve(service.with_options(options)).await;
    Client::new(ReqwestTransport::new(format!("http://{address}")))
}

#[tokio::test]
async fn a_handler_passes_on_the_length_of_a_body_or_a_spooled_file() {
    let storage = Storage::start().await;
    let client = portal(&storage, 3).await;
    for size in [0, 100 << 10, 3 << 20] {
        client.call(Put { body: Upload::File(vec![7; size].into()) }).await.unwrap();
        assert_eq!(storage.last_upload(), (Some(size), size));

        // The portal receives this form without a length.
        let files = [Body::from_stream(Body::from(vec![7; size]))];
        client.call(Put { body: album(files) }).await.unwrap();
        let (stated, received) = storage.last_upload();
        assert!(stated == Some(received) && received > size, "{stated:?}, {received}");
    }

    client.call(Put { body: Upload::File(stream(&["abc"])) }).await.unwrap();
    assert_eq!(storage.last_upload(), (None, 3));
}

#[tokio::test]
async fn a_server_sends_a_stated_length_and_cuts_a_stream_of_another() {
    let storage = Storage::start().await;
    let reply = portal(&storage, 3).await.call(Get {}).reply().await.unwrap();
    assert_eq!(reply.headers()["content-length"], "3");
    let Stored::Ok(file) = reply.into_value();
    assert_eq!(file.bytes(10).await.unwrap(), "abc");

    for length in [0, 2, 4] {
        // The connection can close before or after the headers arrive.
        if let Ok(Stored::Ok(file)) = portal(&storage, length).await.call(Get {}).await {
            assert!(file.bytes(10).await.is_err(), "{length}");
        }
    }
}

/// Another library's body, which knows its length and only finds a wrong checksum at the end.
struct Corrupt(Option<Bytes>);

impl http_body::Body for Corrupt {
    type Data = Bytes;
    type Error = &'static str;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        _: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, &'static str>>> {
        Poll::Ready(Some(self.0.take().map(Frame::data).ok_or("the checksum is wrong")))
    }

    fn size_hint(&self) -> SizeHint {
        SizeHint::with_exact(self.0.as_ref().map_or(0, |bytes| bytes.len() as u64))
    }
}

struct CorruptDownloads;

impl Handler for CorruptDownloads {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        exchange.respond(async |_: Call, _: Get| -> Result<Stored, Failure<PingError>> {
            Ok(Stored::Ok(Body::from_http(Corrupt(Some("abc".into())))))
        })
    }
}

#[tokio::test]
async fn an_error_after_the_last_byte_cuts_a_relayed_download() {
    let address = serve(Service::new(&super::files::SURFACE, CorruptDownloads)).await;
    for client in clients(&format!("http://{address}")) {
        let download = async {
            let Stored::Ok(file) = client.without_repetition().call(Get {}).await.ok()?;
            file.bytes(10).await.ok()
        };
        assert_eq!(download.await, None);
    }
}
